/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */
export { decodeFile, EncodingError, encodingOf } from './decode-file.js';
export { SyncingSink } from './syncing-sink.js';
export { cutOff, failNth, flipBit, scramble, zero } from './testing/corrupt.js';
