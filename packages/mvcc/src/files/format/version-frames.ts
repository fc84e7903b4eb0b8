/*
 * Versions of keys in a frame, in order of their ordinals. Every new version gets the next ordinal, so ordinals ascend with revisions.
 * Missing ones were dropped.
 *
 *   ordinal of the first version, 8 bytes | its main revision, 8 | its sub revision, 8 | records
 *
 *   record:  step, 1 byte | length, 4 | KeyValue
 *            FAR, 1 byte | skipped ordinals | difference of the main revisions | sub revision, as varints | length, 4 | KeyValue
 */
import { writeVarint } from '@kontiki/std';
import { MvccError } from '../../errors.js';
import { FRAME_HEADER_BYTES, VERSIONS } from './frame.js';
import { putUint32, putUint64, UINT64_BYTES, uint32At, uint64At, VARINT_MAX_BYTES, VarintCursor } from './numbers.js';

/** The next change of the same write. Also used for the first version of a frame. */
const SAME = 0;
/** The first change of the next write. */
const NEXT = 1;
/** Any other version. */
const FAR = 2;
/** Flag of a step. */
const TOMBSTONE = 4;

/** Length of the fields before the first record. */
export const BASE_BYTES: number = 3 * UINT64_BYTES;
/** Maximum length of the fields before a KeyValue. */
export const RECORD_HEAD_MAX: number = 1 + 3 * VARINT_MAX_BYTES + 4;
/** What a frame with one version has beside its KeyValue. */
export const SINGLE_VERSION_OVERHEAD: number = FRAME_HEADER_BYTES + BASE_BYTES + 1 + 4;

export interface VersionPosition {
  ordinal: number;
  main: number;
  sub: number;
}

/**
 * Writes the fields before the first record.
 * @param previous  is set so that the first version follows it with the step `SAME`
 * @returns the offset of the first record
 */
export function putBase(
  bytes: Uint8Array,
  at: number,
  previous: VersionPosition,
  ordinal: number,
  main: number,
  sub: number,
): number {
  putUint64(bytes, at, ordinal);
  putUint64(bytes, at + UINT64_BYTES, main);
  putUint64(bytes, at + 2 * UINT64_BYTES, sub);
  previous.ordinal = ordinal - 1;
  previous.main = main;
  previous.sub = sub - 1;
  return at + BASE_BYTES;
}

/**
 * Writes the fields before a KeyValue.
 * @param previous  the position of the previous version; is set to that of this one
 * @returns the offset of the KeyValue
 */
export function putRecordHead(
  bytes: Uint8Array,
  start: number,
  previous: VersionPosition,
  ordinal: number,
  main: number,
  sub: number,
  tombstone: boolean,
  length: number,
): number {
  let at = start + 1;
  let step = FAR;
  if (ordinal === previous.ordinal + 1) {
    if (main === previous.main && sub === previous.sub + 1) step = SAME;
    else if (main === previous.main + 1 && sub === 0) step = NEXT;
  }
  if (step === FAR) {
    at = writeVarint(bytes, at, ordinal - previous.ordinal - 1);
    at = writeVarint(bytes, at, main - previous.main);
    at = writeVarint(bytes, at, sub);
  }
  bytes[start] = tombstone ? step | TOMBSTONE : step;
  putUint32(bytes, at, length);
  previous.ordinal = ordinal;
  previous.main = main;
  previous.sub = sub;
  return at + 4;
}

/** @returns the length of the KeyValue at `start` */
export function lengthAt(bytes: Uint8Array, start: number): number {
  return uint32At(bytes, start - 4);
}

/**
 * @param bytes  frames of any kind, which may be damaged: the caller must check the one that is found
 * @returns the offset of the last frame of versions that begins at or below the ordinal; 0 if there is none
 */
export function frameOffsetOf(bytes: Uint8Array, ordinal: number): number {
  let found = 0;
  const last = bytes.length - FRAME_HEADER_BYTES - BASE_BYTES;
  for (let at = 0; at <= last; at += FRAME_HEADER_BYTES + uint32At(bytes, at + 4)) {
    if (bytes[at + 8] !== VERSIONS) continue;
    if (uint64At(bytes, at + FRAME_HEADER_BYTES) > ordinal) break;
    found = at;
  }
  return found;
}

/** Versions that a cursor does not show. */
export interface SkippedVersions {
  /** Ordinals of dropped versions, ascending. */
  readonly dropped: ArrayLike<number>;
  /** Versions below this main revision are skipped. */
  readonly fromMain: number;
  /** The cursor ends before this ordinal. */
  readonly endOrdinal: number;
}

const NOTHING: SkippedVersions = { dropped: [], fromMain: 0, endOrdinal: Number.POSITIVE_INFINITY };

/** Cursor over the versions in some frames: after `next` has returned true, the fields are those of the next version. */
export class FileVersionCursor {
  ordinal = 0;
  main = 0;
  sub = 0;
  tombstone = false;
  /** Offsets of the stored KeyValue in `bytes`. */
  start = 0;
  end = 0;
  readonly bytes: Uint8Array;
  readonly #skipped: SkippedVersions;
  /** Index of the next dropped version. */
  #nextDropped = 0;
  #offset: number;
  #frameEnd: number;
  readonly #end: number;

  /** @param bytes  complete frames of any kind from `start` to `end`, with checked checksums */
  constructor(bytes: Uint8Array, start: number, end: number, skipped: SkippedVersions = NOTHING) {
    this.bytes = bytes;
    this.#offset = start;
    this.#frameEnd = start;
    this.#end = end;
    this.#skipped = skipped;
  }

  /** Throws `CORRUPT`. */
  next(): boolean {
    const { dropped, fromMain, endOrdinal } = this.#skipped;
    while (this.#step()) {
      const { ordinal } = this;
      if (ordinal >= endOrdinal) return false;
      while (this.#nextDropped < dropped.length && dropped[this.#nextDropped]! < ordinal) this.#nextDropped++;
      const isDropped = this.#nextDropped < dropped.length && dropped[this.#nextDropped] === ordinal;
      if (!isDropped && this.main >= fromMain) return true;
    }
    return false;
  }

  #step(): boolean {
    while (this.#offset >= this.#frameEnd) if (!this.#enterFrame()) return false;
    const { bytes } = this;
    let at = this.#offset;
    const step = bytes[at++]!;
    switch (step & ~TOMBSTONE) {
      case SAME:
        this.ordinal++;
        this.sub++;
        break;
      case NEXT:
        this.ordinal++;
        this.main++;
        this.sub = 0;
        break;
      case FAR: {
        const numbers = new VarintCursor(bytes, at);
        this.ordinal += numbers.next() + 1;
        this.main += numbers.next();
        this.sub = numbers.next();
        at = numbers.at;
        break;
      }
      default:
        throw new MvccError('CORRUPT', `a version is stored with an unknown step, ${step}`);
    }
    this.tombstone = (step & TOMBSTONE) !== 0;
    this.start = at + 4;
    this.end = this.start + uint32At(bytes, at);
    if (this.end > this.#frameEnd) throw new MvccError('CORRUPT', 'a stored version reaches beyond its frame');
    this.#offset = this.end;
    return true;
  }

  /** Skips frames without versions, one per call. @returns false at the end */
  #enterFrame(): boolean {
    const { bytes } = this;
    const start = this.#offset;
    if (start >= this.#end) return false;
    const body = start + FRAME_HEADER_BYTES;
    this.#frameEnd = body + uint32At(bytes, start + 4);
    if (bytes[start + 8] !== VERSIONS) {
      this.#offset = this.#frameEnd;
      return true;
    }
    this.ordinal = uint64At(bytes, body) - 1;
    this.main = uint64At(bytes, body + UINT64_BYTES);
    this.sub = uint64At(bytes, body + 2 * UINT64_BYTES) - 1;
    this.#offset = body + BASE_BYTES;
    return true;
  }
}
