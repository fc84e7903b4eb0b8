import {
  type DirectoryLock,
  DirectoryLockedError,
  type File,
  type FileSystem,
  type FileTimes,
} from '../ports/file-system.js';
import type { Random } from '../ports/random.js';
import type { MemoryFile, PowerCutMode } from './memory-file.js';
import { MemoryTree, systemError } from './memory-tree.js';

/** One call of the file system, passed to the hook before it is executed. */
export interface Operation {
  readonly kind: keyof FileSystem | 'size' | 'read' | 'write' | 'truncate' | 'datasync' | 'close';
  readonly path: string;
  /** Counts all operations of this file system, from 1. */
  readonly number: number;
}

/**
 * Called before every operation, which waits for it. If it throws, the operation fails with its error: a failed write has
 * written the first half of its bytes, the changes of a failed datasync are lost for later ones too, and other operations have
 * no effect.
 */
export type Hook = (operation: Operation) => void | Promise<void>;

/**
 * An in-memory file system with the guarantees of the FileSystem port and no others. `powerCut` returns its state after a power
 * cut: unsynced contents and names are lost, kept or torn, depending on the seed.
 */
export class MemoryFileSystem implements FileSystem {
  readonly isInMemory: boolean = true;
  /** Observes, delays or fails operations. */
  before: Hook = () => {};
  /** Maximum bytes of all files. A write that exceeds it writes what fits and fails with ENOSPC. */
  capacityBytes: number = Number.POSITIVE_INFINITY;
  #tree: MemoryTree = new MemoryTree();
  #off = false;
  #operations = 0;
  readonly #locks = new Map<string, DirectoryLock>();

  /**
   * Returns the file system after a power cut. On this one all operations, including running ones, fail with EIO afterwards.
   */
  powerCut(random: Random, mode: PowerCutMode = 'any'): MemoryFileSystem {
    return this.#next(this.#tree.afterPowerCut(random, mode));
  }

  /** Returns the file system after the end of its process: all writes are visible, but only synced ones are durable. */
  restart(): MemoryFileSystem {
    return this.#next(this.#tree);
  }

  /** The present contents of a file. */
  contents(path: string): Uint8Array {
    return this.#tree.file(path, 'contents').contents();
  }

  /** Changes a file directly and durably, to corrupt or prepare it. Creates it if it does not exist. */
  alter(path: string, change: (bytes: Uint8Array) => Uint8Array): void {
    if (this.#tree.find(path) === undefined) {
      this.#tree.makeDirectories(path.slice(0, path.lastIndexOf('/')));
      this.#tree.create(path);
      this.#tree.syncAll();
    }
    this.#tree.file(path, 'alter').alter(change);
  }

  /** Paths of all files, sorted. */
  paths(): readonly string[] {
    return [...this.#tree.files()].map(([path]) => path);
  }

  open(path: string, mode: 'read' | 'write' | 'create'): Promise<File> {
    return this.#run('open', path, () =>
      this.#handle(path, mode === 'create' ? this.#tree.create(path) : this.#tree.file(path, 'open'), mode !== 'read'),
    );
  }

  list(directory: string): Promise<readonly string[]> {
    return this.#run('list', directory, () => this.#tree.list(directory));
  }

  makeDirectory(directory: string): Promise<void> {
    return this.#run('makeDirectory', directory, () => this.#tree.makeDirectories(directory));
  }

  rename(from: string, to: string): Promise<void> {
    return this.#run('rename', from, () => this.#tree.rename(from, to));
  }

  remove(path: string): Promise<void> {
    return this.#run('remove', path, () => this.#tree.remove(path));
  }

  exists(path: string): Promise<boolean> {
    return this.#run('exists', path, () => this.#tree.find(path) !== undefined);
  }

  syncDirectory(directory: string): Promise<void> {
    return this.#run('syncDirectory', directory, () => this.#tree.startSync(directory)());
  }

  availableBytes(directory: string): Promise<number> {
    return this.#run('availableBytes', directory, () => this.#freeBytes());
  }

  times(path: string): Promise<FileTimes> {
    return this.#run('times', path, () => this.#tree.file(path, 'times').times);
  }

  lock(directory: string): Promise<DirectoryLock> {
    return this.#run('lock', directory, () => {
      this.#tree.directory(directory, 'lock');
      const existing = this.#locks.get(directory);
      if (existing !== undefined) throw new DirectoryLockedError(directory, 'this process', true, existing);
      const lock: DirectoryLock = {
        release: async () => {
          this.#locks.delete(directory);
        },
      };
      this.#locks.set(directory, lock);
      return lock;
    });
  }

  /** The power can be cut at any `await`, so it is checked again in the same step as the effect. */
  async #run<T>(kind: Operation['kind'], path: string, effect: () => T): Promise<T> {
    await this.#begin(kind, path);
    this.#requirePower(kind, path);
    return effect();
  }

  async #begin(kind: Operation['kind'], path: string): Promise<void> {
    this.#requirePower(kind, path);
    const waits = this.before({ kind, path, number: ++this.#operations });
    if (waits !== undefined) await waits;
  }

  #requirePower(kind: string, path: string): void {
    if (this.#off) throw systemError('EIO', `${kind} on a machine that is off`, path);
  }

  #next(tree: MemoryTree): MemoryFileSystem {
    const next = new MemoryFileSystem();
    next.#tree = tree;
    next.capacityBytes = this.capacityBytes;
    this.#off = true;
    return next;
  }

  #freeBytes(): number {
    if (this.capacityBytes === Number.POSITIVE_INFINITY) return this.capacityBytes;
    let used = 0;
    for (const [, file] of this.#tree.files()) used += file.size;
    return Math.max(0, this.capacityBytes - used);
  }

  #handle(path: string, file: MemoryFile, writable: boolean): File {
    let open = true;
    const begin = async (kind: Operation['kind'], writes: boolean): Promise<void> => {
      if (!open || (writes && !writable)) throw systemError('EBADF', kind, path);
      await this.#begin(kind, path);
    };
    return {
      path,
      size: async () => {
        await begin('size', false);
        this.#requirePower('size', path);
        return file.size;
      },
      read: async (buffer, position) => {
        await begin('read', false);
        this.#requirePower('read', path);
        return file.read(buffer, position);
      },
      readNow: (buffer, position) => {
        if (!open) throw systemError('EBADF', 'readNow', path);
        this.#requirePower('readNow', path);
        return file.read(buffer, position);
      },
      write: async (chunks, position) => {
        const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
        try {
          await begin('write', true);
        } catch (error) {
          if (open && writable && !this.#off) writePrefix(file, chunks, position, length >> 1);
          throw error;
        }
        this.#requirePower('write', path);
        const growth = Math.max(0, position + length - file.size);
        const missing = Math.max(0, growth - this.#freeBytes());
        writePrefix(file, chunks, position, Math.max(0, length - missing));
        if (missing > 0) throw systemError('ENOSPC', 'write', path);
      },
      truncate: async (length) => {
        await begin('truncate', true);
        this.#requirePower('truncate', path);
        file.truncate(length);
      },
      datasync: async () => {
        try {
          await begin('datasync', true);
        } catch (error) {
          if (!this.#off) file.discardChanges();
          throw error;
        }
        this.#requirePower('datasync', path);
        file.startSync()();
      },
      close: async () => {
        if (!open) throw systemError('EBADF', 'close', path);
        open = false;
        await this.#begin('close', path);
        this.#requirePower('close', path);
      },
    };
  }
}

/** Writes the first `count` bytes of the chunks. */
function writePrefix(file: MemoryFile, chunks: readonly Uint8Array[], position: number, count: number): void {
  let at = 0;
  for (const chunk of chunks) {
    const bytes = chunk.subarray(0, count - at);
    if (bytes.length > 0) file.write(bytes, position + at);
    at += bytes.length;
  }
}
