import { type Key, showKey, toUtf8 } from './bytes.js';
import { MAX_KEYS } from './limits.js';
import { type MessageId, TransferError } from './messages.js';
import { Budget, type Node } from './node.js';

/** A key of a file. */
export interface Entry {
  readonly key: Key;
  /** One character per byte. */
  readonly value: string;
  readonly line: number;
}

/** What is stored differently from how the file has it, and how often. */
export interface Note {
  readonly id: MessageId;
  readonly count: number;
}

/** Collects the keys of a file, whatever its format is. */
export class Entries {
  readonly budget: Budget = new Budget();
  readonly #prefix: Key;
  readonly #byKey = new Map<Key, Entry>();
  readonly #notes = new Map<MessageId, number>();

  /** @param prefix  is put before each key */
  constructor(prefix: Key) {
    this.#prefix = prefix;
  }

  /** @throws TransferError */
  add(name: Key, value: string, line: number): void {
    const key = this.#prefix + name;
    this.budget.spend(key.length + value.length);
    if (key === '') throw new TransferError('transfer.emptyKey', { line });
    const first = this.#byKey.get(key);
    if (first === undefined) this.#byKey.set(key, { key, value, line });
    else if (first.value !== value)
      throw new TransferError('transfer.duplicate', { line, key: nameOf(key), first: first.line });
    if (this.#byKey.size > MAX_KEYS) throw new TransferError('transfer.keyCount', { max: MAX_KEYS });
  }

  note(id: MessageId): void {
    this.#notes.set(id, (this.#notes.get(id) ?? 0) + 1);
  }

  get notes(): readonly Note[] {
    return [...this.#notes].map(([id, count]) => ({ id, count }));
  }

  sorted(): readonly Entry[] {
    return [...this.#byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  }
}

const MAX_NAMED_BYTES = 200;

/** A key for a message. */
export function nameOf(key: Key): string {
  return key.length > MAX_NAMED_BYTES ? `${showKey(key.slice(0, MAX_NAMED_BYTES))}…` : showKey(key);
}

/** The bytes of a text. @throws TransferError if UTF-8 would have a replacement character for a part of it */
export function utf8Of(text: string, line: number): string {
  if (/\p{Surrogate}/u.test(text)) throw new TransferError('transfer.surrogate', { line });
  return toUtf8(text);
}

/** The bytes that a node has in base64; none if it is absent or null. @throws TransferError */
export function base64Of(node: Node | undefined): string {
  if (node === undefined || node.kind === 'null') return '';
  const bytes = 'text' in node ? decodeBase64(node.text) : undefined;
  if (bytes === undefined) throw new TransferError('transfer.base64', { line: node.line });
  return bytes;
}

export function decodeBase64(text: string): string | undefined {
  try {
    return atob(text);
  } catch {
    return undefined;
  }
}
