import { RpcError } from '@kontiki/daemon/grpc';
import {
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  type LineBody,
  type Routes,
  readingBody,
  type StreamedHttpResponse,
} from '@kontiki/daemon/http';
import type { Method, Status } from '@kontiki/grpc';
import { errors, rpc } from '@kontiki/proto';
import { messagesOf, methodsByHttpPath } from '@kontiki/proto/internal';
import { toJson } from '@kontiki/proto/json';
import { type Clock, Deferred } from '@kontiki/std';
import type { Availability } from '../availability/availability.js';
import type { Origin } from '../availability/decide.js';
import { rowOf } from '../availability/method-table.js';
import { LargeResponse } from '../reads/large-response.js';
import {
  type CallMetadata,
  InProcessStreamCall,
  InProcessUnaryCall,
  type Outcome,
} from '../rpc/calls/in-process-call.js';
import { withoutCertificateLogins } from './certificate-logins.js';
import { encodedChunks, JsonConverter, type JsonConverterOptions } from './large-body.js';
import { metadataOf, timeoutMsOf } from './metadata.js';
import { parseRequests, readNextRequests } from './parse-requests.js';
import { errorLine, ResponseLines } from './response-lines.js';

export interface GatewayOptions extends Pick<JsonConverterOptions, 'freeBytes'> {
  /** The methods of the gRPC server by path. They apply the same checks to calls from here. */
  readonly methods: ReadonlyMap<string, Method>;
  /** Limit of a request message, encoded for gRPC. */
  readonly maxReceiveBytes: number;
  /** A longer response is converted in chunks, which is slower. */
  readonly maxWholeBytes: number;
  /** Origins of web pages that may call the gateway; `undefined` allows all. */
  readonly corsOrigins: readonly string[] | undefined;
  /** Whether gRPC clients are authenticated by certificate. The gateway does not support that and rejects such requests. */
  readonly authenticatesByCertificate: () => boolean;
  readonly clock: Clock;
  /** Absent: all calls are served. */
  readonly availability?: Pick<Availability, 'rejectionOf' | 'track'>;
  /** Must call back when the member begins to shut down. */
  onShutdown?(callback: () => void): void;
  /** See `JsonConverterOptions`. */
  readonly nextIteration?: (callback: () => void) => void;
}

interface GatewayCall extends CallMetadata {
  readonly origin: Origin;
}

type Unary = Extract<Method, { kind: 'unary' }>;
type Streaming = Extract<Method, { kind: 'stream' }>;

const { GrpcCode } = errors;
const HEADERS = { 'Content-Type': 'application/json' };
/** The same as those of etcd's gateway, which passes on a header of the gRPC response. */
const SUCCESS_HEADERS = { ...HEADERS, 'Grpc-Metadata-Content-Type': 'application/grpc' };
/** A stream holds this part of `maxWholeBytes` while its client does not read, and there can be very many. */
const STREAM_SHARE = 1 / 8;
const SHUTDOWN: Status = { code: GrpcCode.Unavailable, details: errors.etcdErrors.Stopped.message };
const EMPTY_MESSAGE = new Uint8Array(0);
/** A client that accepts it gets the encoded message instead of JSON: a list of many keys costs a tenth. */
const PROTOBUF = 'application/protobuf';

/** The console marks its calls with this header. A browser's WebSocket has no headers, so there it is a query parameter. */
const CONSOLE_MARK = 'kontiki-console';

/** Limit of a JSON body: base64, field names and decimal numbers need more bytes than the encoded message. */
export function maxJsonBytes(maxReceiveBytes: number): number {
  return 2 * maxReceiveBytes;
}

/** etcd's JSON gateway: every gRPC method as a POST request below `/v3/`. */
export function gatewayRoutes(options: GatewayOptions): Routes {
  const handler = new Gateway(options).handler;
  return withoutCertificateLogins(new Map([['/v3/', handler]]), options.authenticatesByCertificate);
}

class Gateway {
  readonly handler: HttpHandler;
  readonly #options: GatewayOptions;
  readonly #converter: JsonConverter;
  readonly #paths = methodsByHttpPath();
  /** They never complete, so a shutdown ends them with an error line before it closes their connections. */
  readonly #watches = new Set<InProcessStreamCall>();

  constructor(options: GatewayOptions) {
    this.#options = options;
    this.#converter = new JsonConverter(options.clock, {
      nextIteration: options.nextIteration,
      ...options,
      maxChunkBytes: options.maxWholeBytes * STREAM_SHARE,
    });
    options.onShutdown?.(() => {
      for (const call of this.#watches) call.cancel(SHUTDOWN);
    });
    const { maxReceiveBytes } = options;
    const maxBodyBytes = maxJsonBytes(maxReceiveBytes);
    const tooLarge = errorResponse(
      GrpcCode.ResourceExhausted,
      `grpc: received message larger than max (JSON of more than ${maxBodyBytes} bytes vs. ${maxReceiveBytes})`,
    );
    this.handler = readingBody((request) => this.#handle(request), {
      maxBodyBytes,
      tooLarge,
      supportsWebSocket: true,
      rejectionOf: (request) => this.#rejectionOf(request),
    });
  }

  #rejectionOf(request: Pick<HttpRequest, 'path' | 'query' | 'headers'>): HttpResponse | undefined {
    const path = this.#paths.get(request.path);
    const error = path && this.#options.availability?.rejectionOf(rowOf(path), originOf(request));
    return error ? errorResponse(GrpcCode.Unavailable, error.message) : undefined;
  }

  #handle(request: HttpRequest): HttpResponse | Promise<HttpResponse | StreamedHttpResponse> {
    const { methods, clock, maxWholeBytes } = this.#options;
    if (!this.#isAllowedOrigin(request))
      return errorResponse(GrpcCode.PermissionDenied, 'requests from web pages of this origin are not allowed');
    const path = this.#paths.get(request.path);
    if (path === undefined) return errorResponse(GrpcCode.NotFound, 'Not Found');
    if (request.method !== 'POST') return errorResponse(GrpcCode.Unimplemented, 'Method Not Allowed');
    const method = methods.get(path);
    if (method === undefined) {
      const service = path.slice(1, path.lastIndexOf('/'));
      return errorResponse(GrpcCode.Unimplemented, errors.unknownService(service).message);
    }
    const timeout = request.headers['grpc-timeout'] as string | undefined;
    const timeoutMs = timeoutMsOf(timeout);
    if (timeoutMs === undefined) return errorResponse(GrpcCode.InvalidArgument, `invalid grpc-timeout: ${timeout}`);
    if (timeoutMs < 1) return errorResponse(GrpcCode.DeadlineExceeded, 'context deadline exceeded');
    let messages: IterableIterator<Uint8Array>;
    let metadata: CallMetadata['metadata'];
    try {
      metadata = metadataOf(request.headers, request.query);
      messages = parseRequests(messagesOf(path).request, request.body);
    } catch (error) {
      return errorResponse(GrpcCode.InvalidArgument, (error as Error).message);
    }
    // Without the certificate of the connection: gateway calls are authenticated by token only (CVE-2018-16886).
    const call: GatewayCall = {
      path,
      peer: request.peer,
      metadata,
      deadlineMs: clock.monotonic() + timeoutMs,
      maxWholeBytes: method.kind === 'unary' ? maxWholeBytes : maxWholeBytes * STREAM_SHARE,
      onRelease: request.releaseBody,
      origin: originOf(request),
    };
    if (method.kind !== 'unary') return this.#callStream(method, call, messages, request);
    const message = (messages.next().value as Uint8Array | undefined) ?? EMPTY_MESSAGE;
    const { accept } = request.headers;
    return this.#callUnary(method, call, message, request.signal).then((outcome) =>
      this.#unaryResponse(messagesOf(path).response, outcome, accept),
    );
  }

  /** Neither awaits nor names the message in a closure: a campaign that waits would keep its value in memory. */
  #callUnary(
    method: Unary,
    metadata: GatewayCall,
    message: Uint8Array,
    signal: AbortSignal,
  ): Promise<Outcome | LargeResponse> {
    const tooLarge = this.#tooLarge(message);
    if (tooLarge !== undefined) return Promise.resolve(tooLarge);
    const outcome = new Deferred<Outcome | LargeResponse>();
    const settle = (result: Outcome): void => {
      stopWaiting();
      const isLong = result instanceof Uint8Array && result.length > this.#options.maxWholeBytes;
      outcome.resolve(isLong ? LargeResponse.of(result) : result);
    };
    const call = new InProcessUnaryCall(metadata, message, settle, (large) => {
      large.sent.then(stopWaiting, stopWaiting);
      outcome.resolve(large);
    });
    const stopWaiting = this.#onCancelled(metadata, signal, (status) => {
      call.cancel();
      outcome.resolve(status);
    });
    method.handle(call);
    return outcome.promise;
  }

  #unaryResponse(
    type: string,
    outcome: Outcome | LargeResponse,
    accept: string | undefined,
  ): HttpResponse | StreamedHttpResponse | Promise<HttpResponse | StreamedHttpResponse> {
    if (outcome instanceof LargeResponse) {
      return accept === PROTOBUF
        ? { status: 200, headers: { 'Content-Type': PROTOBUF }, body: encodedChunks(outcome) }
        : this.#largeResponse(type, outcome);
    }
    if (!(outcome instanceof Uint8Array)) return errorResponse(outcome.code, outcome.details, outcome.trailers);
    if (accept === PROTOBUF) return { status: 200, headers: { 'Content-Type': PROTOBUF }, body: outcome };
    const body = JSON.stringify(toJson(type, outcome));
    return { status: 200, headers: SUCCESS_HEADERS, body };
  }

  async #largeResponse(type: string, response: LargeResponse): Promise<HttpResponse | StreamedHttpResponse> {
    try {
      const lineBytes = await this.#converter.measure(type, response);
      const body: LineBody = Object.assign(this.#converter.chunks(type, response), { lineBytes, hasLineEnds: false });
      return { status: 200, headers: SUCCESS_HEADERS, body };
    } catch (error) {
      if (error instanceof RpcError) return errorResponse(error.code, error.message);
      throw error;
    }
  }

  async #callStream(
    method: Streaming,
    metadata: GatewayCall,
    messages: IterableIterator<Uint8Array>,
    { more, signal }: HttpRequest,
  ): Promise<HttpResponse | StreamedHttpResponse> {
    const type = messagesOf(metadata.path).request;
    const call = new InProcessStreamCall(metadata, messages, more && (() => readNextRequests(type, more)));
    const stopWaiting = this.#onCancelled(metadata, signal, (status) => call.cancel(status));
    method.open(call);
    const first = await call.next();
    if ('code' in first && first.code !== GrpcCode.OK) {
      stopWaiting();
      return { status: errors.httpStatus(first.code), headers: HEADERS, body: errorLine(first) };
    }
    const { response } = messagesOf(metadata.path);
    if (metadata.path === rpc.WatchDefinition.methods.watch.path) this.#endAtShutdown(call);
    const end = (): void => {
      stopWaiting();
      call.cancel();
    };
    return {
      status: 200,
      headers: SUCCESS_HEADERS,
      body: new ResponseLines(first, { call, type: response, converter: this.#converter, end }),
    };
  }

  #endAtShutdown(call: InProcessStreamCall): void {
    this.#watches.add(call);
    call.onCancel(() => this.#watches.delete(call));
  }

  /** Calls back once, if the client disconnects, the deadline passes, or the call is turned away. @returns stops waiting */
  #onCancelled(
    { path, origin, deadlineMs }: GatewayCall,
    signal: AbortSignal,
    callback: (status: Status) => void,
  ): () => void {
    const { clock, availability } = this.#options;
    const stop = (): void => {
      untrack?.();
      signal.removeEventListener('abort', onDisconnected);
      timer?.cancel();
    };
    const end = (status: Status): void => {
      stop();
      callback(status);
    };
    const onDisconnected = (): void => end({ code: GrpcCode.Canceled, details: 'context canceled' });
    const onDeadline = (): void => end({ code: GrpcCode.DeadlineExceeded, details: 'context deadline exceeded' });
    const timer =
      deadlineMs === Number.POSITIVE_INFINITY ? undefined : clock.after(deadlineMs - clock.monotonic(), onDeadline);
    // As a unary call, because a stream is also tracked from its admission.
    const caller = { origin, isStream: false, requiresLeader: false };
    const untrack = availability?.track(rowOf(path), caller, {
      end: ({ message }) => end({ code: GrpcCode.Unavailable, details: message }),
    });
    signal.addEventListener('abort', onDisconnected);
    return stop;
  }

  #tooLarge({ length }: Uint8Array): Status | undefined {
    const { maxReceiveBytes: max } = this.#options;
    if (length <= max) return undefined;
    return {
      code: GrpcCode.ResourceExhausted,
      details: `grpc: received message larger than max (${length} vs. ${max})`,
    };
  }

  /**
   * Browsers send no preflight for requests that a form could make, and a form can send JSON. Requests from other than the
   * allowed origins must therefore be rejected; CORS headers would only hide the response.
   */
  #isAllowedOrigin({ headers: { origin, host } }: HttpRequest): boolean {
    const { corsOrigins } = this.#options;
    if (corsOrigins === undefined || origin === undefined || corsOrigins.includes(origin)) return true;
    return /^https?:\/\/(.*)$/.exec(origin)?.[1] === host;
  }
}

function originOf({ headers, query }: Pick<HttpRequest, 'headers' | 'query'>): Origin {
  return headers[CONSOLE_MARK] === undefined && !query.has(CONSOLE_MARK) ? 'json' : 'console';
}

function errorResponse(code: number, message: string, trailers?: Status['trailers']): HttpResponse {
  // Not the syntax of RFC 9110, but what etcd sends.
  const authenticate = code === GrpcCode.Unauthenticated && { 'WWW-Authenticate': message };
  const headers = { ...HEADERS, ...authenticate, ...trailers };
  return { status: errors.httpStatus(code), headers, body: JSON.stringify({ code, message }) };
}
