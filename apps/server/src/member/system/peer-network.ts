import type { IncomingMessage, ServerResponse } from 'node:http';
import { ETCD_VERSION, hexId, MIN_PEER_VERSION } from '@kontiki/cluster';
import type { ServerLogger } from '@kontiki/daemon/log';
import { type Dialer, PeerTransport } from '@kontiki/rafthttp';
import { systemClock, systemRandom } from '@kontiki/std/node';
import type { ServerOptions } from '../../config/options.js';
import type { Parts } from '../../member-parts.js';
import { countKeys } from '../../observability/key-count.js';
import { RefusedPeers } from '../../observability/refused-peers.js';
import type { ServerMetrics } from '../../observability/server-metrics.js';
import { PeerClient } from '../../peers/peer-client.js';
import { PeerHttpClient } from '../../peers/peer-http-client.js';
import { SilenceCounter } from '../../recovery/silence-counter.js';
import type { PeerOptions, PeerTransportPort } from '../context/dependencies.js';

/** Added to the election timeout for establishing a connection to a peer, as in etcd. */
const DIAL_MS = 1000;
/**
 * How long a request of raft waits while this member recovers. Peers ask again at once, each time with a TLS handshake, which would
 * take the CPU that the recovery needs. Well below their timeout of five seconds.
 */
const HOLD_MS = 2000;

/** Connections and HTTP requests to the other members, and the handler for their requests. */
export class PeerNetwork {
  readonly #options: ServerOptions;
  readonly #logger: ServerLogger;
  readonly #metrics: ServerMetrics;
  readonly #dialer: Dialer;
  readonly remote: PeerClient;
  readonly refusedPeers: RefusedPeers = new RefusedPeers(systemClock);
  /** `undefined` until {@link open}. */
  #member: Parts<'store' | 'database'> | undefined;
  #transport: PeerTransport | undefined;
  /** `undefined` until {@link connect}. Responses of other clusters are rejected from then on. */
  #clusterId: bigint | undefined;
  #admission: PeerOptions['admission'] | undefined;
  /** Each answers a request that waits for raft. */
  readonly #held = new Set<() => void>();
  readonly #silence = new SilenceCounter(systemClock);

  constructor(options: ServerOptions, logger: ServerLogger, metrics: ServerMetrics, dialer: Dialer) {
    this.#options = options;
    this.#logger = logger;
    this.#metrics = metrics;
    this.#dialer = dialer;
    this.remote = new PeerClient({
      http: new PeerHttpClient({ clock: systemClock, dialer }),
      logger: logger.named('peers/remote'),
      clusterId: () => this.#clusterId,
      identity: () => this.#admission?.identity,
    });
  }

  connect(options: PeerOptions): PeerTransportPort {
    const { raftReadTimeoutMs, raftWriteTimeoutMs, electionMs } = this.#options.member;
    const transport = new PeerTransport({
      ...options,
      serverVersion: ETCD_VERSION,
      minClusterVersion: MIN_PEER_VERSION,
      clock: systemClock,
      random: systemRandom,
      logger: this.#logger.named('peers'),
      dialer: this.#dialer,
      refusals: {
        record: (id, reason) => this.refusedPeers.record(id, reason),
        describeData: () => this.#describeData(),
      },
      metrics: this.#metrics.peers(hexId(options.memberId)),
      limits: { dialMs: DIAL_MS + electionMs, readMs: raftReadTimeoutMs, writeMs: raftWriteTimeoutMs },
    });
    this.#transport = transport;
    this.#silence.stop();
    this.#clusterId = options.clusterId;
    this.#admission = options.admission;
    // The caller starts raft first, synchronously.
    queueMicrotask(() => {
      for (const answer of this.#held) answer();
    });
    return transport;
  }

  /** How long raft's streams to and from this peer have been open; `undefined` if they are not. */
  connectedMs(id: bigint): number | undefined {
    const sinceMs = this.#transport?.activeSince(id);
    return sinceMs === undefined ? undefined : systemClock.monotonic() - sinceMs;
  }

  /** See `MemberDependencies.silentSteps`. */
  silentSteps(): number {
    return this.#held.size > 0 ? 0 : this.#silence.steps;
  }

  close(): void {
    this.#silence.stop();
    this.remote.close();
  }

  /** @see Dialer.requireName */
  requireName(name: string): void {
    this.#dialer.requireName(name);
  }

  /** Called when the member is ready. Before, all requests except those of raft get status 503. */
  open(member: Parts<'store' | 'database'>): void {
    this.#member = member;
  }

  /** Handles a request to the peer address. @returns false if it is for another handler */
  take(request: IncomingMessage, response: ServerResponse): boolean {
    this.#silence.noteCall();
    if (this.#transport?.handle(request, response) === true) return true;
    if (this.#member !== undefined) return false;
    // Members that bootstrap a cluster ask each other for other paths, and must not wait.
    if (/^\/raft(\/stream\/|$)/.test(request.url ?? '')) this.#hold(request, response);
    else refuse(response);
    return true;
  }

  #describeData(): Readonly<Record<string, number>> {
    if (this.#member === undefined) return {};
    const { store, database } = this.#member;
    return {
      'local-revision': store.revision,
      'local-keys': countKeys(store),
      'local-bytes': database.sizeInUseBytes(),
    };
  }

  #hold(request: IncomingMessage, response: ServerResponse): void {
    const forget = (): void => {
      timer.cancel();
      this.#silence.noteCall();
      this.#held.delete(answer);
    };
    const answer = (): void => {
      forget();
      // A request may prove that this member has lost its data, and the next one could come after its first client.
      if (this.#transport?.handle(request, response) !== true) refuse(response);
    };
    const timer = systemClock.after(HOLD_MS, answer);
    this.#held.add(answer);
    response.once('close', forget);
  }
}

function refuse(response: ServerResponse): void {
  response.writeHead(503, { Connection: 'close' }).end();
}
