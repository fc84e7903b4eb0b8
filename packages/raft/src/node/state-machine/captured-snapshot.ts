import { isBytes } from '@kontiki/std';
import { RaftError } from '../../errors.js';
import { block } from '../encoding/blocks.js';
import type { SnapshotChunks } from '../replicated-state-machine.js';
import { checkChunk } from './check-snapshot.js';

/** The state of a node at one index, to be read once: a block with the node's records, and the caller's snapshot. */
export class CapturedSnapshot implements AsyncIterable<Uint8Array> {
  /** Resolves when the state machine has produced its first chunk, or has failed to. */
  readonly begun: Promise<unknown>;
  readonly #records: Uint8Array;
  readonly #iterator: Iterator<Uint8Array> | AsyncIterator<Uint8Array>;
  readonly #first: Promise<IteratorResult<Uint8Array>>;
  readonly #onReleased: () => void;
  #released: Promise<void> | undefined;

  /** Asks for the first chunk now. A generator would otherwise look at the state only when more commands have been applied. */
  constructor(records: Uint8Array, content: SnapshotChunks, onReleased: () => void) {
    const chunks = isBytes(content) ? [content] : content;
    this.#records = records;
    this.#onReleased = onReleased;
    this.#iterator = Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
    this.#first = Promise.resolve(this.#iterator.next());
    // The reader gets the error.
    this.begun = this.#first.catch(() => {});
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array, void, undefined> {
    try {
      yield block(this.#records);
      for (let next = await this.#first; ; next = await this.#iterator.next()) {
        // An iterator that was ended looks like one that is complete.
        if (this.#released !== undefined) throw new RaftError('STOPPED', 'the snapshot was given up');
        if (next.done === true) return;
        checkChunk(next.value);
        yield next.value;
      }
    } finally {
      await this.release();
    }
  }

  /** Runs `read`, and releases the snapshot when that ends or the signal aborts. */
  async consume(read: () => Promise<unknown>, signal: AbortSignal | undefined): Promise<void> {
    const release = (): Promise<void> => this.release();
    signal?.addEventListener('abort', release);
    try {
      signal?.throwIfAborted();
      await read();
    } catch (error) {
      throw signal?.aborted === true ? signal.reason : error;
    } finally {
      signal?.removeEventListener('abort', release);
      await release();
    }
  }

  /** Lets the state machine close its view. Never rejects: nobody needs the snapshot any more. */
  release(): Promise<void> {
    this.#released ??= this.begun.then(() => this.#iterator.return?.()).then(this.#onReleased, this.#onReleased);
    return this.#released;
  }
}
