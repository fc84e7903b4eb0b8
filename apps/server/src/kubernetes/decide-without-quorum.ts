import { quorum } from '@kontiki/raft/internal';
import {
  isWaiting,
  ordinalsBelow,
  type PodReports,
  podCountOf,
  type Release,
  type Scale,
  type Seat,
  sizeOf,
  type Wait,
  wait,
} from './facts.js';

export interface LeaderlessFacts {
  readonly ordinal: number;
  readonly release: Release;
  readonly seats: readonly Seat[];
  /** Requested after `seats` was read. Includes this pod. */
  readonly pods: PodReports;
}

/** `recover`: go on as the only member of the cluster, as with `--force-new-cluster`. */
export type LeaderlessStep = Scale | Wait | { readonly kind: 'recover' };

/** The next step of a member that has no leader. It recovers only if no quorum can return. */
export function decideWithoutLeader({ ordinal, release, seats, pods }: LeaderlessFacts): LeaderlessStep {
  const scale = bringBack(release, seats, pods);
  if (scale !== undefined) return scale;
  if (!isQuorumLost(seats, pods)) return wait({ kind: 'no quorum' });
  if (isLastMember({ ordinal, release, seats, pods })) return { kind: 'recover' };
  if (release.record.request !== 'recover') return wait({ kind: 'quorum lost' });
  // A pod that does not respond may have later data, or be part of a quorum that this member does not know.
  const ordinals = ordinalsBelow(podCountOf(release)).filter((each) => !pods.has(each));
  if (ordinals.length > 0) return wait({ kind: 'pods missing', ordinals });
  const survivors = [...pods].flatMap(([each, report]) => (report.state === 'running' ? [{ each, ...report }] : []));
  // Another member may have acknowledged entries beyond the commit index. But all pods must make the same choice.
  const comparesLogs = survivors.every(({ last }) => last !== undefined);
  const [best] = survivors.sort(
    (a, b) => b.commit - a.commit || (comparesLogs && b.last! - a.last!) || a.each - b.each,
  );
  const isChosen = best?.each === ordinal && !survivors.some(({ hasLeader }) => hasLeader);
  return isChosen ? { kind: 'recover' } : wait({ kind: 'no quorum' });
}

/**
 * Whether all other pods have been removed. A member that is killed right after it has removed the only other voter may
 * not remember that this was committed, and would wait for that vote for ever. One of two voters has every write.
 */
function isLastMember({ ordinal, release, seats, pods }: LeaderlessFacts): boolean {
  const others = ordinalsBelow(Math.max(podCountOf(release), sizeOf(seats))).filter((each) => each !== ordinal);
  const isOfTwo = seats.length === 2 && seats.every((seat) => !seat.isLearner && seat.ordinal !== undefined);
  return (
    isOfTwo &&
    seats.some((seat) => seat.ordinal === ordinal) &&
    others.every((each) => pods.get(each)?.state === 'stale')
  );
}

/** Whether so many voters have lost their data that the others are no majority. */
export function isQuorumLost(seats: readonly Seat[], pods: PodReports): boolean {
  const voters = seats.filter(({ isLearner }) => !isLearner);
  const lost = voters.filter(({ ordinal, isStarted }) => isStarted && isWaiting(pods, ordinal));
  return lost.length > 0 && voters.length - lost.length < quorum(voters.length);
}

/** Brings back pods that a smaller `members` has ended while they were still voters. */
export function bringBack(
  { members, replicas, record }: Release,
  seats: readonly Seat[],
  pods: PodReports,
): Scale | undefined {
  const size = record.size ?? sizeOf(seats);
  const isGone = ordinalsBelow(size).some((ordinal) => ordinal >= replicas && !pods.has(ordinal));
  // With fewer replicas than members, somebody has stopped pods on purpose.
  return isGone && replicas >= members ? { kind: 'scale', replicas: size } : undefined;
}
