import type { HttpHandler, Routes } from '@kontiki/daemon/http';
import type { Node } from '../consensus/node.js';
import { downgradeHandler } from '../http/version.js';
import { CORRUPT_PATH, corruptionReportHandler } from './corruption-report.js';
import { hashKvHandler } from './hashkv.js';
import { LEASE_BATCH_PATH, leaseBatchHandler } from './lease-batch.js';
import { leaseHandlers } from './lease-requests.js';
import { membersHandler } from './members.js';
import { PROMOTE_PATH, promoteHandler } from './promote.js';
import { rebuildHandlers } from './rebuild-requests.js';
import { memberStatusOf, STATUS_PATH, statusHandler } from './status.js';

/** What other members request of this one beside raft messages and `/version`. */
export function peerApiRoutes(node: Node): Routes {
  const { clusterId, memberId } = node;
  return new Map<string, HttpHandler>([
    ['/members', membersHandler(node)],
    [STATUS_PATH, statusHandler(clusterId, () => memberStatusOf(node))],
    ['/downgrade/enabled', downgradeHandler(node)],
    [PROMOTE_PATH, promoteHandler({ clusterId, promote: (id) => node.members.promoteAsLeader(id) })],
    [CORRUPT_PATH, corruptionReportHandler({ clusterId, memberId, onContradicted: (at) => node.onContradicted(at) })],
    [
      '/members/hashkv',
      hashKvHandler({
        clusterId,
        memberId,
        hash: (revision) => node.store.hash(revision),
        revision: () => node.revision(),
      }),
    ],
    [LEASE_BATCH_PATH, leaseBatchHandler((ids) => node.renewals.renewBatchAsLeader(ids))],
    ...rebuildHandlers({ clusterId, membership: node.membership, rejoinReadiness: node.rejoinReadiness }),
    ...leaseHandlers({
      renew: (id, signal) => node.renewals.renewAsLeader(id, signal),
      async timeToLive(id, keys) {
        const lease = await node.renewals.timeToLiveAsLeader(id, keys);
        return lease && { TTL: lease.ttlSeconds, grantedTTL: lease.grantedSeconds, keys: [...lease.keys] };
      },
    }),
  ]);
}
