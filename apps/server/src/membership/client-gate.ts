import { NOT_SERVING_YET } from '@kontiki/daemon/grpc';
import { Deferred, type Logger } from '@kontiki/std';

/** What a member waits for in each state in which it serves no clients. */
const WAITING_FOR = {
  joining: "it has not received the cluster's state yet",
  catching_up: 'it is applying the changes that it missed',
  waiting_for_leader: 'it is waiting for a leader',
  enabling_auth: 'it must enable authentication first (--initial-root-password-file), which needs a quorum',
  identity_conflict:
    'its cluster is new and empty, but a listed member has keys of an earlier cluster, so disks may have been lost. Run "kontikictl doctor" to recover those keys. If you have reset the cluster on purpose, stop that member',
  other_cluster:
    'another cluster runs at the addresses of most voters, and its gRPC clients must not choose this member. Run "kontikictl doctor" to see what each side holds',
} as const;

export type GateState = keyof typeof WAITING_FOR | 'serving';

/** The names are those of the log, the metric and the health checks. */
export const GATE_STATES: readonly GateState[] = [...(Object.keys(WAITING_FOR) as GateState[]), 'serving'];

/** How long a restarted member waits for its cluster before it serves its own data. */
export const CLUSTER_WAIT_MS = 5000;

/** A member that has opened without a quorum stays open for this long while it catches up, which is mostly enough. */
const CATCH_UP_GRACE_MS = 2000;

export interface GateFacts {
  /** The member has applied an entry that it proposed after this start, and so all that was committed before. */
  readonly hasCaughtUp: boolean;
  /** It had caught up in an earlier run, so its data is a state that clients of the cluster could have seen. */
  readonly hasJoinedBefore: boolean;
  /** It has applied the committed entries of its own log. */
  readonly hasReplayed: boolean;
  /** Its disk is full or hangs, or its data is corrupt, so it may never catch up. */
  readonly hasStorageTrouble: boolean;
  /** It has an initial root password still to apply, and authentication is disabled in its data. */
  readonly mustEnableAuth: boolean;
  /** Its cluster has started empty and has no client write yet, so it could be a majority that has lost its disks. */
  readonly mayBeWiped?: boolean;
  /** In such a cluster: a listed voter has another cluster identity, and keys. */
  readonly hasSurvivor?: boolean;
  /** Another cluster runs at the addresses of most voters. */
  readonly isOutnumbered?: boolean;
  readonly uptimeMs: number;
  /** How long it has been without a leader; `undefined` while it has one. */
  readonly leaderlessMs: number | undefined;
}

/**
 * Decides whether a starting member serves clients. One that has its own data and cannot catch up does, because
 * operators must be able to inspect it and to save a snapshot, unless it must enable authentication first.
 */
export function gateStateOf(facts: GateFacts): GateState {
  if (facts.hasSurvivor) return 'identity_conflict';
  const state = catchUpStateOf(facts);
  if (state !== 'serving') return state;
  if (facts.mustEnableAuth) return 'enabling_auth';
  return facts.isOutnumbered && !facts.hasCaughtUp ? 'other_cluster' : state;
}

function catchUpStateOf(facts: GateFacts): GateState {
  if (facts.hasCaughtUp) return 'serving';
  if (!facts.hasJoinedBefore) return 'joining';
  if (facts.hasStorageTrouble && facts.uptimeMs >= CLUSTER_WAIT_MS) return 'serving';
  if (!facts.hasReplayed || facts.leaderlessMs === undefined) return 'catching_up';
  return facts.leaderlessMs >= CLUSTER_WAIT_MS ? 'serving' : 'waiting_for_leader';
}

/**
 * Keeps clients away from a member that does not know its cluster's keys and users yet. If it has opened without a quorum,
 * it closes again when the member turns out to be far behind. That of an empty cluster closes if earlier data appears.
 */
export class ClientGate {
  readonly #logger: Logger;
  readonly #closeListeners: (() => void)[] = [];
  #opened = new Deferred<void>();
  #isFinal = false;
  /** The uptime at which the facts last allowed serving. */
  #allowedMs = 0;
  #state: GateState = 'joining';
  #logged: GateState | undefined;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  get state(): GateState {
    return this.#state;
  }

  get isOpen(): boolean {
    return this.#state === 'serving';
  }

  /** Whether calls are served. They may be while gRPC connections wait, so that operators can inspect the data by HTTP. */
  get admitsCalls(): boolean {
    return this.isOpen || this.#state === 'other_cluster';
  }

  /** Whether it is open and stays so, because the member has caught up. */
  get isFinal(): boolean {
    return this.#isFinal;
  }

  /** Resolves when it is open. Stays pending if the member stops first. */
  get opened(): Promise<void> {
    return this.#opened.promise;
  }

  /** Why clients are not served; `undefined` if they are. */
  get refusal(): string | undefined {
    const state = this.#state;
    return state === 'serving' ? undefined : `${NOT_SERVING_YET} (${state}): ${WAITING_FOR[state]}`;
  }

  /** Calls `listener` whenever the gate closes again. */
  onClose(listener: () => void): void {
    this.#closeListeners.push(listener);
  }

  update(facts: GateFacts): void {
    if (this.#isFinal) return;
    const wasOpen = this.isOpen;
    const state = gateStateOf(facts);
    const closesAtOnce = facts.mustEnableAuth || facts.hasSurvivor;
    if (state === 'serving') this.#allowedMs = facts.uptimeMs;
    else if (wasOpen && !closesAtOnce && facts.uptimeMs - this.#allowedMs < CATCH_UP_GRACE_MS) return;
    this.#state = state;
    if (wasOpen && state !== 'serving') {
      this.#opened = new Deferred();
      for (const listener of this.#closeListeners) listener();
    }
    if (state === 'serving') {
      this.#isFinal = facts.hasCaughtUp && !facts.mayBeWiped;
      this.#logged = undefined;
      if (!wasOpen && !facts.hasCaughtUp)
        this.#logger.warn('timed out waiting for the cluster to be ready; clients are served anyway');
      this.#opened.resolve();
    } else if (facts.uptimeMs >= CLUSTER_WAIT_MS && state !== this.#logged) {
      this.#logged = state;
      const hasLeader = facts.leaderlessMs === undefined;
      this.#logger.warn('this member does not serve clients yet', {
        state,
        reason: WAITING_FOR[state],
        'has-leader': hasLeader,
      });
    }
  }
}
