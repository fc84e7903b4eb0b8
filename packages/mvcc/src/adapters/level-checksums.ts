/*
 * LevelDB checks nothing when it reads, and skips damaged parts of its log. So every record has a checksum:
 *
 * - Those of 16 versions and of their page of headers are stored in a page of checksums; 0 means that a record is absent.
 * - Those of these pages, of tables, rows and the saved index add up to a digest, which every batch stores.
 *
 * An open verifies the digest, and keeps the pages in memory. They also reveal records that are lost, outdated or no longer deleted.
 */
import { crc32c, fromLatin1, toLatin1 } from '@kontiki/std';
import { MvccError } from '../errors.js';
import {
  CHECKSUMS,
  HEADERS,
  type HistoryKind,
  type LevelOperation,
  ordinalKey,
  ordinalOf,
  PAGE_ORDINALS,
  pageOf,
  VERSION,
} from './level-keys.js';

/** Little-endian checksums as a latin1 string, which takes half the memory of an array. */
type Page = string;
type Pages = Map<number, Page>;
const EMPTY_PAGE: Page = '\0'.repeat(4 * (PAGE_ORDINALS + 1));

/** The time between two batches. Only views refer to earlier ones. */
interface Generation {
  end?: { readonly replaced: Pages; readonly next: Generation };
}

export function damaged(problem: string, options?: ErrorOptions): MvccError {
  const remedy = 'Restore a backup. If the program stores records of its own there, move them to a sublevel';
  return new MvccError('CORRUPT', `the database is damaged: ${problem}. ${remedy}`, options);
}

/** Never 0. The last steps make it nonlinear, so that related errors do not cancel out in a sum. */
function checksumOf(key: Uint8Array, value: Uint8Array): number {
  const crc = crc32c(value, crc32c(key, key.length));
  return Math.imul(crc ^ (crc >>> 16), 0x9e3779b1) || 1;
}

function offsetOf(kind: number, ordinal: number): number {
  return 4 * (kind === HEADERS ? PAGE_ORDINALS : ordinal % PAGE_ORDINALS);
}

function checksumAt(page: Page, at: number): number {
  return (
    page.charCodeAt(at) |
    (page.charCodeAt(at + 1) << 8) |
    (page.charCodeAt(at + 2) << 16) |
    (page.charCodeAt(at + 3) << 24)
  );
}

/** The checksums of all records of a database. */
export class LevelChecksums {
  #sum = 0;
  /** By key, for the records that are not part of the history. */
  readonly #others: Map<string, number> = new Map();
  readonly #pages: Pages = new Map();
  /** The keys of `#pages` and some deleted ones, ascending. Views share it, so it is only appended to or replaced. */
  #order: number[] = [];
  /** The pages of the batch in progress. */
  #pending: Pages = new Map();
  #generation: Generation = {};

  /** @param state  the numbers that are stored with the digest */
  digest(state: Uint8Array): number {
    return crc32c(state, this.#sum);
  }

  /** Adds a stored record that is part of the digest. */
  load(key: Uint8Array, value: Uint8Array): void {
    if (key[0] === CHECKSUMS) {
      this.#sum = (this.#sum + checksumOf(key, value)) >>> 0;
      this.#setPage(ordinalOf(key), toLatin1(value));
    } else this.#setOther(key, checksumOf(key, value));
  }

  /** Throws `CORRUPT` unless this record, which is not part of the history, was loaded or written. */
  check(key: Uint8Array, value: Uint8Array): void {
    if (this.#others.get(toLatin1(key)) !== checksumOf(key, value)) throw damaged('a record was altered');
  }

  /** Updates the digest for a batch. @returns the pages of checksums that belong into it */
  beginBatch(operations: readonly LevelOperation[]): LevelOperation[] {
    const changed = new Map<number, Uint8Array>();
    for (const operation of operations) {
      const { key } = operation;
      const checksum = operation.type === 'put' ? checksumOf(key, operation.value) : 0;
      if (key[0] !== VERSION && key[0] !== HEADERS) {
        this.#setOther(key, checksum);
        continue;
      }
      const ordinal = ordinalOf(key);
      const page = pageOf(ordinal);
      let bytes = changed.get(page);
      if (bytes === undefined) {
        const stored = this.#pages.get(page);
        bytes = fromLatin1(stored ?? EMPTY_PAGE);
        changed.set(page, bytes);
        if (stored !== undefined) this.#sum = (this.#sum - checksumOf(ordinalKey(CHECKSUMS, page), bytes)) >>> 0;
      }
      for (let i = 0, at = offsetOf(key[0], ordinal); i < 4; i++) bytes[at + i] = checksum >>> (8 * i);
    }
    this.#pending = new Map();
    return [...changed]
      .sort(([a], [b]) => a - b)
      .map(([page, value]) => {
        const [key, text] = [ordinalKey(CHECKSUMS, page), toLatin1(value)];
        this.#pending.set(page, text);
        if (text === EMPTY_PAGE) return { type: 'del', key };
        this.#sum = (this.#sum + checksumOf(key, value)) >>> 0;
        return { type: 'put', key, value };
      });
  }

  /** The batch is written. */
  endBatch(): void {
    const replaced: Pages = new Map();
    for (const [page, text] of this.#pending) {
      replaced.set(page, this.#pages.get(page) ?? EMPTY_PAGE);
      this.#setPage(page, text);
    }
    this.#pending = new Map();
    this.#generation.end = { replaced, next: {} };
    this.#generation = this.#generation.end.next;
    if (this.#order.length > 2 * this.#pages.size) this.#order = this.#order.filter((page) => this.#pages.has(page));
  }

  /** For a read whose snapshot of the database is taken now. */
  view(kind: HistoryKind): ChecksumView {
    let generation = this.#generation;
    let earlier: Pages | undefined;
    const pageAt = (page: number): Page => {
      for (; generation.end !== undefined; generation = generation.end.next) {
        earlier ??= new Map();
        for (const [each, text] of generation.end.replaced) if (!earlier.has(each)) earlier.set(each, text);
      }
      return earlier?.get(page) ?? this.#pages.get(page) ?? EMPTY_PAGE;
    };
    return new ChecksumView(kind, pageAt, this.#pending, this.#order);
  }

  #setPage(page: number, text: Page): void {
    if (text === EMPTY_PAGE) this.#pages.delete(page);
    else this.#pages.set(page, text);
    if (page > (this.#order.at(-1) ?? -1)) this.#order.push(page);
  }

  #setOther(key: Uint8Array, checksum: number): void {
    const text = toLatin1(key);
    this.#sum = (this.#sum - (this.#others.get(text) ?? 0) + checksum) >>> 0;
    if (checksum === 0) this.#others.delete(text);
    else this.#others.set(text, checksum);
  }
}

/** Verifies the records of one kind as of one moment. A batch that was in progress then may be visible or not. Throws `CORRUPT`. */
export class ChecksumView {
  /** The ordinal at which a scan continues. */
  position = 0;
  readonly #kind: HistoryKind;
  readonly #step: number;
  readonly #pageAt: (page: number) => Page;
  readonly #pending: Pages;
  readonly #order: readonly number[];
  #orderIndex = 0;

  constructor(kind: HistoryKind, pageAt: (page: number) => Page, pending: Pages, order: readonly number[]) {
    this.#kind = kind;
    this.#step = kind === HEADERS ? PAGE_ORDINALS : 1;
    this.#pageAt = pageAt;
    this.#pending = pending;
    this.#order = order;
  }

  /** @param value  undefined if the record was not found */
  check(key: Uint8Array, value: Uint8Array | undefined): void {
    this.#expect(ordinalOf(key), value === undefined ? 0 : checksumOf(key, value));
  }

  /** Checks the next records of a scan, and that none is missing before them. */
  checkNext(records: readonly (readonly [Uint8Array, Uint8Array])[]): void {
    for (const [key, value] of records) {
      const ordinal = ordinalOf(key);
      this.check(key, value);
      if (ordinal < this.position) throw damaged('its records are out of order');
      if (ordinal > this.position) this.checkNoneBefore(ordinal);
      this.position = ordinal + this.#step;
    }
  }

  /** Checks that no record exists from the position of the scan up to `end`. */
  checkNoneBefore(end: number): void {
    for (; this.#orderIndex < this.#order.length; this.#orderIndex++) {
      const page = this.#order[this.#orderIndex]!;
      const pageEnd = page + PAGE_ORDINALS;
      for (let at = Math.max(page, this.position); at < Math.min(pageEnd, end); at += this.#step) this.#expect(at, 0);
      if (pageEnd > end) return;
    }
  }

  #expect(ordinal: number, checksum: number): void {
    const page = pageOf(ordinal);
    const at = offsetOf(this.#kind, ordinal);
    if (checksumAt(this.#pageAt(page), at) === checksum) return;
    const pending = this.#pending.get(page);
    if (pending !== undefined && checksumAt(pending, at) === checksum) return;
    const name = this.#kind === VERSION ? 'version' : 'page of headers';
    throw damaged(`${name} ${ordinal} ${checksum === 0 ? 'is missing' : 'is not what was written'}`);
  }
}
