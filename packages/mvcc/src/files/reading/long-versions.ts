import type { LongVersion } from '../../backend/backend.js';
import { SINGLE_VERSION_OVERHEAD } from '../format/version-frames.js';
import type { Segment } from '../segments/segment.js';
import { EXTENT_BYTES } from '../segments/tail-writer.js';

const CHUNK_EXTENTS = 1024;
/** An extent of this size ends with a version of at least half an extent, unless it has much else between its frames. */
const MIN_LONG_BYTES = 1.5 * EXTENT_BYTES;

/** See `VersionLog.longVersions`. A long version fills its extent, so it is the last one there, or the only one. */
export function* longVersionsOf(segments: readonly Segment[]): Generator<readonly LongVersion[], void> {
  for (const { extents } of segments) {
    for (let at = 0; at < extents.length; at += CHUNK_EXTENTS) {
      const chunk: LongVersion[] = [];
      for (const { last, count, bytes, position } of extents.slice(at, at + CHUNK_EXTENTS)) {
        // The size of an extent is known when it is written.
        const isWritten = position >= 0;
        if (isWritten && count === 1) chunk.push([last, bytes - SINGLE_VERSION_OVERHEAD]);
        else if (!isWritten || bytes >= MIN_LONG_BYTES) chunk.push([last, undefined]);
      }
      yield chunk;
    }
  }
}
