import type { Http2Server, ServerHttp2Session, ServerOptions } from 'node:http2';
import type { ConnectionInjector, Server, ServerCredentials } from '@grpc/grpc-js';
import type { Clock } from '@kontiki/std';
import { respondLikeEtcd } from './respond-like-etcd.js';

/** grpc-js has no options for HTTP/2. If a release lacks these private fields of `Server`, Node's defaults apply. */
interface ServerFields {
  readonly commonServerOptions?: ServerOptions;
  readonly http2Servers?: ReadonlyMap<Http2Server, unknown>;
}

export interface Http2Limits {
  readonly clock: Clock;
  readonly streamWindowBytes: number;
  readonly connectionWindowBytes: number;
  isStreaming(path: string): boolean;
  /** Must not serve later calls: the client is told that they were not processed, and sends them again. */
  onGoAway(): void;
}

/**
 * Node ends a connection with an error when its client resets streams faster. It also counts the resets of answered
 * calls, so its limit is above the calls that this engine can answer.
 */
const RESET_OPTIONS = { streamResetBurst: 100_000, streamResetRate: 100_000 };
/** Limits the resets of unanswered calls. */
const RESETS = { streamResetBurst: 10_000, streamResetRate: 1_000 };
/** The rest is for resets that cannot be counted, because they cross the response to a unary call. */
const USABLE_RESETS = 0.8 * RESETS.streamResetBurst;

/** Creates the injector of a server that has one connection. */
export function createInjector(
  server: Server,
  credentials: ServerCredentials,
  limits: Http2Limits,
): ConnectionInjector {
  const { commonServerOptions: options = {}, http2Servers } = server as unknown as ServerFields;
  Object.assign(options, RESET_OPTIONS, {
    settings: { ...options.settings, initialWindowSize: limits.streamWindowBytes },
  });
  const injector = server.createConnectionInjector(credentials);
  for (const http2Server of http2Servers?.keys() ?? []) {
    http2Server.once('session', (session: ServerHttp2Session) => {
      session.once('connect', () => session.destroyed || session.setLocalWindowSize(limits.connectionWindowBytes));
      goAwayBeforeResetLimit(session, limits);
      session.prependListener('stream', respondLikeEtcd);
    });
  }
  return injector;
}

/**
 * Asks the client to use a new connection while it can still cancel all of its streaming calls. Open calls continue, and
 * after a GOAWAY their resets are not limited.
 */
function goAwayBeforeResetLimit(session: ServerHttp2Session, { clock, isStreaming, onGoAway }: Http2Limits): void {
  let openStreams = 0;
  let resets = 0;
  let countedMs = clock.monotonic();
  let isGoingAway = false;
  const addResets = (count: number): number => {
    const nowMs = clock.monotonic();
    resets = Math.max(0, resets - ((nowMs - countedMs) / 1_000) * RESETS.streamResetRate) + count;
    countedMs = nowMs;
    return resets;
  };
  // Runs after the listener of grpc-js, which has started the call.
  session.on('stream', (stream, headers) => {
    if (isGoingAway || session.destroyed) return;
    const isStream = isStreaming(headers[':path'] ?? '');
    if (isStream) openStreams++;
    stream.once('close', () => {
      if (isStream) openStreams--;
      if (stream.headersSent) return;
      if (isStream || stream.rstCode) addResets(1);
    });
    if (openStreams + addResets(0) < USABLE_RESETS) return;
    isGoingAway = true;
    onGoAway();
    session.goaway(0, stream.id);
  });
}
