import { type BigIntStats, fstatSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { FdTarget, type LogTarget } from './log-target.js';

/** Time for logrotate to create the new file and set its owner. It fails if the file exists already. */
const CREATION_WAIT_MS = 200;
/** A chunk of this size shows a backlog, so the next one follows at once. */
const BACKLOG_BYTES = 32 * 1024;

/** A log file that another program may rename, remove or truncate. Each chunk goes to the file that has the path. */
export class LogFile implements LogTarget {
  readonly #path: string;
  readonly #mode: number;
  readonly #onError: (error: unknown) => void;
  #file: FdTarget;
  #opened: BigIntStats;
  #bytes: number;
  #generation = 0;
  #isDetached = false;
  /** Whether the path was found unchanged in this event-loop iteration. */
  #isChecked = false;
  /** The chunk that waits for the check of the path. An exit must not lose it. */
  #waiting: Uint8Array | undefined;

  /**
   * @param onError  called once if the path cannot be opened again. Writing continues in the old file until it can
   * @throws the errors of `fs.openSync`
   */
  constructor(path: string, mode: number, onError: (error: unknown) => void) {
    this.#path = path;
    this.#mode = mode;
    this.#onError = onError;
    this.#file = FdTarget.file(path, mode);
    this.#opened = fstatSync(this.#file.fd, { bigint: true });
    this.#bytes = Number(this.#opened.size);
  }

  get fd(): number {
    return this.#file.fd;
  }

  /** The size, without a chunk that has failed. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Increases whenever the file is replaced or truncated. */
  get generation(): number {
    return this.#generation;
  }

  /** @param prepare  runs before the write, if the path names the open file and that is a regular one */
  async append(chunk: Uint8Array, prepare?: () => Promise<void>): Promise<void> {
    if (this.#opened.isFile()) {
      this.#waiting = chunk;
      if (!this.#isChecked) await this.#followPath();
      this.#isChecked = false;
      if (!this.#isDetached) await prepare?.();
      if (this.#waiting === undefined) return;
      this.#waiting = undefined;
    }
    // A check between two writes would halve the throughput of a busy event loop.
    const checksAhead = chunk.length >= BACKLOG_BYTES && this.#opened.isFile();
    const [, found] = await Promise.all([this.#file.append(chunk), checksAhead ? this.#statIfSame() : undefined]);
    if (found !== undefined && found.size >= this.#bytes) {
      this.#isChecked = true;
      setImmediate(() => {
        this.#isChecked = false;
      });
    }
    this.#bytes += chunk.length;
  }

  appendSync(chunk: Uint8Array): void {
    const all = this.#waiting === undefined ? chunk : Buffer.concat([this.#waiting, chunk]);
    this.#waiting = undefined;
    let file = this.#file;
    try {
      // A second descriptor, because a write may be in progress on the first.
      if (this.#opened.isFile()) file = FdTarget.file(this.#path, this.#mode);
    } catch {
      // The old file is better than none.
    }
    try {
      file.appendSync(all);
      this.#bytes += all.length;
    } finally {
      if (file !== this.#file) void file.close().catch(this.#onError);
    }
  }

  flushSync(): void {
    if (this.#waiting !== undefined) this.appendSync(new Uint8Array(0));
  }

  /** Opens the path again. No write may be in progress. @throws the errors of `fs.openSync` */
  reopen(): void {
    const old = this.#file;
    this.#file = FdTarget.file(this.#path, this.#mode);
    this.#opened = fstatSync(this.#file.fd, { bigint: true });
    this.#bytes = Number(this.#opened.size);
    this.#generation++;
    void old.close().catch(this.#onError);
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  /** @returns `undefined` unless the path names the open file */
  async #statIfSame(): Promise<BigIntStats | undefined> {
    // Opening the path reports the reason.
    const found = await stat(this.#path, { bigint: true }).catch(() => undefined);
    return found?.ino === this.#opened.ino && found.dev === this.#opened.dev ? found : undefined;
  }

  async #followPath(): Promise<void> {
    const found = await this.#statIfSame();
    try {
      if (found !== undefined) {
        if (found.size < this.#bytes) this.#generation++;
        this.#bytes = Number(found.size);
      } else {
        if (!this.#isDetached) await delay(CREATION_WAIT_MS);
        this.reopen();
      }
      this.#isDetached = false;
    } catch (error) {
      if (!this.#isDetached) this.#onError(error);
      this.#isDetached = true;
    }
  }
}
