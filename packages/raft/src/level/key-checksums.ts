import { crc32c, readUint32, writeUint32 } from '@kontiki/std';

const PAGE_BYTES = 2048;
/** An entry is a checksum, the length of the key, and the key. */
const HEADER_BYTES = 8;

/** Entries in the order of their keys; at least one. */
interface Page {
  readonly bytes: Uint8Array;
  used: number;
  /** A page of an earlier generation may belong to a view, and is copied before it is changed. */
  readonly generation: number;
}

export interface KeyChecksum {
  /** Must not be changed. */
  readonly key: Uint8Array;
  readonly checksum: number;
}

/** Yields the entries of one moment: from `bound` upwards, or those below it downwards. Without a bound, all. */
export type ChecksumView = (bound: Uint8Array | undefined, reverse: boolean) => Iterator<KeyChecksum, undefined>;

/** Part of the stored format. The last steps make it nonlinear, so that related errors do not cancel out in a sum. */
export function checksumOf(key: Uint8Array, value: Uint8Array): number {
  const crc = crc32c(value, crc32c(key, key.length));
  return Math.imul(crc ^ (crc >>> 16), 0x9e3779b1) >>> 0;
}

/** A sorted map from keys to the checksums of their records, packed into pages outside the JavaScript heap. */
export class KeyChecksums {
  size = 0;
  /** Of all checksums, modulo 2^32. */
  sum = 0;
  #pages: Page[] = [];
  #generation = 0;
  #isShared = false;

  get(key: Uint8Array): number | undefined {
    const page = this.#pages[findPage(this.#pages, key)];
    if (page === undefined) return undefined;
    const at = findEntry(page, key);
    return hasKeyAt(page, at, key) ? readUint32(page.bytes, at) : undefined;
  }

  /** @param checksum  undefined deletes the key */
  set(key: Uint8Array, checksum: number | undefined): void {
    if (this.#isShared) {
      this.#pages = this.#pages.slice();
      this.#generation++;
      this.#isShared = false;
    }
    const index = findPage(this.#pages, key);
    let page = this.#pages[index];
    const at = page === undefined ? 0 : findEntry(page, key);
    if (page === undefined || !hasKeyAt(page, at, key)) {
      if (checksum !== undefined) this.#insert(index, at, key, checksum);
      return;
    }
    page = this.#writable(index, 0);
    this.sum = (this.sum - readUint32(page.bytes, at) + (checksum ?? 0)) >>> 0;
    if (checksum !== undefined) {
      writeUint32(page.bytes, at, checksum);
      return;
    }
    page.bytes.copyWithin(at, endOf(page, at), page.used);
    page.used -= HEADER_BYTES + key.length;
    this.size--;
    if (page.used === 0) this.#pages.splice(index, 1);
    else if (4 * page.used < page.bytes.length) this.#pages[index] = this.#copy(page, 0, page.used, 2 * page.used);
  }

  view(): ChecksumView {
    const pages = this.#pages;
    this.#isShared = true;
    return (bound, reverse) => walk(pages, bound, reverse);
  }

  #insert(index: number, at: number, key: Uint8Array, checksum: number): void {
    const length = HEADER_BYTES + key.length;
    this.#pages[index] ??= { bytes: new Uint8Array(0), used: 0, generation: this.#generation };
    const page = this.#writable(index, length);
    page.bytes.copyWithin(at + length, at, page.used);
    writeUint32(page.bytes, at, checksum);
    writeUint32(page.bytes, at + 4, key.length);
    page.bytes.set(key, at + HEADER_BYTES);
    page.used += length;
    this.size++;
    this.sum = (this.sum + checksum) >>> 0;
    if (page.used <= PAGE_BYTES || page.used === length) return;
    let middle = endOf(page, 0);
    while (endOf(page, middle) <= page.used / 2) middle = endOf(page, middle);
    this.#pages.splice(index, 1, this.#copy(page, 0, middle), this.#copy(page, middle, page.used));
  }

  /** @returns the page, with room for `moreBytes` and not part of any view */
  #writable(index: number, moreBytes: number): Page {
    const page = this.#pages[index]!;
    const needed = page.used + moreBytes;
    if (page.generation === this.#generation && needed <= page.bytes.length) return page;
    this.#pages[index] = this.#copy(page, 0, page.used, Math.ceil(1.5 * needed));
    return this.#pages[index];
  }

  #copy(page: Page, start: number, end: number, capacity: number = end - start): Page {
    const bytes = new Uint8Array(capacity);
    bytes.set(page.bytes.subarray(start, end));
    return { bytes, used: end - start, generation: this.#generation };
  }
}

function* walk(
  pages: readonly Page[],
  bound: Uint8Array | undefined,
  reverse: boolean,
): Generator<KeyChecksum, undefined> {
  const first = bound === undefined ? (reverse ? pages.length - 1 : 0) : findPage(pages, bound);
  for (let index = first; index >= 0 && index < pages.length; index += reverse ? -1 : 1) {
    const page = pages[index]!;
    const split = index === first && bound !== undefined ? findEntry(page, bound) : undefined;
    const [start, end] = reverse ? [0, split ?? page.used] : [split ?? 0, page.used];
    const offsets: number[] = [];
    for (let at = start; at < end; at = endOf(page, at)) offsets.push(at);
    for (const at of reverse ? offsets.reverse() : offsets)
      yield { key: page.bytes.subarray(at + HEADER_BYTES, endOf(page, at)), checksum: readUint32(page.bytes, at) };
  }
}

/** @returns the index of the last page that does not begin above the key, or 0 */
function findPage(pages: readonly Page[], key: Uint8Array): number {
  let low = 0;
  for (let high = pages.length; high - low > 1;) {
    const middle = (low + high) >>> 1;
    if (compareAt(pages[middle]!, 0, key) <= 0) low = middle;
    else high = middle;
  }
  return low;
}

/** Reused by each search. */
const searchOffsets: number[] = [];

/** @returns the offset of the first entry that is not below the key, or the end of the page */
function findEntry(page: Page, key: Uint8Array): number {
  let high = 0;
  for (let at = 0; at < page.used; at = endOf(page, at)) searchOffsets[high++] = at;
  searchOffsets[high] = page.used;
  for (let low = 0; low < high;) {
    const middle = (low + high) >>> 1;
    if (compareAt(page, searchOffsets[middle]!, key) < 0) low = middle + 1;
    else high = middle;
  }
  return searchOffsets[high]!;
}

function endOf({ bytes }: Page, at: number): number {
  return at + HEADER_BYTES + readUint32(bytes, at + 4);
}

function hasKeyAt(page: Page, at: number, key: Uint8Array): boolean {
  return at < page.used && compareAt(page, at, key) === 0;
}

function compareAt({ bytes }: Page, at: number, key: Uint8Array): number {
  const length = readUint32(bytes, at + 4);
  for (let i = 0, shorter = Math.min(length, key.length); i < shorter; i++) {
    const difference = bytes[at + HEADER_BYTES + i]! - key[i]!;
    if (difference !== 0) return difference;
  }
  return length - key.length;
}
