import { quorum } from '@kontiki/raft/internal';
import {
  type ClusterRecord,
  isWaiting,
  ordinalsBelow,
  type PodReports,
  type Release,
  type Replace,
  type Scale,
  type Seat,
  sizeOf,
  type Wait,
  wait,
} from './facts.js';

export interface LeadingFacts {
  readonly ordinal: number;
  readonly memberId: bigint;
  /** The id of the cluster. */
  readonly cluster: string;
  /** The address of this pod. */
  readonly url: string;
  readonly release: Release;
  readonly seats: readonly Seat[];
  /** The members that can be counted on. */
  readonly healthy: ReadonlySet<bigint>;
  /** Requested after `seats` was read: a pod without data whose member had started before has lost that data. */
  readonly pods: PodReports;
  /** Whether a rebuild has removed a member, and has yet to add its address anew. */
  readonly isRebuilding: boolean;
}

export type LeadingStep =
  | Replace
  | Scale
  | Wait
  | { readonly kind: 'record'; readonly record: ClusterRecord }
  | { readonly kind: 'add'; readonly ordinal: number }
  /** Only the autopilot promotes learners and transfers leadership. It is told which voters are wanted. */
  | { readonly kind: 'want voters'; readonly voters: readonly Seat[] }
  /** `update`: give the member the peer URL of this pod. */
  | { readonly kind: 'rebuild' | 'remove' | 'update'; readonly seat: Seat };

/**
 * The next step of the leader towards a voter for each of the first `members` pods, and no member for the others.
 * @returns `undefined` if that is reached
 */
export function decideLeading(facts: LeadingFacts): LeadingStep | undefined {
  const { ordinal, cluster, url, release, seats, healthy, pods, isRebuilding } = facts;
  const { members, replicas, record, nextUrl = url, isDisposable } = release;
  if (isRebuilding) return wait({ kind: 'rebuilding' });
  // First, so that a pod is recorded before it votes, and a request does not outlast the trouble that it was made for.
  const size = sizeOf(seats);
  if (record.cluster !== cluster || record.size !== size || record.url !== url || record.request !== undefined) {
    return { kind: 'record', record: { cluster, size, url } };
  }
  // The only member may have got another domain, or TLS.
  if (seats.length === 1 && seats[0]!.ordinal !== ordinal) return { kind: 'update', seat: seats[0]! };

  const wanted = seats.filter((seat) => seat.ordinal !== undefined && seat.ordinal < members);
  const surplus = seats.filter((seat) => (seat.ordinal ?? -1) >= members).sort((a, b) => b.ordinal! - a.ordinal!);
  const useless = surplus.find((seat) => seat.isLearner || (!healthy.has(seat.id) && canSpare(seat, facts)));
  if (useless !== undefined) return { kind: 'remove', seat: useless };

  const learners = wanted.filter(({ isLearner }) => isLearner);
  const isLost = (seat: Seat): boolean => seat.isStarted && !healthy.has(seat.id) && isWaiting(pods, seat.ordinal);
  const lostLearner = learners.find(isLost);
  if (lostLearner !== undefined) return { kind: 'remove', seat: lostLearner };
  const learner = learners.find((seat) => seat.isStarted && pods.has(seat.ordinal!));
  if (learner !== undefined)
    return { kind: 'want voters', voters: seats.filter((seat) => !seat.isLearner || seat === learner) };
  const lost = wanted.find(isLost);
  // A learner whose pod is down must not keep the only place for learners from a pod that is there.
  const absent = learners.find((seat) => !pods.has(seat.ordinal!) && !seat.isStarted);
  if (lost !== undefined && absent !== undefined) return { kind: 'remove', seat: absent };
  const isJoining = learners.some((seat) => pods.has(seat.ordinal!));
  if (lost !== undefined && !isJoining) return { kind: 'rebuild', seat: lost };

  const missing = ordinalsBelow(members).filter(
    (each) => !wanted.some((seat) => seat.ordinal === each && !seat.isLearner),
  );
  const next = missing.find((each) => isWaiting(pods, each));
  if (next !== undefined && learners.length === 0) return { kind: 'add', ordinal: next };
  // The new pods cannot reach this one, and Kubernetes would replace it only when they are ready.
  if (missing.length > 0 && seats.length === 1 && nextUrl !== url && !isDisposable) return { kind: 'replace' };
  if (missing.length > 0) return wait({ kind: 'pods missing', ordinals: missing });
  if (surplus.length > 0) return decideShrinking(facts, wanted, surplus);
  return replicas > members ? { kind: 'scale', replicas: members } : undefined;
}

/** A healthy voter leaves only if those that stay in the end would be a quorum by themselves. The leader leaves last. */
function decideShrinking(facts: LeadingFacts, wanted: readonly Seat[], surplus: readonly Seat[]): LeadingStep {
  const { memberId, seats, healthy } = facts;
  const staying = seats.filter((seat) => !seat.isLearner && !surplus.includes(seat));
  const successors = wanted.filter(({ id }) => healthy.has(id));
  if (successors.length === 0 || !hasQuorum(staying, healthy)) return wait({ kind: 'unsafe removal' });
  const seat = surplus.find(({ id }) => id !== memberId);
  if (seat === undefined) return { kind: 'want voters', voters: successors };
  return canSpare(seat, facts) ? { kind: 'remove', seat } : wait({ kind: 'unsafe removal' });
}

function canSpare(seat: Seat, { memberId, seats, healthy }: LeadingFacts): boolean {
  const remaining = seats.filter((each) => !each.isLearner && each !== seat);
  return seat.id !== memberId && hasQuorum(remaining, healthy);
}

function hasQuorum(voters: readonly Seat[], healthy: ReadonlySet<bigint>): boolean {
  return voters.filter(({ id }) => healthy.has(id)).length >= quorum(voters.length);
}
