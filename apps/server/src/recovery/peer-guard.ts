import {
  type HistoryMismatch,
  hexId,
  isRestoredOrigin,
  judgePeer,
  type LocalFacts,
  type Member,
  type Membership,
  mayBeWiped,
  type PeerProfile,
  type PeerRole,
  type PeerVerdict,
  servesRestoredAlone,
} from '@kontiki/cluster';
import type { Message } from '@kontiki/raft';
import type { PeerAdmission } from '@kontiki/rafthttp';
import type { Clock } from '@kontiki/std';
import { type IdentityConflict, type IdentityConflicts, MAX_AGE_MS } from './identity-conflicts.js';
import type { LoneRestore } from './lone-restore.js';

const MAX_URL_LENGTH = 300;

/** etcd and earlier releases do not state their role, but these messages show it. */
const SENDER_ROLES: Partial<Record<Message['type'], PeerRole>> = {
  append: 'leader',
  heartbeat: 'leader',
  snapshot: 'leader',
  preVote: 'voter',
  vote: 'voter',
};

export interface PeerGuardOptions {
  readonly membership: Membership;
  readonly conflicts: IdentityConflicts;
  readonly clock: Pick<Clock, 'monotonic'>;
  /** Only for a member that was restored alone, and may never have served. */
  readonly loneRestore: LoneRestore | undefined;
  /** Whether the voters are still those with which the cluster was bootstrapped. */
  hasInitialVoters(): boolean;
  /** The identity that this member presents. Unlike `facts`, it must be cheap. */
  identity(): string | undefined;
  facts(): Omit<LocalFacts, 'identity' | 'listsPeerAs'>;
  /** Must close all connections with a member, and open new ones. */
  reconnect(member: Member): void;
  /** Must stop raft at once, and record why. */
  refuse(finding: string): void;
}

/** Applies `judgePeer` to each contact with a peer, and acts on the verdict. */
export class PeerGuard implements PeerAdmission {
  readonly #options: PeerGuardOptions;
  /** What each listed member said when it was last admitted. */
  readonly #admitted = new Map<bigint, PeerProfile>();
  readonly #conflictListeners: (() => void)[] = [];
  #restoredVoterSeenMs: number = Number.NEGATIVE_INFINITY;
  /** The members in whose place one that was restored alone has been seen to serve. */
  readonly #succeeded = new Set<bigint>();

  constructor(options: PeerGuardOptions) {
    this.#options = options;
  }

  get identity(): string | undefined {
    return this.#options.identity();
  }

  get conflicts(): readonly IdentityConflict[] {
    return this.#options.conflicts.list();
  }

  /** Whether a {@link survivor} can still appear. */
  get mayBeWiped(): boolean {
    return this.#options.membership.voters().length > 1 && mayBeWiped(this.profile());
  }

  /** A machine that may hold the data that this empty cluster has lost. */
  get survivor(): IdentityConflict | undefined {
    return this.conflicts.find((peer) => this.#judge(peer).loss === 'wiped-majority');
  }

  /** Whether this cluster is empty, and a voter that was restored without it has recently been in contact. */
  get meetsRestoredVoter(): boolean {
    return this.#options.clock.monotonic() - this.#restoredVoterSeenMs < MAX_AGE_MS && this.mayBeWiped;
  }

  /**
   * Whether a member that was restored alone has been seen to serve at the address of a voter. That does not expire,
   * because that member may be rebooting, or have got further members. It ends when the voter is back or removed.
   */
  get hasMetSuccessor(): boolean {
    // A member that joins meets its peers before it has their entries.
    const voters = this.#succeeded.size > 0 ? this.#options.membership.voters() : [];
    return voters.length > 1 && voters.some(({ id }) => this.#succeeded.has(id));
  }

  get loneRestore(): LoneRestore | undefined {
    return this.#options.loneRestore;
  }

  get expectsNoPeers(): boolean {
    return this.loneRestore?.isPending === true;
  }

  onConflict(listener: () => void): void {
    this.#conflictListeners.push(listener);
  }

  profile(): Omit<LocalFacts, 'listsPeerAs'> {
    return { ...this.#options.facts(), identity: this.identity };
  }

  check(peer: PeerProfile, urls: readonly string[] = []): HistoryMismatch | undefined {
    const { membership, conflicts } = this.#options;
    const { mismatch, loss } = this.#judge(peer);
    this.#stopFor(loss, peer, urls);
    this.checkForeignRequest(peer, urls);
    if (this.expectsNoPeers) return 'origin';
    if (mismatch !== undefined) this.#noteIfRestoredVoter(peer);
    if (mismatch !== undefined) this.#noteIfSuccessor(peer);
    if (mismatch !== undefined) this.#admitted.delete(peer.id);
    else if (membership.member(peer.id) !== undefined) this.#admitted.set(peer.id, peer);
    if (mismatch === undefined) this.#succeeded.delete(peer.id);
    if (mismatch !== 'identity') return mismatch;
    // The other cluster may have replaced the member at that address, which then has another id there.
    const listed = membership.list().find(({ peerUrls }) => peerUrls.some((url) => urls.includes(url)));
    const id = listed?.id ?? peer.id;
    conflicts.record({ ...peer, id, peerUrl: this.#urlOf(id, listed?.peerUrls ?? urls) }, this.profile());
    for (const listener of this.#conflictListeners) listener();
    return mismatch;
  }

  checkForeignRequest({ id, role }: PeerProfile, urls: readonly string[] = []): void {
    this.loneRestore?.noteCall(role, this.#urlOf(id, urls) || hexId(id));
  }

  /** A member that was restored without its cluster's flags has other ids, so only its address shows whom it replaces. */
  checkForeignResponse(peer: PeerProfile): void {
    const { membership, hasInitialVoters } = this.#options;
    const hasNeverJoined = membership.member(peer.id)?.clientUrls.length === 0;
    if (peer.cofounders?.length === 1 && hasNeverJoined && hasInitialVoters()) this.#noteIfRestoredVoter(peer);
    this.#noteIfSuccessor(peer);
  }

  /** For a message that cannot be meant for this member, and that raft does not get. */
  checkUnexpected({ from: id, type }: Message): void {
    const peer = { id, role: SENDER_ROLES[type] };
    this.#stopFor(this.#judge(peer).loss, peer, []);
    this.checkForeignRequest(peer);
  }

  /** Judges the open connections again. To be called when the identity, the role or the member list has changed. */
  recheck(): void {
    for (const peer of [...this.#admitted.values()]) {
      const member = this.#options.membership.member(peer.id);
      const verdict = member && this.#judge(peer);
      this.#stopFor(verdict?.loss, peer, []);
      if (member !== undefined && verdict?.mismatch === undefined) continue;
      this.#admitted.delete(peer.id);
      if (member !== undefined) this.#options.reconnect(member);
    }
  }

  #noteIfRestoredVoter({ id, origin }: PeerProfile): void {
    const { membership, clock } = this.#options;
    if (!isRestoredOrigin(origin) || membership.member(id)?.isLearner !== false) return;
    this.#restoredVoterSeenMs = clock.monotonic();
    for (const listener of this.#conflictListeners) listener();
  }

  #noteIfSuccessor(peer: PeerProfile): void {
    if (!servesRestoredAlone(peer)) return;
    this.#succeeded.add(peer.id);
    for (const listener of this.#conflictListeners) listener();
  }

  #judge(peer: PeerProfile): PeerVerdict {
    const listed = this.#options.membership.member(peer.id);
    return judgePeer({ ...this.profile(), listsPeerAs: listed && (listed.isLearner ? 'learner' : 'voter') }, peer);
  }

  #stopFor(loss: PeerVerdict['loss'], { id, revision, keys }: PeerProfile, urls: readonly string[]): void {
    if (loss !== 'wiped-founder' && loss !== 'rolled-back') return;
    const url = this.#urlOf(id, urls);
    const holdings = keys === undefined ? '' : ` (revision ${revision}, ${keys} keys)`;
    const peer = `${hexId(id)}${url && ` at ${url}`}${holdings}`;
    const finding =
      loss === 'wiped-founder'
        ? `it has founded a cluster alone, but that cluster already has the member ${peer}, so its earlier data is missing`
        : `it has elected itself as the only voter, but the member ${peer} votes too, so this data is an old copy`;
    this.#options.refuse(`${finding}. Any writes that it has acknowledged since then are only in this directory`);
  }

  #urlOf(id: bigint, urls: readonly string[]): string {
    return (urls[0] ?? this.#options.membership.member(id)?.peerUrls[0] ?? '').slice(0, MAX_URL_LENGTH);
  }
}
