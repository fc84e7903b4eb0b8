/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */
export { GOOD_LINK } from './network.js';
export { between, chance, pick, shuffle } from './random.js';
