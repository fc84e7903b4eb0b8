import type { Timer } from '@kontiki/std';
import { isFinal } from '../call-errors.js';
import { EtcdError } from '../errors.js';
import type { Mark } from '../history/history.js';
import { waitMs } from '../policy/retry.js';
import { SILENCE_MS } from '../tokens/token-check.js';
import { headerOf } from '../wire/header.js';
import type { CallExecutor } from './call-executor.js';
import type { OpenStream, StreamEnd } from './open-stream.js';

/** Callbacks of the owner of a stream. */
export interface StreamCallbacks {
  /** Called before each opening. If false, no stream is opened until the next {@link ReconnectingStream.ensureOpen}. */
  isNeeded(): boolean;
  /** The stream is open. Send requests from here on. */
  opened(): void;
  /** Must throw if the stream is unusable and a new one should be opened. */
  received(messages: readonly Uint8Array[]): void;
  /** The stream has ended. Unless `isFinal` is set, it is reopened. */
  closed(error: EtcdError, isFinal: boolean): void;
}

/** Time that an unused stream stays open, because a closed watch is often followed by a new one. */
const IDLE_TIMEOUT_MS = 200;

/** A stream that is reopened as long as it is needed, if possible on another endpoint. */
export class ReconnectingStream {
  readonly #calls: CallExecutor;
  readonly #path: string;
  readonly #callbacks: StreamCallbacks;
  #open: OpenStream | undefined;
  #isLooping = false;
  #isIdle = false;
  /** Set by the first request of a stream, and canceled by its first response. */
  #silence: Timer | undefined;

  constructor(calls: CallExecutor, path: string, callbacks: StreamCallbacks) {
    this.#calls = calls;
    this.#path = path;
    this.#callbacks = callbacks;
    // The server of the stream may still have the old history.
    calls.history.onChange(() => this.reopen());
  }

  get isOpen(): boolean {
    return this.#open !== undefined;
  }

  /** Opens the stream unless it is open or being opened. */
  ensureOpen(): void {
    if (!this.#isLooping) void this.#run();
  }

  /** Must be called when the stream may no longer be needed. An open stream keeps the process alive. */
  release(): void {
    if (this.#isIdle || this.#open === undefined || this.#callbacks.isNeeded()) return;
    this.#isIdle = true;
    void this.#endWhenIdle();
  }

  /** Dropped without a stream. Requests without a response must be sent again in `opened`. */
  send(message: Uint8Array): void {
    const open = this.#open;
    if (open === undefined) return;
    this.#silence ??= this.#calls.options.clock.every(SILENCE_MS, () => {
      open.hung();
      if (open.unanswered()) this.reopen();
    });
    open.stream.send(message);
  }

  /** Like {@link reopen}, and avoids the endpoint until it answers again. */
  leaveHungEndpoint(): void {
    this.#open?.hung();
    this.reopen();
  }

  /** Closes the current stream, and opens a new one. */
  reopen(): void {
    this.#open?.stream.cancel();
  }

  async #endWhenIdle(): Promise<void> {
    // Rejects if the client is closed, which also ends the stream.
    await this.#calls.sleep(IDLE_TIMEOUT_MS).catch(() => undefined);
    this.#isIdle = false;
    if (this.#open === undefined || this.#callbacks.isNeeded()) return;
    const { stream } = this.#open;
    this.#open = undefined;
    this.#callbacks.closed(new EtcdError('CLOSED', 'the stream was not needed any more'), false);
    stream.cancel();
  }

  async #verify(open: OpenStream, mark: Mark): Promise<void> {
    const calls = this.#calls;
    while (this.#open === open && !(await calls.responses.verify(mark))) {
      // Rejects if the client is closed. The next attempt then fails with `CLOSED`.
      await calls.sleep(calls.options.backoff.maxMs).catch(() => undefined);
    }
  }

  /** Never throws: errors are passed to the callbacks. */
  async #run(): Promise<void> {
    this.#isLooping = true;
    const { random, backoff } = this.#calls.options;
    for (let failures = 0; this.#callbacks.isNeeded();) {
      const end = await this.#runOnce();
      if (end === undefined) {
        failures = 0;
        continue;
      }
      const { error, isFinal, hasReceived } = end;
      failures = hasReceived ? 1 : failures + 1;
      this.#callbacks.closed(error, isFinal);
      // Rejects if the client is closed. The next attempt then fails with `CLOSED`.
      if (this.#callbacks.isNeeded()) {
        this.#calls.retries.report(error);
        await this.#calls.sleep(waitMs(backoff, failures, random.int(1024) / 1024)).catch(() => undefined);
      }
    }
    this.#isLooping = false;
  }

  /**
   * Opens one stream and receives until it ends. @returns `undefined` if it was closed here because it was not needed
   */
  async #runOnce(): Promise<(StreamEnd & { readonly hasReceived: boolean }) | undefined> {
    let hasReceived = false;
    const open = await this.#calls.stream(this.#path).catch((error: EtcdError) => error);
    if (open instanceof Error) return { error: open, isFinal: isFinal(open), hasReceived };
    const { stream } = open;
    const { history } = this.#calls;
    const mark = history.mark();
    try {
      this.#open = open;
      this.#callbacks.opened();
      this.release();
      for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
        if (!hasReceived) this.#silence?.cancel();
        const last = messages.at(-1);
        const doubt = hasReceived || last === undefined ? undefined : open.succeeded(last);
        if (doubt) await doubt;
        if (doubt && this.#open !== open) return undefined;
        const isSuspect = last !== undefined && history.received(mark, headerOf(last), false);
        if (mark.generation !== history.generation) throw new Error('the history of the cluster has changed');
        // In the background: usually the member only lags behind, and renewals of leases must not wait.
        if (isSuspect && !hasReceived) void this.#verify(open, mark);
        hasReceived = true;
        this.#callbacks.received(messages);
      }
      throw new Error('the server ended the stream');
    } catch (error) {
      this.#silence?.cancel();
      this.#silence = undefined;
      if (this.#open !== open) return undefined;
      this.#open = undefined;
      stream.cancel();
      return { ...(await open.failed(error)), hasReceived };
    }
  }
}
