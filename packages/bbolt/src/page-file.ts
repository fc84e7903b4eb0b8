import { viewOf } from '@kontiki/std';
import { BboltError, corrupt } from './errors.js';
import { META_BYTES, type Meta, readMeta } from './meta.js';
import {
  BRANCH_PAGE,
  ELEMENT_BYTES,
  FREELIST_PAGE,
  HEADER_BYTES,
  isPageSize,
  LEAF_PAGE,
  MAX_PAGE_BYTES,
  MIN_PAGE_BYTES,
  readHeader,
  readU64,
} from './page.js';
import type { PageSource } from './ports.js';
import type { ReadBuffers } from './read-buffers.js';
import { dataEnd, TreePage } from './tree-page.js';

/** Maximum size of the pages that are read together, unless a single page is larger. */
const WINDOW_BYTES = 256 << 10;
/** Concurrent reads of pages that are not close together. */
const MAX_READS = 16;
/** Maximum gap between pages in one read. It is often the overflow of the page before. */
const GAP_BYTES = 16 << 10;

/** The pages `first` to before `end`, read together. */
export interface Window {
  readonly first: number;
  readonly end: number;
  readonly bytes: Uint8Array;
}

/** The pages of one database file. Every page is checked when it is read. */
export class PageFile {
  private constructor(
    readonly source: PageSource,
    readonly meta: Meta,
  ) {}

  /**
   * Reads both meta pages and uses the newer valid one.
   * @throws BboltError `BBOLT_INVALID`, `BBOLT_TRUNCATED`, `BBOLT_CORRUPT`
   */
  static async open(source: PageSource): Promise<PageFile> {
    const meta = newest(await readMetas(source));
    const { pageSize, pageCount } = meta;
    if (pageCount * pageSize > source.sizeBytes) {
      const message = `the file has ${source.sizeBytes} bytes, its database ${pageCount} pages of ${pageSize}`;
      throw new BboltError('BBOLT_TRUNCATED', message);
    }
    return new PageFile(source, meta);
  }

  offset(id: number): number {
    return id * this.meta.pageSize;
  }

  /** Whether a page other than the meta pages can have this id. */
  isPage(id: number): boolean {
    return id >= 2 && id < this.meta.pageCount;
  }

  /**
   * Reads some of the pages in `ids`, from `index` on: pages that are close together in one read, others in concurrent reads.
   *
   * @param ids  the one at `index` must be valid; the others need not be
   * @param span  how many pages each is expected to take with its overflow, which is then read with it
   */
  windows(ids: readonly number[], index: number, span = 1, buffers?: ReadBuffers): Promise<readonly Window[]> {
    const { pageSize, pageCount } = this.meta;
    const maxSpan = Math.max(1, Math.min(span, WINDOW_BYTES / pageSize));
    const runs: { readonly first: number; end: number }[] = [];
    let pages = 0;
    for (let i = index; i < ids.length && this.isPage(ids[i]!); i++) {
      const id = ids[i]!;
      const run = runs.at(-1);
      const joins = run !== undefined && id >= run.end && (id - run.end) * pageSize <= GAP_BYTES;
      const next = ids[i + 1] ?? 0;
      const end = Math.min(id + maxSpan, next > id ? next : pageCount, pageCount);
      pages += end - (joins ? run.end : id);
      if (i > index && (pages * pageSize > WINDOW_BYTES || (!joins && runs.length === MAX_READS))) break;
      if (joins) run.end = end;
      else runs.push({ first: id, end });
    }
    return Promise.all(
      runs.map(async ({ first, end }) => ({
        first,
        end,
        bytes: await this.#read(this.offset(first), (end - first) * pageSize, buffers),
      })),
    );
  }

  /**
   * Returns a branch or leaf page. Reads it from the file, into `ownBytes`, if the window does not contain all of it.
   * @throws BboltError `BBOLT_CORRUPT`
   */
  async treePage(
    id: number,
    window: Window,
    buffers?: ReadBuffers,
  ): Promise<{ page: TreePage; pages: number; ownBytes?: Uint8Array }> {
    const { pageSize } = this.meta;
    const at = (id - window.first) * pageSize;
    const head = window.bytes.subarray(at, at + pageSize);
    const { id: written, flags, count, overflow } = readHeader(viewOf(head));
    const offset = this.offset(id);
    if (written !== id) throw corrupt(id, offset, `it says that it is page ${written}`);
    if (flags !== BRANCH_PAGE && flags !== LEAF_PAGE) {
      throw corrupt(id, offset, `it is of kind 0x${flags.toString(16)}, not a branch or leaf`);
    }
    const pages = overflow + 1;
    if (id + pages > this.meta.pageCount) throw corrupt(id, offset, `its ${pages} pages reach beyond the last`);
    if (pages === 1) return { page: TreePage.of(id, offset, head), pages };
    await this.#checkOverflow(id, window.bytes.subarray(at), { flags, count, pages });
    if (id + pages <= window.end) {
      return { page: TreePage.of(id, offset, window.bytes.subarray(at, at + pages * pageSize)), pages };
    }
    const ownBytes = await this.#read(offset, pages * pageSize, buffers);
    return { page: TreePage.of(id, offset, ownBytes), pages, ownBytes };
  }

  /**
   * Returns the ids in the freelist, in chunks, and the number of its own pages.
   * @throws BboltError `BBOLT_CORRUPT`
   */
  async freelist(id: number): Promise<{ pages: number; ids: AsyncIterable<readonly number[]> }> {
    const { pageSize, pageCount } = this.meta;
    const offset = this.offset(id);
    if (!this.isPage(id)) throw corrupt(id, offset, 'the meta page says the freelist is there, where no page is');
    const view = viewOf(await this.#read(offset, HEADER_BYTES + 8));
    const header = readHeader(view);
    if (header.id !== id) throw corrupt(id, offset, `it says that it is page ${header.id}`);
    if (header.flags !== FREELIST_PAGE) {
      throw corrupt(id, offset, `it is of kind 0x${header.flags.toString(16)}, not a freelist`);
    }
    const pages = header.overflow + 1;
    if (id + pages > pageCount) throw corrupt(id, offset, `its ${pages} pages reach beyond the last`);
    // A larger count is stored in front of the ids.
    const hasLongCount = header.count === 0xffff;
    const count = hasLongCount ? readU64(view, HEADER_BYTES) : header.count;
    const start = HEADER_BYTES + (hasLongCount ? 8 : 0);
    if (start + count * 8 > pages * pageSize) throw corrupt(id, offset, `its ${count} ids do not fit into it`);
    return { pages, ids: this.#ids(offset + start, count) };
  }

  async *#ids(position: number, count: number): AsyncIterable<readonly number[]> {
    const maxIds = WINDOW_BYTES / 8;
    for (let done = 0; done < count; done += maxIds) {
      const length = Math.min(maxIds, count - done);
      const view = viewOf(await this.#read(position + done * 8, length * 8));
      yield Array.from({ length }, (_, i) => readU64(view, i * 8));
    }
  }

  /** The length of the data determines the number of pages. Some versions of bbolt add one if the data fills the last page exactly. */
  async #checkOverflow(
    id: number,
    /** The page as far as it was read. */
    head: Uint8Array,
    { flags, count, pages }: { flags: number; count: number; pages: number },
  ): Promise<void> {
    const { pageSize } = this.meta;
    const offset = this.offset(id);
    const at = HEADER_BYTES + (count - 1) * ELEMENT_BYTES;
    if (count === 0 || at + ELEMENT_BYTES > pages * pageSize) {
      throw corrupt(id, offset, `${count} elements do not take ${pages} pages`);
    }
    const last =
      at + ELEMENT_BYTES <= head.length
        ? head.subarray(at, at + ELEMENT_BYTES)
        : await this.#read(offset + at, ELEMENT_BYTES);
    const end = dataEnd(viewOf(last), count - 1, flags);
    if (pages !== Math.ceil(end / pageSize) && pages !== Math.floor(end / pageSize) + 1) {
      throw corrupt(id, offset, `it has ${pages} pages for ${end} bytes`);
    }
  }

  async #read(position: number, length: number, buffers?: ReadBuffers): Promise<Uint8Array> {
    const bytes = await this.source.read(position, length, buffers?.take(length));
    if (bytes.length === length) return bytes;
    const message = `the file gave ${bytes.length} of ${length} bytes at offset ${position}`;
    throw new BboltError('BBOLT_TRUNCATED', message);
  }
}

type MetaResult = ReturnType<typeof readMeta>;

/** Reads both meta pages. If page 0 is damaged, the page size is unknown, and page 1 is searched at all possible offsets. */
async function readMetas(source: PageSource): Promise<readonly [MetaResult, MetaResult]> {
  const at = async (position: number, id: number): Promise<MetaResult> => {
    if (position + META_BYTES > source.sizeBytes) return { problem: 'the file ends before it' };
    const found = readMeta(await source.read(position, META_BYTES), id);
    if ('problem' in found) return found;
    if (!isPageSize(found.pageSize)) return { problem: `it says pages have ${found.pageSize} bytes` };
    if (id === 1 && found.pageSize !== position) return { problem: `it says pages have ${found.pageSize} bytes` };
    return found;
  };
  const first = await at(0, 0);
  if (!('problem' in first)) return [first, await at(first.pageSize, 1)];
  let second: MetaResult = { problem: 'it is not found' };
  for (let size = MIN_PAGE_BYTES; size <= MAX_PAGE_BYTES; size *= 2) {
    const found = await at(size, 1);
    if (!('problem' in found)) return [first, found];
    if (found.headerDamaged) second = found;
  }
  return [first, second];
}

function newest(found: readonly [MetaResult, MetaResult]): Meta {
  const [first, second] = found;
  for (const [id, meta] of found.entries()) {
    if (!('problem' in meta) || !meta.headerDamaged) continue;
    const other = found[1 - id]!;
    throw corrupt(id, id === 0 || 'problem' in other ? 0 : other.pageSize, meta.problem);
  }
  if ('problem' in first && 'problem' in second) {
    const message = `not a bbolt database: neither meta page is valid (page 0: ${first.problem}; page 1: ${second.problem})`;
    throw new BboltError('BBOLT_INVALID', message);
  }
  if ('problem' in first) return second as Meta;
  return 'problem' in second || first.txid >= second.txid ? first : second;
}
