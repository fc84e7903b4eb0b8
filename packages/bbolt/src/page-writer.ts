import { viewOf } from '@kontiki/std';
import { BufferedSink } from './buffered-sink.js';
import type { LeafBuilder } from './leaf-builder.js';
import { LeafSizer } from './leaf-sizer.js';
import { BRANCH_PAGE, ELEMENT_BYTES, FREELIST_PAGE, HEADER_BYTES, LEAF_PAGE, writeHeader, writeU64 } from './page.js';
import type { PageSink } from './ports.js';

const PIECE_BYTES = 256 * 1024;

/** An element of a branch: a child page and its first key. */
export interface BranchElement {
  readonly key: Uint8Array;
  readonly child: number;
}

/** Writes consecutive pages, and assigns their ids. The first is 2, behind the meta pages. */
export class PageWriter {
  readonly #sink: PageSink;
  /** Undefined if only the meta pages are written. */
  readonly #output: BufferedSink | undefined;
  readonly #zeros: Uint8Array;
  #next = 2;

  constructor(
    sink: PageSink,
    readonly pageSize: number,
    frontOnly: boolean,
  ) {
    this.#sink = sink;
    this.#output = frontOnly ? undefined : new BufferedSink(sink, 2 * pageSize);
    this.#zeros = new Uint8Array(pageSize);
  }

  /** Number of pages so far, including the meta pages. */
  get pageCount(): number {
    return this.#next;
  }

  get hasRoom(): boolean {
    return this.#output?.hasRoom ?? true;
  }

  /** See {@link BufferedSink.room}. */
  get room(): Promise<void> | undefined {
    return this.#output?.room;
  }

  /** Writes the page of a leaf, which is empty afterwards. @returns its id */
  leaf(leaf: LeafBuilder | LeafSizer): number {
    const { bytes } = leaf;
    const { id, overflow } = this.#allocate(bytes);
    if (leaf instanceof LeafSizer) leaf.clear();
    else for (const part of leaf.close(id, overflow)) this.#output?.append(part);
    this.#pad(bytes);
    return id;
  }

  /** Writes a leaf with one record, and waits for {@link room} meanwhile. @returns its id */
  async leafOf(key: Uint8Array, value: Uint8Array): Promise<number> {
    const head = new Uint8Array(HEADER_BYTES + ELEMENT_BYTES);
    const bytes = head.length + key.length + value.length;
    const { id, overflow } = this.#allocate(bytes);
    const view = viewOf(head);
    writeHeader(view, { id, flags: LEAF_PAGE, count: 1, overflow });
    view.setUint32(HEADER_BYTES + 4, ELEMENT_BYTES, true);
    view.setUint32(HEADER_BYTES + 8, key.length, true);
    view.setUint32(HEADER_BYTES + 12, value.length, true);
    this.#output?.append(head);
    this.#output?.append(key);
    for (let at = 0; at < value.length; at += PIECE_BYTES) {
      this.#output?.append(value.subarray(at, at + PIECE_BYTES));
      await this.room;
    }
    this.#pad(bytes);
    return id;
  }

  /** @returns its id */
  branch(elements: readonly BranchElement[]): number {
    const head = new Uint8Array(HEADER_BYTES + elements.length * ELEMENT_BYTES);
    const view = viewOf(head);
    let at = HEADER_BYTES;
    let dataAt = head.length;
    for (const { key, child } of elements) {
      view.setUint32(at, dataAt - at, true);
      view.setUint32(at + 4, key.length, true);
      writeU64(view, at + 8, child);
      at += ELEMENT_BYTES;
      dataAt += key.length;
    }
    const { id, overflow } = this.#allocate(dataAt);
    writeHeader(view, { id, flags: BRANCH_PAGE, count: elements.length, overflow });
    this.#output?.append(head);
    for (const { key } of elements) this.#output?.append(key);
    this.#pad(dataAt);
    return id;
  }

  /** Writes an empty freelist. @returns its id */
  freelist(): number {
    const head = new Uint8Array(HEADER_BYTES);
    const { id, overflow } = this.#allocate(head.length);
    writeHeader(viewOf(head), { id, flags: FREELIST_PAGE, count: 0, overflow });
    this.#output?.append(head);
    this.#pad(head.length);
    return id;
  }

  /** Writes the two meta pages when everything else is written. */
  async finish(metaPages: Uint8Array): Promise<void> {
    await this.#output?.flush();
    await this.#sink.write(metaPages, 0);
  }

  /** Resolves when no write is in progress, also after a failure. */
  async settled(): Promise<void> {
    await this.#output?.settled();
  }

  /** Assigns the next id to a page of this length. */
  #allocate(bytes: number): { readonly id: number; readonly overflow: number } {
    const id = this.#next;
    const pages = Math.ceil(bytes / this.pageSize);
    this.#next += pages;
    return { id, overflow: pages - 1 };
  }

  #pad(bytes: number): void {
    const over = bytes % this.pageSize;
    if (over > 0) this.#output?.append(this.#zeros.subarray(over));
  }
}
