import type { Socket } from 'node:net';
import { type GrpcLimits, GrpcServer, type PlainHttpHandler, type PlainHttpResponse, StatusCode } from '@kontiki/grpc';
import type { Clock, Logger } from '@kontiki/std';
import { splitLines } from './line-chunks.js';
import type { HttpResponse, StreamedHttpResponse } from './response.js';
import type { HttpConnectionInfo, HttpServer } from './server.js';

type Http1Server = Pick<HttpServer, 'handle' | 'rejectTooLarge'>;

/**
 * Serves HTTP requests that arrive over HTTP/2 with the handlers of the HTTP/1.1 server.
 * @param secure        whether the connections use TLS: host rules apply only to others
 * @param maxBodyBytes  the highest limit of all handlers. Default 64 KiB
 */
export function createHttp2Handler(server: Http1Server, secure: boolean, maxBodyBytes?: number): PlainHttpHandler {
  const handler: PlainHttpHandler = ({ path, ...request }) =>
    server.handle({ ...request, url: path, secure }).then(toHttp2);
  return Object.assign(handler, {
    ...(maxBodyBytes !== undefined && { maxBodyBytes }),
    tooLarge: ({ path, ...request }: Parameters<NonNullable<PlainHttpHandler['tooLarge']>>[0]) =>
      toHttp2(server.rejectTooLarge({ ...request, url: path, secure })),
  });
}

function toHttp2({ status, headers, body }: HttpResponse | StreamedHttpResponse): PlainHttpResponse {
  const lowerCase = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]);
  const all = { ...Object.fromEntries(lowerCase), date: new Date().toUTCString() };
  if (typeof body !== 'string' && !(body instanceof Uint8Array)) {
    return { status, headers: all, body: 'lineBytes' in body ? lineByLine(body) : body };
  }
  const bytes = Buffer.from(body);
  return { status, headers: { ...all, 'content-length': String(bytes.length) }, body: bytes };
}

/** Each item gets its own DATA frames, and as in etcd, no frame may hold parts of two lines. */
async function* lineByLine(body: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const item of body) yield* splitLines(item);
}

/** The HTTP/2 server for addresses without gRPC: it takes the connections that {@link HttpServer} cannot serve. */
export class Http2Server {
  readonly #server: GrpcServer;
  readonly #handlers: { readonly secure: PlainHttpHandler; readonly plain: PlainHttpHandler };

  constructor(
    http1: Http1Server,
    options: {
      readonly maxBodyBytes?: number | undefined;
      readonly limits?: Partial<GrpcLimits> | undefined;
      readonly clock: Clock;
      readonly logger: Logger;
    },
  ) {
    this.#handlers = {
      secure: createHttp2Handler(http1, true, options.maxBodyBytes),
      plain: createHttp2Handler(http1, false, options.maxBodyBytes),
    };
    this.#server = new GrpcServer({
      methods: new Map(),
      unknownPath: () => ({ code: StatusCode.Unimplemented, details: 'this address serves HTTP, not gRPC' }),
      limits: options.limits ?? {},
      clock: options.clock,
      logger: options.logger,
    });
  }

  /** Takes a connection over. Bytes that were read from it must be back in the socket. */
  accept(
    socket: Socket,
    { secure, identity, onFirstRequest, onFirstCall, counter }: HttpConnectionInfo & { readonly secure: boolean },
  ): void {
    const web = secure ? this.#handlers.secure : this.#handlers.plain;
    this.#server.accept(socket, {
      identity,
      web,
      onFirstCall,
      counter,
      ...(onFirstRequest !== undefined && { onGreeted: onFirstRequest }),
    });
  }

  /** Completes the requests in progress and closes every connection, after `graceMs` by force. */
  close(graceMs: number): Promise<void> {
    return this.#server.drain(graceMs);
  }
}
