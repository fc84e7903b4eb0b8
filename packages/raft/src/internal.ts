/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */

export { OverflowFiles } from './driver/overflow-files.js';
export { stepsOf } from './membership/change.js';
export { decodeChange, encodeChange } from './membership/codec.js';
export { quorum } from './membership/guards.js';
export { everyMessage } from './testing/transport-suite.js';
