import type { CallInfo, MessageSource, OutgoingMessage, Status, StreamCall, UnaryCall } from '@kontiki/grpc';
import { errors } from '@kontiki/proto';
import { concat, EMPTY } from '@kontiki/std';
import type { Origin } from '../../availability/decide.js';
import { LargeResponse } from '../../reads/large-response.js';
import { FramedMessages, PREFIX_BYTES } from './framed-messages.js';

/** Properties of the request that the call belongs to. */
export interface CallMetadata {
  readonly path: string;
  /** Default: `grpc` */
  readonly origin?: Origin;
  readonly metadata: { get(name: string): string | undefined };
  readonly peer: string;
  /** @see CallInfo.client. Default: `peer` */
  readonly client?: unknown;
  /** Common name of the client certificate, if it may authenticate the caller. */
  readonly identity?: string | undefined;
  readonly deadlineMs: number;
  /** @see Call.maxWholeBytes */
  readonly maxWholeBytes?: number;
  /** Called with {@link UnaryCall.releaseRequest}. */
  readonly onRelease?: (() => void) | undefined;
}

/** A call from the gateway or from another service, not from a gRPC connection. */
class InProcessCall implements CallInfo {
  readonly path: string;
  readonly origin: Origin | undefined;
  readonly peer: string;
  readonly client: unknown;
  readonly deadlineMs: number;
  readonly maxWholeBytes: number | undefined;
  readonly identity: string | undefined;
  readonly #metadata: CallMetadata['metadata'];
  readonly #onCancel: (() => void)[] = [];
  #cancelled = false;

  constructor({ path, origin, peer, client = peer, identity, deadlineMs, maxWholeBytes, metadata }: CallMetadata) {
    this.path = path;
    this.origin = origin;
    this.identity = identity;
    this.peer = peer;
    this.client = client;
    this.deadlineMs = deadlineMs;
    this.maxWholeBytes = maxWholeBytes;
    this.#metadata = metadata;
  }

  metadata(name: string): string | undefined {
    return this.#metadata.get(name);
  }

  get cancelled(): boolean {
    return this.#cancelled;
  }

  onCancel(callback: () => void): void {
    if (this.#cancelled) callback();
    else this.#onCancel.push(callback);
  }

  cancel(): void {
    this.#cancelled = true;
    for (const callback of this.#onCancel.splice(0)) callback();
  }
}

/** Result of a call: the response, or a status that is not OK. */
export type Outcome = Uint8Array | Status;

export class InProcessUnaryCall extends InProcessCall implements UnaryCall {
  message: Uint8Array;
  readonly #onRelease: (() => void) | undefined;
  readonly #settle: (outcome: Outcome) => void;
  readonly #onLarge: ((response: LargeResponse) => void) | undefined;
  #large: LargeResponse | undefined;

  /**
   * @param settle  called once, unless the call is cancelled. The response is only valid until it returns
   * @param onLarge  called in its place for a response from a source. Absent: that is read into memory
   */
  constructor(
    metadata: CallMetadata,
    message: Uint8Array,
    settle: (outcome: Outcome) => void,
    onLarge?: (response: LargeResponse) => void,
  ) {
    super(metadata);
    this.message = message;
    this.#onRelease = metadata.onRelease;
    this.#settle = settle;
    this.#onLarge = onLarge;
  }

  respond(...parts: Uint8Array[]): void {
    if (!this.cancelled) this.#settle(parts.length === 1 ? parts[0]! : concat(parts));
  }

  respondWith(message: OutgoingMessage): void {
    if (!this.cancelled) this.#settle(encodeMessage(message));
  }

  async respondFrom(source: MessageSource): Promise<boolean> {
    if (this.cancelled) return false;
    const large = (this.#large = new LargeResponse(source));
    if (this.#onLarge !== undefined) this.#onLarge(large);
    else void large.readWhole().then((outcome) => this.cancelled || this.#settle(outcome));
    return large.sent;
  }

  fail(code: number, details: string, trailers?: Status['trailers']): void {
    if (this.#large !== undefined) this.#large.abort({ code, details, trailers });
    else if (!this.cancelled) this.#settle({ code, details, trailers });
  }

  releaseRequest(): void {
    this.message = EMPTY;
    this.#onRelease?.();
  }

  override cancel(): void {
    super.cancel();
    this.#large?.abort(CANCELLED);
  }
}

/** Unread response bytes from which on the handler must wait. */
const HIGH_WATER_BYTES = 4 * 1024;
/** Status of a call that its caller has cancelled. */
const CANCELLED: Status = { code: errors.GrpcCode.Canceled, details: 'context canceled' };

/** Requests that are available already. */
type Requests = Iterator<Uint8Array, undefined>;

/** A streaming call whose caller provides requests in batches and reads responses with {@link next}. */
export class InProcessStreamCall extends InProcessCall implements StreamCall {
  #requests: Requests;
  readonly #more: (() => Promise<Requests | undefined>) | undefined;
  /** A batch stays in its buffer until it is read: an array for each tiny response would take several times as much. */
  #responses: (Uint8Array | FramedMessages | LargeResponse)[] = [];
  #large: LargeResponse | undefined;
  #waitingBytes = 0;
  #status: Status | undefined;
  /** Resolves the promise of {@link next}, and those of {@link drained}. */
  #wake: (() => void) | undefined;
  #draining: (() => void)[] = [];

  /** @param more  returns the next batch; `undefined` at the end */
  constructor(metadata: CallMetadata, requests: Requests, more?: () => Promise<Requests | undefined>) {
    super(metadata);
    this.#requests = requests;
    this.#more = more;
  }

  async read(): Promise<Uint8Array | undefined> {
    return this.cancelled ? undefined : this.#nextRequest();
  }

  onMessage(take: (message: Uint8Array) => void | Promise<void>, end: () => void): void {
    const push = async (): Promise<void> => {
      for (
        let next = await this.#nextRequest();
        next !== undefined && !this.cancelled;
        next = await this.#nextRequest()
      ) {
        const taken = take(next);
        if (taken !== undefined) await taken;
      }
      end();
    };
    void push();
  }

  write(...parts: Uint8Array[]): boolean {
    const response = parts.length === 1 ? parts[0]! : concat(parts);
    return this.#send(response, response.length);
  }

  writeWith(message: OutgoingMessage): boolean {
    return this.#send(encodeMessage(message), message.byteLength);
  }

  writeFramed(messages: Uint8Array | OutgoingMessage): boolean {
    if (messages.byteLength === 0) return true;
    const bytes = messages instanceof Uint8Array ? messages : encodeMessage(messages);
    return this.#send(new FramedMessages(bytes), bytes.length);
  }

  async writeFrom(source: MessageSource): Promise<boolean> {
    if (this.#isOver) return false;
    this.#large = new LargeResponse(source);
    this.#responses.push(this.#large);
    this.#wake?.();
    return this.#large.sent.finally(() => {
      this.#large = undefined;
    });
  }

  drained(): Promise<void> {
    if (this.#isOver || this.#waitingBytes < HIGH_WATER_BYTES) return Promise.resolve();
    return new Promise((resolve) => this.#draining.push(resolve));
  }

  end(code: number = errors.GrpcCode.OK, details = ''): void {
    this.#status ??= { code, details };
    this.#large?.abort(this.#status);
    this.#wake?.();
  }

  override cancel(status: Status = CANCELLED): void {
    this.#status ??= status;
    super.cancel();
    this.#large?.abort(this.#status);
    this.#wake?.();
    this.#drained();
  }

  /** Resolves with the next response, and after the last one with the status. A large one must be read to its end. */
  async next(): Promise<Outcome | LargeResponse> {
    while (this.#responses.length === 0) {
      if (this.#status !== undefined) return this.#status;
      // No earlier: a caller that waits for its client would hold the next response meanwhile.
      this.#drained();
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    const first = this.#responses[0]!;
    if (!(first instanceof LargeResponse)) return this.#shift(first);
    this.#responses.shift();
    return first;
  }

  /** Takes the next responses that are in memory already, as far as they fit into `maxBytes`. */
  takeWaiting(maxBytes: number): Uint8Array[] {
    const taken: Uint8Array[] = [];
    let bytes = 0;
    for (let first = this.#responses[0]; first !== undefined; first = this.#responses[0]) {
      if (first instanceof LargeResponse) break;
      bytes += first instanceof FramedMessages ? first.nextLength : first.length;
      if (bytes > maxBytes) break;
      taken.push(this.#shift(first));
    }
    return taken;
  }

  /** Removes the next response. @param first  the first element of the queue */
  #shift(first: Uint8Array | FramedMessages): Uint8Array {
    const isFramed = first instanceof FramedMessages;
    const response = isFramed ? first.shift() : first;
    if (!isFramed || first.isEmpty) this.#responses.shift();
    this.#waitingBytes -= response.length + (isFramed ? PREFIX_BYTES : 0);
    return response;
  }

  async #nextRequest(): Promise<Uint8Array | undefined> {
    for (;;) {
      const { done, value } = this.#requests.next();
      if (done !== true) return value;
      const requests = await this.#more?.();
      if (requests === undefined) return undefined;
      this.#requests = requests;
    }
  }

  get #isOver(): boolean {
    return this.#status !== undefined;
  }

  #send(response: Uint8Array | FramedMessages, bytes: number): boolean {
    if (this.#isOver) return true;
    this.#responses.push(response);
    this.#waitingBytes += bytes;
    this.#wake?.();
    return this.#waitingBytes < HIGH_WATER_BYTES;
  }

  #drained(): void {
    for (const resolve of this.#draining.splice(0)) resolve();
  }
}

export function encodeMessage(message: OutgoingMessage): Uint8Array {
  const bytes = new Uint8Array(message.byteLength);
  message.writeTo(bytes, 0);
  return bytes;
}
