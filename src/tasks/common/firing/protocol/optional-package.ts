/** Clients of protocols are optional dependencies. */

import { VajraError } from '../../../../base/errors.ts'

/**
 * @param load imports it by its name, written out, so that tools find it
 * @throws VajraError `TASK_SETUP_FAILED`, naming the package where it is not installed
 */
export async function optionalPackage<T>(name: string, load: () => Promise<T>): Promise<T> {
  try {
    return await load()
  } catch (thrown) {
    if (!/MODULE_NOT_FOUND$/.test(String((thrown as { code?: unknown }).code))) throw thrown
    throw new VajraError('TASK_SETUP_FAILED', `the package ${name} is not installed on this node`, {
      hint: `install vajra-mesh without --omit=optional, or beside it: npm install ${name}`,
      cause: thrown,
    })
  }
}
