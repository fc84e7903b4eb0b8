import type { Identity } from '@kontiki/auth';
import { decode, encode, RpcError } from '@kontiki/daemon/grpc';
import type { MessageSource, Method, UnaryCall as RawCall } from '@kontiki/grpc';
import { type AnyMethodDefinition, errors, type ServiceDefinition } from '@kontiki/proto';
import { type AccessRule, type Reply, ruleOf } from '@kontiki/rules';
import type { Clock } from '@kontiki/std';
import type { Authorizer, CallAuthorization } from '../../admission/authorization.js';
import type { Auditor, MethodAudit } from '../../audit/auditor.js';
import type { MethodMetrics, RpcMetrics } from '../diagnostics/metrics.js';
import type { RefusalLog } from '../diagnostics/refusal-log.js';
import type { SlowRequestLog } from '../diagnostics/slow-request-log.js';
import type { FastPath, OutgoingMessage, UnaryCall, UnaryHandler } from '../service.js';
import type { Check } from './check-call.js';
import { toRpcError } from './errors.js';
import { GrpcCall } from './grpc-call.js';

export interface UnaryOptions {
  /** `undefined` if auditing is disabled. */
  readonly audit: Auditor | undefined;
  readonly authorizer: Authorizer;
  checkOf(method: AnyMethodDefinition): Check;
  readonly metrics: RpcMetrics;
  readonly slowRequests: SlowRequestLog;
  readonly refusals?: RefusalLog;
  /** Trailers of errors, by their text: they name the limit that a request exceeds. */
  readonly errorTrailers?: ReadonlyMap<string, Readonly<Record<string, string>>>;
  readonly clock: Clock;
}

export function unary(
  definition: ServiceDefinition,
  name: string,
  handler: UnaryHandler<unknown, unknown>,
  fastPath: FastPath | undefined,
  options: UnaryOptions,
): Method {
  const { authorizer, audit, checkOf, metrics, slowRequests, errorTrailers, clock } = options;
  const method = definition.methods[name]!;
  const context: UnaryMethodContext = {
    method,
    rule: ruleOf(definition, name),
    authorizer,
    audit: audit?.of(definition, name),
    handler,
    fastPath,
    check: checkOf(method),
    metrics,
    counts: metrics.of(method),
    slowRequests,
    refusals: options.refusals,
    errorTrailers,
    clock,
  };
  return { kind: 'unary', handle: (call) => new GrpcUnaryCall(call, context).start() };
}

/** Settings shared by all calls of a method. */
interface UnaryMethodContext {
  readonly method: AnyMethodDefinition;
  readonly rule: AccessRule<unknown>;
  readonly authorizer: Authorizer;
  readonly audit: MethodAudit | undefined;
  readonly handler: UnaryHandler<unknown, unknown>;
  readonly fastPath: FastPath | undefined;
  readonly check: Check;
  readonly metrics: RpcMetrics;
  readonly counts: MethodMetrics;
  readonly slowRequests: SlowRequestLog;
  readonly refusals: RefusalLog | undefined;
  readonly errorTrailers: UnaryOptions['errorTrailers'];
  readonly clock: Clock;
}

/** One unary call. */
class GrpcUnaryCall extends GrpcCall implements UnaryCall {
  readonly startedMs: number;
  readonly #raw: RawCall;
  readonly #method: UnaryMethodContext;
  /** The decoded request; `undefined` if it is invalid, and in the fast path unless calls are audited. */
  #request: unknown;
  /** The fast path that the request matches. */
  #fastPath: FastPath | undefined;
  /** The encoded request, once the transport has released it. */
  #detached: Uint8Array | undefined;
  /** The message may be released before the call ends. */
  #requestSize = 0;
  #isValid = false;
  #hasFailed = false;
  #isAudited = false;
  /** `undefined` while authentication is disabled. */
  #authorization: CallAuthorization | undefined;

  constructor(raw: RawCall, method: UnaryMethodContext) {
    super(raw);
    this.#raw = raw;
    this.#method = method;
    this.startedMs = method.clock.monotonic();
  }

  get deadlineMs(): number {
    return this.#raw.deadlineMs;
  }

  get message(): Uint8Array {
    return this.#detached ?? this.#raw.message;
  }

  get traceField(): Uint8Array | undefined {
    return (this.#raw as Pick<UnaryCall, 'traceField'>).traceField;
  }

  get by(): Identity | undefined {
    return this.#authorization?.by;
  }

  reauthorize(): void {
    const { authorizer, rule } = this.#method;
    if (authorizer.isOpen) return;
    this.#authorization ??= authorizer.create(this);
    if (this.#fastPath === undefined) this.#authorization.mustStill(rule, this.#request);
    else this.#authorization.mustStill(this.#fastPath.rule, this.message);
  }

  async admitAgain(): Promise<void> {
    await this.#authorize();
  }

  start(): void {
    const { method, check, metrics, counts, audit, fastPath } = this.#method;
    counts.started.add();
    counts.messagesReceived.add();
    this.#requestSize = this.message.length;
    metrics.receivedBytes.add(this.#requestSize);
    if (fastPath?.matches(this.message)) this.#fastPath = fastPath;
    try {
      if (this.#fastPath === undefined || audit !== undefined)
        this.#request = decode(method, fastPath?.shorten?.(this.message) ?? this.message);
      this.#isValid = true;
      const checked = check(this);
      // A call that waits does not take the fast path, which matches other messages meanwhile.
      if (checked !== undefined) {
        return void checked.then(() => this.#serveWhen(this.#authorize())).catch((error) => this.fail(error));
      }
      const admitted = this.#authorize();
      if (admitted === undefined && this.#fastPath !== undefined) this.#fastPath.handle(this);
      else this.#serveWhen(admitted);
    } catch (error) {
      this.fail(error);
    }
  }

  /** @returns a promise unless the caller is admitted at once */
  #authorize(): Promise<void> | undefined {
    const { authorizer, rule } = this.#method;
    if (authorizer.isOpen) return undefined;
    this.#authorization = authorizer.create(this);
    if (this.#fastPath === undefined) return this.#authorization.decide(rule, this.#request);
    return this.#authorization.decide(this.#fastPath.rule, this.message);
  }

  #serveWhen(admitted: Promise<void> | undefined): void {
    if (admitted === undefined) return this.#serve();
    admitted.then(
      () => this.#serve(),
      (error) => this.fail(error),
    );
  }

  #serve(): void {
    try {
      this.#request ??= decode(this.#method.method, this.message);
      const result = this.#method.handler(this.#request, this);
      if (result === undefined) return;
      if (result instanceof Promise) {
        result.then(
          (response) => this.#respond(response),
          (error) => this.fail(error),
        );
      } else this.#respond(result);
    } catch (error) {
      this.fail(error);
    }
  }

  respond(message: OutgoingMessage, revision: number): void {
    const { metrics, counts, method } = this.#method;
    const { parts } = message;
    if (parts === undefined) this.#raw.respondWith(message);
    else this.#raw.respond(...parts);
    metrics.sentBytes.add(message.byteLength);
    counts.messagesSent.add();
    const tookMs = this.#finished(errors.GrpcCode.OK, revision);
    if (this.#isSlow(tookMs)) this.#logSlow(tookMs, message.byteLength, message.summary ?? contentOf(message, method));
  }

  async respondFrom(source: MessageSource & Pick<OutgoingMessage, 'summary'>, revision: number): Promise<void> {
    const { metrics, counts } = this.#method;
    try {
      if (!(await this.#raw.respondFrom(source))) throw new RpcError(errors.GrpcCode.Canceled, 'context canceled');
    } catch (error) {
      return this.#hasFailed ? undefined : this.fail(error);
    }
    metrics.sentBytes.add(source.byteLength);
    counts.messagesSent.add();
    const tookMs = this.#finished(errors.GrpcCode.OK, revision);
    if (this.#isSlow(tookMs)) this.#logSlow(tookMs, source.byteLength, source.summary);
  }

  executed(revision: number, result: object): void {
    this.#isAudited = true;
    this.#method.audit?.executed(this, this.#request, revision, result);
  }

  fail(error: unknown): void {
    this.#hasFailed = true;
    const { code, message } = toRpcError(error);
    this.#method.refusals?.record(error, this.#method.method.path, this.#raw.peer, this.by?.user);
    this.#raw.fail(code, message, this.#method.errorTrailers?.get(message));
    const tookMs = this.#finished(code, undefined);
    if (this.#isSlow(tookMs)) this.#logSlow(tookMs, 0, undefined);
  }

  releaseRequest(summary: unknown): void {
    this.#request = summary;
    this.#raw.releaseRequest?.();
  }

  detachRequest(): void {
    // A short message can keep a whole receive buffer in memory, and so can the views of its decoded form.
    this.#detached = new Uint8Array(this.message);
    this.releaseRequest(this.#request && decode(this.#method.method, this.#detached));
  }

  #respond(response: unknown): void {
    const { metrics, counts, method } = this.#method;
    let bytes: Uint8Array;
    try {
      bytes = encode(method, response);
    } catch (error) {
      return this.fail(error);
    }
    this.#raw.respond(bytes);
    metrics.sentBytes.add(bytes.length);
    counts.messagesSent.add();
    const tookMs = this.#finished(errors.GrpcCode.OK, (response as Reply).header?.revision, response);
    if (this.#isSlow(tookMs)) this.#logSlow(tookMs, bytes.length, response);
  }

  /** Records the end of the call. @returns its duration in milliseconds */
  #finished(code: number, revision: number | undefined, response?: unknown): number {
    const { counts, clock, audit } = this.#method;
    if (!this.#isAudited) audit?.ended(this, this.#request, code, revision, response);
    const tookMs = clock.monotonic() - this.startedMs;
    counts.handled(code).add();
    counts.handlingSeconds.observe(tookMs / 1000);
    counts.requestSeconds?.(code).observe(tookMs / 1000);
    return tookMs;
  }

  #isSlow(tookMs: number): boolean {
    return this.#isValid && this.#method.slowRequests.shouldLog(tookMs);
  }

  #logSlow(tookMs: number, responseSize: number, response: unknown): void {
    const { slowRequests, method } = this.#method;
    const request = this.#request ?? decode(method, this.message);
    const requestSize = this.#requestSize;
    slowRequests.log({ method, remote: this.#raw.peer, tookMs, request, requestSize, responseSize, response });
  }
}

/** Longer messages are not decoded for the log, because that would block the event loop. */
const MAX_DECODED_BYTES = 256 * 1024;

function contentOf(message: OutgoingMessage, { responseType }: AnyMethodDefinition): unknown {
  if (message.byteLength > MAX_DECODED_BYTES) return undefined;
  const bytes = new Uint8Array(message.byteLength);
  message.writeTo(bytes, 0);
  return responseType.decode(bytes);
}
