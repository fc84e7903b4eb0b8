import { commonStartOf, type Key, showKey, toUtf8 } from './bytes.js';
import { MAX_FILE_BYTES, MAX_KEYS } from './limits.js';
import { type MessageId, TransferError } from './messages.js';
import { Budget, type Node } from './node.js';

/** A key of a file. */
export interface Entry {
  readonly key: Key;
  /** One character per byte. */
  readonly value: string;
  readonly line: number;
  /** Whether the key had a lease when it was exported. */
  readonly isLeased?: true;
}

/** A key while its file is read. */
export interface ReadEntry extends Entry {
  /** The list or map that the value is the JSON of. */
  readonly source?: Node | undefined;
}

/** What is stored differently from how the file has it, and how often. */
export interface Note {
  readonly id: MessageId;
  readonly count: number;
  /** The first of the keys concerned, if the message names them. */
  readonly keys?: string;
}

/** A value that the format reads differently from how it was probably meant. */
export interface Doubt {
  readonly kind: 'cut' | 'path';
  readonly line: number;
}

const MAX_NOTED_KEYS = 10;
/** A drive with a single backslash, and the rest of the path. `.properties` may escape the colon. */
const WINDOWS_PATH = /\b[A-Z]\\?:\\[^\\\s"'][^\s"']*/i;

/** Collects the keys of a file, whatever its format is. */
export class Entries {
  readonly budget: Budget;
  /** Their keys are not looked at before all limits are checked: until then, joined names share their memory. */
  #all: ReadEntry[] = [];
  readonly #notes = new Map<MessageId, number>();
  readonly #repeated = new Set<Key>();
  readonly #profiles = new Set<Key>();
  #doubt: Doubt | undefined;

  /** @param file  its size in bytes; or, for a part of a file, the budget of the whole */
  constructor(file: number | Budget) {
    this.budget = typeof file === 'number' ? new Budget(file) : file;
  }

  /** In the order of the file. */
  get all(): readonly ReadEntry[] {
    return this.#all;
  }

  /** @throws TransferError */
  add(key: Key, value: string, line: number, isLeased = false): void {
    this.addEntry({ key, value, line, ...(isLeased && { isLeased }) });
  }

  /** @throws TransferError */
  addEntry(entry: ReadEntry): void {
    this.budget.spend(entry.key.length + entry.value.length);
    if (this.#all.push(entry) > MAX_KEYS) throw new TransferError('transfer.keyCount', { max: MAX_KEYS });
  }

  /** Removes all keys, for a step that adds them again. */
  takeAll(): readonly ReadEntry[] {
    const all = this.#all.splice(0);
    for (const { key, value } of all) this.budget.spend(-key.length - value.length, -1);
    return all;
  }

  /** Adds a name and a value that are text, not bytes. @throws TransferError */
  addText(name: string, value: string, line: number): void {
    if (name === '') throw new TransferError('transfer.emptyKey', { line });
    this.add(utf8Of(name, line), utf8Of(value, line), line);
  }

  /** Notes quotes and comments that belong to a value in this format, and not in similar ones. */
  noteMarks(value: string): void {
    if (/^["'“‘]/.test(value) && /["'”’]$/.test(value)) this.note('transfer.note.quotes');
    if (/[ \t][#;]/.test(value)) this.note('transfer.note.comment');
  }

  note(id: MessageId): void {
    this.#notes.set(id, (this.#notes.get(id) ?? 0) + 1);
  }

  dropNote(id: MessageId): void {
    this.#notes.delete(id);
  }

  /** The file is refused for its first doubt, unless the user has named the format. */
  noteDoubt(kind: Doubt['kind'], line: number): void {
    this.note(`transfer.note.${kind}`);
    this.#doubt ??= { kind, line };
  }

  get doubt(): Doubt | undefined {
    return this.#doubt;
  }

  /** Doubts a value whose escapes have changed a Windows path. */
  checkPaths(written: string, value: string, line: number): void {
    if (written === value) return;
    const [path] = written.match(WINDOWS_PATH) ?? [];
    if (path !== undefined && !value.includes(path)) this.noteDoubt('path', line);
  }

  /** Notes a profile that was chosen, and that the file does not name. */
  noteProfile(name: string): void {
    this.#profiles.add(toUtf8(name));
  }

  /** Notes that a later value has replaced a different one. */
  noteRepeated(key: Key): void {
    this.#repeated.add(key);
  }

  /** Keeps only the last value of each key. */
  keepLast(): void {
    const byKey = new Map<Key, Entry>();
    for (const entry of this.#all) {
      if ((byKey.get(entry.key) ?? entry).value !== entry.value) this.noteRepeated(entry.key);
      byKey.set(entry.key, entry);
    }
    this.#all = [...byKey.values()];
  }

  /**
   * Lets each document replace the values of earlier ones. Two values in one document both stay.
   * @param starts  the index in {@link all} at which each document begins
   */
  keepLastDocument(starts: readonly number[]): void {
    const later = new Map<Key, string>();
    const kept = starts.toReversed().map((start) => {
      const own = this.#all.splice(start).filter(({ key, value }) => {
        if ((later.get(key) ?? value) !== value) this.noteRepeated(key);
        return !later.has(key);
      });
      for (const { key, value } of own) later.set(key, value);
      return own;
    });
    this.#all = kept.reverse().flat();
  }

  addNotesOf(part: Entries): void {
    for (const [id, count] of part.#notes) this.#notes.set(id, (this.#notes.get(id) ?? 0) + count);
    for (const key of part.#repeated) this.noteRepeated(key);
    this.#doubt ??= part.#doubt;
  }

  get notes(): readonly Note[] {
    return [
      ...[...this.#notes].map(([id, count]) => ({ id, count })),
      ...namingNote('transfer.note.profile', this.#profiles),
      ...namingNote('transfer.note.repeated', this.#repeated),
    ];
  }

  /** The folder that all keys are in, as the file has them. */
  get commonPrefix(): Key {
    const folder = commonStartOf(this.#all.map(({ key }) => key));
    return folder.slice(0, folder.lastIndexOf('/') + 1);
  }

  /** Each key once, in order, with `to` in place of its prefix `from`. @throws TransferError */
  sorted(from: Key, to: Key): readonly Entry[] {
    if (this.budget.characters + (to.length - from.length) * this.#all.length > MAX_FILE_BYTES)
      throw new TransferError('transfer.expanded');
    const byKey = new Map<Key, Entry>();
    for (const { key: name, value, line, isLeased } of this.#all) {
      // Consul has an empty key for each folder, also for those that the prefix consists of.
      if (value === '' && name.endsWith('/') && from.startsWith(name) && (name !== from || to === '')) {
        this.note('transfer.note.folder');
        continue;
      }
      if (!name.startsWith(from))
        throw new TransferError('transfer.prefix', { line, key: nameOf(name), prefix: nameOf(from) });
      const key = to + name.slice(from.length);
      if (key === '') throw new TransferError('transfer.emptyKey', { line });
      const first = byKey.get(key);
      if (first === undefined) byKey.set(key, { key, value, line, ...(isLeased && { isLeased }) });
      else if (first.value !== value)
        throw new TransferError('transfer.duplicate', { line, key: nameOf(key), first: first.line });
    }
    return [...byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  }
}

function namingNote(id: MessageId, names: ReadonlySet<Key>): readonly Note[] {
  const count = names.size;
  const named = [...names].slice(0, MAX_NOTED_KEYS).map(nameOf).join(', ');
  return count === 0 ? [] : [{ id, count, keys: count > MAX_NOTED_KEYS ? `${named}, …` : named }];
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
