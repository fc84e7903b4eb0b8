import { decodeMemberChange, type Member, type Membership, NO_DOWNGRADE } from '@kontiki/cluster';
import type { membership } from '@kontiki/proto';
import type { MembershipChange } from '@kontiki/raft';
import type { Reply } from '@kontiki/rules';
import { revisionHeader } from '@kontiki/rules/internal';
import { type Condition, ServerError } from '../errors.js';
import type { State } from './state.js';

/** Stores the name and client URLs that a started member has published, and the identity of the cluster. */
export function applyPublish(request: membership.ClusterMemberAttrSetRequest, state: State): Reply {
  const { name = '', clientUrls = [] } = request.memberAttributes ?? {};
  const isFirst = state.membership.isUnused;
  state.membership.setAttributes(request.memberID, name, clientUrls);
  // Members of every version must be able to tell afterwards that a later candidate is not the first.
  const candidate = isFirst && !state.membership.isUnused ? request.candidateIdentity : undefined;
  const identity = request.clusterIdentity ?? state.membership.identity ?? candidate;
  if (identity !== undefined) state.membership.setIdentity(identity);
  return { header: revisionHeader(state.store.revision) };
}

export function applyClusterVersion(request: membership.ClusterVersionSetRequest, state: State): Reply {
  state.membership.setClusterVersion(request.ver);
  return { header: revisionHeader(state.store.revision) };
}

/** Enables or cancels a downgrade. */
export function applyDowngrade({ enabled, ver }: membership.DowngradeInfoSetRequest, state: State): Reply {
  state.membership.setDowngrade(enabled ? { enabled, targetVersion: ver } : NO_DOWNGRADE);
  return { header: revisionHeader(state.store.revision) };
}

/** The membership after a change. */
export interface MembersReply extends Reply {
  readonly members: readonly Member[];
}

/** Returns the error for a committed change that is not allowed, or `undefined`. The same on every member. */
export function rejectionOf(change: MembershipChange, membership: Membership): Condition | undefined {
  const decoded = decodeMemberChange(change);
  // A change that leaves a joint configuration concerns only raft.
  return decoded === undefined ? undefined : membership.rejectionOf(decoded);
}

/**
 * Applies a committed membership change.
 * @param effective  whether raft has applied it to its configuration
 * @throws ServerError if the change is not allowed
 */
export function applyMemberChange(change: MembershipChange, effective: boolean, state: State): MembersReply {
  const { membership } = state;
  const decoded = decodeMemberChange(change);
  if (decoded !== undefined) {
    const rejection = membership.rejectionOf(decoded);
    if (rejection !== undefined) throw new ServerError(rejection);
    // The only allowed change that raft does not make is the removal of the last voter.
    if (!effective) throw new ServerError('MemberNotEnoughStarted');
    membership.apply(decoded);
  }
  return { header: revisionHeader(state.store.revision), members: membership.list() };
}
