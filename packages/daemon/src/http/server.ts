import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { AcceptOptions } from '@kontiki/grpc';
import { type Clock, Deferred, type Logger } from '@kontiki/std';
import { remoteAddressOf } from '../address/remote-address.js';
import type { ConnectionInfo } from '../net/connection-mux.js';
import type { IdleConnections } from '../net/idle-connections.js';
import { type AccessRequest, type AccessRules, checkAccess } from './access.js';
import { BodyAdmission, SHORT_BODY_BYTES } from './body-admission.js';
import { BodyBudget, BodyBuffer } from './body-buffer.js';
import { callHandler, type MatchedRoute } from './call-handler.js';
import type { PageGuard } from './page-guard.js';
import { needsSlices, pump } from './pump.js';
import {
  type HttpRequest,
  type HttpResponse,
  type Routes,
  type StreamedHttpResponse,
  textResponse,
} from './response.js';
import { acceptsWebSocket, findRoute } from './router.js';
import { StalledSockets } from './stalled-sockets.js';
import { WebSocketGateway } from './websocket-gateway.js';

const { createServer } = process.getBuiltinModule('node:http');

export interface HttpOptions {
  readonly routes: Routes;
  /** Host and CORS rules of a client address; `undefined` on other addresses. */
  readonly access: AccessRules | undefined;
  /** Asked before everything else. */
  readonly guard?: PageGuard | undefined;
  /**
   * Called with every request that the guard admits. If it returns true, it has taken the request over: it reads the body and responds,
   * and only the limits on headers apply, so that it can serve endless streams and uploads of minutes.
   */
  readonly intercept?: (request: IncomingMessage, response: ServerResponse) => boolean;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly limits?: Partial<HttpLimits>;
  /** Gets the connections that are between two requests. The server itself keeps them open. */
  readonly idle?: IdleConnections;
  /** Slows clients down: the time after a request with a long body until the next one is admitted. */
  readonly pauseMs?: () => number;
}

export interface HttpLimits {
  /** The limit of all header lines of a request. Response beyond it: 431. */
  readonly maxHeaderBytes: number;
  /** The limit of a request body, for handlers without a limit of their own. Response beyond it: 413. */
  readonly maxBodyBytes: number;
  /** The limit of the bodies of all requests in progress. Response beyond it: 503. */
  readonly maxTotalBodyBytes: number;
  /** The limit of the long bodies that are received and handled at a time. Further ones wait. */
  readonly maxAdmittedBodyBytes: number;
  /** From the first byte of a request to the end of its headers. Response after it: 408. */
  readonly headersTimeoutMs: number;
  /** From the end of a request's headers to its last byte. Response after it: 408. */
  readonly bodyTimeoutMs: number;
  /** A request that was rejected before its end closes its connection after this time without further bytes. */
  readonly lingerTimeoutMs: number;
  /** Interval in which `headersTimeoutMs` is checked. */
  readonly checkIntervalMs: number;
}

const DEFAULT_LIMITS: HttpLimits = {
  maxHeaderBytes: 256 * 1024,
  maxBodyBytes: 64 * 1024,
  maxTotalBodyBytes: 256 * 1024 * 1024,
  maxAdmittedBodyBytes: 64 * 1024 * 1024,
  headersTimeoutMs: 10_000,
  bodyTimeoutMs: 120_000,
  lingerTimeoutMs: 5000,
  checkIntervalMs: 1000,
};

/** What is known of an accepted connection. */
export type HttpConnectionInfo = Partial<Pick<ConnectionInfo, 'identity' | 'onFirstRequest'>> &
  Pick<AcceptOptions, 'onFirstCall' | 'counter'>;

/** A complete request that did not arrive over HTTP/1.1: over HTTP/2, or as a WebSocket. */
export interface Http2Request
  extends Pick<HttpRequest, 'method' | 'headers' | 'body' | 'releaseBody' | 'more' | 'signal' | 'peer' | 'identity'> {
  /** Path and query as sent. */
  readonly url: string;
  readonly secure: boolean;
}

const TOO_LARGE = textResponse(413, 'Request Entity Too Large');
const TOO_MANY = textResponse(503, 'Service Unavailable');

/** The HTTP/1.1 server for health, metrics and the JSON gateway. It does not listen: it takes over accepted connections. */
export class HttpServer {
  readonly #options: HttpOptions;
  readonly #limits: HttpLimits;
  readonly #server: Server;
  readonly #bodyBudget: BodyBudget;
  readonly #admission: BodyAdmission;
  readonly #sockets = new Map<Socket, HttpConnectionInfo>();
  /** Sockets with a request in progress, and the response to their latest one. */
  readonly #busy = new WeakMap<Socket, ServerResponse>();
  readonly #stalled: StalledSockets;
  #closing: Deferred<void> | undefined;

  constructor(options: HttpOptions) {
    this.#options = options;
    this.#limits = { ...DEFAULT_LIMITS, ...options.limits };
    this.#stalled = new StalledSockets(options.clock);
    this.#bodyBudget = new BodyBudget(this.#limits.maxTotalBodyBytes);
    this.#admission = new BodyAdmission(this.#limits.maxAdmittedBodyBytes, options.clock, options.pauseMs);
    this.#server = createServer(
      {
        maxHeaderSize: this.#limits.maxHeaderBytes,
        headersTimeout: this.#limits.headersTimeoutMs,
        // Node's own limit would also apply to requests taken over by `intercept`, which may be endless.
        requestTimeout: 0,
        keepAliveTimeout: 0,
        connectionsCheckingInterval: this.#limits.checkIntervalMs,
        // Node consumes the body of an upgrade request, which `#upgrade` then cannot put back.
        shouldUpgradeCallback: (request) => this.#opensWebSocket(request),
      },
      (request, response) => this.#serve(request, response),
    );
    const webSocketHandlers = [...options.routes.values()].filter((handler) => handler.supportsWebSocket === true);
    if (webSocketHandlers.length > 0) {
      const maxBytes = Math.max(
        ...webSocketHandlers.map(({ maxBodyBytes = this.#limits.maxBodyBytes }) => maxBodyBytes),
      );
      const webSockets = new WebSocketGateway(maxBytes, this.#admission);
      this.#server.on('upgrade', (request, socket, head) => this.#upgrade(request, socket, head, webSockets));
    }
    // Node checks the timeouts of connections only after this event, and this server never listens itself.
    this.#server.emit('listening');
  }

  /** Takes a connection over. Bytes that were read from it must be back in the socket. */
  accept(socket: Socket, connection: HttpConnectionInfo = {}): void {
    if (this.#closing !== undefined) {
      socket.destroy();
      return;
    }
    this.#sockets.set(socket, connection);
    socket.once('close', () => {
      this.#sockets.delete(socket);
      this.#options.idle?.remove(socket);
      if (this.#sockets.size === 0) this.#closing?.resolve();
    });
    this.#server.emit('connection', socket);
  }

  /** Handles a request with the same rules and handlers as those over HTTP/1.1. Never rejects. */
  async handle({ url, ...request }: Http2Request): Promise<HttpResponse | StreamedHttpResponse> {
    const route = this.#match(url, request);
    if (!('handler' in route)) return route;
    const { maxBodyBytes = this.#limits.maxBodyBytes } = route.handler;
    return request.body.length > maxBodyBytes ? tooLarge(route) : callHandler(route, request, this.#options.logger);
  }

  /** The response to a request whose body exceeds the limits of all handlers. */
  rejectTooLarge({ url, ...request }: AccessRequest & { readonly url: string }): HttpResponse {
    const route = this.#match(url, request);
    return 'handler' in route ? tooLarge(route) : route;
  }

  /** Closes all but `keep` of the connections whose clients have read nothing since a call a second ago. @returns how many */
  closeStalled(keep: number): number {
    const excess = this.#stalled.among(this.#sockets.keys()).slice(keep);
    for (const socket of excess) socket.destroy();
    return excess.length;
  }

  /** Completes the requests in progress and closes every connection, after `graceMs` by force. */
  async close(graceMs: number): Promise<void> {
    if (this.#closing === undefined) {
      this.#closing = new Deferred();
      // Closes the connections that are between two requests, too.
      this.#server.close();
      if (this.#sockets.size === 0) this.#closing.resolve();
    }
    const timer = this.#options.clock.after(graceMs, () => {
      for (const socket of this.#sockets.keys()) socket.destroy();
    });
    await this.#closing.promise;
    timer.cancel();
  }

  #serve(request: IncomingMessage, response: ServerResponse): void {
    const { socket } = request;
    this.#report(request);
    this.#busy.set(socket, response);
    this.#options.idle?.remove(socket);
    response.once('close', () => {
      if (this.#busy.get(socket) !== response) return;
      this.#busy.delete(socket);
      this.#options.idle?.add(socket);
    });
    try {
      const { intercept } = this.#options;
      if (intercept !== undefined && this.#isAdmitted(request) && intercept(request, response)) return;
    } catch (error) {
      this.#options.logger.error('failed to serve an HTTP request', { path: request.url, error });
      request.socket.destroy();
      return;
    }
    const { method = '', url = '', headers } = request;
    const route = this.#match(url, { method, headers, secure: 'encrypted' in socket });
    const { maxBodyBytes = this.#limits.maxBodyBytes } = 'handler' in route ? route.handler : {};
    this.#limitTime(request, response);
    if (Number(request.headers['content-length'] ?? 0) > maxBodyBytes) {
      this.#rejectEarly(request, response, 'handler' in route ? tooLarge(route) : route);
      return;
    }
    if ('handler' in route) this.#run(route, request, response);
    else {
      this.#discardBody(request);
      this.#send(response, route);
    }
  }

  /** Counts a request, and reports the first one of its connection. */
  #report({ socket, headers }: IncomingMessage): void {
    const connection = this.#sockets.get(socket);
    if (connection?.counter !== undefined) connection.counter.requests++;
    if (connection?.onFirstRequest === undefined) return;
    this.#sockets.set(socket, { identity: connection.identity, counter: connection.counter });
    connection.onFirstRequest();
    connection.onFirstCall?.({ client: undefined, metadata: (name) => headers[name]?.toString() });
  }

  /** Handles a request with an `Upgrade` header. Protocols other than WebSocket are ignored, as HTTP allows. */
  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer, webSockets: WebSocketGateway): void {
    // The response of the earlier request would be written into the new protocol.
    if (this.#busy.has(request.socket)) {
      socket.destroy();
      return;
    }
    const { identity, counter } = this.#sockets.get(request.socket) ?? {};
    if (!this.#opensWebSocket(request)) {
      // Node has detached the connection: it gets the request again, without the header.
      socket.unshift(Buffer.concat([withoutUpgrade(request), head]));
      this.#server.emit('connection', socket);
      return;
    }
    this.#report(request);
    this.#options.idle?.remove(request.socket);
    const caller = { peer: remoteAddressOf(request.socket), identity, secure: 'encrypted' in request.socket };
    webSockets.open(request, socket, head, (message) => this.handle({ ...message, ...caller }), counter);
  }

  #opensWebSocket(request: IncomingMessage): boolean {
    return (
      request.headers.upgrade?.toLowerCase() === 'websocket' &&
      acceptsWebSocket(this.#options.routes, request.url ?? '', {
        headers: request.headers,
        identity: this.#sockets.get(request.socket)?.identity,
      }) &&
      this.#isAdmitted(request)
    );
  }

  #isAdmitted({ method = '', url = '', headers, socket }: IncomingMessage): boolean {
    return this.#options.guard?.(url, { method, headers, secure: 'encrypted' in socket }) === undefined;
  }

  /** @returns a response if no handler is needed: a redirect, an error, or a CORS preflight */
  #match(url: string, request: AccessRequest): MatchedRoute | HttpResponse {
    const { guard, access, routes } = this.#options;
    const rejection = guard?.(url, request);
    if (rejection !== undefined) return rejection;
    const decision = access === undefined ? { headers: {} } : checkAccess(access, request);
    if ('response' in decision) return decision.response;
    const route = findRoute(routes, request.method, url);
    if (!('handler' in route)) return { ...route, headers: { ...decision.headers, ...route.headers } };
    return { ...route, headers: decision.headers };
  }

  #run(route: MatchedRoute, request: IncomingMessage, response: ServerResponse): void {
    const { handler, headers } = route;
    const disconnected = new AbortController();
    response.once('close', () => {
      if (!response.writableFinished) disconnected.abort();
    });
    const respond = (content: Pick<HttpRequest, 'body' | 'releaseBody'>): Promise<void> => {
      const { method = '', headers, socket } = request;
      const caller = { peer: remoteAddressOf(socket), identity: this.#sockets.get(socket)?.identity };
      const { signal } = disconnected;
      const called = callHandler(route, { method, headers, signal, ...content, ...caller }, this.#options.logger);
      return called.then((result) => this.#send(response, result));
    };
    if (handler.readsBody !== true) {
      this.#discardBody(request);
      void respond({ body: new Uint8Array(0) });
      return;
    }
    const body = new BodyBuffer(this.#bodyBudget);
    const { maxBodyBytes = this.#limits.maxBodyBytes } = handler;
    const length = Number(request.headers['content-length'] ?? 0);
    let release = length > SHORT_BODY_BYTES ? this.#admission.admit(request, length, body) : undefined;
    const free = (): void => {
      body.free();
      release?.();
    };
    response.once('close', free);
    let isRejected = false;
    const reject = (rejection: HttpResponse): void => {
      isRejected = true;
      free();
      this.#rejectEarly(request, response, rejection);
    };
    request.on('data', (chunk: Uint8Array) => {
      if (isRejected) return;
      if (body.length + chunk.length > maxBodyBytes) reject(tooLarge(route));
      else if (!body.append(chunk, length)) reject(withHeaders(TOO_MANY, headers));
      else if (body.length > SHORT_BODY_BYTES) release ??= this.#admission.admit(request, maxBodyBytes, body);
    });
    request.once('end', () => {
      if (isRejected) return;
      const responded = respond({ body: body.take(), releaseBody: free });
      // The body counts until its response is sent. If another one would not fit beside it, that waits so long.
      void responded.then(() => this.#bodyBudget.fits(maxBodyBytes) && release?.());
    });
  }

  /** Discards a body, so that the next request can follow. One beyond the limit ends the connection. */
  #discardBody(request: IncomingMessage): void {
    let bytes = 0;
    request.on('data', (chunk: Uint8Array) => {
      bytes += chunk.length;
      if (bytes > this.#limits.maxBodyBytes) request.socket.destroy();
    });
  }

  #limitTime(request: IncomingMessage, response: ServerResponse): void {
    const { 'content-length': length = '0', 'transfer-encoding': coding } = request.headers;
    if (coding === undefined && Number(length) === 0) return;
    const timer = this.#options.clock.after(this.#limits.bodyTimeoutMs, () => {
      if (response.headersSent) request.socket.destroy();
      else {
        response.once('finish', () => request.socket.destroySoon());
        this.#send(response, textResponse(408, 'Request Timeout', { Connection: 'close' }));
      }
    });
    request.once('end', () => timer.cancel());
    request.once('close', () => timer.cancel());
  }

  /**
   * Responds before the end of a request and closes the connection after it. Until then the rest of the body is discarded:
   * many clients read the response only when they have sent everything, and would otherwise see a connection error.
   */
  #rejectEarly(request: IncomingMessage, response: ServerResponse, { status, headers, body }: HttpResponse): void {
    if (response.headersSent || response.destroyed) return;
    response.writeHead(status, { ...headers, 'Content-Length': Buffer.byteLength(body), Connection: 'close' });
    response.flushHeaders();
    response.write(body);
    request.once('end', () => response.end());
    request.socket.setTimeout(this.#limits.lingerTimeoutMs, () => response.end());
    request.resume();
  }

  #send(response: ServerResponse, { status, headers, body }: HttpResponse | StreamedHttpResponse): void {
    // The request has timed out, or the client has disconnected.
    if (response.headersSent || response.destroyed) return;
    if (this.#closing !== undefined) response.setHeader('Connection', 'close');
    if (typeof body === 'string' || body instanceof Uint8Array) {
      const length = typeof body === 'string' ? Buffer.byteLength(body) : body.length;
      response.writeHead(status, { ...headers, 'Content-Length': length });
      if (!needsSlices(response, length)) return void response.end(body);
    } else response.writeHead(status, headers);
    // An interrupted response must not look complete: the connection is closed.
    pump(typeof body === 'string' ? Buffer.from(body) : body, response).catch(() => response.destroy());
  }
}

function tooLarge({ handler, headers }: MatchedRoute): HttpResponse {
  return withHeaders(handler.tooLarge ?? TOO_LARGE, headers);
}

function withHeaders(response: HttpResponse, headers: Readonly<Record<string, string>>): HttpResponse {
  return { ...response, headers: { ...headers, ...response.headers } };
}

/** The request line and headers without `Upgrade`. */
function withoutUpgrade({ method, url, httpVersion, rawHeaders }: IncomingMessage): Buffer {
  const lines = [`${method} ${url} HTTP/${httpVersion}`];
  for (let i = 0; i < rawHeaders.length; i += 2) {
    const [name, value] = [rawHeaders[i]!, rawHeaders[i + 1]!];
    if (!/^(connection|upgrade|http2-settings)$/i.test(name)) lines.push(`${name}: ${value}`);
    else if (/^connection$/i.test(name) && /\bclose\b/i.test(value)) lines.push('Connection: close');
  }
  return Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1');
}
