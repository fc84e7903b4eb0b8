import type { Identity } from '@kontiki/auth';
import type { Downgrade, Membership } from '@kontiki/cluster';
import { type internal, type membership, rpc } from '@kontiki/proto';
import type { EncodedOperation } from '@kontiki/proto/internal';
import { NO_NODE, type RaftDriver, type RaftStatus } from '@kontiki/raft';
import type { Reply, Request } from '@kontiki/rules';
import type { CompactionReply } from '@kontiki/rules/internal';
import type { Clock } from '@kontiki/std';
import type { Outcome } from '../apply/state-machine.js';
import type { Waiter } from '../apply/waiter.js';
import { ServerError } from '../errors.js';
import type { Trouble } from '../observability/trouble.js';
import type { Leadership } from './leadership.js';
import type { Origin, Proposer } from './propose.js';
import { ReadBarrier, type ReadBarrierMetrics, type Reader } from './read-barrier.js';
import type { RequestIds } from './request-ids.js';
import type { UniformTimeout } from './uniform-timeout.js';

/** For decisions that are made again, on current facts, if their request is lost. */
const NEVER_RETRIED: Origin = { isTriedOnce: true };

export interface ConsensusDependencies {
  readonly memberId: bigint;
  readonly driver: RaftDriver<Outcome>;
  readonly proposer: Proposer;
  readonly leadership: Leadership;
  readonly ids: RequestIds;
  readonly store: { readonly revision: number; readonly paused?: Promise<void> | undefined };
  readonly membership: Membership;
  /** What an initial member offers as the identity of its new cluster. */
  readonly candidateIdentity?: string | undefined;
  readonly trouble: Trouble;
  /** The index of the last entry in the log at the start. */
  readonly recoveredIndex: number;
  readonly minLeaseTtlSeconds: number;
  readonly isReadReplica: boolean;
  readonly clock: Clock;
  /** Timeout of {@link Consensus.caughtUp}. */
  readonly applyTimeout: UniformTimeout;
  readonly readMetrics: ReadBarrierMetrics;
}

/** The place of this member in its cluster: it proposes requests, and delays reads until they are linearizable. */
export class Consensus {
  readonly #dependencies: ConsensusDependencies;
  readonly #barrier: ReadBarrier;

  constructor(dependencies: ConsensusDependencies) {
    this.#dependencies = dependencies;
    const { driver, readMetrics, store, trouble } = dependencies;
    // A member that was still replaying its log lacks acknowledged writes.
    const isFinal = (): boolean =>
      trouble.has('files_lost') && this.isOnlyVoter && driver.applied.value >= dependencies.recoveredIndex;
    this.#barrier = new ReadBarrier(driver, readMetrics, () => store.paused, isFinal);
  }

  get memberId(): bigint {
    return this.#dependencies.memberId;
  }

  get clusterId(): bigint {
    return this.#dependencies.membership.clusterId;
  }

  term(): number {
    return this.#dependencies.leadership.term;
  }

  revision(): number {
    return this.#dependencies.store.revision;
  }

  raft(): RaftStatus {
    const status = this.#dependencies.driver.status();
    // Raft keeps its last state when it has stopped for corrupt or lost data.
    const isOutdated = !this.hasLeader && this.#hasUnusableData;
    return isOutdated ? { ...status, leader: NO_NODE, role: 'follower', followers: [] } : status;
  }

  get hasLeader(): boolean {
    return this.#dependencies.leadership.leader !== NO_NODE;
  }

  get isLeader(): boolean {
    return this.#dependencies.leadership.isLeader;
  }

  get isLearner(): boolean {
    const { membership } = this.#dependencies;
    // Every request asks, and finding a bigint in a map takes long.
    return membership.hasLearners && membership.member(this.memberId)?.isLearner === true;
  }

  /** False also for a member that joins, until it has applied its own addition. */
  get isVoter(): boolean {
    return this.#dependencies.membership.member(this.memberId)?.isLearner === false;
  }

  /** It has applied its own removal, and may still be waiting to learn whether it joins again. */
  get isRemoved(): boolean {
    return this.#dependencies.membership.isRemoved(this.memberId);
  }

  /**
   * Whether clients must use another member, because the data of this one is corrupt or lost. The only voter has no
   * other to send them to, and none that could contradict it: it goes on serving what passes its checksums.
   */
  get isOutOfService(): boolean {
    return this.#hasUnusableData && !this.isOnlyVoter;
  }

  get isOnlyVoter(): boolean {
    return this.isVoter && this.#dependencies.membership.voters().length === 1;
  }

  get #hasUnusableData(): boolean {
    const { trouble } = this.#dependencies;
    return trouble.any && (trouble.has('corruption') || trouble.has('files_lost'));
  }

  get isReadReplica(): boolean {
    return this.#dependencies.isReadReplica;
  }

  /** Whether clients may send all requests. A learner serves few, because it may still be receiving its state. */
  get servesClients(): boolean {
    // A read replica has the state of the cluster once it has applied its own addition.
    return this.isReadReplica ? this.#dependencies.membership.member(this.memberId) !== undefined : !this.isLearner;
  }

  /** Calls `listener` when a leader is elected or lost. */
  onLeader(listener: (hasLeader: boolean) => void): void {
    this.#dependencies.leadership.onChange(({ leader }) => listener(leader !== NO_NODE));
  }

  /** Generates an unused lease id. */
  nextLeaseId(): bigint {
    return this.#dependencies.ids.nextLease();
  }

  /** Monotonic time, the basis of lease deadlines. */
  nowMs(): number {
    return this.#dependencies.clock.monotonic();
  }

  /**
   * Resolves when all committed entries are applied on this member.
   * @throws ServerError TimeoutWaitAppliedIndex after a timeout
   */
  async caughtUp(): Promise<void> {
    if (this.#dependencies.driver.backlog === 0) return;
    const { commit } = this.raft();
    await this.#dependencies.applyTimeout.guard(
      this.#dependencies.driver.applied.reached(commit),
      () => new ServerError('TimeoutWaitAppliedIndex'),
    );
  }

  /** Whether {@link readBarrier} has nothing to wait for, as on a leader without other voters. */
  get isCurrent(): boolean {
    return this.#dependencies.driver.canReadLocally;
  }

  /** Resolves when every write acknowledged before this call is visible on this member. */
  readBarrier(): Promise<void> {
    return this.#barrier.pass();
  }

  /** {@link readBarrier} with the timeout of {@link caughtUp}. @throws ServerError Timeout */
  promptReadBarrier(): Promise<void> {
    return this.#dependencies.applyTimeout.guard(this.readBarrier(), () => new ServerError('Timeout'));
  }

  /** {@link readBarrier} with callbacks, which are called synchronously if possible. */
  admit(reader: Reader): void {
    this.#barrier.admit(reader);
  }

  /**
   * Proposes an encoded operation. The caller must have checked it, and it must have the form that our encoder writes.
   * @param body  copied before this returns
   * @param by    the authenticated caller
   */
  submit(operation: EncodedOperation, body: Uint8Array, waiter: Waiter, by: Identity | undefined): void {
    this.#dependencies.proposer.submit(operation, body, waiter, by);
  }

  compact(compaction: rpc.CompactionRequest, origin?: Origin): Promise<CompactionReply> {
    return this.#propose({ compaction }, origin);
  }
  /**
   * Raises a TTL below the minimum. This happens before the proposal, so that all members grant the same TTL even if
   * their minimums differ.
   */
  leaseGrant(request: rpc.LeaseGrantRequest, origin?: Origin): Promise<rpc.LeaseGrantResponse> {
    const TTL = Math.max(request.TTL, this.#dependencies.minLeaseTtlSeconds);
    return this.#propose({ leaseGrant: { ...request, TTL } }, origin);
  }
  leaseRevoke(leaseRevoke: rpc.LeaseRevokeRequest, origin: Origin | undefined): Promise<rpc.LeaseRevokeResponse> {
    return this.#propose({ leaseRevoke }, origin);
  }
  /** Proposed only while this member leads in `term`, because lease expiry depends on the leader's clock. */
  leaseExpire(id: bigint, by: Identity | undefined, term: number): Promise<rpc.LeaseRevokeResponse> {
    return this.#propose({ leaseRevoke: { ID: id } }, { by, term });
  }
  /** Proposed only while this member leads in `term`. */
  leaseCheckpoint(leaseCheckpoint: rpc.LeaseCheckpointRequest, term: number): Promise<rpc.LeaseCheckpointResponse> {
    return this.#propose({ leaseCheckpoint }, { term });
  }
  /** Proposed only while this member leads in `term`. For etcd and earlier releases, the entry has no effect. */
  leaseCountdown(leaseCountdown: internal.LeaseCountdownRequest, term: number): Promise<Reply> {
    return this.#propose({ leaseCheckpoint: { checkpoints: [] }, leaseCountdown }, { term });
  }
  alarm(alarm: rpc.AlarmRequest, origin?: Origin): Promise<rpc.AlarmResponse> {
    return this.#propose({ alarm }, origin);
  }
  /** @param memberID  0 for the whole cluster */
  raiseAlarm(memberID: bigint, alarm: rpc.AlarmType): Promise<rpc.AlarmResponse> {
    return this.alarm({ action: rpc.AlarmRequest_AlarmAction.ACTIVATE, memberID, alarm }, NEVER_RETRIED);
  }
  endAlarm(memberID: bigint, alarm: rpc.AlarmType): Promise<rpc.AlarmResponse> {
    return this.alarm({ action: rpc.AlarmRequest_AlarmAction.DEACTIVATE, memberID, alarm }, NEVER_RETRIED);
  }
  publish(name: string, clientUrls: readonly string[], memberID: bigint = this.memberId): Promise<Reply> {
    const candidateIdentity = this.#dependencies.membership.isUnused ? this.#dependencies.candidateIdentity : undefined;
    return this.#propose({
      clusterMemberAttrSet: { memberID, memberAttributes: { name, clientUrls: [...clientUrls] }, candidateIdentity },
    });
  }
  /**
   * For etcd and earlier releases, the entry only publishes the attributes of this member again.
   * @param term  as for {@link setClusterVersion}; absent on a follower
   */
  setIdentity(memberAttributes: membership.Attributes, clusterIdentity: string, term?: number): Promise<Reply> {
    const clusterMemberAttrSet = { memberID: this.memberId, memberAttributes, clusterIdentity };
    return this.#propose({ clusterMemberAttrSet }, { ...NEVER_RETRIED, term });
  }
  /** Proposed only while this member leads in `term`: a deposed leader may not know the current version. */
  setClusterVersion(ver: string, term: number): Promise<Reply> {
    return this.#propose({ clusterVersionSet: { ver } }, { term });
  }
  /** @param term  as for {@link setClusterVersion}; absent for a request of an operator */
  setDowngrade({ enabled, targetVersion }: Downgrade, term?: number): Promise<Reply> {
    return this.#propose({ downgradeInfoSet: { enabled, ver: targetVersion } }, { term });
  }

  /** The cast is valid because the state machine returns the matching reply for each kind of request. */
  #propose<R extends Reply>(operation: Omit<Request, EncodedOperation>, origin?: Origin): Promise<R> {
    return this.#dependencies.proposer.propose(operation, origin) as Promise<R>;
  }
}
