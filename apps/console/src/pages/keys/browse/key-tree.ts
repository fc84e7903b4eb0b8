import type { Key } from '@kontiki/transfer';
import { type ReadonlySignal, signal } from '@preact/signals';
import type { Entry, ListPage } from '../../../api/key-store.js';

/** Reads the first entries of a folder. @param from  where they begin */
export type ListFolder = (folder: Key, from: Key) => Promise<Pick<ListPage, 'entries' | 'next'>>;

/** A visible line of the tree. */
export type TreeRow =
  | {
      readonly kind: 'folder';
      readonly prefix: Key;
      readonly name: Key;
      readonly depth: number;
      readonly isOpen: boolean;
      /** Of all keys in it; `undefined` if it is not known. */
      readonly count: number | undefined;
    }
  | { readonly kind: 'key'; readonly key: Key; readonly name: Key; readonly depth: number }
  /** Stands for entries that are not loaded yet. */
  | { readonly kind: 'more'; readonly prefix: Key; readonly depth: number };

type KeyRow = Extract<TreeRow, { kind: 'key' }>;

interface Folder {
  readonly prefix: Key;
  /** Of its entries. */
  readonly depth: number;
  /** Where the names of its entries begin in their keys. */
  readonly start: number;
  /** Keys as their lines, so that those of a million keys are made only once. */
  entries: (Folder | KeyRow)[];
  count: number | undefined;
  /** Where the next page begins; `undefined` if all entries are loaded. */
  next: Key | undefined;
  isOpen: boolean;
  loading: Promise<void> | undefined;
}

/** Folders that contain only one folder are opened together, up to this many. */
const MAX_CHAIN = 16;

/** The keys as folders. Only the content of open ones is read, as far as it was scrolled into view. */
export class KeyTree {
  readonly #list: ListFolder;
  readonly #root: Folder;
  readonly #rows = signal<readonly TreeRow[]>([]);

  /**
   * @param separator  ends the names of folders; without one the tree is a flat list
   * @param prefix     the tree contains only keys that begin with it
   */
  constructor(list: ListFolder, separator: string, prefix: Key = '') {
    this.#list = list;
    // The prefix can end within a name, which is then shown as a whole.
    const last = separator === '' ? -1 : prefix.lastIndexOf(separator);
    this.#root = createFolder(prefix, 0, last < 0 ? 0 : last + separator.length);
  }

  /** All visible lines, in the order of the keys. */
  get rows(): ReadonlySignal<readonly TreeRow[]> {
    return this.#rows;
  }

  /** Whether its first entries were read. */
  get isLoaded(): boolean {
    return this.#root.next !== this.#root.prefix;
  }

  /** Loads and shows the entries of a folder; without an argument those of the tree itself. */
  async open(prefix: Key = this.#root.prefix): Promise<void> {
    let folder = this.#find(prefix);
    for (let i = 0; folder !== undefined && i < MAX_CHAIN; i++) {
      await this.#open(folder);
      // What is there can be used while the rest is read.
      this.#show();
      const [only, second] = folder.entries;
      folder =
        second === undefined && folder.next === undefined && only !== undefined && isFolder(only) ? only : undefined;
    }
  }

  close(prefix: Key): void {
    const folder = this.#find(prefix);
    if (folder !== undefined) folder.isOpen = false;
    this.#show();
  }

  /** Loads further entries of a folder. */
  async loadMore(prefix: Key): Promise<void> {
    const folder = this.#find(prefix);
    // Who has begun to load entries shows them, and the end of the rows asks again if it is still in view.
    if (folder?.loading !== undefined) return folder.loading;
    if (folder?.next === undefined) return;
    await this.#load(folder);
    this.#show();
  }

  /** Opens the folders that contain a key or a folder, as far as their entries are loaded. */
  async reveal(name: Key): Promise<void> {
    let folder: Folder | undefined = this.#root;
    while (folder !== undefined) {
      await this.#open(folder);
      this.#show();
      folder = folder.entries.find(
        (entry): entry is Folder => isFolder(entry) && name.startsWith(entry.prefix) && name !== entry.prefix,
      );
    }
  }

  /** Reads the open folders again, as far as they are loaded. The tree can be used meanwhile. */
  async reload(): Promise<void> {
    await this.#reload(this.#root);
    this.#show();
  }

  async #reload(folder: Folder): Promise<void> {
    // Its error is that of who has begun it.
    while (folder.loading !== undefined) await folder.loading.catch(() => {});
    if (!folder.isOpen && folder !== this.#root) {
      // It is read when it is opened again.
      folder.entries = [];
      folder.next = folder.prefix;
      return;
    }
    await this.#load(folder, () => this.#replaceEntries(folder));
    for (const entry of folder.entries)
      if (isFolder(entry) && (entry.isOpen || entry.entries.length > 0)) await this.#reload(entry);
  }

  async #open(folder: Folder): Promise<void> {
    folder.isOpen = true;
    while (folder.next !== undefined && folder.entries.length === 0) await this.#load(folder);
  }

  #find(prefix: Key): Folder | undefined {
    let folder = this.#root;
    while (folder.prefix !== prefix) {
      const next = folder.entries.find((entry): entry is Folder => isFolder(entry) && prefix.startsWith(entry.prefix));
      if (next === undefined) return undefined;
      folder = next;
    }
    return folder;
  }

  /** Concurrent calls share one request. */
  #load(folder: Folder, read = (): Promise<void> => this.#addEntries(folder)): Promise<void> {
    folder.loading ??= read().finally(() => {
      folder.loading = undefined;
    });
    return folder.loading;
  }

  async #addEntries(folder: Folder): Promise<void> {
    const { entries, next } = await this.#list(folder.prefix, folder.next!);
    for (const entry of entries) folder.entries.push(createEntry(folder, entry));
    folder.next = next;
  }

  /** Folders that still exist keep their content, and stay open. */
  async #replaceEntries(folder: Folder): Promise<void> {
    const read: Entry[] = [];
    let next: Key | undefined = folder.prefix;
    do {
      const page = await this.#list(folder.prefix, next);
      read.push(...page.entries);
      next = page.next;
    } while (next !== undefined && read.length < folder.entries.length);
    const known = new Map(folder.entries.filter(isFolder).map((each) => [each.prefix, each]));
    folder.entries = read.map((entry) => {
      const kept = 'folder' in entry && known.get(entry.folder);
      return kept ? Object.assign(kept, { count: entry.count }) : createEntry(folder, entry);
    });
    folder.next = next;
  }

  #show(): void {
    const rows: TreeRow[] = [];
    const add = ({ prefix, depth, start, entries, next }: Folder): void => {
      for (const entry of entries) {
        if (isFolder(entry)) {
          const { prefix: folder, isOpen, count } = entry;
          rows.push({ kind: 'folder', prefix: folder, name: folder.slice(start), depth, isOpen, count });
          if (isOpen) add(entry);
        } else rows.push(entry);
      }
      if (next !== undefined) rows.push({ kind: 'more', prefix, depth });
    };
    add(this.#root);
    this.#rows.value = rows;
  }
}

function createEntry({ depth, start }: Folder, entry: Entry): Folder | KeyRow {
  if ('key' in entry) return { kind: 'key', key: entry.key, name: entry.key.slice(start), depth };
  return createFolder(entry.folder, depth + 1, entry.folder.length, entry.count);
}

function createFolder(prefix: Key, depth: number, start: number, count?: number): Folder {
  return { prefix, depth, start, count, entries: [], next: prefix, isOpen: false, loading: undefined };
}

function isFolder(entry: Folder | KeyRow): entry is Folder {
  return 'isOpen' in entry;
}
