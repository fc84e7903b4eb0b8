import { systemClock } from '@kontiki/std/node';
import type { ServerOptions } from '../config/options.js';
import type { EndpointUrl } from '../config/urls.js';
import type { ServerLogger } from '../observability/logger.js';
import type { TlsHandshaker } from '../tls/handshaker.js';
import type { ServerTls } from '../tls/server-tls.js';
import type { BoundUrls } from './bound-ports.js';
import { ConnectionLimit } from './connection-limit.js';
import { type ConnectionHandler, type ConnectionMux, listen, type ProtocolHandlers } from './connection-mux.js';

/** How long `close` waits for calls in progress. */
const GRACE_MS = 1000;

type Kind = 'grpc' | 'http' | 'peer' | 'metrics';

/** All listen addresses of the server, bound together. Connections that arrive before a handler is registered are queued. */
export interface ServerListeners {
  /** As bound: with the port that the system chose for port 0. */
  readonly urls: readonly string[];
  readonly bound: BoundUrls;
  serve(kind: Kind, handler: ConnectionHandler): void;
  close(): Promise<void>;
}

/**
 * Binds every address of a server.
 *
 * @param tls  must have a side for each secure address
 * @throws Error with a human-readable message if an address cannot be bound; none stays bound then
 */
export async function openListeners(
  { listening }: ServerOptions,
  tls: Pick<ServerTls, 'client' | 'peer'>,
  logger: ServerLogger,
): Promise<ServerListeners> {
  const handlers: Partial<Record<Kind, ConnectionHandler>> = {};
  const queue: (readonly [Kind, ...Parameters<ConnectionHandler>])[] = [];
  const dispatch =
    (kind: Kind): ConnectionHandler =>
    (socket, connection) => {
      const handler = handlers[kind];
      if (handler !== undefined) handler(socket, connection);
      else {
        // While the server starts, a client must not be closed for its silence: nothing reads from it.
        connection.onFirstRequest();
        queue.push([kind, socket, connection]);
      }
    };
  const options = {
    clock: systemClock,
    logger: logger.named('listen'),
    connectionLimit: ConnectionLimit.ofProcess(),
    reusePort: listening.reusePort ?? false,
    beside: [...listening.clientUrls, ...listening.clientHttpUrls, ...listening.peerUrls, ...listening.metricsUrls],
  };
  const opened: ConnectionMux[] = [];
  const open = async (
    urls: readonly EndpointUrl[],
    protocols: ProtocolHandlers,
    handshaker?: TlsHandshaker,
    side: 'client' | 'peer' = 'client',
  ): Promise<ReadonlyMap<string, string>> => {
    if (urls.length === 0) return new Map();
    const mux = await listen(urls, protocols, { ...options, tls: handshaker, side });
    opened.push(mux);
    return mux.boundUrls;
  };
  const close = async (): Promise<void> => {
    for (const [, socket] of queue) socket.destroy();
    await Promise.all(opened.map((mux) => mux.close(GRACE_MS)));
  };
  const [grpc, http, peer, metrics] = [dispatch('grpc'), dispatch('http'), dispatch('peer'), dispatch('metrics')];
  let bound: BoundUrls;
  try {
    // With `--listen-client-http-urls` the other client addresses serve gRPC only.
    const isShared = listening.clientHttpUrls.length === 0;
    const client = await open(listening.clientUrls, isShared ? { grpc, http } : { grpc }, tls.client);
    await open(listening.clientHttpUrls, { grpc: http, http }, tls.client);
    bound = { client, peer: await open(listening.peerUrls, { http: peer }, tls.peer, 'peer') };
    await open(listening.metricsUrls, { grpc: metrics, http: metrics }, tls.client);
  } catch (error) {
    await close();
    throw error;
  }
  return {
    urls: opened.flatMap((mux) => mux.urls),
    bound,
    serve(kind, handler) {
      handlers[kind] = handler;
      for (const [queuedKind, socket, connection] of queue.splice(0)) {
        if (queuedKind !== kind) queue.push([queuedKind, socket, connection]);
        else if (!socket.destroyed) handler(socket, connection);
      }
    },
    close,
  };
}
