import type { BinaryWriter } from '@kontiki/proto';
import { compare, concat, equals, prefixEnd } from '@kontiki/std';
import { BYTES, check, invalid, isObject, type Kind, unknownOption } from '../arguments.js';
import { EtcdError } from '../errors.js';

/** Strings are UTF-8 on the wire. */
export type Key = string | Uint8Array;

/** Keys in byte order from `start` to before `end`; without `end`, to the last key. */
export type Range = { readonly prefix: Key } | { readonly start: Key; readonly end?: Key };

/** A key or a range of them. */
export type Target = Key | Range;

/** Whether keys are returned as text or bytes. */
export type KeyForm<K> = K extends string ? 'text' : 'bytes';

const UTF8 = new TextEncoder();
/** A `range_end` of one zero byte: to the last key. */
const NO_END: Uint8Array = Uint8Array.of(0);

/** An empty range, also for servers. */
const NOTHING: WireRange = { key: Uint8Array.of(1), end: Uint8Array.of(1) };

const MISPLACED_OPTION =
  'a range has only prefix, or start and end. If the call has that option, pass it after the range';

const KEY: Kind = { ...BYTES, description: `${BYTES.description} with at least one character` };
const RANGE: Kind = {
  description: '{ prefix }, or { start } with or without an end',
  // Other combinations would be ambiguous.
  accepts: (value) => {
    if (!isObject(value)) return false;
    const { prefix, start, end } = value;
    return prefix === undefined ? start !== undefined : start === undefined && end === undefined;
  },
};

export function toBytes(value: string | Uint8Array): Uint8Array {
  return typeof value === 'string' ? UTF8.encode(value) : value;
}

export function isRange(target: Target): target is Range {
  return isObject(target);
}

/** @throws EtcdError `INVALID_ARGUMENT` for a single key */
export function checkRange(target: Range): void {
  if (!RANGE.accepts(target)) throw invalid('range', target, RANGE);
}

/** The range in an object that also has other properties, such as the options of a list. */
export function rangeOf(query: Range): Range {
  const { prefix, start, end } = query as { readonly prefix?: Key; readonly start: Key; readonly end: Key };
  checkRange(query);
  return prefix === undefined ? { start, end } : { prefix };
}

/** `key` and `range_end` of a request: `end` is undefined for a single key, and one zero byte for no end. */
export interface WireRange {
  readonly key: Uint8Array;
  readonly end: Uint8Array | undefined;
}

/** Whether a key with its prefix is in the range. */
export function contains({ key: start, end }: WireRange, key: Uint8Array): boolean {
  if (end === undefined) return equals(start, key);
  return (equals(start, NO_END) || compare(key, start) >= 0) && (equals(end, NO_END) || compare(key, end) < 0);
}

/** Adds the prefix of a namespace to keys that are sent, and removes it from keys that are received. */
export class KeyPrefix<K extends Key = Key> {
  readonly prefix: Uint8Array;
  readonly form: KeyForm<K>;
  /** The prefix as text; `undefined` if it is not UTF-8. */
  readonly #text: string | undefined;

  /** @throws EtcdError `INVALID_ARGUMENT` if keys are text and the prefix is not */
  constructor(prefix: Key, form: KeyForm<K>) {
    this.prefix = toBytes(prefix);
    this.form = form;
    this.#text = typeof prefix === 'string' ? prefix.toWellFormed() : textOf(prefix);
    if (form === 'text' && this.#text === undefined) {
      throw new EtcdError('INVALID_ARGUMENT', "a prefix that is not UTF-8 needs { keys: 'bytes' }");
    }
  }

  /** Length of the prefix in characters. */
  get textLength(): number {
    return this.#text?.length ?? 0;
  }

  /** The prefix of a nested namespace. */
  nested<Inner extends Key>(prefix: Key, form: KeyForm<Inner>): KeyPrefix<Inner> {
    const text = this.#text;
    return new KeyPrefix(typeof prefix === 'string' && text !== undefined ? text + prefix : this.full(prefix), form);
  }

  /** @throws EtcdError `INVALID_ARGUMENT` if it is not a single key */
  check(key: Key): void {
    if (!BYTES.accepts(key) || key.length + this.prefix.length === 0) throw invalid('key', key, KEY);
  }

  /** The key with its prefix. */
  full(key: Key): Uint8Array {
    const own = toBytes(key);
    return this.prefix.length === 0 ? own : concat([this.prefix, own]);
  }

  /** Writes a field with the prefixed key. */
  write(writer: BinaryWriter, tag: number, key: Key): void {
    if (typeof key === 'string' && this.#text !== undefined) writer.tag(tag).string(this.#text + key);
    else writer.tag(tag).bytes(this.full(key));
  }

  /** Like {@link span}. An `end` that is there but `undefined` would delete up to the last key, so it is refused. */
  spanToDelete(target: Target): WireRange {
    const span = this.span(target);
    const { start, end } = target as { readonly start?: Key; readonly end?: Key };
    if (start === undefined || end !== undefined || !Object.hasOwn(target as Range, 'end')) return span;
    throw new EtcdError('INVALID_ARGUMENT', 'end is undefined: to delete up to the last key, pass only { start }');
  }

  /** @throws EtcdError `INVALID_ARGUMENT`, also for options inside a range */
  span(target: Target): WireRange {
    if (!isRange(target)) {
      this.check(target);
      return { key: this.full(target), end: undefined };
    }
    checkRange(target);
    for (const name of Object.keys(target)) {
      if (name === 'prefix' || name === 'start' || name === 'end') continue;
      if (target[name as keyof Range] !== undefined) throw unknownOption(name, MISPLACED_OPTION);
    }
    if ('prefix' in target && target.prefix !== undefined) {
      check('prefix', target.prefix, BYTES);
      const key = this.full(target.prefix);
      return { key: key.length === 0 ? NO_END : key, end: prefixEnd(key) ?? NO_END };
    }
    const { start: first, end: last } = target as Extract<Range, { readonly start: Key }>;
    check('start', first, BYTES);
    const start = this.full(first);
    const key = start.length === 0 ? NO_END : start;
    if (last === undefined) return { key, end: prefixEnd(this.prefix) ?? NO_END };
    check('end', last, BYTES);
    const end = this.full(last);
    // These two ends would mean a single key and no end on the wire. As ranges they are empty.
    return end.length === 0 || equals(end, NO_END) ? NOTHING : { key, end };
  }
}

/** `undefined` if the bytes are not UTF-8. */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    // Not UTF-8.
    return undefined;
  }
}
