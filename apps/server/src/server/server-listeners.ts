import type { EndpointUrl } from '@kontiki/daemon/flags';
import type { ServerLogger } from '@kontiki/daemon/log';
import {
  type ConnectionHandler,
  ConnectionLimit,
  type ConnectionMux,
  ConnectionQueue,
  IdleConnections,
  listen,
  type ProtocolHandlers,
} from '@kontiki/daemon/net';
import type { TlsHandshaker } from '@kontiki/daemon/tls';
import { systemClock } from '@kontiki/std/node';
import type { ServerOptions } from '../config/options.js';
import type { BoundUrls } from './bound-ports.js';
import type { ServerTls } from './server-tls.js';

/** How long `close` waits for calls in progress. */
const GRACE_MS = 1000;

type Kind = 'grpc' | 'http' | 'peer' | 'metrics';

/**
 * All listen addresses of the server, bound together. Connections wait until their address has its handlers, and so do
 * their TLS handshakes: an API server of Kubernetes alone opens hundreds, which would delay the recovery of the member.
 */
export interface ServerListeners {
  /** As bound: with the port that the system chose for port 0. */
  readonly urls: readonly string[];
  readonly bound: BoundUrls;
  /** Of the client addresses. Members and monitoring never wait for memory. */
  readonly clients: ConnectionQueue;
  readonly idle: IdleConnections;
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
  { listening, tls: { skipsMetricsAddressCheck } }: ServerOptions,
  tls: Pick<ServerTls, 'client' | 'peer'>,
  logger: ServerLogger,
): Promise<ServerListeners> {
  const handlers: Partial<Record<Kind, ConnectionHandler>> = {};
  const idle = new IdleConnections(systemClock);
  const options = {
    isHeld: true,
    clock: systemClock,
    logger: logger.named('listen'),
    connectionLimit: ConnectionLimit.ofProcess(idle),
    reusePort: listening.reusePort ?? false,
    beside: [...listening.clientUrls, ...listening.clientHttpUrls, ...listening.peerUrls, ...listening.metricsUrls],
  };
  const clients = new ConnectionQueue(systemClock, idle);
  const opened = new Map<ConnectionMux, readonly Kind[]>();
  const open = async (
    urls: readonly EndpointUrl[],
    kinds: Partial<Record<keyof ProtocolHandlers, Kind>>,
    handshaker?: TlsHandshaker,
    side: 'client' | 'peer' = 'client',
  ): Promise<ReadonlyMap<string, string>> => {
    if (urls.length === 0) return new Map();
    const protocols = Object.fromEntries(
      Object.entries(kinds).map(([protocol, kind]): [string, ConnectionHandler] => [
        protocol,
        (socket, connection) => handlers[kind]!(socket, connection),
      ]),
    );
    const checkAddress = kinds.http === 'metrics' && skipsMetricsAddressCheck !== true;
    const queue = side === 'client' && kinds.http !== 'metrics' ? clients : undefined;
    const mux = await listen(urls, protocols, { ...options, tls: handshaker, side, checkAddress, queue });
    opened.set(mux, Object.values(kinds));
    return mux.boundUrls;
  };
  const close = async (): Promise<void> => {
    await Promise.all([...opened.keys()].map((mux) => mux.close(GRACE_MS)));
  };
  const [grpc, http, peer, metrics] = ['grpc', 'http', 'peer', 'metrics'] as const;
  let bound: BoundUrls;
  try {
    // With `--listen-client-http-urls` the other client addresses serve gRPC only.
    const isShared = listening.clientHttpUrls.length === 0;
    const client = await open(listening.clientUrls, isShared ? { grpc, http } : { grpc }, tls.client);
    // Plain HTTP over HTTP/2 needs the built-in engine. Without it, such connections are closed before they are parsed.
    const only = (kind: Kind): Partial<Record<keyof ProtocolHandlers, Kind>> =>
      listening.grpcEngine === 'grpc-js' ? { http: kind } : { grpc: kind, http: kind };
    await open(listening.clientHttpUrls, only(http), tls.client);
    bound = { client, peer: await open(listening.peerUrls, { http: peer }, tls.peer, 'peer') };
    await open(listening.metricsUrls, only(metrics), tls.client);
  } catch (error) {
    await close();
    throw error;
  }
  return {
    urls: [...opened.keys()].flatMap((mux) => mux.urls),
    bound,
    clients,
    idle,
    serve(kind, handler) {
      handlers[kind] = handler;
      for (const [mux, kinds] of opened) if (kinds.every((each) => handlers[each] !== undefined)) mux.release();
    },
    close,
  };
}
