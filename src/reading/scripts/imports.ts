/** Where the imports of a script lead that are no files of its author. */

import { readFile } from 'node:fs/promises'
import { isBuiltin } from 'node:module'
import { posix } from 'node:path'
import type { OnResolveResult, Plugin } from 'esbuild'
import { moduleUrl } from '../../system/module-url.ts'
import { loadText } from './own-files.ts'

const SDK_URL = moduleUrl('sdk')
const SDK_SPACE = 'vajra-mesh'

const refused = (text: string, hint: string): OnResolveResult => ({ errors: [{ text, notes: [{ text: hint }] }] })

/** The SDK is that of this program, whether or not another is installed; its files are named without their folder. */
export const ownImports: Plugin = {
  name: 'own-imports',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^vajra-mesh\/sdk$/ }, () => ({ namespace: SDK_SPACE, path: posix.basename(SDK_URL.pathname) }))
    onResolve({ filter: /^\./, namespace: SDK_SPACE }, ({ path, importer }) => ({
      namespace: SDK_SPACE,
      path: posix.join(importer, '..', path),
    }))
    onLoad({ filter: /./, namespace: SDK_SPACE }, async ({ path }) => ({
      contents: await readFile(new URL(path, SDK_URL)),
      loader: 'ts',
    }))
    onResolve({ filter: /^vajra-mesh$/ }, () =>
      refused('vajra-mesh is the whole program', "import from 'vajra-mesh/sdk'"),
    )
    onResolve({ filter: /^k6(\/|$)|^https:\/\/jslib\.k6\.io/ }, ({ path }) =>
      refused(
        `${path} is a module of k6`,
        'vajra import FILE --into suite.yaml takes a script of k6 as it is. In your own, requests, checks and pauses are given to the script: export default defineScript(async ({ http, check, think }) => …); see docs/scripts.md',
      ),
    )
    onResolve({ filter: /^(https?:)?\/\// }, ({ path }) =>
      refused(`${path} is not fetched`, 'install it as a package, or save it beside the script'),
    )
    onResolve({ filter: /^node:/ }, ({ path, kind }) =>
      // Packages try out what newer versions have.
      isBuiltin(path) || kind !== 'import-statement'
        ? undefined
        : refused(`Node.js has no module ${path}`, 'check its spelling'),
    )
  },
}

/**
 * For a script that was sent alone: nothing is looked for on the disk, which is not its author's. It lies in no folder, for
 * imports by a pattern, as `import('./' + name)`, are looked for there without any plugin being asked.
 */
export function sentAlone(name: string, sent: Uint8Array): Plugin {
  // A source map that it names would be read from the disk. The last that is named counts.
  const contents = Buffer.concat([sent, Buffer.from('\n//# sourceMappingURL=none:')])
  const hint = 'send it bundled with what it imports, as `vajra submit` and `bundleScript` of the library do'
  return {
    name: 'sent-alone',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^/ }, ({ path, kind }) => {
        if (kind === 'entry-point') return { namespace: 'sent', path: name }
        return isBuiltin(path)
          ? { path, external: true }
          : refused(`${JSON.stringify(path)} has not come with the script`, hint)
      })
      onLoad({ filter: /^/ }, ({ namespace }) =>
        namespace === 'sent'
          ? loadText(name, contents, name.endsWith('ts') ? 'ts' : 'js')
          : refused('no file has come with the script', hint),
      )
    },
  }
}
