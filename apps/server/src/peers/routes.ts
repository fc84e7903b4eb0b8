import { type HttpHandler, type Routes, textResponse } from '@kontiki/daemon/http';
import type { Lifetime } from '@kontiki/daemon/tls';
import { CallAuthorization } from '../admission/authorization.js';
import { downgradeHandler } from '../http/version.js';
import type { Parts } from '../member-parts.js';
import { CORRUPT_PATH, corruptionReportHandler } from './corruption-report.js';
import { hashKvHandler } from './hashkv.js';
import { IDENTITY_PATH, identityHandler } from './identity.js';
import { LEASE_BATCH_PATH, leaseBatchHandler } from './lease-batch.js';
import { leaseHandlers } from './lease-requests.js';
import { MAJORITY_PATH, majorityHandler } from './majority.js';
import { membersHandler } from './members.js';
import { PROMOTE_PATH, promoteHandler } from './promote.js';
import { rebuildHandlers } from './rebuild-requests.js';
import { RESTORED_ALONE_PATH, restoredAloneHandler } from './restored-alone.js';
import { memberStatusOf, STATUS_PATH, statusHandler } from './status.js';

/** What other members request of this one beside raft messages and `/version`. */
export function peerApiRoutes(
  member: Parts<
    | 'consensus'
    | 'store'
    | 'membership'
    | 'database'
    | 'trouble'
    | 'quota'
    | 'clusterTrouble'
    | 'candidacies'
    | 'rejoinReadiness'
    | 'renewals'
    | 'members'
    | 'leases'
    | 'auth'
    | 'users'
    | 'peerGuard'
  >,
  { compactHashCheck }: { readonly compactHashCheck: boolean },
  lifetimes?: () => readonly Lifetime[],
): Routes {
  const { consensus, membership } = member;
  const { clusterId, memberId } = consensus;
  const authorize = async (token: string | undefined): Promise<void> => {
    await consensus.readBarrier();
    await new CallAuthorization(member, { metadata: () => token, identity: undefined }).admit(
      'root',
      undefined as never,
    );
  };
  const members = membersHandler({ clusterId, membership });
  // Another new member would take the incomplete list of a joining one for that of the cluster.
  const isJoining = (): boolean => membership.member(memberId) === undefined && !membership.isRemoved(memberId);
  return new Map<string, HttpHandler>([
    ['/members', (request) => (isJoining() ? textResponse(503, 'this member is still joining') : members(request))],
    [STATUS_PATH, statusHandler(clusterId, () => memberStatusOf(member, lifetimes?.()))],
    [IDENTITY_PATH, identityHandler(member)],
    [MAJORITY_PATH, majorityHandler(clusterId, (id) => member.clusterTrouble.reachesMajorityWithout(id))],
    [RESTORED_ALONE_PATH, restoredAloneHandler(member)],
    ['/downgrade/enabled', downgradeHandler({ clusterId, membership, readBarrier: () => consensus.readBarrier() })],
    [PROMOTE_PATH, promoteHandler({ clusterId, authorize, promote: (id) => member.members.promoteAsLeader(id) })],
    [
      CORRUPT_PATH,
      corruptionReportHandler({ clusterId, memberId, onContradicted: (at) => member.trouble.onContradicted(at) }),
    ],
    [
      '/members/hashkv',
      hashKvHandler({
        clusterId,
        memberId,
        // A stored hash has the compacted revision of before. A leader that hashes its current history could not compare
        // it, as long as nothing is written after a compaction of the current revision.
        hash: (revision) => member.store.hash(revision, { ignoreStored: !compactHashCheck }),
        revision: () => consensus.revision(),
      }),
    ],
    [LEASE_BATCH_PATH, leaseBatchHandler((...batch) => member.renewals.renewBatchAsLeader(...batch))],
    ...rebuildHandlers({ clusterId, membership, rejoinReadiness: member.rejoinReadiness }),
    ...leaseHandlers({
      renew: (id, signal) => member.renewals.renewAsLeader(id, signal),
      async timeToLive(id, keys) {
        const lease = await member.renewals.timeToLiveAsLeader(id, keys);
        return lease && { TTL: lease.ttlSeconds, grantedTTL: lease.grantedSeconds, keys: lease.keys };
      },
    }),
  ]);
}
