import { type DirectoryLock, DirectoryLockedError, type File, type FileSystem } from '@kontiki/std';
import { writeChunks } from '../../files/write-chunks.js';
import { BackupError, diskError, isBackupError, missing } from '../errors.js';
import { uniqueName } from '../hashes.js';
import { chunksOf } from './scratch.js';
import { type Chunks, type ListOptions, REQUEST_PREFIX, type Storage, type StoredFile } from './storage.js';

const PAGE_FILES = 1000;
const TEMPORARY_SUFFIX = '.tmp';
/** What is in the directory and is no file of the storage. */
export const HIDDEN: RegExp = /^(?:LOCK\..*|lost\+found|.*\.tmp)$/;

/** Files in a directory. Each is written under another name, synced and renamed. A writer of the backup takes the lock first. */
export class DirectoryStorage implements Storage {
  readonly #fileSystem: FileSystem;
  readonly location: string;
  /** Names between the test that they are free and the rename. */
  readonly #claimed = new Set<string>();

  constructor(fileSystem: FileSystem, directory: string) {
    this.#fileSystem = fileSystem;
    this.location = directory;
  }

  async *list({ prefix = '', after = '' }: ListOptions = {}): AsyncGenerator<readonly StoredFile[], void, undefined> {
    const all = await this.#fileSystem.list(this.location).catch((error: unknown) => this.#ifAbsent(error, []));
    const names = all.filter((name) => name.startsWith(prefix) && name > after && !HIDDEN.test(name));
    for (let at = 0; at < names.length; at += PAGE_FILES) {
      const page: StoredFile[] = [];
      for (const name of names.slice(at, at + PAGE_FILES)) {
        try {
          // A request is empty, and may be of a user whose files this one cannot open.
          const file = name.startsWith(REQUEST_PREFIX) ? undefined : await this.open(name);
          page.push({ name, bytes: (await file?.size().finally(() => file.close())) ?? 0 });
        } catch (error) {
          // Another process may have removed it meanwhile.
          if (!isBackupError(error, 'MISSING')) this.#fail(error);
        }
      }
      yield page;
    }
  }

  async *read(name: string, start = 0): AsyncGenerator<Uint8Array, void, undefined> {
    const file = await this.open(name);
    try {
      yield* chunksOf({ file, start, end: await file.size() });
    } catch (error) {
      this.#fail(error);
    } finally {
      await file.close();
    }
  }

  async open(name: string): Promise<File> {
    const opening = this.#fileSystem.open(`${this.location}/${name}`, 'read');
    const file = await opening.catch((error: unknown) => this.#ifAbsent(error, undefined));
    if (file === undefined) throw missing(name);
    return file;
  }

  async create(name: string, chunks: Chunks): Promise<void> {
    const path = `${this.location}/${name}`;
    const temporary = `${path}.${uniqueName()}${TEMPORARY_SUFFIX}`;
    const file = await this.#fileSystem.open(temporary, 'create').catch(this.#fail);
    try {
      await writeChunks(file, chunks, this.#fail);
      await this.#publish(temporary, name).catch(this.#fail);
    } catch (error) {
      // The next writer removes what stays.
      await this.#fileSystem.remove(temporary).catch(() => undefined);
      throw error;
    } finally {
      // Its contents are durable, or not needed.
      await file.close().catch(() => undefined);
    }
  }

  async remove(name: string): Promise<void> {
    try {
      await this.#fileSystem.remove(`${this.location}/${name}`);
      await this.#fileSystem.syncDirectory(this.location);
    } catch (error) {
      this.#ifAbsent(error, undefined);
    }
  }

  async lock(): Promise<DirectoryLock> {
    await this.#makeDirectory(this.location.replace(/(?<=.)\/+$/, '')).catch(this.#fail);
    const lock = await this.#fileSystem.lock(this.location).catch((error: unknown) => {
      if (!(error instanceof DirectoryLockedError)) return this.#fail(error);
      throw new BackupError('IN_USE', `${error.message}: only one backup can write there`, { cause: error });
    });
    try {
      const names = await this.#fileSystem.list(this.location);
      const isLeftOver = (name: string): boolean =>
        /^(?:backup|changes|full|index|pruned|request|scratch)\b.*\.tmp$/.test(name);
      for (const name of names.filter(isLeftOver)) await this.remove(name);
      return lock;
    } catch (error) {
      await lock.release();
      return this.#fail(error);
    }
  }

  /** With its parents, durably. */
  async #makeDirectory(path: string): Promise<void> {
    if (await this.#fileSystem.exists(path)) return;
    const parent = path.includes('/') ? path.slice(0, path.lastIndexOf('/')) || '/' : '.';
    await this.#makeDirectory(parent);
    await this.#fileSystem.makeDirectory(path);
    await this.#fileSystem.syncDirectory(parent);
  }

  async #publish(temporary: string, name: string): Promise<void> {
    const path = `${this.location}/${name}`;
    if (this.#claimed.has(name)) throw new BackupError('EXISTS', `${path} exists`);
    this.#claimed.add(name);
    try {
      if (await this.#fileSystem.exists(path)) throw new BackupError('EXISTS', `${path} exists`);
      await this.#fileSystem.rename(temporary, path);
      await this.#fileSystem.syncDirectory(this.location);
    } finally {
      this.#claimed.delete(name);
    }
  }

  #ifAbsent<T>(error: unknown, value: T): T {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? value : this.#fail(error);
  }

  readonly #fail = (error: unknown): never => {
    throw diskError(this.location, error);
  };
}
