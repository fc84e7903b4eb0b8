import { AuthError } from '@kontiki/auth';
import { ETCD_VERSION } from '@kontiki/cluster';
import { decodeRequest, storesV2Data } from '@kontiki/datadir';
import { LeaseError } from '@kontiki/lease';
import { MvccError } from '@kontiki/mvcc';
import type { Applied, AsyncStateMachine, ConfState, Entry, MembershipChange, Snapshot } from '@kontiki/raft';
import { applyRequest, applyWrite, type Reply, type Request, RequestError, type WriteReply } from '@kontiki/rules';
import { revisionHeader } from '@kontiki/rules/internal';
import { ServerError } from '../errors.js';
import { applyAlarm } from './alarm.js';
import { AppliedPosition } from './applied-position.js';
import { applyChecks } from './apply-checks.js';
import { applyClusterVersion, applyDowngrade, applyMemberChange, applyPublish, rejectionOf } from './cluster.js';
import { applyLeaseCheckpoint } from './lease-checkpoint.js';
import { type FastPathOperation, PutFastPath } from './put-fast-path.js';
import { putsOf } from './puts-of.js';
import { costOfLease, costOfPut, costOfTxn, type Quota } from './quota.js';
import type { State } from './state.js';
import type { Waiter } from './waiter.js';

/** Result of an applied request, for its proposer. */
export type Outcome =
  | { readonly ok: true; readonly reply: Reply }
  /** The client gets this error. It is a valid outcome, equal on every member, not a failure to apply. */
  | { readonly ok: false; readonly error: MvccError | LeaseError | AuthError | RequestError };

type AppliedBatch = ReturnType<AsyncStateMachine<Outcome>['apply']>;

export interface StateMachinePorts {
  readonly state: State;
  readonly quota: Quota;
  /** The index that `saveApplied` or `restore` has stored last, also in an earlier process. */
  storedIndex(): number;
  /** Must store the applied index in the same batch as the changes of the entries. */
  saveApplied(index: number, term: number): void;
  /** Must store the raft configuration in the same batch as the entry that changed it. */
  saveConfState(confState: ConfState): void;
  /** Must replace all state by a snapshot of the leader, durably. */
  restore(snapshot: Snapshot): Promise<void>;
  /**
   * Called before an entry if the last one has copied stored values, and so may have written far more than its length.
   * @returns a promise if the entry should wait until the changes so far have left the memory
   */
  whenWritten?(): Promise<void> | undefined;
  /** Called for an entry that stores data of etcd's v2 API. Must throw unless the entry may be skipped. */
  discardV2Data(path: string): void;
  /** Called when an applied request has exceeded the quota. */
  onOverQuota(): void;
  /**
   * Called when the entry at `index` needs data that is damaged. If this returns true, it has raised the alarm CORRUPT,
   * and the entry is rejected like all after it. Otherwise `apply` throws, with the state as of the entry before.
   */
  rejectsOnDamage?(index: number): boolean;
  /**
   * Returns the waiter of the operation with that id (lower and upper 32 bits, unsigned), which the state machine then
   * calls.
   */
  claim?(idLow: number, idHigh: number): Waiter | undefined;
  /** Called after each request. @param startedMs  `nowMs` when it started */
  observe?(request: Request, outcome: Outcome, startedMs: number): void;
  /**
   * Called after `count` successive operations of the fast path.
   * @param startedMs  `nowMs` when the first one started
   */
  observePuts?(operation: FastPathOperation, count: number, startedMs: number): void;
}

/**
 * Applies committed log entries to the tables. Deterministic: the same entries result in the same tables on every
 * member. The changes of an entry and the applied index are written in one batch of the backend, so after a crash each
 * entry is either fully applied or applied again.
 */
export class ServerStateMachine implements AsyncStateMachine<Outcome> {
  readonly #ports: StateMachinePorts;
  readonly #puts: PutFastPath;
  readonly #position: AppliedPosition;
  /** The last entry has copied stored values. */
  #hasCopied = false;

  constructor(ports: StateMachinePorts) {
    this.#ports = ports;
    this.#position = new AppliedPosition(() => ports.storedIndex());
    this.#puts = new PutFastPath({
      state: ports.state,
      quota: ports.quota,
      claim: (idLow, idHigh) => ports.claim?.(idLow, idHigh),
      observe: (operation, count, startedMs) => ports.observePuts?.(operation, count, startedMs),
    });
  }

  apply(entries: readonly Entry[]): AppliedBatch {
    this.#position.advance(entries);
    return this.#applyAll(entries, []);
  }

  #applyAll(entries: readonly Entry[], applied: Applied<Outcome>[]): AppliedBatch {
    for (const { data, index, term } of entries) {
      if (this.#hasCopied) {
        this.#hasCopied = false;
        const written = this.#ports.whenWritten?.();
        if (written !== undefined) return this.#applyAfter(written, entries.slice(index - entries[0]!.index), applied);
      }
      if (data.length === 0) {
        // The first entry of a leader that does not maintain countdowns.
        this.#ports.state.leases.discardCountdowns();
        continue;
      }
      if (this.#puts.apply(data)) continue;
      this.#puts.flushMetrics();
      const request = decodeRequest(data);
      try {
        if (request.v2 === undefined) applied.push(this.#applyRequest(request, index));
        else if (storesV2Data(request.v2)) this.#ports.discardV2Data(request.v2.Path);
      } catch (error) {
        // The database stays open, and commits the changes of the earlier entries.
        const before = entries.findLast((entry) => entry.index < index);
        const hasChangedNothing = isDamage(error) || request.v2 !== undefined;
        if (hasChangedNothing && before !== undefined) this.#saveApplied(before.index, before.term);
        throw error;
      }
      this.#hasCopied = copiesValues(request);
      if (this.#hasCopied) this.#saveApplied(index, term);
    }
    this.#puts.flushMetrics();
    const last = entries.at(-1);
    if (last !== undefined) this.#saveApplied(last.index, last.term);
    return applied;
  }

  #saveApplied(index: number, term: number): void {
    const { leases, leaseStore } = this.#ports.state;
    this.#ports.saveApplied(index, term);
    if (leases.countdowns > 0) leaseStore.saveSeriesApplied({ index, term });
  }

  async #applyAfter(
    written: Promise<void>,
    entries: readonly Entry[],
    applied: Applied<Outcome>[],
  ): Promise<readonly Applied<Outcome>[]> {
    await written;
    return this.#applyAll(entries, applied);
  }

  admits(change: MembershipChange): boolean {
    return rejectionOf(change, this.#ports.state.membership) === undefined;
  }

  applyChange(entry: Entry, change: MembershipChange, confState: ConfState, effective: boolean): Applied<Outcome> {
    this.#position.advance([entry]);
    const outcome = this.#toOutcome(() => applyMemberChange(change, effective, this.#ports.state));
    this.#ports.saveConfState(confState);
    this.#saveApplied(entry.index, entry.term);
    const id = change.kind === 'change' ? change.id : 0n;
    return { id: id === 0n ? undefined : id, outcome };
  }

  restore(snapshot: Snapshot): Promise<void> {
    return this.#position.restore(snapshot.meta, () => this.#ports.restore(snapshot));
  }

  #applyRequest(request: Request, index: number): Applied<Outcome> {
    const id = request.header?.ID ?? request.ID ?? 0n;
    const startedMs = this.#ports.state.nowMs();
    const outcome = this.#execute(request, index);
    this.#ports.observe?.(request, outcome, startedMs);
    const waiter = this.#ports.claim?.(Number(id & 0xffff_ffffn), Number(id >> 32n));
    if (outcome.ok) waiter?.applied(outcome.reply.header?.revision ?? 0, outcome.reply as WriteReply);
    else waiter?.failed(outcome.error, true);
    return { id: id === 0n ? undefined : id, outcome };
  }

  #execute(request: Request, index: number): Outcome {
    const { state, quota } = this.#ports;
    return this.#toOutcome(() => {
      for (const check of applyChecks) check(request, state);
      const cost = costOf(request);
      const admitted = cost === 0 || quota.admits(cost);
      const reply = this.#handle(request, index);
      // The quota is this member's own, so it decides neither the effect of an entry nor its outcome.
      if (!admitted) this.#ports.onOverQuota();
      return reply;
    });
  }

  #handle(request: Request, index: number): Reply {
    try {
      return handle(request, this.#ports.state, index);
    } catch (error) {
      if (!isDamage(error) || this.#ports.rejectsOnDamage?.(index) !== true) throw error;
      throw new ServerError('Corrupt', { cause: error });
    }
  }

  #toOutcome(work: () => Reply): Outcome {
    try {
      return { ok: true, reply: work() };
    } catch (error) {
      // Any other error is a bug or a failed disk and must stop the member.
      if (error instanceof RequestError || error instanceof LeaseError || error instanceof AuthError) {
        return { ok: false, error };
      }
      if (error instanceof MvccError && error.code !== 'CORRUPT' && error.code !== 'CLOSED')
        return { ok: false, error };
      throw error;
    }
  }
}

function copiesValues({ put, txn }: Request): boolean {
  return txn === undefined ? put?.ignoreValue === true : putsOf(txn).some(({ ignoreValue }) => ignoreValue);
}

function isDamage(error: unknown): boolean {
  return error instanceof MvccError && error.code === 'CORRUPT';
}

function costOf(request: Request): number {
  if (request.put !== undefined) return costOfPut(request.put);
  if (request.txn !== undefined) return costOfTxn(request.txn);
  if (request.leaseGrant !== undefined) return costOfLease();
  return 0;
}

function handle(request: Request, state: State, index: number): Reply {
  const reply = applyWrite(request, state) ?? applyRequest(request, state, index);
  if (reply !== undefined) return reply;
  if (request.leaseCheckpoint !== undefined || request.leaseCountdown !== undefined) {
    return applyLeaseCheckpoint(request, state, index);
  }
  if (request.alarm !== undefined) return applyAlarm(request.alarm, state);
  if (request.clusterMemberAttrSet !== undefined) return applyPublish(request.clusterMemberAttrSet, state);
  if (request.clusterVersionSet !== undefined) return applyClusterVersion(request.clusterVersionSet, state);
  if (request.downgradeInfoSet !== undefined) return applyDowngrade(request.downgradeInfoSet, state);
  // Members of etcd may have logged these. A range changes nothing, and the second one exists only in etcd's tests.
  if (request.range !== undefined || request.downgradeVersionTest !== undefined) {
    return { header: revisionHeader(state.store.revision) };
  }
  // If this member skipped the request, its data would differ from that of the other members.
  throw new Error(
    `entry ${index} of the log holds a request that this version (${ETCD_VERSION}) does not support: start a newer one`,
  );
}

/** Name of the requested operation in etcd's metrics. */
export function operationName(request: Request): string {
  const kind = Object.keys(request).find(
    (name) => name !== 'ID' && name !== 'header' && request[name as keyof Request] !== undefined,
  );
  return kind === undefined ? 'Unknown' : kind[0]!.toUpperCase() + kind.slice(1);
}
