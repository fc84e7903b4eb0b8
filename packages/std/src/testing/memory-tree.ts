import type { Random } from '../ports/random.js';
import { MemoryFile, type PowerCutMode } from './memory-file.js';

/** Creates an error like those of Node's file system. */
export function systemError(code: string, operation: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${operation} '${path}'`), { code, path });
}

export class MemoryDirectory {
  readonly names: Map<string, MemoryNode> = new Map();
  readonly durable: Map<string, MemoryNode> = new Map();
}

export type MemoryNode = MemoryFile | MemoryDirectory;

/** An atomic change of names that is not durable yet. A rename is one change, also between two folders. */
interface NameChange {
  readonly node: MemoryNode;
  readonly from?: { readonly directory: MemoryDirectory; readonly name: string };
  readonly to?: { readonly directory: MemoryDirectory; readonly name: string };
}

/** The disk below `MemoryFileSystem` and `SimDisk` of `@kontiki/sim`: visible and durable names and files. */
export class MemoryTree {
  readonly root: MemoryDirectory = new MemoryDirectory();
  #pending: NameChange[] = [];

  find(path: string): MemoryNode | undefined {
    let node: MemoryNode | undefined = this.root;
    for (const part of split(path)) node = node instanceof MemoryDirectory ? node.names.get(part) : undefined;
    return node;
  }

  /** @throws ENOENT, ENOTDIR */
  directory(path: string, operation: string): MemoryDirectory {
    const node = this.find(path);
    if (node === undefined) throw systemError('ENOENT', operation, path);
    if (!(node instanceof MemoryDirectory)) throw systemError('ENOTDIR', operation, path);
    return node;
  }

  /** @throws ENOENT, EISDIR */
  file(path: string, operation: string): MemoryFile {
    const node = this.find(path);
    if (node === undefined) throw systemError('ENOENT', operation, path);
    if (node instanceof MemoryDirectory) throw systemError('EISDIR', operation, path);
    return node;
  }

  /** @throws EEXIST, ENOENT, ENOTDIR */
  create(path: string): MemoryFile {
    if (this.find(path) !== undefined) throw systemError('EEXIST', 'open', path);
    this.#add(path, new MemoryFile(), 'open');
    return this.file(path, 'open');
  }

  list(path: string): readonly string[] {
    return [...this.directory(path, 'list').names.keys()].sort();
  }

  #add(path: string, node: MemoryNode, operation: string): void {
    this.#change({ node, to: this.#place(path, operation) });
  }

  remove(path: string): void {
    this.#change({ node: this.file(path, 'remove'), from: this.#place(path, 'remove') });
  }

  rename(from: string, to: string): void {
    const node = this.find(from);
    if (node === undefined) throw systemError('ENOENT', 'rename', from);
    const replaced = this.find(to);
    if (replaced instanceof MemoryDirectory && node instanceof MemoryFile) throw systemError('EISDIR', 'rename', to);
    if (replaced instanceof MemoryFile && node instanceof MemoryDirectory) throw systemError('ENOTDIR', 'rename', to);
    if (replaced instanceof MemoryDirectory && replaced.names.size > 0) throw systemError('ENOTEMPTY', 'rename', to);
    this.#change({ node, from: this.#place(from, 'rename'), to: this.#place(to, 'rename') });
  }

  makeDirectories(path: string): void {
    let at = '';
    for (const part of split(path)) {
      at += `/${part}`;
      if (this.find(at) === undefined) this.#add(at, new MemoryDirectory(), 'makeDirectory');
      else this.directory(at, 'makeDirectory');
    }
  }

  /** Starts the sync of a directory. @returns a function that makes the changes before this call durable */
  startSync(path: string): () => void {
    const directory = this.directory(path, 'syncDirectory');
    const touches = (change: NameChange): boolean =>
      change.from?.directory === directory || change.to?.directory === directory;
    const nodes = new Set(this.#pending.filter(touches).map(({ node }) => node));
    // Earlier changes of a file that was renamed into or out of this folder become durable with it.
    const last = this.#pending.findLastIndex(touches);
    const settled = new Set(this.#pending.filter((change, i) => i <= last && nodes.has(change.node)));
    return () => {
      for (const change of this.#pending) if (settled.has(change)) applyTo(change, 'durable');
      this.#pending = this.#pending.filter((change) => !settled.has(change));
    };
  }

  syncAll(): void {
    for (const change of this.#pending) applyTo(change, 'durable');
    this.#pending = [];
  }

  *files(): Generator<readonly [path: string, file: MemoryFile]> {
    function* walk(path: string, directory: MemoryDirectory): Generator<readonly [string, MemoryFile]> {
      for (const [name, node] of [...directory.names].sort(([a], [b]) => (a < b ? -1 : 1))) {
        if (node instanceof MemoryFile) yield [`${path}/${name}`, node];
        else yield* walk(`${path}/${name}`, node);
      }
    }
    yield* walk('', this.root);
  }

  /**
   * The tree after a power cut: any of the unsynced changes may be kept.
   *
   * @param isOrdered the names of each directory reach the disk in the order of their changes
   */
  afterPowerCut(random: Random, mode: PowerCutMode, isOrdered = false): MemoryTree {
    const pending = this.#pending;
    const kept = isOrdered
      ? directoryPrefixes(random, pending)
      : pending.filter(changeFilter(random, mode, pending.length));
    const durable = new Map<MemoryDirectory, Map<string, MemoryNode>>();
    const namesOf = (directory: MemoryDirectory): Map<string, MemoryNode> => {
      const names = durable.get(directory) ?? new Map(directory.durable);
      durable.set(directory, names);
      return names;
    };
    for (const { node, from, to } of kept) {
      // A file whose first name was lost cannot be renamed or removed.
      if (from !== undefined && namesOf(from.directory).get(from.name) !== node) continue;
      if (from !== undefined) namesOf(from.directory).delete(from.name);
      if (to !== undefined) namesOf(to.directory).set(to.name, node);
    }
    const after = new MemoryTree();
    const copy = (source: MemoryDirectory, target: MemoryDirectory): void => {
      for (const [name, node] of [...namesOf(source)].sort(([a], [b]) => (a < b ? -1 : 1))) {
        const found = node instanceof MemoryFile ? node.afterPowerCut(random, mode) : new MemoryDirectory();
        if (node instanceof MemoryDirectory) copy(node, found as MemoryDirectory);
        target.names.set(name, found);
        target.durable.set(name, found);
      }
    };
    copy(this.root, after.root);
    return after;
  }

  #place(path: string, operation: string): { directory: MemoryDirectory; name: string } {
    const parts = split(path);
    const name = parts.pop();
    if (name === undefined) throw systemError('EINVAL', operation, path);
    return { directory: this.directory(parts.join('/'), operation), name };
  }

  #change(change: NameChange): void {
    applyTo(change, 'names');
    this.#pending.push(change);
  }
}

function applyTo({ node, from, to }: NameChange, names: 'names' | 'durable'): void {
  if (from !== undefined && from.directory[names].get(from.name) === node) from.directory[names].delete(from.name);
  if (to !== undefined) to.directory[names].set(to.name, node);
}

/** Decides which of `count` changes are kept: a prefix, as on journaling file systems, or any, as the port allows. */
function changeFilter(random: Random, mode: PowerCutMode, count: number): (change: unknown, index: number) => boolean {
  if (mode === 'lost') return () => false;
  if (mode === 'kept') return () => true;
  const first = random.int(count + 1);
  return random.int(2) === 0 ? (_, index) => index < first : () => random.int(2) === 0;
}

/** The first changes of each directory, up to a random one. */
function directoryPrefixes(random: Random, changes: readonly NameChange[]): NameChange[] {
  const kept = new Set<NameChange>();
  for (const directory of new Set(changes.map(({ from, to }) => (to ?? from)!.directory))) {
    const own = changes.filter(({ from, to }) => from?.directory === directory || to?.directory === directory);
    for (const change of own.slice(0, random.int(own.length + 1))) kept.add(change);
  }
  return changes.filter((change) => kept.has(change));
}

function split(path: string): string[] {
  return path.split('/').filter((part) => part !== '' && part !== '.');
}
