/*
 * The random identity of a cluster, and how a member that lacks it gets it.
 * See docs/decisions/README.md#cluster-identity.
 */
import type { Random } from '@kontiki/std';

/** The origin of a cluster that started without data. */
export const EMPTY_ORIGIN = 'empty';
/** The origin of a member that has joined later, or whose cluster another program has bootstrapped. */
export const UNKNOWN_ORIGIN = 'unknown';

/** Whether a member with this origin was restored from a snapshot. */
export function isRestoredOrigin(origin: string | undefined): boolean {
  return origin !== undefined && origin !== EMPTY_ORIGIN && origin !== UNKNOWN_ORIGIN;
}

export function createIdentity(origin: string, random: Random): string {
  return `${origin}-${random.bits64().toString(16).padStart(16, '0')}`;
}

export function originOfIdentity(identity: string): string {
  return identity.slice(0, identity.indexOf('-'));
}

/** What a member tells a peer that has no identity. */
export interface IdentityReport {
  readonly identity: string | undefined;
  readonly memberId: bigint;
  readonly leader: bigint;
  readonly term: number;
  readonly applied: number;
}

/**
 * Decides which identity a member without one proposes.
 * @param own  taken after a read barrier
 * @param peers  by the id of each other member; `undefined` if it has not responded
 * @param candidate  for a cluster that has none
 * @returns `undefined` if the member must ask again later
 */
export function identityToPropose(
  own: IdentityReport,
  peers: ReadonlyMap<bigint, IdentityReport | undefined>,
  candidate: string,
): string | undefined {
  const isCurrent = (id: bigint): boolean => {
    const peer = peers.get(id);
    return peer?.memberId === id && peer.leader === own.leader && peer.term === own.term && peer.applied >= own.applied;
  };
  if (own.leader !== own.memberId) return isCurrent(own.leader) ? peers.get(own.leader)?.identity : undefined;
  if (![...peers.keys()].every(isCurrent)) return undefined;
  const [identity = candidate, ...others] = new Set([...peers.values()].flatMap((peer) => peer?.identity ?? []));
  return others.length === 0 ? identity : undefined;
}
