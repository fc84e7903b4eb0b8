import type { CallInfo, MessageSource, OutgoingMessage, StreamCall, UnaryCall } from '@kontiki/grpc';
import { EMPTY } from '@kontiki/std';

const CANCELLED = 1;

/** Forwards everything to a call, and reports its end once. */
class TracedCall<Call extends CallInfo> implements CallInfo {
  protected readonly call: Call;
  #ended: ((code: number, details: string) => void) | undefined;

  constructor(call: Call, ended: (code: number, details: string) => void) {
    this.call = call;
    this.#ended = ended;
    call.onCancel(() => this.finish(CANCELLED, 'context canceled'));
  }

  get path(): string {
    return this.call.path;
  }

  get deadlineMs(): number {
    return this.call.deadlineMs;
  }

  get peer(): string {
    return this.call.peer;
  }

  get client(): unknown {
    return this.call.client;
  }

  get identity(): string | undefined {
    return this.call.identity;
  }

  /** Set for the calls of the gateway and of other services. */
  get maxWholeBytes(): number | undefined {
    return (this.call as { readonly maxWholeBytes?: number }).maxWholeBytes;
  }

  /** As {@link maxWholeBytes}. */
  get origin(): string | undefined {
    return (this.call as { readonly origin?: string }).origin;
  }

  get cancelled(): boolean {
    return this.call.cancelled;
  }

  metadata(name: string): string | undefined {
    return this.call.metadata(name);
  }

  onCancel(callback: () => void): void {
    this.call.onCancel(callback);
  }

  protected finish(code: number, details: string): void {
    const ended = this.#ended;
    this.#ended = undefined;
    ended?.(code, details);
  }
}

export class TracedUnaryCall extends TracedCall<UnaryCall> implements UnaryCall {
  message: Uint8Array;
  /** See `UnaryCall` in `rpc/service.ts`. */
  readonly traceField: Uint8Array | undefined;

  constructor(call: UnaryCall, traceField: Uint8Array | undefined, ended: (code: number, details: string) => void) {
    super(call, ended);
    this.message = call.message;
    this.traceField = traceField;
  }

  respond(...parts: Uint8Array[]): void {
    this.call.respond(...parts);
    this.finish(0, '');
  }

  respondWith(message: OutgoingMessage): void {
    this.call.respondWith(message);
    this.finish(0, '');
  }

  async respondFrom(source: MessageSource): Promise<boolean> {
    const isSent = await this.call.respondFrom(source);
    if (isSent) this.finish(0, '');
    return isSent;
  }

  fail(code: number, details: string, trailers?: Readonly<Record<string, string>>): void {
    this.call.fail(code, details, trailers);
    this.finish(code, details);
  }

  releaseRequest(): void {
    this.message = EMPTY;
    this.call.releaseRequest?.();
  }
}

export class TracedStreamCall extends TracedCall<StreamCall> implements StreamCall {
  read(): Promise<Uint8Array | undefined> {
    return this.call.read();
  }

  onMessage(take: (message: Uint8Array) => void | Promise<void>, end: () => void): void {
    this.call.onMessage(take, end);
  }

  write(...parts: Uint8Array[]): boolean {
    return this.call.write(...parts);
  }

  writeWith(message: OutgoingMessage): boolean {
    return this.call.writeWith(message);
  }

  writeFrom(source: MessageSource): Promise<boolean> {
    return this.call.writeFrom(source);
  }

  drained(): Promise<void> {
    return this.call.drained();
  }

  end(code = 0, details = ''): void {
    this.call.end(code, details);
    this.finish(code, details);
  }
}
