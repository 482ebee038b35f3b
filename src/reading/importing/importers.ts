/** The formats that can be imported. The first that recognises a file reads it. */

import { importer as artillery } from './artillery/artillery.ts'
import type { Importer } from './common/importer.ts'
import { importer as curl } from './curl/importer.ts'
import { importer as har } from './har/importer.ts'
import { importer as insomnia } from './insomnia/importer.ts'
import { importer as jmeter } from './jmeter/importer.ts'
import { importer as k6 } from './k6/importer.ts'
import { importer as openapi } from './openapi/index.ts'
import { importer as postman } from './postman/importer.ts'
import { importer as vegeta } from './vegeta/vegeta.ts'

export const IMPORTERS: readonly Importer[] = [artillery, vegeta, openapi, curl, har, insomnia, postman, jmeter, k6]

/** Those that take further files, as environments. */
export const WITH_OTHERS: readonly Importer[] = [artillery, insomnia, postman]

/** Those that leave secrets to the finishing, but for some that they know by their place. */
export const LEAVING_SECRETS: readonly Importer[] = [artillery, vegeta, jmeter, k6]

/** Those whose files are JSON or YAML. */
export const OF_DATA: readonly Importer[] = [artillery, openapi, har, insomnia, postman]
