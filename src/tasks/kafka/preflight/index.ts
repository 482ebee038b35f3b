/** Before a run: that the cluster takes the log-in, has each topic, and that its leaders can be reached. */

import { preflightOf } from '../../common/preflight/preflight-of.ts'
import type { KafkaParameters } from '../language/kafka-parameters.ts'
import { explainKafka } from '../language/kafka-words.ts'

export const preflight = preflightOf<KafkaParameters>(explainKafka, ({ topic, mechanism }) => [topic, mechanism])
