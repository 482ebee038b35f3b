/** Exports of version 4, which are one list with parents, in the form of version 5, which is a tree. */

import type { RawMap } from '../../../suite/notation/raw.ts'
import { checkDepth, mapsOf } from '../collections/collection.ts'
import type { Remarks } from '../common/remarks.ts'
import { textOf } from '../common/text-of.ts'

const ITEMS = /^(request_group|request|grpc_request|websocket_request)$/
/** What is read, or sends nothing and checks nothing. */
const QUIET =
  /^(workspace|environment|cookie_jar|api_spec|unit_test_suite|proto_file|proto_directory|websocket_payload)$/

export function workspacesOf(resources: readonly RawMap[], remarks: Remarks): RawMap[] {
  const ids = new Set(resources.map(({ _id }) => _id))
  const byParent = Map.groupBy(resources, ({ parentId }) => (ids.has(parentId) ? parentId : undefined))
  const reached = new Set<RawMap>()
  const below = (id: unknown, type: RegExp): RawMap[] => {
    const found = (byParent.get(id) ?? []).filter((one) => type.test(textOf(one._type)) && !reached.has(one))
    for (const one of found) reached.add(one)
    return found
  }
  const items = (id: unknown, path: readonly string[]): RawMap[] => {
    checkDepth(path)
    return below(id, ITEMS).map((one) => ({
      ...one,
      meta: { id: one._id, sortKey: one.metaSortKey },
      scripts: { preRequest: one.preRequestScript, afterResponse: one.afterResponseScript },
      settings: {
        followRedirects: one.settingFollowRedirects,
        encodeUrl: one.settingEncodeUrl,
        cookies: { send: one.settingSendCookies, store: one.settingStoreCookies },
        renderRequestBody: one.settingDisableRenderRequestBody !== true,
      },
      ...(one._type === 'request_group' && { children: items(one._id, [...path, textOf(one.name)]) }),
    }))
  }
  // Exports of some requests may lack their workspace.
  const workspaces = [...resources.filter(({ _type }) => _type === 'workspace'), {} as RawMap].map(({ _id, name }) => {
    const bases = below(_id, /^environment$/)
    const subEnvironments = bases.flatMap((base) => below(base._id, /^environment$/))
    return {
      name,
      collection: items(_id, []),
      environments: {
        data: Object.assign({}, ...bases.map(({ data }) => data)),
        kvPairData: bases.flatMap(({ kvPairData }) => mapsOf(kvPairData)),
        subEnvironments: subEnvironments.map((one) => ({ ...one, meta: { sortKey: one.metaSortKey } })),
      },
      cookieJar: below(_id, /^cookie_jar$/)[0],
    }
  })
  for (const one of resources) {
    if (reached.has(one) || QUIET.test(textOf(one._type))) continue
    remarks.leftOut(
      textOf(one.name ?? one._id),
      `a ${textOf(one._type).replaceAll('_', ' ') || 'part'} that is no request of the collection`,
    )
  }
  return workspaces
}
