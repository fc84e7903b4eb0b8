import { copy } from '@kontiki/std';
import { checkFrames, type Extent } from './extent.js';
import { type Checksum, frameAt } from './frame.js';
import type { Segment } from './segment.js';
import { EXTENT_BYTES } from './tail-writer.js';
import { FileVersionCursor, frameOffsetOf } from './version-frames.js';

/** Enough for all extents but those with a large version. */
const BUFFER_BYTES = 4 * EXTENT_BYTES;

/** Reads single versions from the files through one buffer, so that nothing but the version itself is allocated. */
export class UncachedReader {
  readonly #checksum: Checksum;
  #buffer: Uint8Array | undefined;
  /** The extent that is in the buffer. */
  #buffered: Extent | undefined;

  constructor(checksum: Checksum) {
    this.#checksum = checksum;
  }

  /** Blocks the thread. Throws `CORRUPT` and errors of the file system. @returns undefined if the extent lacks the version */
  read({ file }: Segment, extent: Extent, ordinal: number): Uint8Array | undefined {
    const isLarge = extent.bytes > BUFFER_BYTES;
    this.#buffer ??= new Uint8Array(BUFFER_BYTES);
    const bytes = isLarge ? new Uint8Array(extent.bytes) : this.#buffer.subarray(0, extent.bytes);
    if (this.#buffered !== extent) {
      this.#buffered = undefined;
      // A file that was cut short must not show what the buffer held before.
      bytes.fill(0, file.readNow(bytes, extent.position));
      if (!isLarge) this.#buffered = extent;
    }
    // Checking the other frames would take longer than reading them.
    const start = frameOffsetOf(bytes, ordinal);
    const versions = new FileVersionCursor(bytes, start, frameAt(bytes, start, this.#checksum)?.end ?? start);
    while (versions.next()) {
      if (versions.ordinal !== ordinal) continue;
      const found = bytes.subarray(versions.start, versions.end);
      return isLarge && 2 * found.length > bytes.length ? found : copy(found);
    }
    this.#buffered = undefined;
    checkFrames(bytes, file.path, extent.position, this.#checksum);
    return undefined;
  }
}
