/**
 * Every bound in one place. Whatever grows has one; what is cut off by it is refused with an error or counted.
 */

const KIB = 1024
const MIB = 1024 * KIB

export const LIMITS = Object.freeze({
  /** Largest suite document, in bytes. Gossip carries it, so it stays well below the gossip limit. */
  suiteBytes: 128 * KIB,
  /** A file of another tool: recordings of browsers have all that was loaded in them. */
  importBytes: 256 * KIB * KIB,
  /** Largest gossiped message, in bytes (gossipsub itself drops silently above 4 MiB). */
  gossipBytes: 256 * KIB,
  /** Largest message on a control stream, in bytes. */
  controlBytes: 1 * MIB,
  /** Largest window message on a windows stream, in bytes. */
  windowsBytes: 4 * MIB,
  /** Deepest nesting of a message's value. */
  messageDepth: 64,
  /** Strings, binaries, arrays and maps in one message: bounds what its few bytes can make a receiver allocate. */
  messageValues: 250_000,
  /** Addresses kept of one node. */
  addressesPerNode: 8,
  /** Bytes queued for one peer on one stream before messages are dropped and counted. */
  sendQueueBytes: 32 * MIB,
  /** What is measured while the disk takes nothing, in bytes: an hour of ten steps on several nodes. */
  shelteredBytes: 128 * MIB,
  /** Largest API request body, in bytes. */
  httpBodyBytes: 1 * MIB,
  /** Open connections of one node's API. */
  httpConnections: 1024,
  /** Accounts and named tokens of a node. */
  accessEntries: 1000,
  /** Largest access file, certificate or key, in bytes. */
  accessFileBytes: 1 * MIB,
  /** Largest body of a login, which anybody may send, in bytes. */
  loginBytes: 4 * KIB,
  /** Logins that wait for their password to be checked. */
  waitingLogins: 32,
  /** Failed logins in a minute, of one name from one address. */
  failedLogins: 5,
  /** The same of one name from all addresses, and of all names from one address. */
  failedLoginsInAll: 20,
  scenarios: 100,
  /** Steps of one scenario, those of its groups and of all parts of its mix included. */
  steps: 100,
  /** Steps that one iteration takes when it takes all of them, repetitions included. */
  stepsPerIteration: 10_000,
  /** How many times a step or a group is taken, one after the other. */
  stepRepeat: 1000,
  /** Weight of one part of a mix, and the sum of all when what they have in common is divided out. */
  mixWeight: 10_000,
  /** Tags of one step, its groups' and its scenario's included. */
  tags: 16,
  /** Stages, steps or points of one profile. */
  stages: 1000,
  /** Rounds of one profile: a day of seconds. */
  repeat: 86_400,
  thresholds: 200,
  /** Longest time a fault may be waited for, in milliseconds: 1 h. */
  thresholdForMs: 3600 * 1000,
  headers: 100,
  /** Redirects that one request may lead through. */
  redirects: 50,
  /** Hosts that one request names beside its own. */
  hosts: 50,
  nameLength: 64,
  /** A sentence for people: the reason of an end, the message of an event. */
  sentenceLength: 2000,
  urlLength: 8192,
  /** Characters of a JSONPath or a regular expression in a suite. */
  patternLength: 1024,
  /**
   * Characters of a text times instructions of a regular expression: what it is applied to at the most. About a second at
   * the worst; 1 MiB for patterns of the length of `order-(\d+)`.
   */
  patternWork: 20_000_000,
  /** Elements, attributes and texts of an answer in HTML or XML in which anything is looked for. */
  markupNodes: 200_000,
  /** Looks from one node of HTML or XML to another that one search may take: some tenths of a second at the worst. */
  markupLooks: 5_000_000,
  /** Variables of a suite, and names of environment variables that it asks for. */
  variables: 200,
  /** Values taken out of one answer, and expectations of it. */
  extractions: 50,
  expectations: 50,
  /** Metrics that one suite measures in its answers; one that several steps measure counts for each of them. */
  measures: 100,
  /** Characters of an expectation's name. */
  checkNameLength: 100,
  /** Largest body that is kept for looking at it, in bytes, before and after decoding; and what is taken out of it. */
  answerBytes: 1 * MIB,
  extractedLength: 64 * KIB,
  /** Iterations of one scenario whose stored values a thread keeps. */
  storedRecords: 10_000,
  /** Cookies of one user, and bytes of one (RFC 6265, section 6.1, asks for at least 50 of a domain, and 4096). */
  cookiesPerUser: 200,
  cookieBytes: 4096,
  /** Longest profile, in milliseconds: 24 h. */
  durationMs: 24 * 3600 * 1000,
  /** Highest rate of one scenario, arrivals per second. */
  rate: 1_000_000,
  /** Most users of one scenario. */
  users: 1_000_000,
  /** Most iterations that a load may end with. */
  iterations: 1_000_000_000,
  /** Longest time a request may be given, in milliseconds: 1 h, the top of the histograms. */
  timeoutMs: 3600 * 1000,
  /** Longest wait for requests in flight after the last arrival, in milliseconds: 1 h. */
  gracefulStopMs: 3600 * 1000,
  /** All files of one suite together, data and what requests send, in bytes: every node keeps them in memory while the run goes on. */
  dataBytes: 512 * MIB,
  /** Data files are sent between nodes in parts of this size, in bytes. */
  dataPartBytes: 256 * KIB,
  /** Sources of data of one suite, and columns of one of them. */
  dataSources: 20,
  dataColumns: 200,
  /** A row has a character and a line end at least: so this is no limit of its own. */
  dataRows: 256 * MIB,
  /** Files that the tasks of one suite send. */
  attachments: 100,
  /** Path of a file in a suite, in characters. */
  pathLength: 1024,
  /** Lists and maps nested in each other in a suite document. */
  suiteDepth: 32,
  /**
   * Values that aliases of a suite may stand for in all. A list of steps that is used a hundred times is below; one that is
   * doubled again and again is above it at once.
   */
  aliasedValues: 20_000,
  /** Problems listed for one suite; the rest are only counted. */
  problems: 200,
  /** Most in-flight requests of one scenario on one node. */
  inFlight: 1_000_000,
  /** Most requests in flight on one connection. */
  pipelining: 1000,
  /** Most connections opened before the start. */
  warmConnections: 1_000_000,
  /** Runs that have not ended, in the whole mesh. */
  activeRuns: 32,
  /** Ended runs that load threads still know as such. */
  endedRuns: 1000,
  /** Runs of which a node knows that they are pinned, or were deleted. */
  runMarks: 20_000,
  /** Earlier boot ids that a node tells of. */
  formerLives: 4,
  /** Nodes of one mesh. */
  nodes: 1024,
  /** Lives of nodes that are known at a time, and named by a share table: a node that starts again has several. */
  lives: 4096,
  /** Distinct error kinds kept per window; further ones count as `other`. */
  errorKinds: 64,
  /** Distinct error kinds told apart in a run's totals, of which a report lists the most frequent `errorKinds`. */
  errorKindsPerRun: 1024,
  /** Largest status of an answer. */
  status: 999,
  /** Characters of an error kind. */
  errorKindLength: 128,
  /** Windows (scenario and step) of one node in one second. */
  windowsPerBatch: 1024,
  /** Largest window sequence: longer than any run. */
  windowSequence: 10_000_000,
  /** Largest count of requests, and largest number of bytes, in one window. */
  windowCount: 2 ** 32 - 1,
  windowBytes: 2 ** 40,
  /** Changes of the load in one run, and such that one node has to tell of at a time. */
  revisionsPerRun: 100,
  changesAtOnce: 16,
  /** Changes in a run whose load has `find` or `hold`, and the conditions of that. */
  steeredRevisions: 1000,
  steeringConditions: 10,
  /** Values that a setup finds for everybody, characters of each, and of all: they are in every table of the run. */
  setupValues: 64,
  setupValueLength: 4096,
  setupLength: 16 * KIB,
  /** Tasks of users' own on one node. */
  plugins: 128,
  /** Outputs of one suite, and of one node. */
  outputs: 16,
  /** Different sets of such tasks that the scenarios of one suite need: each has slots and threads of its own. */
  divisions: 16,
  /** Names of steps, of checks and of metrics that the code of one scenario may give; further ones count as one. */
  namesOfCode: 100,
  /** Events kept per run. */
  eventsPerRun: 1000,
  /** Listeners of `GET /runs/:id/events` on one node. */
  eventStreams: 256,
  /** Bytes unsent to one listener before live totals are skipped for it; at 16 times as many it is cut off. */
  eventStreamBytes: 256 * KIB,
  /** Window sequences asked for in one pull. */
  pullSequences: 512,
  /** Window sequences of all nodes asked for at a time where they are many: some megabytes. */
  pullSequencesAtOnce: 4096,
})
