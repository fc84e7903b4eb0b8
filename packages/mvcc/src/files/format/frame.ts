/*
 * Every file is a sequence of frames:
 *
 *   checksum, 4 bytes | length of the body, 4 | kind, 1 | "kvs" | body          numbers little-endian
 *
 * The checksum is the CRC-32 of all bytes behind it.
 */
import { putUint32, uint32At } from './numbers.js';

/** CRC-32 as zlib computes it. */
export type Checksum = (bytes: Uint8Array) => number;

export const FRAME_HEADER_BYTES = 12;

/** First in every file: see file-header.ts. */
export const HEADER = 1;
/** Versions of keys: see version-frames.ts. */
export const VERSIONS = 2;
/** Versions that compaction has dropped: see dropped-versions.ts. */
export const DROPS = 3;
/** Changes of tables. Commits all frames before it: see commit.ts. */
export const COMMIT = 4;
/** Last in a complete file: see segment-footer.ts. */
export const FOOTER = 5;
/** Part and end of the cached index, in a file of its own: see index-cache.ts. */
export const INDEX_PART = 6;
export const INDEX_END = 7;
/** The complete files that must exist beside this one: see manifest.ts. */
export const MANIFEST = 8;
/** Directly before the footer, without a body: the next file was durable, perhaps under its temporary name, before this was written. */
export const SUCCESSOR = 9;

/** Beside dropped versions: see dropped-versions.ts. */
export const INDEX_EPOCH = 10;
/** The cached indexes that were built from this history: see index-checksum.ts. */
export const INDEX_CHECKSUMS = 11;

const MARK = [0x6b, 0x76, 0x73] as const;

/** Writes the frame header for a body that is already in `bytes`. The frame takes `start` to `end`. */
export function finishFrame(bytes: Uint8Array, start: number, end: number, kind: number, checksum: Checksum): void {
  putUint32(bytes, start + 4, end - start - FRAME_HEADER_BYTES);
  bytes[start + 8] = kind;
  for (let i = 0; i < MARK.length; i++) bytes[start + 9 + i] = MARK[i]!;
  putUint32(bytes, start, checksum(bytes.subarray(start + 4, end)));
}

/** @param frame  the memory for it */
export function createFrame(
  kind: number,
  body: Uint8Array,
  checksum: Checksum,
  frame: Uint8Array = new Uint8Array(FRAME_HEADER_BYTES + body.length),
): Uint8Array {
  frame.set(body, FRAME_HEADER_BYTES);
  finishFrame(frame, 0, frame.length, kind, checksum);
  return frame;
}

/** Location of a frame. */
export interface Frame {
  readonly kind: number;
  /** Start of the body. */
  readonly start: number;
  readonly end: number;
}

/** @returns the length, header included, that a frame header at `at` announces; undefined if there is no header */
export function frameLengthAt(bytes: Uint8Array, at: number): number | undefined {
  if (at + FRAME_HEADER_BYTES > bytes.length) return undefined;
  for (let i = 0; i < MARK.length; i++) if (bytes[at + 9 + i] !== MARK[i]) return undefined;
  return FRAME_HEADER_BYTES + uint32At(bytes, at + 4);
}

/** @returns the frame that begins at `at`; undefined if there is none, or it is incomplete or damaged */
export function frameAt(bytes: Uint8Array, at: number, checksum: Checksum): Frame | undefined {
  const length = frameLengthAt(bytes, at);
  if (length === undefined) return undefined;
  const end = at + length;
  if (end > bytes.length || checksum(bytes.subarray(at + 4, end)) !== uint32At(bytes, at)) return undefined;
  return { kind: bytes[at + 8]!, start: at + FRAME_HEADER_BYTES, end };
}
