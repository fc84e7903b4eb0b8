import type { LogTarget } from './log-target.js';

/** Size of one write: large enough to be efficient, small enough for rotation at the configured size. */
const CHUNK_BYTES = 64 * 1024;

interface Batch {
  readonly chunk: Uint8Array;
  /** Lines that are lost if the write fails, including those that it reports as lost. */
  readonly lines: number;
}

/**
 * Queues lines for one target. `write` never blocks and never throws. If the target is too slow or fails (full disk, closed
 * pipe), lines are dropped and counted; the next successful write starts with a line that reports the number of lost lines.
 *
 * Invariant: `queuedBytes ≤ maxQueuedBytes`.
 */
export class LogSink {
  readonly #target: LogTarget;
  readonly #lostLine: (count: number) => string;
  readonly #maxQueuedBytes: number;
  readonly #queue: string[] = [];
  #queuedBytes = 0;
  #lost = 0;
  /** A failed write may have left an incomplete line at the end of the target. */
  #torn = false;
  #writing: Promise<void> | undefined;
  #closed = false;

  /** @param lostLine  creates the line, with its newline, that reports `count` lost lines */
  constructor(target: LogTarget, lostLine: (count: number) => string, maxQueuedBytes: number = 4 * 1024 * 1024) {
    this.#target = target;
    this.#lostLine = lostLine;
    this.#maxQueuedBytes = maxQueuedBytes;
  }

  /** Number of lost lines that are not reported yet. */
  get lost(): number {
    return this.#lost;
  }

  /** @param line  with its newline */
  write(line: string): void {
    if (this.#closed) return;
    const bytes = Buffer.byteLength(line);
    if (this.#queuedBytes + bytes > this.#maxQueuedBytes) {
      this.#lost++;
      return;
    }
    this.#queue.push(line);
    this.#queuedBytes += bytes;
    this.#writing ??= this.#run();
  }

  /** Writes the queue synchronously, for a process that is about to exit. */
  flushSync(): void {
    try {
      this.#target.flushSync?.();
    } catch {
      this.#torn = true;
    }
    while (this.#queue.length > 0) {
      const batch = this.#takeBatch();
      try {
        this.#target.appendSync(batch.chunk);
      } catch {
        this.#onFailed(batch);
      }
    }
  }

  /** Resolves when all lines are written or lost and the target is closed. Later lines are ignored. */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await this.#writing;
    // The last attempt: a failure could not be reported any more.
    if (this.#lost > 0) await this.#target.append(this.#takeBatch().chunk).catch(() => {});
    await this.#target.close();
  }

  async #run(): Promise<void> {
    while (this.#queue.length > 0) {
      const batch = this.#takeBatch();
      try {
        await this.#target.append(batch.chunk);
      } catch {
        this.#onFailed(batch);
      }
    }
    this.#writing = undefined;
  }

  #takeBatch(): Batch {
    const { lost, torn } = { lost: this.#lost, torn: this.#torn };
    this.#lost = 0;
    this.#torn = false;
    let text = `${torn ? '\n' : ''}${lost > 0 ? this.#lostLine(lost) : ''}`;
    let lines = 0;
    while (lines < this.#queue.length && (lines === 0 || text.length < CHUNK_BYTES)) text += this.#queue[lines++]!;
    for (const line of this.#queue.splice(0, lines)) this.#queuedBytes -= Buffer.byteLength(line);
    return { chunk: Buffer.from(text), lines: lost + lines };
  }

  #onFailed(batch: Batch): void {
    this.#lost += batch.lines;
    this.#torn = true;
  }
}
