/** The values of flags and configuration files, parsed as Go programs do. */

export { findMisspelt as closestMatch } from '@kontiki/std';
export { parseBoolean } from './boolean.js';
export { parseLongDuration } from './duration.js';
export { canonicalHost, isHostName } from './host.js';
export { parseInteger, parseMagnitude } from './integer.js';
export { openProblem } from './open-problem.js';
export type { Parsed } from './parsed.js';
export { decodeSecret, readPasswordFile } from './secret.js';
export { decodeText } from './text-file.js';
export {
  bindProblem,
  distinctListeners,
  type EndpointUrl,
  isReachable,
  isSameAddress,
  isSecure,
  isWildcard,
  parseUrls,
} from './urls.js';
export * as valueTypes from './value-types.js';
export { list, type ValueType } from './value-types.js';
export { booleanFromYaml } from './yaml-forms.js';
