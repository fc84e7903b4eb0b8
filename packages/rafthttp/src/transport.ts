import type { IncomingMessage, ServerResponse } from 'node:http';
import { hexId } from '@kontiki/cluster';
import type { Message, Transport } from '@kontiki/raft';
import type { Clock, Logger, Random } from '@kontiki/std';
import type { PeerContext, PeerEvents, RefusalObserver, SnapshotPort } from './context.js';
import { type Dialer, plainDialer } from './dial.js';
import { NO_FEATURES, type RaftFeatures } from './features.js';
import type { LocalPeerInfo, SenderInfo } from './headers.js';
import { DEFAULT_LIMITS, type PeerLimits } from './limits.js';
import { type PeerMetrics, SILENT_METRICS } from './metrics.js';
import { Peer } from './peer.js';
import { PeerServer } from './server.js';
import { AppendFrameCache } from './wire/msgappv2.js';

export interface PeerTransportOptions extends LocalPeerInfo, PeerEvents {
  /** URLs at which other members reach this one. */
  ownPeerUrls(): readonly string[];
  readonly snapshots: SnapshotPort;
  readonly refusals?: RefusalObserver;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Partial<PeerMetrics>;
  readonly limits?: Partial<PeerLimits>;
  /** Default: plain HTTP. */
  readonly dialer?: Dialer;
}

/** Sends and receives raft messages with etcd's peer protocol. */
export class PeerTransport implements Transport {
  readonly #context: PeerContext;
  readonly #server: PeerServer;
  readonly #peers = new Map<bigint, Peer>();
  /** Senders that are not in the membership yet, the oldest first. */
  readonly #unknownPeers = new Map<bigint, Peer>();
  /** Removed peers whose connections are being closed. */
  readonly #closing = new Set<Promise<void>>();
  #stopped = false;

  constructor(options: PeerTransportOptions) {
    const { memberId, clusterId, admission, serverVersion, minClusterVersion, followerCommit } = options;
    const whileRunning = (run: () => void): void => {
      if (!this.#stopped) run();
    };
    this.#context = {
      identity: { memberId, clusterId, admission, serverVersion, minClusterVersion, followerCommit },
      ownPeerUrls: () => options.ownPeerUrls(),
      events: {
        receive: (message) => whileRunning(() => options.receive(message)),
        reportUnreachable: (id) => whileRunning(() => options.reportUnreachable(id)),
        reportSnapshot: (id, delivered) => whileRunning(() => options.reportSnapshot(id, delivered)),
        reportMisaddressed: (message) => whileRunning(() => options.reportMisaddressed?.(message)),
        reportProcessExit: (id) => whileRunning(() => options.reportProcessExit(id)),
        isRemoved: (id) => options.isRemoved(id),
        onRemoved: (identity) => whileRunning(() => options.onRemoved(identity)),
      },
      snapshots: options.snapshots,
      refusals: options.refusals,
      dialer: options.dialer ?? plainDialer,
      clock: options.clock,
      random: options.random,
      logger: options.logger,
      metrics: { ...SILENT_METRICS, ...options.metrics },
      appendFrames: new AppendFrameCache(),
      limits: { ...DEFAULT_LIMITS, ...options.limits },
    };
    this.#server = new PeerServer(this.#context, {
      has: (id) => this.#peers.has(id),
      attach: (id, kind, response, features) => this.#peers.get(id)?.attach(kind, response, features),
      onSender: (sender) => this.#addUnknownPeer(sender),
      onHeaders: (id, headers) => this.#peers.get(id)?.onHeaders(headers),
    });
  }

  /**
   * Queues messages. Drops those that exceed a limit, which is reported to raft, and those to unknown members. Never
   * throws.
   */
  send(messages: readonly Message[]): void {
    if (this.#stopped) return;
    for (const message of messages) {
      const peer = this.#peers.get(message.to) ?? this.#unknownPeers.get(message.to);
      if (peer !== undefined) peer.send(message);
      else this.#dropUnaddressed(message);
    }
    for (const peer of this.#peers.values()) peer.flush();
  }

  keepsProposalTerm(to: bigint): boolean {
    return this.#peers.get(to)?.keepsProposalTerm === true;
  }

  /** What the current connection to a member carries. */
  featuresOf(id: bigint): RaftFeatures {
    return this.#peers.get(id)?.features ?? NO_FEATURES;
  }

  /** Opens the streams from and to a member. Updates the URLs if it exists. */
  addPeer(id: bigint, urls: readonly string[]): void {
    const { identity, logger, metrics } = this.#context;
    if (this.#stopped || id === identity.memberId) return;
    const peer = this.#peers.get(id);
    if (peer !== undefined) {
      peer.update(urls);
      return;
    }
    this.#close(this.#unknownPeers, id);
    this.#peers.set(id, new Peer(id, urls, 'member', this.#context));
    metrics.known(hexId(id)).set(1);
    logger.info('added remote peer', { 'remote-peer-id': hexId(id), 'remote-peer-urls': urls });
  }

  /** Closes all connections to a member. */
  removePeer(id: bigint): void {
    this.#close(this.#unknownPeers, id);
    if (!this.#close(this.#peers, id)) return;
    const { logger, metrics } = this.#context;
    metrics.known(hexId(id)).set(0);
    logger.info('removed remote peer', { 'remote-peer-id': hexId(id) });
  }

  /** Handles a request of another member. @returns false if the path is for another handler */
  handle(request: IncomingMessage, response: ServerResponse): boolean {
    return this.#server.handle(request, response);
  }

  /** Monotonic time since when the member is connected in both directions; `undefined` if it is not. */
  activeSince(id: bigint): number | undefined {
    return this.#peers.get(id)?.activeSince;
  }

  /** Resolves when all connections are closed and all timers cancelled. Calls no event handler after the call. */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const peers of [this.#peers, this.#unknownPeers]) for (const id of [...peers.keys()]) this.#close(peers, id);
    await Promise.all([this.#server.stop(), ...this.#closing]);
  }

  /**
   * Remembers the sender of a request that is not in the membership yet. It may be the new leader, which needs
   * responses before it can replicate the entry that adds it.
   */
  #addUnknownPeer({ id, urls }: SenderInfo): void {
    if (this.#stopped || id === this.#context.identity.memberId) return;
    if (this.#peers.has(id) || this.#unknownPeers.has(id)) return;
    if (this.#unknownPeers.size >= this.#context.limits.maxUnknownPeers) {
      const [oldest] = this.#unknownPeers.keys();
      this.#close(this.#unknownPeers, oldest!);
    }
    this.#unknownPeers.set(id, new Peer(id, urls, 'unknown', this.#context));
    this.#context.logger.info('received a request of a member that is not known yet', {
      'remote-peer-id': hexId(id),
      'remote-peer-urls': urls,
    });
  }

  #close(peers: Map<bigint, Peer>, id: bigint): boolean {
    const peer = peers.get(id);
    if (peer === undefined) return false;
    peers.delete(id);
    const closing = peer.stop().finally(() => this.#closing.delete(closing));
    this.#closing.add(closing);
    return true;
  }

  #dropUnaddressed(message: Message): void {
    const { events, logger } = this.#context;
    logger.debug('ignored a message to an unknown member', { type: message.type, to: hexId(message.to) });
    // Otherwise raft would wait for the result.
    if (message.type === 'snapshot') events.reportSnapshot(message.to, false);
  }
}
