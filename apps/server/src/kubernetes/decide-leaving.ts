import { quorum } from '@kontiki/raft/internal';
import { type PodReports, type Release, type Scale, type Seat, sizeOf } from './facts.js';

/** What a member knows while the API server does not respond. */
export interface PeerFacts {
  readonly ordinal: number;
  readonly seats: readonly Seat[];
  /** Includes this pod. */
  readonly pods: PodReports;
  /** Whether an update of the StatefulSet replaces this pod. */
  readonly isUpdate: boolean;
}

export interface LeavingFacts extends PeerFacts {
  /** The address of this pod. */
  readonly url: string;
  readonly release: Release;
  /** Whether an earlier decision since the signal was to stay, for another reason than `quorum`. */
  readonly hasStayed: boolean;
  /** Whether the grace period of the pod nears its end. */
  readonly isOverdue: boolean;
}

/** `advice.ts` has the words. */
export type StayReason = 'surplus' | 'shrinking' | 'next address' | 'turns' | 'quorum';

export type LeavingStep = Scale | { readonly kind: 'stop' } | { readonly kind: 'stay'; readonly reason: StayReason };

const STOP: LeavingStep = { kind: 'stop' };
const stay = (reason: StayReason): LeavingStep => ({ kind: 'stay', reason });

/**
 * The next step of a member whose pod is terminated. Kubernetes terminates all surplus pods at once, and begins an
 * update of the others without waiting for their end.
 */
export function decideLeaving({ url, release, hasStayed, isOverdue, ...peers }: LeavingFacts): LeavingStep {
  const { ordinal, seats, pods } = peers;
  const { members, replicas, nextUrl = url } = release;
  // Somebody stops pods on purpose.
  if (replicas < members) return STOP;
  if (ordinal >= replicas) {
    return isOverdue ? { kind: 'scale', replicas: Math.max(sizeOf(seats), ordinal + 1) } : stay('surplus');
  }
  const others = seats.filter((seat) => !seat.isLearner && seat.ordinal !== ordinal);
  if (ordinal < members && seats.some((seat) => !seat.isLearner && seat.ordinal === ordinal)) {
    const own = pods.get(ordinal);
    const canBeRemoved = ({ ordinal: each = -1 }: Seat): boolean =>
      each >= members && (pods.get(each)?.state === 'running' || (own?.state === 'running' && own.hasLeader));
    if (!isOverdue && others.some(canBeRemoved)) return stay('shrinking');
    // The next pod could not take the place of this one.
    if (nextUrl !== url && others.length === 1) return stay('next address');
  }
  if (!hasStayed) return isNeededForQuorum(peers) ? stay('quorum') : STOP;
  // This pod is wanted, but cannot be kept, and neither can the others that have stayed: they take turns.
  return others.every((seat) => remainsAvailable(seat, peers)) ? STOP : stay('turns');
}

/**
 * Whether stopping now would cost a quorum that waiting can save. Kubernetes updates the highest pod even if a lower one
 * is down, and evicts a pod while DNS caches still have the old address of another. From 1.37 on, an update
 * terminates at once all pods that have been ready for less than `minReadySeconds`.
 */
export function isNeededForQuorum(peers: PeerFacts): boolean {
  const { ordinal, seats, pods, isUpdate } = peers;
  const voters = seats.filter(({ isLearner }) => !isLearner);
  const others = voters.filter((seat) => seat.ordinal !== ordinal);
  // Of two voters, neither can ever be spared.
  if (voters.length <= 2 || others.length === voters.length) return false;
  const running = [...pods.values()].filter((pod) => pod.state === 'running');
  // Whoever deletes all pods means to stop the cluster, for example to discard its volumes.
  const isWanted = isUpdate || running.some(({ isLeaving }) => !isLeaving);
  const isServing = isWanted && running.length >= quorum(voters.length);
  return isServing && others.filter((seat) => remainsAvailable(seat, peers)).length < quorum(voters.length);
}

/** Of several terminated pods, the highest stops first. */
function remainsAvailable(seat: Seat, { ordinal, pods }: PeerFacts): boolean {
  if (seat.ordinal === undefined) return true;
  const report = pods.get(seat.ordinal);
  return report?.state === 'running' && report.hasLeader && !(report.isLeaving && seat.ordinal > ordinal);
}
