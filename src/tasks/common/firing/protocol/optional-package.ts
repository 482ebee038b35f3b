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
    // Of a set-up that fails, other nodes are told the message alone.
    throw new VajraError(
      'TASK_SETUP_FAILED',
      `the package ${name} is not installed on this node (npm install ${name})`,
      {
        hint: 'install it beside vajra-mesh, or that without --omit=optional',
        cause: thrown,
      },
    )
  }
}
