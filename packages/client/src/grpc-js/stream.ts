import type { ClientDuplexStream } from '@grpc/grpc-js';
import type { MessageStream } from '../transport.js';
import { failureOfCall, GrpcJsFailure } from './failure.js';

type Call = ClientDuplexStream<Uint8Array, Uint8Array>;

const CANCELED = 1;
/** `send` returns false while so many bytes wait for the connection. */
const HIGH_WATER_BYTES = 64 * 1024;

/** A stream of grpc-js. It takes messages before its call has started. */
export class GrpcJsStream implements MessageStream {
  readonly #cancel: () => void;
  #call: Call | undefined;
  /** Until the call starts. */
  #unsent: Uint8Array[] = [];
  #unsentBytes = 0;
  #isHalfClosed = false;
  #isCanceled = false;
  /** The call has its status, or will not start. */
  #isOver = false;
  /** No message is left to be received. */
  #isExhausted = false;
  #failure: GrpcJsFailure | undefined;
  /** Those that wait in `receive` and `drained`. */
  readonly #waiting: (() => void)[] = [];

  /** @param cancel  ends the call, whether it has started or not */
  constructor(cancel: () => void) {
    this.#cancel = cancel;
  }

  /** The call has started. */
  attach(call: Call): void {
    this.#call = call;
    call.on('readable', () => this.#wake()).on('drain', () => this.#wake());
    call.on('error', (error) => {
      this.#failure ??= failureOfCall(error);
    });
    call.on('status', () => {
      this.#isOver = true;
      this.#wake();
    });
    call.on('end', () => {
      this.#isExhausted = true;
      this.#wake();
    });
    for (const message of this.#unsent.splice(0)) call.write(message);
    if (this.#isHalfClosed) call.end();
    this.#wake();
  }

  /** The call will not start. */
  fail(failure: GrpcJsFailure): void {
    this.#failure = failure;
    this.#isOver = this.#isExhausted = true;
    this.#unsent = [];
    this.#wake();
  }

  send(message: Uint8Array): boolean {
    if (this.#isOver || this.#isHalfClosed || this.#isCanceled) return true;
    if (this.#call !== undefined) return this.#call.write(message);
    this.#unsent.push(message);
    this.#unsentBytes += message.length;
    return !this.#isFull;
  }

  async drained(): Promise<void> {
    while (!this.#isOver && this.#isFull) await this.#changed();
  }

  end(): void {
    if (!this.#isHalfClosed && !this.#isOver) this.#call?.end();
    this.#isHalfClosed = true;
  }

  cancel(): void {
    this.#isCanceled = true;
    if (this.#call !== undefined && !this.#isOver) {
      this.#failure = new GrpcJsFailure(CANCELED, 'context canceled', { unsent: false });
    }
    this.#cancel();
  }

  async receive(): Promise<readonly Uint8Array[] | undefined> {
    for (;;) {
      const messages: Uint8Array[] = [];
      for (let next = this.#call?.read(); next; next = this.#call!.read()) messages.push(next);
      if (messages.length > 0 && !this.#isCanceled) return messages;
      if (this.#isExhausted && this.#isOver) {
        if (this.#failure !== undefined) throw this.#failure;
        return undefined;
      }
      await this.#changed();
    }
  }

  get #isFull(): boolean {
    return this.#call === undefined ? this.#unsentBytes > HIGH_WATER_BYTES : this.#call.writableNeedDrain;
  }

  #changed(): Promise<void> {
    return new Promise((resolve) => void this.#waiting.push(resolve));
  }

  #wake(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
  }
}
