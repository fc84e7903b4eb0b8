import type { GateState } from './client-gate.js';
import type { MethodRow } from './method-table.js';

/** The facts about a member that decide whom it serves. */
export interface MemberState {
  readonly gate: GateState;
  /** False for a read replica that has joined. */
  readonly isLearner: boolean;
  /** Its data is corrupt or its files are lost, and it is not the only voter. */
  readonly isOutOfService: boolean;
  readonly isCorrupt: boolean;
  readonly hasLostFiles: boolean;
  readonly hasEmergencyCompaction: boolean;
  /** For how many whole election timeouts it has had no leader; `undefined` while it has one. */
  readonly leaderlessElections: number | undefined;
  /** It applies nothing, or has not caught up since, while another voter serves later data. Or it was removed. */
  readonly isBehind: boolean;
  /** Since when it has been out of contact, if it is one of several voters and has no leader: the others may have gone on. */
  readonly isolatedSinceMs: number | undefined;
  /** Monotonic, as the other times. */
  readonly nowMs: number;
  /** A read barrier would have nothing to wait for. */
  readonly isCurrent: boolean;
  readonly isLoadingSnapshot: boolean;
}

/**
 * Where a call comes from. `json` includes WebSocket, `console` is the console's use of the JSON gateway, and `service`
 * is the Lock or Election service on behalf of its caller.
 */
export type Origin = 'grpc' | 'json' | 'console' | 'service';

export interface Caller {
  readonly origin: Origin;
  readonly isStream: boolean;
  /** It has sent the metadata key `hasleader`. */
  readonly requiresLeader: boolean;
  /** Only of a watch. */
  readonly openedMs?: number;
}

/** How far a call has come. It passes the stages in this order, and so has each wait at most once. */
export const Stage = { Arrived: 0, HasRoom: 1, HasLeader: 2, IsCurrent: 3, Open: 4 } as const;
export type Stage = (typeof Stage)[keyof typeof Stage];

export type Refusal =
  'others_serve' | 'gate_closed' | 'learner' | 'out_of_service' | 'files_lost' | 'no_leader' | 'behind' | 'isolated';
export type Wait = 'wait_for_room' | 'wait_to_refuse' | 'wait_for_leader' | 'wait_for_barrier' | 'wait_for_snapshot';
export type Decision = 'serve' | Wait | Refusal;

export function isRefusal(decision: Decision): decision is Refusal {
  return decision !== 'serve' && !decision.startsWith('wait_');
}

/**
 * Election timeouts without a leader after which calls that require one are refused. An etcd member believes in a dead
 * leader for at least one, and ends the streams that it has admitted after three more. Three also outlast a split vote.
 */
const UNARY_ELECTIONS = 1;
export const STREAM_ELECTIONS = 3;
/** How long a watch stays at a voter that has no leader. */
export const ISOLATED_MS = 30_000;

/**
 * Decides whether a member serves a call, makes it wait, or refuses it. A refusal of an open call ends it. Clients see
 * the order of these rules.
 */
export function decide(state: MemberState, row: MethodRow, caller: Caller, stage: Stage): Decision {
  const isNew = stage === Stage.Arrived;
  const { gate } = state;
  // gRPC clients are sent away with their connections.
  if (gate === 'others_serve' && caller.origin === 'json' && row.isForApplications) return 'others_serve';
  if (isNew) {
    if (gate !== 'serving' && gate !== 'others_serve') return 'gate_closed';
    if (!row.onLearner && state.isLearner) return 'learner';
    if (row.tolerates === 'corruption' && state.hasLostFiles) return 'files_lost';
    if (row.tolerates === 'lost_files' && state.isCorrupt && state.isOutOfService) return 'out_of_service';
  }
  if ((isNew || caller.isStream) && row.tolerates === 'nothing' && state.isOutOfService) return 'out_of_service';
  if (isNew && row.grows && state.hasEmergencyCompaction) return 'wait_for_room';

  // A member notices at once that the process of its leader has ended, which is just when the clients of that leader
  // arrive to resume their watches. They take a refusal as final, so a call waits for the outcome of an election.
  const elections = caller.requiresLeader ? state.leaderlessElections : undefined;
  if (elections !== undefined && caller.isStream && elections >= STREAM_ELECTIONS) {
    // Kubernetes repeats a watch that gets this refusal at once, for half a minute.
    return isNew && row.isWatch ? 'wait_to_refuse' : 'no_leader';
  }
  // The inner watch of a waiter for a lock stays, because its end would cost the waiter its place.
  if (row.isWatch && caller.isStream && caller.origin !== 'service') {
    if (state.isBehind) return 'behind';
    // There may be no quorum anywhere. So no new watch is refused, which Go's client would retry ten times a second, and
    // JSON streams stay, because some of their clients do not notice an end.
    const sinceMs = Math.max(state.isolatedSinceMs ?? Infinity, caller.openedMs ?? Infinity);
    if (caller.origin === 'grpc' && state.nowMs - sinceMs >= ISOLATED_MS) return 'isolated';
  }
  if (elections !== undefined && stage < Stage.HasLeader)
    return caller.isStream || elections < UNARY_ELECTIONS ? 'wait_for_leader' : 'no_leader';
  if (stage < Stage.IsCurrent && !row.isAdmittedLocally && !state.isCurrent) return 'wait_for_barrier';
  if (stage < Stage.Open && row.readsKeys && state.isLoadingSnapshot) return 'wait_for_snapshot';
  return 'serve';
}
