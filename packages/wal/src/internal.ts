/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */
export { syncPath } from './directory.js';
