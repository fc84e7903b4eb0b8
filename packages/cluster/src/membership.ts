import type { Condition } from '@kontiki/rules';
import { assert } from '@kontiki/std';
import { isRunning, type Rebuild, type RebuildPhase, type RebuildPlan, type RebuildState } from './rebuild.js';
import { checkClusterVersion } from './version.js';

/** Entry of the replicated membership. */
export interface Member {
  readonly id: bigint;
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
  /** Set for a learner that was added to become a voter. Members of etcd keep none of these three marks. */
  readonly autoPromote?: true;
  /** Set for another learner that was added beside an even number of voters, and so is no standby. */
  readonly promoteIfEven?: true;
  /** Set for a voter that a leader has promoted by itself. A request for that promotion still succeeds. */
  readonly wasAutoPromoted?: true;
  /** `name` and `clientUrls` are empty until the member has started once and published them. */
  readonly name: string;
  readonly clientUrls: readonly string[];
}

/** Membership change in a log entry. */
export type MemberChange =
  /** `maxLearners` is the limit of the proposer. etcd and releases up to 0.7.0 neither write nor read it. */
  | { readonly kind: 'add'; readonly member: Member; readonly maxLearners?: number | undefined }
  /** A learner becomes a voter. */
  | { readonly kind: 'promote'; readonly id: bigint; readonly isUnasked?: true }
  | { readonly kind: 'remove'; readonly id: bigint; readonly rebuild?: RebuildPlan }
  | { readonly kind: 'update'; readonly id: bigint; readonly peerUrls: readonly string[] };

/** State of a downgrade. While it is enabled, members can be replaced by members of the target version. */
export interface Downgrade {
  readonly enabled: boolean;
  /** For example `3.6.0`; empty if no downgrade is enabled. */
  readonly targetVersion: string;
}

export const NO_DOWNGRADE: Downgrade = { enabled: false, targetVersion: '' };

export interface PersistedMembership {
  readonly members: readonly Member[];
  /** Ids of removed members, which can never be used again. */
  readonly removed: readonly bigint[];
  /** The removals that were the first step of a rebuild. */
  readonly rebuilds?: readonly Rebuild[];
  readonly clusterVersion: string | undefined;
  /** Absent if no downgrade has ever been enabled. */
  readonly downgrade?: Downgrade | undefined;
  readonly identity?: string | undefined;
}

/** Stores the membership. Each change must be written in the same batch as the applied index of its entry. */
export interface MemberStore {
  /** Must store the identity of the cluster with the member, so that a restore discards both. */
  saveMember(member: Member, identity?: string): void;
  /** Must remember the id as removed, with its rebuild. */
  removeMember(id: bigint, rebuild?: Rebuild): void;
  saveClusterVersion(version: string): void;
  saveDowngrade(downgrade: Downgrade): void;
}

/**
 * The members of the cluster as of the applied index. Invariants: every change comes from the log, so it is applied on
 * every member in the same order; no id is both a member and removed.
 */
export class Membership {
  readonly #store: MemberStore;
  #members: Map<bigint, Member> = new Map();
  #hasLearners = false;
  #removed: Set<bigint> = new Set();
  /** By the id of the removed member. */
  #rebuilds: Map<bigint, Rebuild> = new Map();
  #clusterVersion: string | undefined;
  #downgrade: Downgrade = NO_DOWNGRADE;
  #identity: string | undefined;
  #onIdentity: () => void = () => {};
  #onClusterVersion: (version: string) => void = () => {};
  readonly #onChange: (() => void)[] = [];

  /** @param maxLearners  of this member; it decides only on additions that name no limit */
  constructor(
    readonly clusterId: bigint,
    store: MemberStore,
    saved: PersistedMembership,
    readonly maxLearners: number = 1,
  ) {
    this.#store = store;
    this.#load(saved);
  }

  /** `major.minor.0` of the oldest member; `undefined` until a leader has set it. */
  get clusterVersion(): string | undefined {
    return this.#clusterVersion;
  }

  get downgrade(): Downgrade {
    return this.#downgrade;
  }

  /** The random identity of the cluster. Unlike the rest, some members can lack it while others have it. */
  get identity(): string | undefined {
    return this.#identity;
  }

  /** Whether no member has published client URLs since the bootstrap or restore, so no identity can have been chosen. */
  get isUnused(): boolean {
    return this.#removed.size === 0 && this.list().every(({ clientUrls }) => clientUrls.length === 0);
  }

  get hasLearners(): boolean {
    return this.#hasLearners;
  }

  member(id: bigint): Member | undefined {
    return this.#members.get(id);
  }

  /** Whether `id` belongs to a removed member. It cannot be added again. */
  isRemoved(id: bigint): boolean {
    return this.#removed.has(id);
  }

  /** Ordered by id. */
  list(): readonly Member[] {
    return [...this.#members.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  voters(): readonly Member[] {
    return this.list().filter((member) => !member.isLearner);
  }

  /** All rebuilds that were ever recorded. */
  rebuilds(): readonly RebuildState[] {
    return [...this.#rebuilds.values()].map((rebuild) => ({ ...rebuild, phase: this.#phaseOf(rebuild) }));
  }

  /** The ids of the replacements of voters that a rebuild has removed, until they vote. */
  returningVoters(): readonly bigint[] {
    const running = this.rebuilds().filter((rebuild) => rebuild.isVoter && isRunning(rebuild));
    return running.map(({ replacementId }) => replacementId).filter((id) => this.member(id)?.isLearner !== false);
  }

  /** The rebuild of a removed member; if its replacement was rebuilt in turn, the latest one. */
  rebuildOf(id: bigint): RebuildState | undefined {
    const rebuild = this.#rebuilds.get(id);
    return rebuild && (this.rebuildOf(rebuild.replacementId) ?? { ...rebuild, phase: this.#phaseOf(rebuild) });
  }

  /** Returns the error for a change that is not allowed, or `undefined`. The checks are in etcd's order. */
  rejectionOf(change: MemberChange): Condition | undefined {
    const id = change.kind === 'add' ? change.member.id : change.id;
    if (this.#removed.has(id)) return 'MemberNotFound';
    const member = this.#members.get(id);
    if (change.kind === 'add') {
      if (member !== undefined) return 'MemberExist';
      if (this.#isUrlUsed(change.member.peerUrls, id)) return 'PeerURLExist';
      const learners = this.list().filter(({ isLearner }) => isLearner).length;
      const { maxLearners = this.maxLearners } = change;
      return change.member.isLearner && learners >= maxLearners ? 'TooManyLearners' : undefined;
    }
    if (member === undefined) return 'MemberNotFound';
    if (change.kind === 'promote') return member.isLearner ? undefined : 'MemberNotLearner';
    return change.kind === 'update' && this.#isUrlUsed(change.peerUrls, id) ? 'PeerURLExist' : undefined;
  }

  /** Applies a change for which {@link rejectionOf} returned `undefined`. */
  apply(change: MemberChange): void {
    assert(this.rejectionOf(change) === undefined, 'a rejected change is not applied');
    switch (change.kind) {
      case 'add':
        this.#save(change.member);
        break;
      case 'promote': {
        const { autoPromote: _, promoteIfEven: __, ...member } = this.#members.get(change.id)!;
        this.#save({ ...member, isLearner: false, ...(change.isUnasked && { wasAutoPromoted: true }) });
        break;
      }
      case 'update':
        this.#save({ ...this.#members.get(change.id)!, peerUrls: change.peerUrls });
        break;
      case 'remove':
        this.#remove(change.id, change.rebuild);
        break;
    }
    this.#findLearners();
    this.#notify();
  }

  /** Stores the name and client URLs that a member has published. */
  setAttributes(id: bigint, name: string, clientUrls: readonly string[]): void {
    const member = this.#members.get(id);
    // The member may have been removed in the meantime.
    if (member !== undefined) this.#save({ ...member, name, clientUrls });
  }

  setIdentity(identity: string): void {
    const isNew = identity !== this.#identity;
    this.#identity = identity;
    if (isNew) for (const member of this.list()) this.#save(member);
    this.#onIdentity();
  }

  /** @throws ClusterTooNewError if this server does not support the version; nothing is changed then */
  setClusterVersion(version: string): void {
    checkClusterVersion(version);
    this.#clusterVersion = version;
    this.#store.saveClusterVersion(version);
    this.#onClusterVersion(version);
  }

  setDowngrade(downgrade: Downgrade): void {
    this.#downgrade = downgrade;
    this.#store.saveDowngrade(downgrade);
  }

  /** Replaces the membership by that of a snapshot, which is already stored. */
  restore(saved: PersistedMembership): void {
    this.#load(saved);
    if (this.#clusterVersion !== undefined) this.#onClusterVersion(this.#clusterVersion);
    this.#notify();
  }

  /** Calls `listener` with the cluster version, immediately if it is set, and after every change. */
  onClusterVersion(listener: (version: string) => void): void {
    this.#onClusterVersion = listener;
    if (this.#clusterVersion !== undefined) listener(this.#clusterVersion);
  }

  /** Calls `listener` after each {@link setIdentity}, which every publication repeats. */
  onIdentity(listener: () => void): void {
    this.#onIdentity = listener;
  }

  /** Calls `listener` after every membership change. */
  onChange(listener: () => void): void {
    this.#onChange.push(listener);
  }

  #load({
    members,
    removed,
    rebuilds = [],
    clusterVersion,
    downgrade = NO_DOWNGRADE,
    identity,
  }: PersistedMembership): void {
    this.#identity = identity;
    this.#members = new Map(members.map((member) => [member.id, member]));
    this.#removed = new Set(removed);
    this.#rebuilds = new Map(rebuilds.map((rebuild) => [rebuild.id, rebuild]));
    this.#clusterVersion = clusterVersion;
    this.#downgrade = downgrade;
    this.#findLearners();
  }

  #findLearners(): void {
    this.#hasLearners = this.list().some(({ isLearner }) => isLearner);
  }

  #save(member: Member): void {
    this.#members.set(member.id, member);
    this.#store.saveMember(member, this.#identity);
  }

  #remove(id: bigint, plan: RebuildPlan | undefined): void {
    this.#members.delete(id);
    this.#removed.add(id);
    const rebuild = plan && { ...plan, id, removals: this.#removed.size };
    if (rebuild !== undefined) this.#rebuilds.set(id, rebuild);
    this.#store.removeMember(id, rebuild);
  }

  #phaseOf({ id, replacementId, peerUrls, isVoter, removals }: Rebuild): RebuildPhase {
    const replacement = this.#members.get(replacementId);
    if (replacement !== undefined) {
      if (!isStarted(replacement)) return 'joining';
      return isVoter && replacement.isLearner ? 'promoting' : 'done';
    }
    // Whoever removes members meanwhile, as `--force-new-cluster` does, wants another cluster than the plan.
    const laterRebuilds = [...this.#rebuilds.values()].filter((other) => other.removals > removals).length;
    const isUndisturbed = this.#removed.size === removals + laterRebuilds && !this.#isUrlUsed(peerUrls, id);
    return isUndisturbed && !this.#removed.has(replacementId) ? 'adding' : 'abandoned';
  }

  #notify(): void {
    for (const listener of this.#onChange) listener();
  }

  /** Whether a member other than `self` has one of the URLs. */
  #isUrlUsed(urls: readonly string[], self: bigint): boolean {
    return this.list().some(({ id, peerUrls }) => id !== self && peerUrls.some((url) => urls.includes(url)));
  }
}

/** Whether the member has started and published its name. */
export function isStarted(member: Member): boolean {
  return member.name !== '';
}
