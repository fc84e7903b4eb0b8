import { quorum } from '@kontiki/raft';
import type { PeerFacts } from './decide-leaving.js';
import type { Seat } from './facts.js';

export interface UnguidedFacts extends PeerFacts {
  /** Whether an earlier decision since the signal was to stay. */
  readonly hasStayed: boolean;
  /** Whether the grace period of the pod nears its end. */
  readonly isOverdue: boolean;
  /** Whether the API server has refused, as after a rollback to a chart whose pods follow nothing. */
  readonly isRefused: boolean;
  readonly isLeader: boolean;
  /** Whether the name of the headless service resolves. An uninstallation removes it. */
  readonly hasService: boolean;
}

export type UnguidedStep =
  | { readonly kind: 'stop' | 'stay' }
  | { readonly kind: 'remove' | 'hand over'; readonly seat: Seat };

const STOP: UnguidedStep = { kind: 'stop' };
const STAY: UnguidedStep = { kind: 'stay' };

/**
 * The next step of a member whose pod is terminated, while the API server does not tell whether the pod is surplus.
 *
 * A shrink ends the pods above the highest one that remains. These stop in turns, the lowest first, and each only when
 * the one before it has returned. The voters of those that do not return, or that the quorum needs, are removed before
 * the grace period ends.
 */
export function decideLeavingUnguided(facts: UnguidedFacts): UnguidedStep {
  const { ordinal, seats, pods, hasStayed, isOverdue, isRefused, hasService, isLeader } = facts;
  const running = [...pods].flatMap(([each, pod]) => (pod.state === 'running' ? [{ each, ...pod }] : []));
  const last = Math.max(-1, ...running.filter(({ isLeaving }) => !isLeaving).map(({ each }) => each));
  const voters = seats.filter(({ isLearner }) => !isLearner);
  const own = voters.find((seat) => seat.ordinal === ordinal);
  if (own === undefined || ordinal === 0 || ordinal < last) return STOP;
  // The first pod is updated too, or all are ended for good.
  if (last === -1) return hasService ? STAY : STOP;

  const runs = (seat: Seat): boolean => seat.ordinal === undefined || running.some(({ each }) => each === seat.ordinal);
  const works = (seat: Seat): boolean =>
    seat.ordinal === undefined || running.some(({ each, hasLeader }) => each === seat.ordinal && hasLeader);
  const areQuorum = (some: readonly Seat[], all = voters): boolean => some.length >= quorum(all.length);
  // Lower pods may be updated next. Of an even number of voters, a dead one would then take the quorum.
  const isSpare = hasStayed && voters.length % 2 === 0 && voters.every((seat) => (seat.ordinal ?? 0) <= ordinal);
  if (ordinal === last + 1 && !isSpare && areQuorum(voters.filter((seat) => seat !== own && works(seat)))) return STOP;
  // A pod of an earlier chart would not join again, and an update of two members takes their quorum anyway.
  if (!hasStayed && (!areQuorum(voters.filter(runs)) || (isRefused && voters.length === 2))) return STOP;

  const isFirst = !running.some(({ each }) => each > last && each < ordinal);
  const staying = voters.filter((seat) => (seat.ordinal ?? -1) <= last);
  const successor = staying.find((seat) => seat.ordinal !== undefined && works(seat));
  if (!isOverdue || !isFirst || successor === undefined || !areQuorum(staying.filter(works), staying)) return STAY;
  if (isLeader) return { kind: 'hand over', seat: successor };
  return { kind: 'remove', seat: voters.find((seat) => !staying.includes(seat) && !runs(seat)) ?? own };
}
