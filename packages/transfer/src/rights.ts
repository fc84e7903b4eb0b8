import { endOfPrefix, type Key } from './bytes.js';
import type { KeyRange, StoreLimits } from './store.js';

export interface Permission {
  readonly canRead: boolean;
  readonly canWrite: boolean;
  readonly key: Key;
  /** Exclusive. Empty: only the key; `\0`: all keys from it on. */
  readonly end: Key;
}

/** Greater than every key, whose characters are bytes. */
const LAST = '\u0100';

/** What the user may do. It only decides what is offered or planned: the server checks each call. */
export class Rights {
  /** Those of root, and of everybody while authentication is disabled. */
  static readonly ALL: Rights = new Rights([{ canRead: true, canWrite: true, key: '\0', end: '\0' }]);
  readonly permissions: readonly Permission[];
  readonly #readable: readonly KeyRange[];
  readonly #writable: readonly KeyRange[];

  constructor(permissions: readonly Permission[]) {
    this.permissions = permissions;
    this.#readable = unionOf(permissions.filter(({ canRead }) => canRead));
    this.#writable = unionOf(permissions.filter(({ canWrite }) => canWrite));
  }

  get isRoot(): boolean {
    return this === Rights.ALL;
  }

  equals(other: Rights): boolean {
    return this.isRoot === other.isRoot && JSON.stringify(this.permissions) === JSON.stringify(other.permissions);
  }

  /** @param end  as in a permission */
  canRead(key: Key, end: Key = ''): boolean {
    return contains(this.#readable, rangeOf(key, end));
  }

  /** An action writes only what it has compared, so this takes both permissions. */
  canWrite(key: Key, end: Key = ''): boolean {
    return contains(this.#writable, rangeOf(key, end)) && this.canRead(key, end);
  }

  /** In order, and apart from each other. */
  get readable(): readonly KeyRange[] {
    return this.#readable.map(({ from, end }) => ({ from, end: end === LAST ? '\0' : end }));
  }

  /** What a store tells about them. */
  get limits(): Pick<StoreLimits, 'isRestricted' | 'mayRead' | 'mayWrite' | 'readable'> {
    if (this.isRoot) return { isRestricted: false };
    const { readable } = this;
    return { isRestricted: true, mayRead: (key) => this.canRead(key), mayWrite: (key) => this.canWrite(key), readable };
  }

  /** The first part of a range that may be read. */
  firstReadable(from: Key, end: Key): KeyRange | undefined {
    const wanted = rangeOf(from, end);
    const found = this.#readable.find((each) => each.end > wanted.from && each.from < wanted.end);
    if (found === undefined || wanted.from >= wanted.end) return undefined;
    const [last] = [found.end, wanted.end].sort();
    const [, first] = [found.from, wanted.from].sort();
    return { from: first!, end: last === LAST ? '\0' : last! };
  }

  /** The prefixes that permissions allow to read, in order, without those that are within another one. */
  get readablePrefixes(): readonly Key[] {
    const all = this.permissions.filter(({ canRead, key, end }) => canRead && end === endOfPrefix(key));
    const prefixes = [...new Set(all.map(({ key }) => key))].sort();
    return prefixes.filter((prefix) => !prefixes.some((other) => other !== prefix && prefix.startsWith(other)));
  }

  /** Where the name of a new key can begin; `undefined` if no key may be written. */
  get firstWritable(): Key | undefined {
    const starts = [...this.#writable, ...this.#readable].map(({ from }) => from).sort();
    return starts.find((key) => this.canWrite(key))?.replace(/^\0$/, '');
  }
}

function rangeOf(key: Key, end: Key): KeyRange {
  return { from: key || '\0', end: end === '' ? `${key}\0` : end === '\0' ? LAST : end };
}

function contains(ranges: readonly KeyRange[], { from, end }: KeyRange): boolean {
  return ranges.some((each) => each.from <= from && end <= each.end);
}

/** In order, and apart from each other. */
function unionOf(permissions: readonly Permission[]): readonly KeyRange[] {
  const union: KeyRange[] = [];
  for (const range of permissions.map(({ key, end }) => rangeOf(key, end)).sort((a, b) => (a.from < b.from ? -1 : 1))) {
    const last = union.at(-1);
    if (last === undefined || last.end < range.from) union.push(range);
    else if (last.end < range.end) union[union.length - 1] = { from: last.from, end: range.end };
  }
  return union;
}
