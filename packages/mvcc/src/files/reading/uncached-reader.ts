import { copy } from '@kontiki/std';
import { checkFrames, type Extent } from '../format/extent.js';
import { type Checksum, frameAt } from '../format/frame.js';
import { FileVersionCursor, frameOffsetOf } from '../format/version-frames.js';
import type { Segment } from '../segments/segment.js';
import { EXTENT_BYTES } from '../segments/tail-writer.js';

/** Enough for all extents but those with a large version. */
const BUFFER_BYTES = 4 * EXTENT_BYTES;

/** Reads single versions from the files through one buffer, so that nothing but the version itself is allocated. */
export class UncachedReader {
  readonly #checksum: Checksum;
  #buffer: Uint8Array | undefined;
  /** The extent that is in the buffer. */
  #buffered: Extent | undefined;
  /** The buffer for large extents, and the version in it. */
  #large: { readonly buffer: Uint8Array; readonly ordinal?: number; readonly found?: Uint8Array } | undefined;

  constructor(checksum: Checksum) {
    this.#checksum = checksum;
  }

  /** Blocks the thread. Throws `CORRUPT` and errors of the file system. @returns undefined if the extent lacks the version */
  read(segment: Segment, extent: Extent, ordinal: number): Uint8Array | undefined {
    const isLarge = extent.bytes > BUFFER_BYTES;
    this.#buffer ??= new Uint8Array(BUFFER_BYTES);
    const bytes = isLarge ? new Uint8Array(extent.bytes) : this.#buffer.subarray(0, extent.bytes);
    const isRead = this.#buffered === extent;
    this.#buffered = undefined;
    const found = this.#find(segment, extent, ordinal, bytes, isRead);
    if (found === undefined) return undefined;
    if (!isLarge) this.#buffered = extent;
    return isLarge && 2 * found.length > bytes.length ? found : copy(found);
  }

  /** Like {@link read}, but the next call may overwrite the result. */
  readPassing(segment: Segment, extent: Extent, ordinal: number): Uint8Array | undefined {
    if (extent.bytes <= BUFFER_BYTES) return this.read(segment, extent, ordinal);
    if (this.#large?.ordinal === ordinal) return this.#large.found;
    let buffer = this.#large?.buffer;
    if (buffer === undefined || buffer.length < extent.bytes) buffer = new Uint8Array(extent.bytes + BUFFER_BYTES);
    this.#large = { buffer };
    const found = this.#find(segment, extent, ordinal, buffer.subarray(0, extent.bytes), false);
    if (found !== undefined) this.#large = { buffer, ordinal, found };
    return found;
  }

  /** Frees the buffer for large extents. */
  clear(): void {
    this.#large = undefined;
  }

  /** @param isRead  whether `bytes` has the extent already */
  #find(
    { file }: Segment,
    extent: Extent,
    ordinal: number,
    bytes: Uint8Array,
    isRead: boolean,
  ): Uint8Array | undefined {
    // A file that was cut short must not show what the buffer held before.
    if (!isRead) bytes.fill(0, file.readNow(bytes, extent.position));
    // Checking the other frames would take longer than reading them.
    const start = frameOffsetOf(bytes, ordinal);
    const versions = new FileVersionCursor(bytes, start, frameAt(bytes, start, this.#checksum)?.end ?? start);
    while (versions.next()) if (versions.ordinal === ordinal) return bytes.subarray(versions.start, versions.end);
    checkFrames(bytes, file.path, extent.position, this.#checksum);
    return undefined;
  }
}
