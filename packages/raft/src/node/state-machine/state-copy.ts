import { copy, isBytes } from '@kontiki/std';
import type { Scheduler } from '../../driver/ports.js';
import type { SnapshotChunks } from '../replicated-state-machine.js';
import { checkChunk } from './check-snapshot.js';

/** After so many bytes or chunks, a copy lets the event loop run, so that heartbeats go on. */
const SLICE = { bytes: 1024 * 1024, chunks: 4096 };

/**
 * A copy of the snapshot of a state in memory. The chunks are taken as fast as the state machine gives them, whatever
 * the speed of the disk, because the state must not change until the last one. Each is freed when it has been read.
 */
export class StateCopy implements AsyncIterable<Uint8Array> {
  /** Resolves when the state may change again. */
  readonly taken: Promise<void>;
  /** The same at once. A small state of a synchronous source is taken within the constructor. */
  isTaken = false;
  readonly #chunks: Uint8Array[] = [];
  #failure: { readonly error: unknown } | undefined;

  constructor(content: SnapshotChunks, scheduler: Scheduler) {
    this.taken = this.#take(isBytes(content) ? [content] : content, scheduler);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array, void, undefined> {
    await this.taken;
    if (this.#failure !== undefined) throw this.#failure.error;
    this.#chunks.reverse();
    while (this.#chunks.length > 0) yield this.#chunks.pop()!;
  }

  /** Takes no more chunks. Reading then fails with `error`. */
  abort(error: unknown): void {
    this.#failure ??= { error };
  }

  async #take(source: Iterable<Uint8Array> | AsyncIterable<Uint8Array>, scheduler: Scheduler): Promise<void> {
    let [bytes, chunks] = [0, 0];
    const add = (chunk: Uint8Array): Promise<void> | undefined => {
      checkChunk(chunk);
      // It may be a view of the state, or a buffer that the source fills again.
      this.#chunks.push(copy(chunk));
      bytes += chunk.length;
      if (bytes < SLICE.bytes && ++chunks < SLICE.chunks) return undefined;
      [bytes, chunks] = [0, 0];
      return new Promise((resolve) => scheduler.soon(resolve));
    };
    try {
      if (Symbol.asyncIterator in source) {
        for await (const chunk of source) {
          await add(chunk);
          if (this.#failure !== undefined) return;
        }
      } else {
        for (const chunk of source) {
          const pause = add(chunk);
          if (pause !== undefined) await pause;
          if (this.#failure !== undefined) return;
        }
      }
    } catch (error) {
      // The reader gets it.
      this.#failure ??= { error };
    } finally {
      this.isTaken = true;
    }
  }
}
