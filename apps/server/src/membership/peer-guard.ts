import {
  type HistoryMismatch,
  hexId,
  judgePeer,
  type LocalFacts,
  type Member,
  type Membership,
  mayBeWiped,
  type PeerProfile,
  type PeerRole,
  type PeerVerdict,
} from '@kontiki/cluster';
import type { Message } from '@kontiki/raft';
import type { PeerAdmission } from '@kontiki/rafthttp';
import type { IdentityConflict, IdentityConflicts } from './identity-conflicts.js';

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
    if (mismatch !== undefined) this.#admitted.delete(peer.id);
    else if (membership.member(peer.id) !== undefined) this.#admitted.set(peer.id, peer);
    if (mismatch !== 'identity') return mismatch;
    // The other cluster may have replaced the member at that address, which then has another id there.
    const listed = membership.list().find(({ peerUrls }) => peerUrls.some((url) => urls.includes(url)));
    const id = listed?.id ?? peer.id;
    conflicts.record({ ...peer, id, peerUrl: this.#urlOf(id, listed?.peerUrls ?? urls) }, this.profile());
    for (const listener of this.#conflictListeners) listener();
    return mismatch;
  }

  /** For a message that cannot be meant for this member, and that raft does not get. */
  checkUnexpected({ from: id, type }: Message): void {
    const peer = { id, role: SENDER_ROLES[type] };
    this.#stopFor(this.#judge(peer).loss, peer, []);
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
