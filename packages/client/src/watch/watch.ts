import { type AsyncClosable, addAbortListener, assert, type Clock, Deferred, removeAbortListener } from '@kontiki/std';
import { CALLBACK, check, oneOf, refuseSurplus } from '../arguments.js';
import { canceled } from '../async/cancellation.js';
import { Fifo } from '../async/fifo.js';
import { EtcdError } from '../errors.js';
import { callListener } from '../events/call-listener.js';
import { toMs } from '../values/duration.js';
import type { WatchBatch } from '../wire/watch-response.js';
import type { Feed, FeedListener } from './feed.js';
import type { WatchOptions } from './options.js';
import type { WatchRetries } from './watch-retries.js';

/** `connecting`: not created yet; `live`; `resuming`: reconnecting, without losing events; `closed`. */
export type WatchStatus = 'connecting' | 'live' | 'resuming' | 'closed';

interface Dependencies {
  readonly createFeed: (listener: FeedListener) => Feed;
  readonly retries: WatchRetries;
  readonly clock: Clock;
}

const BUFFER = 1_000;
const MISPLACED_OPTION = 'pass it to watch, as in watch(range, { signal })';
const NO_BATCH: WatchBatch<never> = { revision: 0, events: [] };

/**
 * Changes of a key or a range, in order, without missing or duplicate events, across reconnects and server failures.
 * For a single reader, which reads events or batches.
 *
 * @example
 * for await (const event of client.watch({ prefix: 'app/' })) …
 */
export class Watch<E extends { readonly revision: number }> implements AsyncIterable<E>, AsyncClosable {
  readonly #feed: Feed;
  readonly #retries: WatchRetries;
  readonly #signal: AbortSignal | undefined;
  readonly #maxBufferedEvents: number;
  readonly #batches: Fifo<WatchBatch<E>> = new Fifo();
  readonly #observers: Set<(status: WatchStatus, error?: EtcdError) => void> = new Set();
  /** Number of events in `#batches`. */
  #bufferedEvents = 0;
  #isPaused = false;
  /** The batch that the reader has begun, and how many of its events it has read. */
  #current: WatchBatch<E> = NO_BATCH;
  #readEvents = 0;
  #revision: number;
  #status: WatchStatus = 'connecting';
  #createdRevision: number | undefined;
  /** The error that ended the watch, until it was thrown to the reader. */
  #error: EtcdError | undefined;
  /** A loop was left, or has thrown the error. Another one would end at once, as if there were no changes. */
  #isSpent = false;
  /** Resolved at the next batch, when the watch is first created, and when it is closed. */
  #change: Deferred<true> | undefined;

  /** @internal */
  constructor(
    { createFeed, retries, clock }: Dependencies,
    { from = 0, buffer = BUFFER, signal, timeout }: Pick<WatchOptions, 'from' | 'buffer' | 'signal' | 'timeout'>,
  ) {
    this.#retries = retries;
    this.#signal = signal;
    this.#maxBufferedEvents = buffer;
    this.#revision = Math.max(from - 1, 0);
    this.#feed = createFeed({
      live: (revision) => this.#setLive(revision),
      batch: (batch) => this.#push(batch as WatchBatch<never>),
      interrupted: (error) => this.#setStatus(this.#createdRevision === undefined ? 'connecting' : 'resuming', error),
      ended: (error) => this.#finish(error),
    });
    if (signal?.aborted) this.#abort();
    else {
      addAbortListener(signal, this.#abort);
      this.#feed.start(from);
    }
    if (timeout === undefined) return;
    const late = new EtcdError('DEADLINE_EXCEEDED', 'no server has created the watch within its timeout');
    const timer = clock.after(toMs(timeout, 'timeout'), () => this.#finish(late));
    const cancel = (): void => timer.cancel();
    this.ready().then(cancel, cancel);
  }

  get status(): WatchStatus {
    return this.#status;
  }

  /**
   * The reader has received all events up to this revision, so a watch from the next one misses none. Between two events
   * of a transaction, it is the revision before. Without `from`, it is 0 until the watch is created.
   */
  get revision(): number {
    return this.#revision;
  }

  /**
   * Calls `observer` for each change of the status and each failed connection attempt. @returns a function that removes
   * it
   */
  on(event: 'status', observer: (status: WatchStatus, error?: EtcdError) => void): () => void {
    check('event', event, oneOf('status'));
    check('observer', observer, CALLBACK);
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  /**
   * Resolves when the server has created the watch, with the revision after which no event is missed. @throws EtcdError
   * if the watch ends before
   */
  async ready(): Promise<number> {
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[0], MISPLACED_OPTION);
    while (this.#createdRevision === undefined) {
      if (this.#status === 'closed') throw this.#error ?? new EtcdError('CLOSED', 'the watch is closed');
      await this.#nextChange();
    }
    return this.#createdRevision;
  }

  /** Yields all events of one revision together. */
  batches(): AsyncIterableIterator<WatchBatch<E>> {
    // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
    refuseSurplus(arguments[0], MISPLACED_OPTION);
    return this.#iterator(async () => {
      while (!this.#hasUnread() && !this.#advance()) if (!(await this.#waitForBatch())) return DONE;
      const { revision, events } = this.#current;
      const value = this.#readEvents === 0 ? this.#current : { revision, events: events.slice(this.#readEvents) };
      this.#markRead(events.length);
      return { done: false, value };
    });
  }

  /** Yields single events. Leaving the loop closes the watch. */
  [Symbol.asyncIterator](): AsyncIterableIterator<E> {
    return this.#iterator(async () => {
      while (!this.#hasUnread()) if (!this.#advance() && !(await this.#waitForBatch())) return DONE;
      const value = this.#current.events[this.#readEvents]!;
      this.#markRead(this.#readEvents + 1);
      return { done: false, value };
    });
  }

  /** Ends the watch and its loops. Idempotent. */
  async close(): Promise<void> {
    this.#discard();
    this.#finish(undefined);
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #iterator<T>(next: () => Promise<IteratorResult<T>>): AsyncIterableIterator<T> {
    this.#checkNotSpent();
    const iterator: AsyncIterableIterator<T> = {
      [Symbol.asyncIterator]: () => {
        this.#checkNotSpent();
        return iterator;
      },
      next,
      return: async () => {
        if (this.#status !== 'closed') this.#isSpent = true;
        await this.close();
        return DONE;
      },
    };
    return iterator;
  }

  #checkNotSpent(): void {
    if (!this.#isSpent) return;
    const remedy = 'create a new one with { from: watch.revision + 1 }, or catch errors inside the loop';
    throw new EtcdError('CLOSED', `this watch has ended with an earlier loop over it: ${remedy}`);
  }

  #push(batch: WatchBatch<E>): void {
    assert(this.#status !== 'closed', 'a closed watch gets no batches');
    this.#batches.push(batch);
    this.#bufferedEvents += batch.events.length;
    if (this.#bufferedEvents >= this.#maxBufferedEvents) {
      this.#isPaused = true;
      this.#feed.pause();
    }
    this.#wake();
  }

  #hasUnread(): boolean {
    return this.#readEvents < this.#current.events.length;
  }

  /** Begins the next batch. @returns false if there is none */
  #advance(): boolean {
    assert(!this.#hasUnread(), 'no event is skipped');
    const batch = this.#batches.shift();
    if (batch === undefined) return false;
    this.#bufferedEvents -= batch.events.length;
    assert(this.#batches.size > 0 || this.#bufferedEvents === 0, 'an empty buffer counts no events');
    this.#current = batch;
    this.#readEvents = 0;
    if (batch.events.length === 0) this.#revision = batch.revision;
    if (this.#isPaused && this.#bufferedEvents * 2 <= this.#maxBufferedEvents) {
      this.#isPaused = false;
      this.#feed.resume();
    }
    return true;
  }

  #markRead(count: number): void {
    const { revision, events } = this.#current;
    const isWhole = count === events.length;
    this.#revision = isWhole ? revision : revision - 1;
    this.#readEvents = isWhole ? 0 : count;
    if (isWhole) this.#current = NO_BATCH;
  }

  /** @returns false at the end of the watch; else a promise of true, for when a batch may have arrived */
  #waitForBatch(): false | Promise<true> {
    if (this.#status !== 'closed') return this.#nextChange();
    const error = this.#error;
    this.#error = undefined;
    if (error === undefined) return false;
    this.#isSpent = true;
    throw error;
  }

  #discard(): void {
    this.#batches.clear();
    this.#bufferedEvents = 0;
  }

  #setLive(revision: number): void {
    assert(this.#status !== 'closed', 'a closed watch does not become live');
    if (this.#createdRevision === undefined) {
      this.#createdRevision = revision;
      // After a `reset` event, the reader advances the revision.
      if (this.#revision === 0 && this.#batches.size === 0) this.#revision = revision;
      this.#wake();
    }
    this.#retries.recovered();
    this.#setStatus('live');
  }

  readonly #abort = (): void => {
    this.#discard();
    this.#finish(canceled(this.#signal!));
  };

  #finish(error: EtcdError | undefined): void {
    if (this.#status === 'closed') return;
    this.#feed.stop();
    this.#retries.end();
    removeAbortListener(this.#signal, this.#abort);
    this.#error = error;
    this.#setStatus('closed', error);
    this.#wake();
  }

  #setStatus(status: WatchStatus, error?: EtcdError): void {
    assert(this.#status !== 'closed', 'a closed watch stays closed');
    if (status === this.#status && error === undefined) return;
    this.#status = status;
    for (const observer of this.#observers) callListener(observer, status, error);
  }

  #nextChange(): Promise<true> {
    this.#change ??= new Deferred();
    return this.#change.promise;
  }

  #wake(): void {
    this.#change?.resolve(true);
    this.#change = undefined;
  }
}

const DONE: IteratorReturnResult<undefined> = { done: true, value: undefined };
