import { Http2Server, type HttpOptions, HttpServer } from '@kontiki/daemon/http';
import type { ConnectionHandler } from '@kontiki/daemon/net';
import type { AcceptOptions, GrpcLimits } from '@kontiki/grpc';
import type { Clock, Logger } from '@kontiki/std';
import type { ServerListeners } from './server-listeners.js';

/** How long `close` waits for requests in progress. */
export const GRACE_MS = 1000;

/** Follows a connection until it closes. @returns how its requests are reported */
export type TrackConnection = (
  ...connection: Parameters<ConnectionHandler>
) => Pick<AcceptOptions, 'onFirstCall' | 'counter'>;

type CloseServer = (graceMs: number) => Promise<void>;

/** The listeners of a process and the servers that take over their connections: all of them are closed together. */
export class Frontends {
  readonly #listeners: ServerListeners;
  readonly #shared: { readonly clock: Clock; readonly logger: Logger };
  readonly #servers: CloseServer[] = [];

  constructor(listeners: ServerListeners, clock: Clock, logger: Logger) {
    this.#listeners = listeners;
    this.#shared = { clock, logger };
    this.add(() => listeners.close());
  }

  /** Adds a server to those that `close` closes. */
  add(close: CloseServer): void {
    this.#servers.push(close);
  }

  /** Opens an HTTP/1.1 server. It gets connections by `accept`, or by {@link serveHttp}. */
  openHttp(options: Pick<HttpOptions, 'routes' | 'access' | 'guard' | 'intercept' | 'limits' | 'pauseMs'>): HttpServer {
    const server = new HttpServer({ ...options, ...this.#shared, idle: this.#listeners.idle });
    this.add((graceMs) => server.close(graceMs));
    return server;
  }

  /** Serves addresses that have no gRPC, over HTTP/1.1 and HTTP/2. @param track  is told of each connection */
  serveHttp(
    kind: 'http' | 'metrics',
    http1: HttpServer,
    maxBodyBytes?: number,
    limits?: Partial<GrpcLimits>,
    track?: TrackConnection,
  ): void {
    const http2 = new Http2Server(http1, { maxBodyBytes, limits, ...this.#shared });
    this.add((graceMs) => http2.close(graceMs));
    this.#listeners.serve(kind, (socket, accepted) => {
      const connection = { ...accepted, ...track?.(socket, accepted) };
      if (connection.protocol === 'http2') http2.accept(socket, connection);
      else http1.accept(socket, connection);
    });
  }

  /** Accepts no more connections, completes the requests in progress, and closes all connections, after 1 s by force. */
  async close(): Promise<void> {
    await Promise.all(this.#servers.splice(0).map((close) => close(GRACE_MS)));
  }
}
