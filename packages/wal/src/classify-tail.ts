/**
 * Classifies the first invalid record of the last segment as an interrupted write (torn) or as corruption.
 *
 * A power cut during a write leaves *absent* bytes: sectors that are still zero, or a file that ends early. Corruption leaves
 * *wrong* bytes. So the record at `start` is torn if all of these hold, and corrupt otherwise:
 *
 * 1. Some of its bytes are absent: after the end of the file, in a 512-byte sector that is all zeros (for the sector of
 *    `start`, from there on), or in the zeros at the end of the file. Padding is always zero; it only has to be within the file.
 * 2. The bytes that are present are consistent: the head is valid as far as it is present, and no single flipped bit would make
 *    the checksum correct.
 * 3. No later data proves that the record was durable. A sync marker does, because it is written only after everything before
 *    it is durable. In a file without sync markers (etcd's own), any later pair of records with matching checksums does.
 *
 * Ambiguous cases are classified as corrupt: refusing to start costs time, truncating an acknowledged record loses data.
 */
import type { File } from '@kontiki/std';
import { CRC_TYPE, FrameHead, HEAD_BYTES_MAX } from './frame.js';
import { isSingleBitError } from './single-bit-error.js';
import { Window } from './window.js';

const SECTOR_BYTES = 512;
/** Maximum length of data to search for a flipped bit. In much longer data the search would often succeed by chance. */
const FLIP_SEARCH_BYTES = 64 * 1024;

export type Tail =
  /** Only zeros follow. */
  | { readonly kind: 'clean' }
  /** An interrupted write. `contentEnd`: the offset after its last nonzero byte. */
  | { readonly kind: 'torn'; readonly contentEnd: number }
  | { readonly kind: 'corrupt'; readonly reason: string };

/**
 * @param start the end of the last valid record
 * @param chain the chained checksum at `start`
 * @param hasMarkers whether there is a sync marker before `start`
 * @param reason the reader's error
 */
export async function classifyTail(
  file: File,
  start: number,
  chain: number,
  hasMarkers: boolean,
  reason: string,
): Promise<Tail> {
  const size = await file.size();
  const window = new Window(file);
  const contentEnd = await window.contentEnd(start, size);
  if (contentEnd === start) return { kind: 'clean' };

  const present = new WrittenSectors(window, start, contentEnd);
  const head = new FrameHead();
  const presentEnd = await present.runFrom(start, start + HEAD_BYTES_MAX);
  const bytes = (await window.bytes(start, HEAD_BYTES_MAX)).slice(0, HEAD_BYTES_MAX);
  const state = head.read(bytes, 0, presentEnd - start);
  if (state === 'invalid') return { kind: 'corrupt', reason: head.reason };
  if (state === 'zero') return { kind: 'corrupt', reason: 'a record has a length of zero, but data follows' };

  let searchFrom = start + 8;
  if (state === 'complete') {
    const dataEnd = start + head.dataEnd;
    if (start + head.end <= size && (await present.runFrom(start, dataEnd)) === dataEnd) {
      return { kind: 'corrupt', reason: reason || 'the record is complete, but invalid' };
    }
    const length = head.dataEnd - head.dataStart;
    if (head.hasData && dataEnd <= size && length <= FLIP_SEARCH_BYTES) {
      const difference = (await window.crc(start + head.dataStart, dataEnd, chain)) ^ head.crc;
      const flags = await present.flags(start + head.dataStart, dataEnd);
      if (difference !== 0 && isSingleBitError(difference, length, (index) => flags[index] === 1)) {
        return { kind: 'corrupt', reason: 'one bit of the record is flipped' };
      }
    }
    searchFrom = start + head.end;
  }
  const proof = await findDurabilityProof(window, searchFrom, contentEnd, hasMarkers);
  if (proof !== undefined) return { kind: 'corrupt', reason: `${reason || 'a record is missing'}, but ${proof}` };
  return { kind: 'torn', contentEnd };
}

/** Determines which bytes of the tail are present, by rule 1. */
class WrittenSectors {
  constructor(
    readonly window: Window,
    readonly start: number,
    readonly contentEnd: number,
  ) {}

  /** The end of the present bytes that start at `from`, at most `to`. */
  async runFrom(from: number, to: number): Promise<number> {
    for (let at = from; at < to;) {
      const end = this.#chunkEnd(at, to);
      if (!(await this.#isPresent(at))) return at;
      at = end;
    }
    return to;
  }

  /** For each byte of `[from, to)`: 1 if it is present. */
  async flags(from: number, to: number): Promise<Uint8Array> {
    const flags = new Uint8Array(to - from);
    for (let at = from; at < to;) {
      const end = this.#chunkEnd(at, to);
      if (await this.#isPresent(at)) flags.fill(1, at - from, end - from);
      at = end;
    }
    return flags;
  }

  /** The end of the chunk at `at`. All bytes of a chunk are in one sector, and before or after the end of the content. */
  #chunkEnd(at: number, to: number): number {
    const sectorEnd = at - (at % SECTOR_BYTES) + SECTOR_BYTES;
    return Math.min(sectorEnd, to, at < this.contentEnd ? this.contentEnd : to);
  }

  /** Sectors are written atomically, so one nonzero byte shows that all bytes of the sector are present. */
  async #isPresent(at: number): Promise<boolean> {
    if (at >= this.contentEnd) return false;
    const from = at - (at % SECTOR_BYTES);
    const tail = Math.max(this.start, from);
    const length = from + SECTOR_BYTES - tail;
    return (await this.window.bytes(tail, length)).subarray(0, length).some((byte) => byte !== 0);
  }
}

/** Searches `[from, to)` for data that proves that everything before it was durable. @returns its description */
async function findDurabilityProof(
  window: Window,
  from: number,
  to: number,
  hasMarkers: boolean,
): Promise<string | undefined> {
  const head = new FrameHead();
  const isHead = async (at: number): Promise<boolean> => {
    const bytes = (await window.bytes(at, HEAD_BYTES_MAX)).subarray(0, HEAD_BYTES_MAX);
    return head.read(bytes, 0, bytes.length) === 'complete';
  };
  for (let at = Math.ceil(from / 8) * 8; at < to; at += 8) {
    if (!(await isHead(at))) continue;
    if (head.type === CRC_TYPE) return `a sync marker at offset ${at} shows that it was durable`;
    const { crc } = head;
    const next = at + head.end;
    if (hasMarkers || next >= to || !(await isHead(next)) || next + head.dataEnd > to) continue;
    const nextCrc = await window.crc(next + head.dataStart, next + head.dataEnd, crc);
    if (nextCrc === head.crc) return `the records from offset ${next} on are complete`;
  }
  return undefined;
}
