/** A decoded header block. Valid while the HPACK table has this version. */
interface CachedHeaderBlock<Head> {
  readonly bytes: Uint8Array;
  readonly tableVersion: number;
  readonly head: Head;
}

const SIZE = 8;
const MAX_BLOCK_BYTES = 512;

/** The last different header blocks of a connection. Peers repeat them, and need not be decoded again. */
export class HeaderBlockCache<Head> {
  readonly #blocks: CachedHeaderBlock<Head>[] = [];
  #oldest = 0;

  find(bytes: Uint8Array, start: number, end: number, tableVersion: number): Head | undefined {
    for (const cached of this.#blocks) {
      if (cached.tableVersion === tableVersion && same(cached.bytes, bytes, start, end)) return cached.head;
    }
    return undefined;
  }

  /** The block must not have changed the HPACK table. */
  add(bytes: Uint8Array, start: number, end: number, tableVersion: number, head: Head): void {
    if (end - start > MAX_BLOCK_BYTES) return;
    const cached = { bytes: new Uint8Array(bytes.subarray(start, end)), tableVersion, head };
    if (this.#blocks.length < SIZE) this.#blocks.push(cached);
    else {
      this.#blocks[this.#oldest] = cached;
      this.#oldest = (this.#oldest + 1) % SIZE;
    }
  }
}

function same(cached: Uint8Array, bytes: Uint8Array, start: number, end: number): boolean {
  if (cached.length !== end - start) return false;
  for (let i = 0; i < cached.length; i++) if (cached[i] !== bytes[start + i]) return false;
  return true;
}
