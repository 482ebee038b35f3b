/** As much as is needed of the messages of reflection and of `google.rpc.Status`. Only their numbers have to be the same. */

import type { Library, Root, Type } from './library.ts'

const SOURCE = `syntax = "proto3";
message Question { oneof about { string file = 3; string symbol = 4; string services = 7; } }
message Told { Files files = 4; Services services = 6; }
message Files { repeated bytes descriptors = 1; }
message Services { repeated Service all = 1; }
message Service { string name = 1; }
message Status { repeated Detail details = 3; }
message Detail { string url = 1; bytes value = 2; }
message Anything {}`

let root: Root | undefined

export function ownType({ core }: Library, name: 'Question' | 'Told' | 'Status' | 'Anything'): Type {
  root ??= core.parse(SOURCE).root.resolveAll() as Root
  return root.lookupType(name)
}
