import {
  closeSync,
  createReadStream,
  createWriteStream,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsync,
  ftruncateSync,
  openSync,
  renameSync,
  type Stats,
  statSync,
} from 'node:fs';
import { open, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { createGzip } from 'node:zlib';
import { LogFile } from './log-file.js';
import type { LogTarget } from './log-target.js';
import type { LogRotationOptions } from './options.js';

const BYTES_PER_MEGABYTE = 1024 * 1024;
const DAY_MS = 86_400_000;
const FILE_MODE = 0o600;
const RETRY_MS = 60_000;

interface Backup {
  readonly path: string;
  readonly atMs: number;
  readonly compressed: boolean;
}

/**
 * A log file that is renamed before it exceeds its limit: `kontiki.log` becomes `kontiki-2026-11-24T23-31-01.992.log`, then
 * `….log.gz`. It is removed when it is too old or there are too many. Nothing is left of a chunk that a full disk did not take.
 * Later files have the mode and owner of the first one, so that a program that reads the log can go on doing so.
 */
export class RotatingFile implements LogTarget {
  readonly #path: string;
  readonly #options: LogRotationOptions;
  readonly #now: () => number;
  readonly #onError: (error: unknown) => void;
  readonly #file: LogFile;
  #lastBackupMs = Number.NEGATIVE_INFINITY;
  /** Time of the next attempt after a failed rotation. */
  #retryAtMs = Number.NEGATIVE_INFINITY;
  /** Compresses and removes backups, one after another. */
  #cleaningUp: Promise<void> = Promise.resolve();

  /**
   * @param onError  called if rotating, compressing or removing fails
   * @throws the errors of `fs.openSync`
   */
  constructor(
    path: string,
    options: LogRotationOptions,
    onError: (error: unknown) => void,
    now: () => number = Date.now,
  ) {
    this.#path = path;
    this.#options = options;
    this.#onError = onError;
    this.#now = now;
    this.#file = new LogFile(path, FILE_MODE, onError);
  }

  /** Increases with each rotation, also one by another program. */
  get generation(): number {
    return this.#file.generation;
  }

  async append(chunk: Uint8Array): Promise<void> {
    try {
      await this.#file.append(chunk, () => this.#rotateIfFull(chunk));
    } catch (error) {
      this.#removePartialChunk();
      throw error;
    }
  }

  appendSync(chunk: Uint8Array): void {
    // Without rotation: before an exit, writing every line matters more than the size.
    try {
      this.#file.appendSync(chunk);
    } catch (error) {
      this.#removePartialChunk();
      throw error;
    }
  }

  flushSync(): void {
    this.#file.flushSync();
  }

  /** Makes the current file and its name durable. No `append` may be in progress. */
  async sync(): Promise<void> {
    await promisify(fsync)(this.#file.fd);
    // Windows and some file systems cannot sync a directory.
    if (process.platform === 'win32') return;
    const directory = await open(dirname(this.#path), 'r');
    try {
      await directory.sync();
    } catch (error) {
      if (!['EINVAL', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    } finally {
      await directory.close();
    }
  }

  async close(): Promise<void> {
    await this.#file.close();
    await this.#cleaningUp;
  }

  /** A full disk may have taken the beginning of a chunk. */
  #removePartialChunk(): void {
    // Another program may have shortened the file.
    const { fd, bytes } = this.#file;
    if (fstatSync(fd).size > bytes) ftruncateSync(fd, bytes);
  }

  async #rotateIfFull(chunk: Uint8Array): Promise<void> {
    const { bytes } = this.#file;
    const isFull = bytes > 0 && bytes + chunk.length > this.#options.maxMegabytes * BYTES_PER_MEGABYTE;
    if (!isFull || this.#now() < this.#retryAtMs) return;
    await this.#rotate().catch((error: unknown) => {
      // Continues in the same file: a log that is too long is better than none.
      this.#retryAtMs = this.#now() + RETRY_MS;
      this.#onError(error);
    });
  }

  async #rotate(): Promise<void> {
    // Names must ascend even if the clock is set back, or the newest backup would be removed as the oldest.
    let atMs = Math.max(this.#now(), this.#lastBackupMs + 1);
    const names = new Set(await readdir(dirname(this.#path)));
    while (names.has(basename(this.#backupPath(atMs))) || names.has(`${basename(this.#backupPath(atMs))}.gz`)) atMs++;
    const backup = this.#backupPath(atMs);
    const full = fstatSync(this.#file.fd);
    // Somebody may have removed or renamed the file. Then there is nothing to rename, but still a file to leave.
    const isThere = statSync(this.#path, { throwIfNoEntry: false }) !== undefined;
    // Synchronous, so that the file exists whenever other code of this process runs.
    if (isThere) renameSync(this.#path, backup);
    try {
      this.#file.reopen();
    } catch (error) {
      if (isThere) renameSync(backup, this.#path);
      throw error;
    }
    takePermissions(this.#file.fd, full);
    this.#lastBackupMs = atMs;
    const nowMs = this.#now();
    this.#cleaningUp = this.#cleaningUp.then(() => this.#cleanUp(nowMs).catch(this.#onError));
  }

  async #cleanUp(nowMs: number): Promise<void> {
    const { maxBackups, maxAgeDays, compress } = this.#options;
    // A killed process may have left an unfinished archive.
    for (const name of compress ? await readdir(dirname(this.#path)) : []) {
      if (name.endsWith('.gz.tmp') && this.#timeOf(basename(name, '.gz.tmp')) !== undefined)
        await rm(join(dirname(this.#path), name), { force: true });
    }
    const oldestMs = maxAgeDays === 0 ? Number.NEGATIVE_INFINITY : nowMs - maxAgeDays * DAY_MS;
    for (const [index, backup] of (await this.#backups()).entries()) {
      if ((maxBackups > 0 && index >= maxBackups) || backup.atMs < oldestMs) await rm(backup.path, { force: true });
      else if (compress && !backup.compressed) await gzip(backup.path);
    }
  }

  /** Sorted from the newest to the oldest. */
  async #backups(): Promise<readonly Backup[]> {
    const directory = dirname(this.#path);
    const backups: Backup[] = [];
    for (const name of await readdir(directory)) {
      const compressed = name.endsWith('.gz');
      const atMs = this.#timeOf(compressed ? name.slice(0, -'.gz'.length) : name);
      if (atMs !== undefined) backups.push({ path: join(directory, name), atMs, compressed });
    }
    return backups.sort((a, b) => b.atMs - a.atMs);
  }

  get #stem(): string {
    return `${basename(this.#path, extname(this.#path))}-`;
  }

  #backupPath(atMs: number): string {
    const shiftedMs = this.#options.localTime ? atMs - new Date(atMs).getTimezoneOffset() * 60_000 : atMs;
    const time = new Date(shiftedMs).toISOString().slice(0, -1).replaceAll(':', '-');
    return join(dirname(this.#path), `${this.#stem}${time}${extname(this.#path)}`);
  }

  /** The time in the name of a backup; `undefined` for other files. */
  #timeOf(name: string): number | undefined {
    const extension = extname(this.#path);
    if (!name.startsWith(this.#stem) || !name.endsWith(extension)) return undefined;
    const time = name.slice(this.#stem.length, name.length - extension.length);
    const match = /^(\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\d\.\d{3})$/.exec(time);
    if (match === null) return undefined;
    const atMs = Date.parse(`${match[1]}:${match[2]}:${match[3]}${this.#options.localTime ? '' : 'Z'}`);
    return Number.isNaN(atMs) ? undefined : atMs;
  }
}

/** Compresses to a temporary name first, so that a crash leaves no truncated archive. */
async function gzip(path: string): Promise<void> {
  const unfinished = `${path}.gz.tmp`;
  await pipeline(createReadStream(path), createGzip(), createWriteStream(unfinished, { mode: FILE_MODE }));
  const fd = openSync(unfinished, 'r');
  try {
    takePermissions(fd, await stat(path));
  } finally {
    closeSync(fd);
  }
  await rename(unfinished, `${path}.gz`);
  await rm(path);
}

/** Gives a new file the mode and owner of an earlier one. */
function takePermissions(fd: number, { uid, gid, mode }: Stats): void {
  try {
    fchownSync(fd, uid, gid);
  } catch {
    // Only root may give a file away, and some file systems have no owners.
  }
  try {
    // After the owner, whose change may clear bits.
    fchmodSync(fd, mode & 0o777);
  } catch {
    // Some file systems have no modes.
  }
}
