import type { StreamCall } from '@kontiki/grpc';
import { copy, Deferred, EMPTY, equals } from '@kontiki/std';

/** Memory of the backlog above which the output is full. */
const MAX_BACKLOG_BYTES = 2 * 1024 * 1024;
/** The memory of a waiting response beyond its bytes: its array, its buffer and its place in the backlog. */
const RESPONSE_OVERHEAD_BYTES = 256;

interface Waiting {
  /** A copy, because the original may keep a whole socket chunk in memory. */
  readonly response: Uint8Array;
  readonly suffix: Uint8Array;
}

/** By their original response, for all clients. */
const shared = new WeakMap<Uint8Array, Waiting>();

/**
 * Writes the responses of a watch stream in order. While the buffer of the call is full, they wait in a backlog, where
 * clients share them. In the buffer, each client would have its own copy.
 */
export class ClientOutput {
  readonly #call: StreamCall;
  /** Those before `#next` are written. */
  #backlog: (Waiting | undefined)[] = [];
  #next = 0;
  #backlogBytes = 0;
  /** `undefined` while the call has room. */
  #caughtUp: Deferred<void> | undefined;

  constructor(call: StreamCall) {
    this.#call = call;
  }

  /** Whether responses have to wait for the client. */
  get isBehind(): boolean {
    return this.#caughtUp !== undefined;
  }

  /** Whether the backlog has reached its limit. Further responses are still accepted. */
  get isFull(): boolean {
    return this.#backlogBytes > MAX_BACKLOG_BYTES;
  }

  /** @returns `undefined` if the client is not behind, or else a promise for the moment when it no longer is */
  caughtUp(): Promise<void> | undefined {
    return this.#caughtUp?.promise;
  }

  /** Sends `response` and `suffix` as one message. */
  write(response: Uint8Array, suffix: Uint8Array = EMPTY): void {
    if (this.#caughtUp !== undefined) {
      this.#backlog.push(waitingOf(response, suffix));
      this.#backlogBytes += response.length + RESPONSE_OVERHEAD_BYTES;
    } else if (!this.#send(response, suffix)) {
      this.#caughtUp = new Deferred<void>();
      void this.#call.drained().then(() => this.#resume());
    }
  }

  /** Passes the whole backlog to the call, which is about to end. */
  flush(): void {
    while (this.#next < this.#backlog.length) this.#sendNext();
  }

  #resume(): void {
    while (this.#next < this.#backlog.length) {
      if (this.#sendNext()) continue;
      if (2 * this.#next > this.#backlog.length) this.#dropWritten();
      return void this.#call.drained().then(() => this.#resume());
    }
    this.#dropWritten();
    this.#caughtUp!.resolve();
    this.#caughtUp = undefined;
  }

  #sendNext(): boolean {
    const { response, suffix } = this.#backlog[this.#next]!;
    this.#backlog[this.#next++] = undefined;
    this.#backlogBytes -= response.length + RESPONSE_OVERHEAD_BYTES;
    return this.#send(response, suffix);
  }

  #dropWritten(): void {
    this.#backlog = this.#backlog.slice(this.#next);
    this.#next = 0;
  }

  #send(response: Uint8Array, suffix: Uint8Array): boolean {
    return suffix.length === 0 ? this.#call.write(response) : this.#call.write(response, suffix);
  }
}

function waitingOf(response: Uint8Array, suffix: Uint8Array): Waiting {
  const waiting = shared.getOrInsertComputed(response, () => ({ response: copy(response), suffix }));
  return equals(waiting.suffix, suffix) ? waiting : { response: waiting.response, suffix };
}
