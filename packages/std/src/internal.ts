/**
 * For the programs and tools of this repository, which bundle it or run from sources. Not built, and not published.
 *
 * @packageDocumentation
 */

export { SyncingSink } from './files/syncing-sink.js';
export { cutOff, failNth, flipBit, scramble, zero } from './testing/corrupt.js';
export { decodeFile, EncodingError, encodingOf } from './text/decode-file.js';
