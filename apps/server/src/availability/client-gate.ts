import { NOT_SERVING_YET } from '@kontiki/daemon/grpc';
import { withReason } from '@kontiki/daemon/log';
import { Deferred, type Logger } from '@kontiki/std';
import { LONE_RESTORE_REMEDY } from '../recovery/lone-restore.js';

/** What a member waits for in each state in which it serves no clients. */
const WAITING_FOR = {
  joining: "it has not received the cluster's state yet",
  catching_up: 'it is applying the changes that it missed',
  waiting_for_leader: 'it is waiting for a leader',
  enabling_auth: 'it must enable authentication first (--initial-root-password-file), which needs a quorum',
  identity_conflict:
    'a listed voter has other data: it was restored, or this cluster is new and empty. To keep the data of that machine, stop this member, and move its data away. To keep the data here, stop that machine, and restart this member. Run "kontikictl doctor" to compare them',
  restored_alone: `it was restored alone, and members of another cluster are running. ${LONE_RESTORE_REMEDY}` as string,
  others_serve:
    'it cannot catch up, or its data is lost or corrupt, so it leaves its clients to the members that serve. Run "kontikictl doctor" for the cause. kontikictl still reaches this member if it is the only endpoint',
} as const;

export type GateState = keyof typeof WAITING_FOR | 'serving';

/** The names are those of the log, the metric and the health checks. */
export const GATE_STATES: readonly GateState[] = [...(Object.keys(WAITING_FOR) as GateState[]), 'serving'];

/** How long a restarted member waits for its cluster before it serves its own data. */
export const CLUSTER_WAIT_MS = 5000;

/** A member that has opened without a quorum stays open for this long while it catches up, which is mostly enough. */
const CATCH_UP_GRACE_MS = 2000;

/** Most members have caught up by then. The others get a response before {@link CLUSTER_WAIT_MS} is over. */
const FIRST_PROBE_MS = 3000;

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
  /** A listed voter was restored alone and serves; or, in such a cluster, was restored or has keys of another cluster. */
  readonly hasSurvivor?: boolean;
  /** It was restored alone and has never served, and another cluster claims its place. */
  readonly hasRival?: boolean;
  readonly isLeader?: boolean;
  /** Its files are lost or corrupt, and it is not the only voter. */
  readonly isOutOfService?: boolean;
  /** A server at the address of another voter has recently been seen to serve clients. */
  readonly othersServe?: boolean;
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
  if (facts.hasRival) return 'restored_alone';
  const state = catchUpStateOf(facts);
  if (state !== 'serving') return state;
  if (facts.mustEnableAuth) return 'enabling_auth';
  return openStateOf(facts);
}

/** Whether the state depends on `othersServe`, or soon will. */
export function needsEvidence(facts: GateFacts): boolean {
  if (facts.isOutOfService) return true;
  const mayOpen = facts.hasJoinedBefore && (facts.leaderlessMs !== undefined || facts.hasStorageTrouble);
  return cannotServe(facts) && mayOpen && facts.uptimeMs >= FIRST_PROBE_MS;
}

/** etcd's Go client uses every member that accepts its connection, and repeats no failed write elsewhere. */
function openStateOf(facts: GateFacts): GateState {
  return cannotServe(facts) && facts.othersServe ? 'others_serve' : 'serving';
}

/** No member is ahead of the leader. Exempting it also keeps all members from leaving their clients to each other. */
function cannotServe({ isOutOfService, hasCaughtUp, isLeader }: GateFacts): boolean {
  return isOutOfService || !(hasCaughtUp || isLeader);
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
  readonly #listeners: (() => void)[] = [];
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

  /** Whether calls are served. In the state `others_serve`, they come only from `kontikictl`, the console and other tools of operators. */
  get isOpen(): boolean {
    return this.#state === 'serving' || this.#state === 'others_serve';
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

  /** Calls `listener` whenever the state has changed. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  update(facts: GateFacts): void {
    const [before, wasOpen] = [this.#state, this.isOpen];
    const state = this.#isFinal ? openStateOf({ ...facts, hasCaughtUp: true }) : gateStateOf(facts);
    const closesAtOnce = facts.mustEnableAuth || facts.hasSurvivor || facts.isOutOfService;
    if (state === 'serving') this.#allowedMs = facts.uptimeMs;
    else if (before === 'serving' && !closesAtOnce && facts.uptimeMs - this.#allowedMs < CATCH_UP_GRACE_MS) return;
    this.#state = state;
    if (this.isOpen) {
      this.#isFinal ||= facts.hasCaughtUp && !facts.mayBeWiped;
      this.#opened.resolve();
    } else if (wasOpen) this.#opened = new Deferred();
    if (state !== before) for (const listener of this.#listeners) listener();
    if (state === 'serving') {
      this.#logged = undefined;
      if (before !== state && !facts.hasCaughtUp)
        this.#logger.warn(
          'timed out waiting for the cluster to be ready; clients are served anyway',
          withReason('not-serving', {}),
        );
    } else if (facts.uptimeMs >= CLUSTER_WAIT_MS && state !== this.#logged) {
      this.#logged = state;
      const hasLeader = facts.leaderlessMs === undefined;
      this.#logger.warn(
        'this member does not serve clients yet',
        withReason('not-serving', {
          state,
          reason: WAITING_FOR[state],
          'has-leader': hasLeader,
        }),
      );
    }
  }
}
