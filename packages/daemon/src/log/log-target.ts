import { closeSync, openSync, write, writeSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';

export interface LogTarget {
  /** Rejects if writing fails; a part of the chunk may have been written. Must not be called again before it settles. */
  append(chunk: Uint8Array): Promise<void>;
  /** Appends synchronously, for a process that is about to exit. */
  appendSync(chunk: Uint8Array): void;
  /** Writes a chunk that `append` has accepted but not begun to write, for a process that is about to exit. */
  flushSync?(): void;
  close(): Promise<void>;
}

const FULL_PIPE_WAIT_MS = 20;
const FULL_PIPE_TRIES = 50;

/** An open file, pipe or terminal. Written outside of the main thread, so that a slow reader does not block the server. */
export class FdTarget implements LogTarget {
  readonly #fd: number;
  readonly #closesFd: boolean;

  private constructor(fd: number, closesFd: boolean) {
    this.#fd = fd;
    this.#closesFd = closesFd;
  }

  static standard(name: 'stdout' | 'stderr'): FdTarget {
    return new FdTarget(name === 'stdout' ? 1 : 2, false);
  }

  /** @throws the errors of `fs.openSync` */
  static file(path: string, mode: number): FdTarget {
    return new FdTarget(openSync(path, 'a', mode), true);
  }

  get fd(): number {
    return this.#fd;
  }

  async append(chunk: Uint8Array): Promise<void> {
    for (let at = 0; at < chunk.length;) {
      try {
        at += await writeSome(this.#fd, chunk, at);
      } catch (error) {
        // The pipe is full, and another process that shares it has made it non-blocking.
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
        await delay(FULL_PIPE_WAIT_MS, undefined, { ref: false });
      }
    }
  }

  appendSync(chunk: Uint8Array): void {
    for (let at = 0, tries = 0; at < chunk.length;) {
      try {
        at += writeSync(this.#fd, chunk, at);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN' || ++tries > FULL_PIPE_TRIES) throw error;
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, FULL_PIPE_WAIT_MS);
      }
    }
  }

  async close(): Promise<void> {
    if (this.#closesFd) closeSync(this.#fd);
  }
}

function writeSome(fd: number, chunk: Uint8Array, at: number): Promise<number> {
  return new Promise((resolve, reject) => {
    write(fd, chunk, at, chunk.length - at, null, (error, written) =>
      error === null ? resolve(written) : reject(error),
    );
  });
}
