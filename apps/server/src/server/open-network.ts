import { createPageGuard, type HttpHandler } from '@kontiki/daemon/http';
import { restrictDataDirectory } from '@kontiki/datadir';
import { createDialer } from '@kontiki/rafthttp';
import { systemClock } from '@kontiki/std/node';
import { PeerNetwork } from '../member/system/peer-network.js';
import { Frontends } from './frontends.js';
import { warnOfReadableKeys } from './readable-keys.js';
import { openListeners, type ServerListeners } from './server-listeners.js';
import { openServerTls, type ServerTls } from './server-tls.js';
import type { StartContext } from './start-context.js';

/** The listen sockets, and the servers behind them. */
export interface Network {
  readonly tls: ServerTls;
  readonly listeners: ServerListeners;
  readonly frontends: Frontends;
}

/** The connections to other members, and the routes of the peer address, which are added once the member runs. */
export interface PeerSide {
  readonly peerNetwork: PeerNetwork;
  readonly routes: Map<string, HttpHandler>;
}

export async function checkFilePermissions({ options, logger }: StartContext): Promise<void> {
  await restrictDataDirectory(options.member, logger.named('server'));
  await warnOfReadableKeys(options, logger.named('tls'));
}

/** Binds all addresses. Connections wait until `listeners.serve` names the server for their kind. */
export async function openTlsAndListeners({ options, logger, onStop }: StartContext): Promise<Network> {
  const tls = await openServerTls(options, logger);
  onStop(async () => tls.close());
  const listeners = await openListeners(options, tls, logger);
  const frontends = new Frontends(listeners, systemClock, logger.named('http'));
  onStop(() => frontends.close());
  return { tls, listeners, frontends };
}

/** Serves the peer address. Until the member runs it answers raft's own requests, and others with 503. */
export function openPeerNetwork(
  { options, logger, metrics, onStop }: StartContext,
  { tls, listeners, frontends }: Network,
): PeerSide {
  const peerNetwork = new PeerNetwork(options, logger, metrics, createDialer(tls.peer, options.member.dialFrom));
  onStop(async () => peerNetwork.close());
  const routes = new Map<string, HttpHandler>();
  const server = frontends.openHttp({
    routes,
    access: undefined,
    guard: createPageGuard({ urls: options.advertise.peerUrls }),
    intercept: (request, response) => peerNetwork.take(request, response),
  });
  listeners.serve('peer', (socket, connection) => server.accept(socket, connection));
  return { peerNetwork, routes };
}
