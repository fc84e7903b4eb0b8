/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */
export { Backoff } from './backoff.js';
export { PASSWORD_BYTES_MAX } from './passwords.js';
export { TokenTable } from './token-table.js';
