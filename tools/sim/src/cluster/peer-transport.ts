import type { PeerProfile } from '@kontiki/cluster';
import type { Message, SnapshotMessage } from '@kontiki/raft';
import { chance } from '@kontiki/sim/internal';
import { backoffMs, pause, type Timer } from '@kontiki/std';
import {
  NO_FEATURES,
  type PeerOptions,
  type PeerTransportPort,
  type RaftFeatures,
  withFeatures,
} from 'kontiki/internal';
import type { Process } from '../world/host.js';
import { Socket } from '../world/socket.js';
import { receiveTransfer, sendTransfer } from '../world/transfer.js';
import type { Settings } from './settings.js';
import { withTransferFaults } from './transfer-faults.js';

type Files = PeerOptions['snapshots']['files'];

export interface RaftHello {
  readonly purpose: 'messages' | 'snapshot';
  readonly clusterId: bigint;
  readonly from: bigint;
  readonly to: bigint;
  readonly profile: PeerProfile;
  readonly urls: readonly string[];
  readonly keepsProposalTerm?: boolean;
  readonly features?: RaftFeatures;
  readonly offer?: Parameters<Files['accept']>[0];
  readonly snapshot?: SnapshotMessage;
  /** The snapshot is not in etcd's format. */
  readonly isFiles?: boolean;
}

interface Answer {
  readonly kind: 'accepted' | 'accepted without terms' | 'removed' | 'rejected' | 'other cluster';
  readonly profile: PeerProfile;
}

/** After the answer to a hello, messages. */
type Link = Socket<Message | Answer>;

interface Peer {
  url: string;
  /** The connection that this member has asked for, and whether the peer has accepted it. */
  dialled?: Link | undefined;
  isAccepted: boolean;
  failures: number;
  retry?: Timer | undefined;
  activeSince?: number | undefined;
}

const LIMITS = { dialMs: 2000, silenceMs: 5000 };
const BACKOFF = { firstMs: 100, maxMs: 1000 };
const SNAPSHOT_RETRY_MS = 500;

/**
 * Stands in for `@kontiki/rafthttp`, with its timeouts and reports. Each member dials each other one; a message
 * takes the connection that its receiver has dialled, or else the other one.
 */
export class PeerTransport implements PeerTransportPort {
  readonly #process: Process;
  readonly #options: PeerOptions;
  readonly #settings: Settings;
  readonly #onSend: (message: Message) => void;
  readonly #peers = new Map<bigint, Peer>();
  /** Also from members that this one does not know yet. */
  readonly #accepted = new Map<bigint, Link>();
  readonly #stopping = new AbortController();
  readonly #transfers = new Set<Promise<void>>();
  /** What each peer said when it last connected. */
  readonly #keepsTerm = new Map<bigint, boolean>();
  /**
   * Undefined in a process that stands for etcd or an earlier release. It has only etcd's format of snapshots, forwards
   * proposals without a term, ignores those with one, and has no raft features. Each start decides anew.
   */
  readonly #files: Files | undefined;

  constructor(process: Process, options: PeerOptions, settings: Settings, onSend: (message: Message) => void) {
    this.#settings = settings;
    this.#process = process;
    this.#options = options;
    this.#onSend = onSend;
    this.#files = settings.hasTransportFaults && chance(process.random, 150) ? undefined : options.snapshots.files;
  }

  send(messages: readonly Message[]): void {
    if (this.#stopping.signal.aborted || !this.#process.life.alive) return;
    for (const original of messages) {
      const message = withFeatures(original, this.featuresOf(original.to));
      if (message === undefined) continue;
      this.#onSend(message);
      const peer = this.#peers.get(message.to);
      const link = this.#accepted.get(message.to) ?? (peer?.isAccepted === true ? peer.dialled : undefined);
      if (message.type === 'snapshot') this.#track(this.#sendSnapshot(message, peer?.url ?? ''));
      else if (link !== undefined) link.send(message);
      else if (peer !== undefined) this.#process.life.soon(() => this.#options.reportUnreachable(message.to));
    }
  }

  keepsProposalTerm(to: bigint): boolean {
    return this.#files !== undefined && this.#keepsTerm.get(to) === true;
  }

  featuresOf(id: bigint): RaftFeatures {
    const hello = this.#accepted.get(id)?.hello as RaftHello | undefined;
    return (this.#files && hello?.features) ?? NO_FEATURES;
  }

  addPeer(id: bigint, [url = '']: readonly string[]): void {
    const peer = this.#peers.get(id) ?? { url, isAccepted: false, failures: 0 };
    peer.url = url;
    this.#peers.set(id, peer);
    this.#dial(id, peer, false);
  }

  removePeer(id: bigint): void {
    const peer = this.#peers.get(id);
    peer?.retry?.cancel();
    peer?.dialled?.close();
    this.#accepted.get(id)?.close();
    this.#accepted.delete(id);
    this.#peers.delete(id);
  }

  activeSince(id: bigint): number | undefined {
    return this.#peers.get(id)?.activeSince;
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    for (const id of [...this.#peers.keys(), ...this.#accepted.keys()]) this.removePeer(id);
    for (const socket of this.#process.sockets) if ((socket.hello as RaftHello)?.purpose === 'snapshot') socket.reset();
    await Promise.all(this.#transfers);
  }

  accept(socket: Socket): void {
    const {
      purpose,
      clusterId,
      from,
      to,
      profile,
      urls,
      offer,
      snapshot,
      isFiles = false,
      keepsProposalTerm = false,
    } = socket.hello as RaftHello;
    const options = this.#options;
    const link = socket as Link;
    if (this.#stopping.signal.aborted) return link.close();
    const answer = (kind: Answer['kind']): void => link.send({ kind, profile: options.admission.profile() });
    const isOurs = clusterId === options.clusterId;
    if (!isOurs) options.admission.checkForeignRequest?.(profile, urls);
    const refusal = !isOurs
      ? 'other cluster'
      : options.admission.check(profile, urls)
        ? 'rejected'
        : options.isRemoved(from) && 'removed';
    if (refusal && purpose === 'messages') answer(refusal);
    if (refusal || to !== options.memberId) return link.close();
    if (offer !== undefined) return this.#track(receiveTransfer(socket, async () => this.#files?.accept(offer)));
    if (isFiles && this.#files === undefined) return link.close();
    if (snapshot !== undefined) return this.#track(this.#receiveSnapshot(socket, snapshot, isFiles));
    this.#accepted.get(from)?.close();
    this.#accepted.set(from, link);
    this.#keepsTerm.set(from, keepsProposalTerm);
    answer(this.#files === undefined ? 'accepted without terms' : 'accepted');
    link.onMessage = (message) => this.#receive(message as Message);
    link.onClose = () => {
      this.#accepted.delete(from);
      this.#update(from);
    };
    this.#update(from);
    const peer = this.#peers.get(from);
    if (peer !== undefined) this.#dial(from, peer, false);
  }

  /** @param wasUp  a refusal then shows that the peer's process has ended */
  #dial(id: bigint, peer: Peer, wasUp: boolean): void {
    if (peer.dialled !== undefined || this.#stopping.signal.aborted) return;
    const keepsProposalTerm = this.#files !== undefined;
    const features = this.#files ? { directReads: true, followerCommit: this.#options.followerCommit } : NO_FEATURES;
    const hello: RaftHello = { purpose: 'messages', ...this.#helloTo(id), keepsProposalTerm, features };
    const link: Link = Socket.connect(this.#process, peer.url, { ...LIMITS, hello });
    peer.retry?.cancel();
    peer.dialled = link;
    link.onMessage = (answer) => {
      const { kind, profile } = answer as Answer;
      if (kind === 'removed') return this.#options.onRemoved(profile.identity);
      if (kind === 'other cluster') return this.#options.admission.checkForeignResponse?.({ ...profile, id });
      const mismatch = this.#options.admission.check({ ...profile, id });
      if (kind === 'rejected') return;
      if (mismatch !== undefined) return link.reset();
      link.onMessage = (message) => this.#receive(message as Message);
      this.#keepsTerm.set(id, kind === 'accepted');
      peer.isAccepted = true;
      peer.failures = 0;
      this.#update(id);
    };
    link.onClose = (reason) => {
      const { isAccepted } = peer;
      [peer.dialled, peer.isAccepted] = [undefined, false];
      this.#update(id);
      if (wasUp && reason === 'refused') this.#options.reportProcessExit(id);
      const delayMs = backoffMs(BACKOFF, ++peer.failures, this.#process.random);
      peer.retry = this.#process.clock.after(delayMs, () => this.#dial(id, peer, isAccepted));
    };
  }

  #helloTo(to: bigint): Omit<RaftHello, 'purpose'> {
    const { memberId, clusterId, admission } = this.#options;
    return { clusterId, from: memberId, to, profile: admission.profile(), urls: this.#options.ownPeerUrls() };
  }

  #receive(message: Message): void {
    const { world } = this.#process.host;
    if (message.type === 'readIndex' && message.term !== 0) world.count('branch read with a term');
    if (message.type === 'heartbeat' && message.offer !== undefined) world.count('branch offer');
    if (message.type === 'readIndexReply' && message.isOffer) world.count('branch offered read index');
    if (message.type === 'propose' && message.term !== 0 && this.#files === undefined) return;
    if (!this.#options.isRemoved(message.from)) this.#options.receive(message);
  }

  #update(id: bigint): void {
    const peer = this.#peers.get(id);
    if (peer === undefined) return;
    if (peer.isAccepted && this.#accepted.has(id))
      peer.activeSince ??= this.#process.clock.monotonic() - (this.#settings.connectionAgeMs ?? 0);
    else peer.activeSince = undefined;
  }

  async #sendSnapshot(message: SnapshotMessage, url: string): Promise<void> {
    const { signal } = this.#stopping;
    let isDelivered = false;
    try {
      await this.#transfer(message, url);
      isDelivered = true;
    } catch (error) {
      this.#process.host.world.note(this.#process.host.name, `failed to send a snapshot: ${error}`);
      if (!signal.aborted) this.#options.reportUnreachable(message.to);
      await pause(this.#process.clock, SNAPSHOT_RETRY_MS, signal).catch(() => {});
    }
    if (!signal.aborted) this.#options.reportSnapshot(message.to, isDelivered);
  }

  async #transfer(message: SnapshotMessage, url: string): Promise<void> {
    const { snapshots } = this.#options;
    const { meta, data } = message.snapshot;
    const send = (hello: Partial<RaftHello>, chunks?: AsyncIterable<Uint8Array>, hash?: () => Uint8Array) => {
      this.#stopping.signal.throwIfAborted();
      const whole: RaftHello = { purpose: 'snapshot', ...this.#helloTo(message.to), ...hello };
      const sent = chunks && this.#settings.hasTransportFaults ? withTransferFaults(this.#process, chunks) : chunks;
      return sendTransfer(this.#process, url, whole, sent ?? [], hash);
    };
    const files = this.#files?.open(data);
    try {
      const parts = files && ((await send({ offer: files.offer })) as Awaited<ReturnType<Files['accept']>>);
      if (files !== undefined && parts !== undefined) {
        const snapshot = { ...message, snapshot: { meta, data: files.messageData } };
        return void (await send({ snapshot, isFiles: true }, files.chunks(parts)));
      }
      const outgoing = await snapshots.open(data);
      try {
        await files?.release();
        const snapshot = { ...message, snapshot: { meta, data: outgoing.messageData } };
        await send({ snapshot }, outgoing.chunks, () => outgoing.sha256());
      } finally {
        await outgoing.release();
      }
    } finally {
      await files?.release();
    }
  }

  #receiveSnapshot(socket: Socket, message: SnapshotMessage, isFiles: boolean): Promise<void> {
    const { snapshots } = this.#options;
    const { host, life } = this.#process;
    return receiveTransfer(socket, async (chunks, sha256) => {
      const data = await (isFiles
        ? snapshots.files.receive(message, chunks)
        : snapshots.receive(message, chunks, sha256));
      if (life.alive) host.world.reach(host, isFiles ? 'snapshot as files' : "snapshot in etcd's format");
      this.#stopping.signal.throwIfAborted();
      this.#options.receive({ ...message, snapshot: { meta: message.snapshot.meta, data } });
    });
  }

  #track(transfer: Promise<void>): void {
    this.#transfers.add(transfer);
    void transfer.then(() => this.#transfers.delete(transfer));
  }
}
