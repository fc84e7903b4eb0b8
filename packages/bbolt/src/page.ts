/**
 * The layout of a page. Numbers are little-endian, as bbolt writes them on amd64 and arm64.
 *
 * ```text
 * page     id u64 | flags u16 | count u16 | overflow u32 | elements | data | zeros
 * branch   data offset u32 | key length u32 | child page u64
 * leaf     flags u32 | data offset u32 | key length u32 | value length u32
 * ```
 *
 * `overflow` is the number of further pages that belong to this one. Data offsets are relative to the start of the element.
 */
export const HEADER_BYTES = 16;
export const ELEMENT_BYTES = 16;

export const BRANCH_PAGE = 0x01;
export const LEAF_PAGE = 0x02;
export const META_PAGE = 0x04;
export const FREELIST_PAGE = 0x10;

/** Flag of a leaf element whose value is a bucket. */
export const BUCKET_ELEMENT = 0x01;

/** Length of a bucket as a value: root page u64 | sequence u64. If the root page is 0, the only page of the bucket follows. */
export const BUCKET_BYTES = 16;

export const MIN_PAGE_BYTES = 1024;
export const MAX_PAGE_BYTES: number = 1024 << 14;
export const MAX_KEY_BYTES = 32768;
export const MAX_VALUE_BYTES: number = 2 ** 31 - 2;
/** 0xffff in a freelist means that the count is stored in front of the ids, so it is not used as a count. */
export const MAX_COUNT = 0xfffe;

/** Minimum number of elements before a page is split. bbolt cannot delete from a branch with fewer. */
export const MIN_SPLIT_COUNT = 2;

/** Only powers of two are valid, because bbolt searches the second meta page at these offsets. */
export function isPageSize(bytes: number): boolean {
  return bytes >= MIN_PAGE_BYTES && bytes <= MAX_PAGE_BYTES && Number.isInteger(Math.log2(bytes));
}

export interface Header {
  readonly id: number;
  readonly flags: number;
  readonly count: number;
  readonly overflow: number;
}

export function readHeader(view: DataView, at = 0): Header {
  return {
    id: readU64(view, at),
    flags: view.getUint16(at + 8, true),
    count: view.getUint16(at + 10, true),
    overflow: view.getUint32(at + 12, true),
  };
}

export function writeHeader(view: DataView, { id, flags, count, overflow }: Header): void {
  writeU64(view, 0, id);
  view.setUint16(8, flags, true);
  view.setUint16(10, count, true);
  view.setUint32(12, overflow, true);
}

/**
 * Numbers above 2^53 are rounded. As page ids and counts they are invalid anyway, and only compared with smaller ones.
 */
export function readU64(view: DataView, at: number): number {
  return view.getUint32(at, true) + view.getUint32(at + 4, true) * 2 ** 32;
}

export function writeU64(view: DataView, at: number, value: number): void {
  view.setUint32(at, value % 2 ** 32, true);
  view.setUint32(at + 4, Math.floor(value / 2 ** 32), true);
}

/** Compares two keys in `bytes`: [a, aEnd) and [b, bEnd). */
export function compareWithin(bytes: Uint8Array, a: number, aEnd: number, b: number, bEnd: number): -1 | 0 | 1 {
  const shorter = Math.min(aEnd - a, bEnd - b);
  for (let i = 0; i < shorter; i++) {
    const difference = bytes[a + i]! - bytes[b + i]!;
    if (difference !== 0) return difference < 0 ? -1 : 1;
  }
  const difference = aEnd - a - (bEnd - b);
  return difference === 0 ? 0 : difference < 0 ? -1 : 1;
}
