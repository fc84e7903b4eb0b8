import type { LookupAddress } from 'node:dns';
import { connect, createServer, type LookupFunction, type Server, type Socket } from 'node:net';
import type { Clock, Logger, Timer } from '@kontiki/std';
import { enableKeepAlive } from '@kontiki/std/node';
import { type ProxiedEndpoint, splitAddress } from './endpoints.js';

export interface TcpGatewayOptions {
  /** At least one. */
  readonly endpoints: readonly ProxiedEndpoint[];
  /** Finds the addresses of an endpoint with a name, for each connection. Must reject if it must not be used. */
  resolve(endpoint: ProxiedEndpoint): Promise<readonly LookupAddress[]>;
  /** Further connections of clients are closed at once. */
  readonly maxConnections: number;
  /** Time after which an endpoint that did not accept a connection is tried again. */
  readonly retryMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface Remote extends ProxiedEndpoint {
  isActive: boolean;
  /** The one with the most gets the next connection. */
  credit: number;
}

const CONNECT_TIMEOUT_MS = 10_000;
/** The client may still send after the server has ended, and the other way round. */
const SOCKET_OPTIONS = { allowHalfOpen: true, noDelay: true };

/** Forwards each connection to one of the endpoints, in turn, and reads nothing of it. */
export class TcpGateway {
  readonly server: Server;
  readonly #options: TcpGatewayOptions;
  readonly #remotes: readonly Remote[];
  readonly #timer: Timer;
  readonly #sockets = new Set<Socket>();

  constructor(options: TcpGatewayOptions) {
    this.#options = options;
    this.#remotes = options.endpoints.map((endpoint) => ({ ...endpoint, isActive: true, credit: 0 }));
    this.server = createServer(SOCKET_OPTIONS, (client) => void this.#forward(enableKeepAlive(client)));
    this.server.maxConnections = options.maxConnections;
    // For example without a free descriptor. Errors of `listen` go to its caller.
    this.server.once('listening', () =>
      this.server.on('error', (error) => options.logger.error('listener failed', { error: error.message })),
    );
    this.#timer = options.clock.every(options.retryMs, () => void this.#probe());
  }

  /** Closes all connections. */
  async close(): Promise<void> {
    this.#timer.cancel();
    const closed = new Promise((resolve) => this.server.close(resolve));
    for (const socket of this.#sockets) socket.destroy();
    await closed;
  }

  async #forward(client: Socket): Promise<void> {
    this.#track(client);
    for (const remote of this.#inOrder()) {
      const server = client.destroyed ? undefined : await this.#connect(remote);
      if (server === undefined) continue;
      this.#track(server);
      if (client.destroyed) return void server.destroy();
      client.pipe(server);
      server.pipe(client);
      // After an orderly end, what was read last may not be written yet.
      client.once('close', (hasFailed) => (hasFailed ? server.destroy() : server.destroySoon()));
      server.once('close', (hasFailed) => (hasFailed ? client.destroy() : client.destroySoon()));
      return;
    }
    client.destroy();
  }

  /**
   * The endpoint whose turn it is among the active ones of the best priority, then the other active ones, then the
   * rest: they may have started meanwhile.
   */
  #inOrder(): readonly Remote[] {
    const sorted = [...this.#remotes].sort(
      (a, b) => Number(b.isActive) - Number(a.isActive) || a.priority - b.priority,
    );
    const best = sorted.filter(({ isActive, priority }) => isActive && priority === sorted[0]!.priority);
    if (best.length === 0) return sorted;
    // Smooth weighted round robin. A weight of 0 is a small one.
    const weightOf = ({ weight = 0 }: Remote): number => Math.max(weight * 100, 1);
    for (const remote of best) remote.credit += weightOf(remote);
    const chosen = best.reduce((most, remote) => (remote.credit > most.credit ? remote : most));
    chosen.credit -= best.reduce((sum, remote) => sum + weightOf(remote), 0);
    return [chosen, ...sorted.filter((remote) => remote !== chosen)];
  }

  /** @returns `undefined` if the endpoint does not accept connections; it is then inactive */
  #connect(remote: Remote): Promise<Socket | undefined> {
    const lookup: LookupFunction = (_host, { all }, done) =>
      void this.#options.resolve(remote).then(
        (found) => (all === true ? done(null, [...found]) : done(null, found[0]!.address, found[0]!.family)),
        (error: Error) => done(error, []),
      );
    return new Promise((resolve) => {
      const socket = enableKeepAlive(connect({ ...splitAddress(remote.address), ...SOCKET_OPTIONS, lookup }));
      const failed = (reason: string): void => {
        socket.destroy();
        if (remote.isActive) {
          this.#options.logger.warn('deactivated an endpoint', { address: remote.address, reason });
          remote.isActive = false;
        }
        resolve(undefined);
      };
      socket.setTimeout(CONNECT_TIMEOUT_MS, () => failed('it does not answer'));
      socket.once('error', ({ message }) => failed(message));
      socket.once('connect', () => {
        socket.setTimeout(0);
        socket.removeAllListeners('error');
        if (!remote.isActive) this.#options.logger.info('activated an endpoint', { address: remote.address });
        remote.isActive = true;
        resolve(socket);
      });
    });
  }

  async #probe(): Promise<void> {
    for (const remote of this.#remotes.filter(({ isActive }) => !isActive)) {
      const socket = await this.#connect(remote);
      if (socket === undefined) continue;
      socket.on('error', () => {});
      socket.destroy();
    }
  }

  #track(socket: Socket): void {
    this.#sockets.add(socket);
    // Its `close` follows.
    socket.on('error', () => {});
    socket.once('close', () => this.#sockets.delete(socket));
  }
}
