/** What is fired: the name of a registered task and its validated parameters. */
export interface TaskSpec {
  readonly type: string
  /** It is a task of users' own that has the name of one that comes with the program. */
  readonly isOwn?: true
  readonly parameters: Readonly<Record<string, unknown>>
}
