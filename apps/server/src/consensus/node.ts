import type { AuthState, Identity } from '@kontiki/auth';
import type { Downgrade, Membership } from '@kontiki/cluster';
import { type Alarms, NOSPACE } from '@kontiki/cluster';
import type { EncodedOperation } from '@kontiki/datadir';
import type { LeaseTable, Lessor } from '@kontiki/lease';
import type { MvccStore } from '@kontiki/mvcc';
import { rpc } from '@kontiki/proto';
import { NO_NODE, type RaftDriver, type RaftStatus } from '@kontiki/raft';
import type { CompactionReply, Reply, Request } from '@kontiki/rules';
import type { Clock } from '@kontiki/std';
import type { Quota } from '../apply/quota.js';
import type { Outcome } from '../apply/state-machine.js';
import type { Waiter } from '../apply/waiter.js';
import { ServerError } from '../errors.js';
import type { ClusterTrouble } from '../maintenance/cluster-trouble.js';
import type { MembershipChanges } from '../membership/membership-changes.js';
import type { Rebuilds, RejoinReadiness } from '../membership/rebuilds.js';
import type { Trouble } from '../observability/trouble.js';
import type { Database } from '../storage/database.js';
import type { MemberSnapshots } from '../storage/snapshots.js';
import type { Leadership } from './leadership.js';
import type { LeaseForwarder } from './lease-forwarder.js';
import type { Proposer } from './propose.js';
import { ReadBarrier, type ReadBarrierMetrics, type Reader } from './read-barrier.js';
import type { RequestIds } from './request-ids.js';
import type { UniformTimeout } from './uniform-timeout.js';
import type { UserAuthentication } from './user-authentication.js';

export interface NodeParts {
  readonly memberId: bigint;
  readonly driver: RaftDriver<Outcome>;
  readonly proposer: Proposer;
  readonly leadership: Leadership;
  readonly ids: RequestIds;
  readonly store: MvccStore;
  readonly leases: LeaseTable;
  readonly membership: Membership;
  readonly alarms: Alarms;
  readonly trouble: Trouble;
  readonly clusterTrouble: ClusterTrouble;
  readonly auth: AuthState;
  readonly quota: Quota;
  readonly minLeaseTtlSeconds: number;
  readonly isReadReplica: boolean;
  readonly database: Database;
  readonly snapshots: MemberSnapshots;
  readonly clock: Clock;
  /** Timeout of {@link Node.caughtUp}. */
  readonly applyTimeout: UniformTimeout;
  readonly readMetrics: ReadBarrierMetrics;
}

/** Components of a node that call it. */
export interface NodeServices {
  readonly lessor: Lessor;
  readonly renewals: LeaseForwarder;
  readonly members: MembershipChanges;
  readonly rebuilds: Rebuilds;
  /** Whether this member could join again, and receive a database of that size. */
  readonly rejoinReadiness: (sizeBytes: number) => Promise<RejoinReadiness>;
  readonly users: UserAuthentication;
}

/**
 * The local member as the gRPC services use it: proposes requests, delays reads until they are linearizable, and gives
 * access to the state.
 */
export class Node {
  readonly #parts: NodeParts;
  readonly #barrier: ReadBarrier;
  readonly lessor: Lessor;
  readonly renewals: LeaseForwarder;
  readonly members: MembershipChanges;
  readonly rebuilds: Rebuilds;
  readonly rejoinReadiness: NodeServices['rejoinReadiness'];
  readonly users: UserAuthentication;

  /** @param createServices  must not call the node before the constructor returns */
  constructor(parts: NodeParts, createServices: (node: Node) => NodeServices) {
    this.#parts = parts;
    this.#barrier = new ReadBarrier(parts.driver, parts.readMetrics);
    const { lessor, renewals, members, rebuilds, rejoinReadiness, users } = createServices(this);
    this.lessor = lessor;
    this.renewals = renewals;
    this.members = members;
    this.rebuilds = rebuilds;
    this.rejoinReadiness = rejoinReadiness;
    this.users = users;
  }

  get memberId(): bigint {
    return this.#parts.memberId;
  }
  get clusterId(): bigint {
    return this.#parts.membership.clusterId;
  }
  get store(): MvccStore {
    return this.#parts.store;
  }
  get leases(): LeaseTable {
    return this.#parts.leases;
  }
  get membership(): Membership {
    return this.#parts.membership;
  }
  get alarms(): Alarms {
    return this.#parts.alarms;
  }
  get trouble(): Trouble {
    return this.#parts.trouble;
  }
  get clusterTrouble(): ClusterTrouble {
    return this.#parts.clusterTrouble;
  }
  get auth(): AuthState {
    return this.#parts.auth;
  }
  get quota(): Quota {
    return this.#parts.quota;
  }
  get snapshots(): MemberSnapshots {
    return this.#parts.snapshots;
  }
  get database(): Database {
    return this.#parts.database;
  }

  term(): number {
    return this.#parts.leadership.term;
  }

  revision(): number {
    return this.#parts.store.revision;
  }

  raft(): RaftStatus {
    const status = this.#parts.driver.status();
    // Raft keeps its last state when it has stopped for corrupt data.
    const isOutdated = !this.hasLeader && this.trouble.has('corruption');
    return isOutdated ? { ...status, leader: NO_NODE, role: 'follower', followers: [] } : status;
  }

  get hasLeader(): boolean {
    return this.#parts.leadership.leader !== NO_NODE;
  }

  get isLeader(): boolean {
    return this.#parts.leadership.isLeader;
  }

  get isLearner(): boolean {
    const { membership } = this;
    // Every request asks, and finding a bigint in a map takes long.
    return membership.hasLearners && membership.member(this.memberId)?.isLearner === true;
  }

  /** False also for a member that joins, until it has applied its own addition. */
  get isVoter(): boolean {
    return this.membership.member(this.memberId)?.isLearner === false;
  }

  /**
   * Whether clients must use another member, because the data of this one is corrupt. The only voter has no other to
   * send them to, and none that could contradict it: it goes on serving what passes its checksums.
   */
  get isOutOfService(): boolean {
    return this.trouble.has('corruption') && !(this.isVoter && this.membership.voters().length === 1);
  }

  get isReadReplica(): boolean {
    return this.#parts.isReadReplica;
  }

  /** Whether clients may send all requests. A learner serves few, because it may still be receiving its state. */
  get servesClients(): boolean {
    // A read replica has the state of the cluster once it has applied its own addition.
    return this.isReadReplica ? this.membership.member(this.memberId) !== undefined : !this.isLearner;
  }

  /** Calls `listener` when a leader is elected or lost. */
  onLeader(listener: (hasLeader: boolean) => void): void {
    this.#parts.leadership.onChange(({ leader }) => listener(leader !== NO_NODE));
  }

  /** Generates an unused lease id. */
  nextLeaseId(): bigint {
    return this.#parts.ids.nextLease();
  }

  /** Monotonic time, the basis of lease deadlines. */
  nowMs(): number {
    return this.#parts.clock.monotonic();
  }

  /**
   * Resolves when all committed entries are applied on this member.
   * @throws ServerError TimeoutWaitAppliedIndex after a timeout
   */
  async caughtUp(): Promise<void> {
    if (this.#parts.driver.backlog === 0) return;
    const { commit } = this.raft();
    await this.#parts.applyTimeout.guard(
      this.#parts.driver.applied.reached(commit),
      () => new ServerError('TimeoutWaitAppliedIndex'),
    );
  }

  /** Resolves when every write acknowledged before this call is visible on this member. */
  readBarrier(): Promise<void> {
    return this.#barrier.pass();
  }

  /** {@link readBarrier} with the timeout of {@link caughtUp}. @throws ServerError Timeout */
  promptReadBarrier(): Promise<void> {
    return this.#parts.applyTimeout.guard(this.readBarrier(), () => new ServerError('Timeout'));
  }

  /** {@link readBarrier} with callbacks, which are called synchronously if possible. */
  admit(reader: Reader): void {
    this.#barrier.admit(reader);
  }

  /**
   * Proposes an operation as the client encoded it. The caller must have checked it.
   * @param body  copied before this returns
   * @param by    the authenticated caller
   */
  submit(operation: EncodedOperation, body: Uint8Array, waiter: Waiter, by: Identity | undefined): void {
    this.#parts.proposer.submit(operation, body, waiter, by);
  }

  compact(compaction: rpc.CompactionRequest): Promise<CompactionReply> {
    return this.#propose({ compaction });
  }
  /**
   * Raises a TTL below the minimum. This happens before the proposal, so that all members grant the same TTL even if
   * their minimums differ.
   */
  leaseGrant(request: rpc.LeaseGrantRequest): Promise<rpc.LeaseGrantResponse> {
    const TTL = Math.max(request.TTL, this.#parts.minLeaseTtlSeconds);
    return this.#propose({ leaseGrant: { ...request, TTL } });
  }
  leaseRevoke(leaseRevoke: rpc.LeaseRevokeRequest, by: Identity | undefined): Promise<rpc.LeaseRevokeResponse> {
    return this.#propose({ leaseRevoke }, by);
  }
  /** Proposed only while this member leads in `term`, because lease expiry depends on the leader's clock. */
  leaseExpire(id: bigint, term: number): Promise<rpc.LeaseRevokeResponse> {
    return this.#propose({ leaseRevoke: { ID: id } }, this.users.itself, term);
  }
  /** Proposed only while this member leads in `term`. */
  leaseCheckpoint(leaseCheckpoint: rpc.LeaseCheckpointRequest, term: number): Promise<rpc.LeaseCheckpointResponse> {
    return this.#propose({ leaseCheckpoint }, undefined, term);
  }
  alarm(alarm: rpc.AlarmRequest): Promise<rpc.AlarmResponse> {
    return this.#propose({ alarm });
  }
  /** @param memberID  0 for the whole cluster */
  raiseAlarm(memberID: bigint, alarm: rpc.AlarmType): Promise<rpc.AlarmResponse> {
    return this.alarm({ action: rpc.AlarmRequest_AlarmAction.ACTIVATE, memberID, alarm });
  }
  endAlarm(memberID: bigint, alarm: rpc.AlarmType): Promise<rpc.AlarmResponse> {
    return this.alarm({ action: rpc.AlarmRequest_AlarmAction.DEACTIVATE, memberID, alarm });
  }
  /** The quota of a voter stops writes in the whole cluster, as in etcd. That of a learner concerns only itself. */
  onOverQuota(): void {
    // If this fails, the next write raises the alarm.
    if (this.isVoter) this.raiseAlarm(this.memberId, NOSPACE).catch(() => {});
  }
  /** A majority of the voters has other data than this member. */
  onContradicted(revision: number): void {
    this.trouble.begin('corruption', `a majority of the voters has other data at revision ${revision}`);
  }
  publish(name: string, clientUrls: readonly string[]): Promise<Reply> {
    return this.#propose({
      clusterMemberAttrSet: { memberID: this.memberId, memberAttributes: { name, clientUrls: [...clientUrls] } },
    });
  }
  /** Proposed only while this member leads in `term`: a deposed leader may not know the current version. */
  setClusterVersion(ver: string, term: number): Promise<Reply> {
    return this.#propose({ clusterVersionSet: { ver } }, undefined, term);
  }
  /** @param term  as for {@link setClusterVersion}; absent for a request of an operator */
  setDowngrade({ enabled, targetVersion }: Downgrade, term?: number): Promise<Reply> {
    return this.#propose({ downgradeInfoSet: { enabled, ver: targetVersion } }, undefined, term);
  }

  /** The cast is valid because the state machine returns the matching reply for each kind of request. */
  #propose<R extends Reply>(operation: Omit<Request, EncodedOperation>, by?: Identity, term?: number): Promise<R> {
    return this.#parts.proposer.propose(operation, by, term) as Promise<R>;
  }
}
