import { isWholeMessage, PREFIX_BYTES } from '../messages/message.js';
import { type Status, StatusCode } from '../status.js';
import { type CallHost, type CallOptions, ClientCall, type ClientCallConnection } from './call.js';
import { GrpcCallError } from './call-error.js';

/** A call with one request and one response. */
export class UnaryCall extends ClientCall {
  readonly message: Uint8Array;
  readonly #resolve: (response: Uint8Array) => void;
  readonly #reject: (error: GrpcCallError) => void;
  #response: Uint8Array | undefined = undefined;

  constructor(
    host: CallHost,
    path: string,
    message: Uint8Array,
    options: CallOptions | undefined,
    nowMs: number,
    resolve: (response: Uint8Array) => void,
    reject: (error: GrpcCallError) => void,
  ) {
    super(host, path, options, nowMs);
    this.message = message;
    this.#resolve = resolve;
    this.#reject = reject;
  }

  data(bytes: Buffer, start: number, end: number): Status | undefined {
    const { maxReceiveBytes } = this.connection!.messages;
    if (!this.midMessage && isWholeMessage(bytes, start, end, maxReceiveBytes)) {
      return this.#setResponse(
        new Uint8Array(bytes.buffer, bytes.byteOffset + start + PREFIX_BYTES, end - start - PREFIX_BYTES),
      );
    }
    const reader = this.read(bytes, start, end);
    for (let next = reader.next(); next !== undefined; next = reader.next()) {
      const error = next instanceof Uint8Array ? this.#setResponse(next) : next;
      if (error !== undefined) return error;
    }
    // The length of a message is limited, so the server may continue.
    this.releaseWindow(0);
    return undefined;
  }

  onDrain(): void {}

  protected sendFirst(carrier: ClientCallConnection): void {
    carrier.sendOnly(this, this.message);
  }

  protected settle(status: Status, unsent: boolean): void {
    if (status.code !== StatusCode.Ok) this.#reject(new GrpcCallError(status, unsent));
    else if (this.#response !== undefined) this.#resolve(this.#response);
    else this.#reject(new GrpcCallError({ code: StatusCode.Internal, details: 'the response has no message' }, false));
  }

  #setResponse(message: Uint8Array): Status | undefined {
    if (this.#response !== undefined)
      return { code: StatusCode.Internal, details: 'the response has a second message' };
    this.#response = message;
    return undefined;
  }
}
