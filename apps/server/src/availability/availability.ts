import { RpcError } from '@kontiki/daemon/grpc';
import { errors } from '@kontiki/proto';
import { type Clock, Deferred, pause, type Timer } from '@kontiki/std';
import { filesLostError, ServerError } from '../errors.js';
import type { Parts } from '../member-parts.js';
import type { ClientGate, GateState } from './client-gate.js';
import {
  type Caller,
  type Decision,
  decide,
  ISOLATED_MS,
  isRefusal,
  type MemberState,
  type Origin,
  type Refusal,
  STREAM_ELECTIONS,
  Stage,
} from './decide.js';
import type { LagMonitor } from './lag-monitor.js';
import type { MethodRow } from './method-table.js';

/** Limits a client that repeats its watch without a backoff to two attempts a second. */
const REFUSAL_DELAY_MS = 500;

type Member = Parts<'consensus' | 'trouble' | 'store' | 'emergencyCompaction'>;

/** What is needed of a call to admit it. */
export interface ArrivingCall {
  readonly origin: Origin;
  metadata(key: string): string | undefined;
  readonly cancelled: boolean;
  onCancel(callback: () => void): void;
  readonly stream: { end(error: unknown): void; onEnd(callback: () => void): void } | undefined;
}

/** A call that is decided again whenever the state changes. */
interface TrackedCall {
  readonly row: MethodRow;
  readonly caller: Caller;
  /** Receives a refusal. */
  readonly control: { end(error: Error): void };
  /** Only while it waits for a leader. */
  readonly elected?: Deferred<void>;
}

/** Applies {@link decide} to a running member: it provides the state, performs the waits, and ends open calls. */
export class Availability implements MemberState {
  readonly hasEmergencyCompaction: boolean;
  readonly #member: Member;
  readonly #gate: Pick<ClientGate, 'state' | 'refusal'>;
  readonly #lag: Pick<LagMonitor, 'isBehind'>;
  readonly #clock: Clock;
  /** Each open call has at most three entries. */
  readonly #tracked = new Set<TrackedCall>();
  readonly #listeners: (() => void)[] = [];
  #beforeEndingWatches: () => void = () => {};
  #leaderlessElections: number | undefined;
  /** The current or last time without a leader. `applied` is the member's last entry at its beginning. */
  #outage: { readonly sinceMs: number; readonly applied: number; endedMs: number } | undefined;

  constructor(
    member: Member,
    gate: Pick<ClientGate, 'state' | 'refusal' | 'onChange'>,
    lag: Pick<LagMonitor, 'isBehind' | 'onBehind'>,
    { clock, electionMs }: { readonly clock: Clock; readonly electionMs: number },
  ) {
    this.#member = member;
    this.#gate = gate;
    this.#lag = lag;
    this.#clock = clock;
    this.hasEmergencyCompaction = member.emergencyCompaction !== undefined;
    let timer: Timer | undefined;
    const setLeaderless = (elections: number | undefined): void => {
      this.#leaderlessElections = elections;
      timer?.cancel();
      if (elections !== undefined && elections < STREAM_ELECTIONS)
        timer = clock.after(electionMs, () => setLeaderless(elections + 1));
      this.#review();
    };
    const followLeader = (hasLeader: boolean): void => {
      if (hasLeader !== (this.#leaderlessElections === undefined)) this.#followOutage(hasLeader);
      if (hasLeader || this.#leaderlessElections === undefined) setLeaderless(hasLeader ? undefined : 0);
    };
    followLeader(member.consensus.hasLeader);
    member.consensus.onLeader(followLeader);
    gate.onChange(() => this.#review());
    lag.onBehind(() => this.#review());
    // Not at once: the read that has found the damage may be that of an open stream.
    member.trouble.onChange(() => queueMicrotask(() => this.#review()));
  }

  get gate(): GateState {
    return this.#gate.state;
  }
  get isLearner(): boolean {
    return !this.#member.consensus.servesClients;
  }
  get isOutOfService(): boolean {
    return this.#member.consensus.isOutOfService;
  }
  get isCorrupt(): boolean {
    return this.#member.trouble.has('corruption');
  }
  get hasLostFiles(): boolean {
    return this.#member.trouble.has('files_lost');
  }
  get leaderlessElections(): number | undefined {
    return this.#leaderlessElections;
  }
  get isBehind(): boolean {
    return this.#lag.isBehind || this.#member.consensus.isRemoved;
  }
  get isolatedSinceMs(): number | undefined {
    const { consensus } = this.#member;
    const mayBeIsolated = this.#leaderlessElections !== undefined && consensus.isVoter && !consensus.isOnlyVoter;
    return mayBeIsolated ? this.#outage?.sinceMs : undefined;
  }
  get nowMs(): number {
    return this.#clock.monotonic();
  }
  get isCurrent(): boolean {
    return this.#member.consensus.isCurrent;
  }
  get isLoadingSnapshot(): boolean {
    return this.#member.store.paused !== undefined;
  }

  /** Calls `listener` when the state may have changed. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Calls `listener` before watches are ended so that they resume elsewhere. Replaces the one before. */
  beforeEndingWatches(listener: () => void): void {
    this.#beforeEndingWatches = listener;
  }

  /** Must be called every few seconds, because a watch without a leader ends by the passing of time alone. */
  tick(): void {
    if (this.#leaderlessElections !== undefined || this.#member.consensus.isRemoved) this.#review();
  }

  /**
   * Admits a call, before it is authorized. A stream is ended later if the state then demands it.
   * @param count  called if the member is able to serve the call, whether it has a leader or not. May throw
   * @returns a promise only if the call must wait. Throws, or rejects with, the error that the client gets
   */
  admit<Call extends ArrivingCall>(row: MethodRow, call: Call, count: (call: Call) => void): Promise<void> | undefined {
    const { origin, stream } = call;
    const requiresLeader = call.metadata('hasleader') === 'true';
    const caller = { origin, isStream: stream !== undefined, requiresLeader, openedMs: row.isWatch ? this.nowMs : 0 };
    const decision = decide(this, row, caller, Stage.Arrived);
    if (!isRefusal(decision) || decision === 'no_leader') count(call);
    const waiting = decision === 'serve' ? undefined : this.#perform(decision, row, caller, call);
    stream?.onEnd(this.track(row, caller, stream));
    return waiting;
  }

  /** The error for a JSON call that must use another member, which is known before its body is read. */
  rejectionOf(row: MethodRow, origin: Origin): Error | undefined {
    const decision = decide(this, row, { origin, isStream: false, requiresLeader: false }, Stage.Arrived);
    return decision === 'others_serve' ? this.#errorOf(decision) : undefined;
  }

  /** Ends an open call as soon as the member refuses it. @returns must be called when the call has ended */
  track(row: MethodRow, caller: Caller, control: TrackedCall['control']): () => void {
    const tracked = { row, caller, control };
    this.#tracked.add(tracked);
    return () => void this.#tracked.delete(tracked);
  }

  /** A member that can receive but not send finds and loses its leader again and again. That is one outage. */
  #followOutage(hasLeader: boolean): void {
    const [last, { nowMs }, { applied }] = [this.#outage, this, this.#member.consensus.raft()];
    if (hasLeader) last!.endedMs = nowMs;
    else if (last?.applied !== applied || nowMs - last.endedMs >= ISOLATED_MS)
      this.#outage = { sinceMs: nowMs, applied, endedMs: nowMs };
  }

  #perform(decision: Decision, row: MethodRow, caller: Caller, call: ArrivingCall): Promise<void> | undefined {
    const { consensus, store, emergencyCompaction } = this.#member;
    let waiting: Promise<void> | undefined;
    let next: Stage;
    switch (decision) {
      case 'serve':
        return undefined;
      case 'wait_for_room':
        [waiting, next] = [emergencyCompaction!.waitForRoom(), Stage.HasRoom];
        break;
      case 'wait_to_refuse':
        [waiting, next] = [pause(this.#clock, REFUSAL_DELAY_MS), Stage.HasRoom];
        break;
      case 'wait_for_leader':
        [waiting, next] = [this.#waitForLeader(row, caller, call), Stage.HasLeader];
        break;
      case 'wait_for_barrier':
        [waiting, next] = [consensus.readBarrier(), Stage.IsCurrent];
        break;
      case 'wait_for_snapshot':
        return store.paused!.then(() => {
          if (call.cancelled) throw new RpcError(errors.GrpcCode.Canceled, 'context canceled');
        });
      default:
        throw this.#errorOf(decision);
    }
    if (waiting === undefined) return this.#perform(decide(this, row, caller, next), row, caller, call);
    return this.#performAfter(waiting, next, row, caller, call);
  }

  /** Separate, so that a call without a wait allocates no closure. */
  #performAfter(
    waiting: Promise<void>,
    next: Stage,
    row: MethodRow,
    caller: Caller,
    call: ArrivingCall,
  ): Promise<void> {
    return waiting.then(() => this.#perform(decide(this, row, caller, next), row, caller, call));
  }

  #waitForLeader(row: MethodRow, caller: Caller, call: ArrivingCall): Promise<void> {
    const elected = new Deferred<void>();
    const tracked = { row, caller, control: { end: (error: Error) => elected.reject(error) }, elected };
    this.#tracked.add(tracked);
    call.onCancel(() => {
      if (this.#tracked.delete(tracked)) elected.reject(new ServerError('ContextCanceled'));
    });
    return elected.promise;
  }

  #review(): void {
    let hasAnnounced = false;
    for (const tracked of this.#tracked) {
      const { row, caller, control, elected } = tracked;
      const decision = decide(this, row, caller, elected === undefined ? Stage.Open : Stage.HasRoom);
      if (decision === (elected === undefined ? 'serve' : 'wait_for_leader')) continue;
      this.#tracked.delete(tracked);
      if (!hasAnnounced && (decision === 'behind' || decision === 'isolated')) {
        hasAnnounced = true;
        this.#beforeEndingWatches();
      }
      if (isRefusal(decision)) control.end(this.#errorOf(decision));
      else elected?.resolve();
    }
    for (const listener of this.#listeners) listener();
  }

  /** Clients repeat a read elsewhere after `Unavailable`, but no write. So the gate also closes their connections. */
  #errorOf(refusal: Refusal): Error {
    const elsewhere = (reason: string | undefined): Error =>
      new RpcError(errors.GrpcCode.Unavailable, `etcdserver: ${reason}; use another member`);
    switch (refusal) {
      case 'others_serve':
        return this.#errorOf(this.isOutOfService ? 'out_of_service' : 'gate_closed');
      case 'gate_closed':
        return elsewhere(this.#gate.refusal);
      case 'out_of_service':
        return this.isCorrupt ? elsewhere('the data of this member is corrupt') : filesLostError();
      case 'behind':
        return elsewhere('this member has fallen behind its cluster');
      // Not etcd's text for a missing leader, which Go's client takes as final.
      case 'isolated':
        return elsewhere('this member cannot reach a quorum, so the watch may be missing changes');
      case 'files_lost':
        return filesLostError();
      case 'learner':
        return new ServerError('NotSupportedForLearner');
      case 'no_leader':
        return new ServerError('NoLeader');
    }
  }
}
