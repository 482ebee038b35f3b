/** One comment for each test on a pull or merge request. GitHub and GitLab differ in addresses and names only. */

import { type Ask, Refused } from './asking.ts'

/** Of GitHub; GitLab takes more. */
const MOST_CHARACTERS = 65_536
const CUT = '\n\n… The rest has no room here.'
const PER_PAGE = 100
const MOST_PAGES = 100

export interface Thread<Comment> {
  readonly ask: Ask
  /** Lists comments, and takes new ones. */
  readonly path: string
  readonly change: (id: number) => readonly [method: string, path: string]
  readonly isOwn: (comment: Comment) => boolean
}

/** Anybody can write the mark, and a token may change the comments of others: so the author counts too. */
export async function putComment<Comment>(thread: Thread<Comment>, test: string, text: string): Promise<void> {
  const mark = `<!-- vajra-mesh ${test} -->`
  const body = { body: fitted(`${mark}\n\n${text}`) }
  const id = await findOwn(thread, mark)
  if (id !== undefined) {
    try {
      await (await thread.ask(...thread.change(id), body)).arrayBuffer()
      return
    } catch (thrown) {
      // Unless somebody has just deleted it.
      if (!(thrown instanceof Refused && thrown.status === 404)) throw thrown
    }
  }
  await (await thread.ask('POST', thread.path, body)).arrayBuffer()
}

function fitted(text: string): string {
  return text.length <= MOST_CHARACTERS ? text : text.slice(0, MOST_CHARACTERS - CUT.length).toWellFormed() + CUT
}

async function findOwn<Comment>({ ask, path, isOwn }: Thread<Comment>, mark: string): Promise<number | undefined> {
  for (let page = 1; page <= MOST_PAGES; page++) {
    const response = await ask('GET', `${path}?per_page=${PER_PAGE}&page=${page}`)
    const comments = (await response.json()) as (Comment & { readonly id: number; readonly body?: string })[]
    const own = comments.find((comment) => comment.body?.startsWith(mark) && isOwn(comment))
    if (own !== undefined || !response.headers.get('link')?.includes('rel="next"')) return own?.id
  }
  throw new Error(`there are more than ${MOST_PAGES * PER_PAGE} comments`)
}

/** The last line of a comment: which commit it is of, and where the rest is. */
export function footer(commit: string, links: Readonly<Record<string, string>>): string {
  const named = Object.entries(links).flatMap(([name, url]) => (url ? `[${name}](${url})` : []))
  return `\n<sub>${[`Commit ${commit.slice(0, 8)}`, ...named].join(' · ')}</sub>\n`
}
