import type { Identity } from '@kontiki/auth';
import { decode, encode, joinIfMany } from '@kontiki/daemon/grpc';
import type { MessageSource, Method, StreamCall as RawStream } from '@kontiki/grpc';
import { type AnyMethodDefinition, errors, type ServiceDefinition } from '@kontiki/proto';
import { type AccessRule, EncodedParts, ruleOf } from '@kontiki/rules';
import type { Clock } from '@kontiki/std';
import type { Authorizer, CallAuthorization } from '../../admission/authorization.js';
import type { Auditor, MethodAudit, StreamAudit } from '../../audit/auditor.js';
import type { MethodMetrics, RpcMetrics } from '../diagnostics/metrics.js';
import type { OutgoingMessage, StreamCall, StreamControl, StreamHandler } from '../service.js';
import type { Check } from './check-call.js';
import { toRpcError } from './errors.js';
import { FramedMessages, PREFIX_BYTES } from './framed-messages.js';
import { GrpcCall } from './grpc-call.js';
import { encodeMessage } from './in-process-call.js';

export interface StreamingOptions {
  readonly authorizer: Authorizer;
  /** `undefined` if auditing is disabled. */
  readonly audit: Auditor | undefined;
  checkOf(method: AnyMethodDefinition): Check;
  readonly metrics: RpcMetrics;
  readonly clock: Clock;
}

/** Settings shared by all streams of a method. */
interface StreamMethodContext extends Pick<StreamingOptions, 'authorizer' | 'metrics' | 'clock'> {
  readonly rule: AccessRule<unknown>;
  readonly audit: MethodAudit | undefined;
  readonly method: AnyMethodDefinition;
  readonly counts: MethodMetrics;
  readonly check: Check;
  readonly handler: StreamHandler<unknown, unknown>;
}

/** Creates the handler for a client, server or bidirectional streaming method. */
export function streaming(
  definition: ServiceDefinition,
  name: string,
  handler: StreamHandler<unknown, unknown>,
  { authorizer, audit, metrics, checkOf, clock }: StreamingOptions,
): Method {
  const method = definition.methods[name]!;
  const context: StreamMethodContext = {
    method,
    handler,
    rule: ruleOf(definition, name),
    authorizer,
    audit: audit?.of(definition, name),
    check: checkOf(method),
    metrics,
    counts: metrics.of(method),
    clock,
  };
  return { kind: 'stream', open: (call) => new GrpcStreamCall(call, context).run() };
}

/** One streaming call. Its callback lists are created on demand, because there can be very many idle streams. */
class GrpcStreamCall extends GrpcCall implements StreamCall<unknown, unknown>, StreamControl {
  readonly #raw: RawStream;
  readonly #method: StreamMethodContext;
  readonly #startedMs: number;
  readonly #audit: StreamAudit | undefined;
  #admission: CallAuthorization | undefined = undefined;
  #onEnd: (() => void)[] | undefined = undefined;
  #onCancel: (() => void)[] | undefined = undefined;
  /** Ended by {@link StreamControl.end}, not by the handler or the client. */
  #wasEnded = false;
  #isFinished = false;

  constructor(call: RawStream, method: StreamMethodContext) {
    super(call);
    this.#raw = call;
    this.#method = method;
    this.#startedMs = method.clock.monotonic();
    this.#audit = method.audit?.openStream();
  }

  override get stream(): StreamControl {
    return this;
  }

  override get cancelled(): boolean {
    return this.#wasEnded || super.cancelled;
  }

  run(): void {
    const { check, counts } = this.#method;
    counts.started.add();
    try {
      const checked = check(this);
      const served = checked === undefined ? this.#authorize() : checked.then(() => this.#authorize());
      served.then(
        () => this.#finish(this.cancelled ? errors.GrpcCode.Canceled : errors.GrpcCode.OK),
        (error: unknown) => this.#fail(error),
      );
    } catch (error) {
      // After `@kontiki/grpc` has opened the stream.
      queueMicrotask(() => this.#fail(error));
    }
  }

  get by(): Identity | undefined {
    return this.#admission?.by;
  }

  get admission(): CallAuthorization {
    this.#admission ??= this.#method.authorizer.create(this);
    return this.#admission;
  }

  end(error: unknown): void {
    this.#wasEnded = true;
    this.#cancel();
    this.#fail(error);
  }

  onEnd(callback: () => void): void {
    if (this.#onEnd === undefined) this.#onEnd = [callback];
    else this.#onEnd.push(callback);
  }

  override onCancel(callback: () => void): void {
    if (this.cancelled) return callback();
    if (this.#onCancel === undefined) {
      this.#onCancel = [];
      super.onCancel(() => this.#cancel());
    }
    this.#onCancel.push(callback);
  }

  receive(handle: (request: unknown) => void | Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      let open = true;
      const fail = (error: unknown): void => {
        open = false;
        reject(error);
      };
      this.onCancel(resolve);
      this.#raw.onMessage((bytes) => {
        if (!open) return undefined;
        open = this.#method.method.requestStream;
        try {
          const handled = handle(this.#decode(bytes));
          if (handled !== undefined) return handled.then(open ? undefined : resolve, fail);
          if (!open) resolve();
        } catch (error) {
          fail(error);
        }
        return undefined;
      }, resolve);
    });
  }

  write(response: unknown): boolean {
    if (this.cancelled) return true;
    this.#method.counts.messagesSent.add();
    if (response instanceof EncodedParts) {
      let bytes = 0;
      for (const part of response.parts) bytes += part.length;
      this.#method.metrics.sentBytes.add(bytes);
      return this.#raw.write(...joinIfMany(response.parts));
    }
    let encoded: Uint8Array;
    try {
      encoded = encode(this.#method.method, response);
    } catch (error) {
      this.#method.metrics.streamFailures('send', this.#method.method).add();
      throw error;
    }
    this.#method.metrics.sentBytes.add(encoded.length);
    return this.#raw.write(encoded);
  }

  writeWith(response: OutgoingMessage): boolean {
    if (this.cancelled) return true;
    this.#method.counts.messagesSent.add();
    this.#method.metrics.sentBytes.add(response.byteLength);
    return this.#raw.writeWith(response);
  }

  /** See `WatchStream.writeFramed` of `@kontiki/rules`. */
  writeFramed(responses: Uint8Array | OutgoingMessage, count: number): boolean {
    if (this.cancelled) return true;
    this.#method.counts.messagesSent.add(count);
    this.#method.metrics.sentBytes.add(responses.byteLength - count * PREFIX_BYTES);
    if (this.#raw.writeFramed !== undefined) return this.#raw.writeFramed(responses);
    const messages = new FramedMessages(responses instanceof Uint8Array ? responses : encodeMessage(responses));
    let hasRoom = true;
    while (!messages.isEmpty) hasRoom = this.#raw.write(messages.shift());
    return hasRoom;
  }

  async writeFrom(response: MessageSource): Promise<boolean> {
    if (this.cancelled || !(await this.#raw.writeFrom(response))) return false;
    this.#method.counts.messagesSent.add();
    this.#method.metrics.sentBytes.add(response.byteLength);
    return true;
  }

  drained(): Promise<void> {
    return this.cancelled ? Promise.resolve() : this.#raw.drained();
  }

  #authorize(): Promise<void> {
    const { authorizer, rule } = this.#method;
    return authorizer.isOpen ? this.#serve() : this.admission.admit(rule, undefined).then(() => this.#serve());
  }

  #serve(): Promise<void> {
    return this.#method.handler(this);
  }

  #cancel(): void {
    for (const each of this.#onCancel?.splice(0) ?? []) each();
  }

  #fail(error: unknown): void {
    const { code, message } = toRpcError(error);
    this.#finish(code, message);
  }

  #finish(code: number, message?: string): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    for (const each of this.#onEnd ?? []) each();
    const { counts, clock } = this.#method;
    counts.handled(code).add();
    this.#audit?.ended(this, code);
    counts.handlingSeconds.observe((clock.monotonic() - this.#startedMs) / 1000);
    this.#raw.end(code, message);
  }

  #decode(bytes: Uint8Array): unknown {
    this.#method.counts.messagesReceived.add();
    this.#method.metrics.receivedBytes.add(bytes.length);
    try {
      const request = decode(this.#method.method, bytes);
      this.#audit?.received(request);
      return request;
    } catch (error) {
      this.#method.metrics.streamFailures('receive', this.#method.method).add();
      throw error;
    }
  }
}
