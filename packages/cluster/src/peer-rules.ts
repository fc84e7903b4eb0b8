/*
 * Decides whether a peer with the same cluster id belongs to the same cluster, and what its existence says about the
 * data of this member. See docs/decisions/README.md#cluster-identity.
 */
import { EMPTY_ORIGIN, isRestoredOrigin, originOfIdentity, UNKNOWN_ORIGIN } from './identity.js';

export const PEER_ROLES = ['leader', 'voter', 'learner'] as const;
export type PeerRole = (typeof PEER_ROLES)[number];

/** What a member says about itself when it contacts a peer. etcd says none of it. */
export interface PeerProfile {
  readonly id: bigint;
  readonly identity?: string | undefined;
  /** Absent while a member that joins has no data. */
  readonly origin?: string | undefined;
  /** The members that were restored together, until this one has applied an entry of a leader and is not alone. */
  readonly cofounders?: readonly bigint[] | undefined;
  readonly role?: PeerRole | undefined;
  readonly revision?: number | undefined;
  readonly keys?: number | undefined;
}

export interface LocalFacts extends PeerProfile {
  readonly hasClientWrite: boolean;
  /** It has bootstrapped its cluster alone and without data, and has never added a member. */
  readonly isLoneFounder: boolean;
  /** It leads as the only voter, and has applied every membership change that a peer could know from it. */
  readonly leadsAlone: boolean;
  /** How its member list has the peer. */
  readonly listsPeerAs: 'voter' | 'learner' | undefined;
}

export type HistoryMismatch = 'identity' | 'origin';

export interface PeerVerdict {
  /** Why no message of the peer may reach raft. Both sides come to the same result. */
  readonly mismatch: HistoryMismatch | undefined;
  /** How this member may have lost data. It refuses clients for `wiped-majority`, and stops for the others. */
  readonly loss: 'wiped-majority' | 'wiped-founder' | 'rolled-back' | undefined;
}

export function judgePeer(own: LocalFacts, peer: PeerProfile): PeerVerdict {
  const mismatch = mismatchOf(own, peer);
  return { mismatch, loss: lossOf(own, peer, mismatch) };
}

/** Whether the cluster cannot be told from one whose majority has lost its disks, and has bootstrapped again. */
export function mayBeWiped({ identity, hasClientWrite }: Pick<LocalFacts, 'identity' | 'hasClientWrite'>): boolean {
  return !hasClientWrite && identity !== undefined && originOfIdentity(identity) === EMPTY_ORIGIN;
}

/** Whether a member was restored alone and has begun to serve. The entry that lets it serve gives it its identity. */
export function servesRestoredAlone({ origin, cofounders, identity }: PeerProfile): boolean {
  return isRestoredOrigin(origin) && cofounders?.length === 1 && identity !== undefined;
}

function mismatchOf(a: PeerProfile, b: PeerProfile): HistoryMismatch | undefined {
  if (a.identity !== undefined && b.identity !== undefined) return a.identity === b.identity ? undefined : 'identity';
  const origins = [a.origin, b.origin].filter((origin) => origin !== undefined && origin !== UNKNOWN_ORIGIN);
  return new Set(origins).size > 1 || wasRestoredWithout(a, b) || wasRestoredWithout(b, a) ? 'origin' : undefined;
}

function wasRestoredWithout({ origin, cofounders = [] }: PeerProfile, peer: PeerProfile): boolean {
  if (cofounders.length === 0) return false;
  if (peer.identity === undefined) return peer.origin === UNKNOWN_ORIGIN && cofounders.includes(peer.id);
  // The cluster of a member that was restored alone cannot have got an identity without it.
  return cofounders.length === 1 || originOfIdentity(peer.identity) !== origin;
}

function lossOf(own: LocalFacts, peer: PeerProfile, mismatch: HistoryMismatch | undefined): PeerVerdict['loss'] {
  const votes = peer.role === 'leader' || peer.role === 'voter';
  if (own.isLoneFounder) return peer.role === 'leader' || (votes && !own.hasClientWrite) ? 'wiped-founder' : undefined;
  if (mismatch === 'identity') {
    return mayBeWiped(own) && own.listsPeerAs === 'voter' && (peer.keys ?? 0) > 0 ? 'wiped-majority' : undefined;
  }
  // Only the single voter can have promoted a learner, so it has forgotten that entry.
  const isSameCluster = own.identity !== undefined && own.identity === peer.identity;
  return isSameCluster && own.leadsAlone && own.listsPeerAs === 'learner' && votes ? 'rolled-back' : undefined;
}
