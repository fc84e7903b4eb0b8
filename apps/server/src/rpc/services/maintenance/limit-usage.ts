import type { rpc } from '@kontiki/proto';
import type { ClientLimit } from '../../../config/client-limits.js';
import type { Parts } from '../../../member-parts.js';

/** The value of a limit that does not exist. */
const NO_LIMIT = -1;

type CountedNode = Parts<'consensus' | 'store' | 'leases' | 'membership' | 'database'>;

/**
 * The limits that clients can reach, for `Status`, and how much of each is in use. Those of a single request or connection
 * have no usage.
 */
export function limitUsage(limits: readonly ClientLimit[], member: CountedNode, openCalls: () => number): rpc.Limit[] {
  const used: Readonly<Record<string, () => number>> = {
    'quota-backend-bytes': () => member.database.sizeBytes(),
    'max-learners': () => member.membership.list().filter(({ isLearner }) => isLearner).length,
    'open-calls': openCalls,
    'unapplied-entries': () => {
      const { commit, applied } = member.consensus.raft();
      return commit - applied;
    },
    leases: () => member.leases.size,
    watchers: () => member.store.watchStatus.watchers,
  };
  return limits.map(({ name, value = NO_LIMIT }) => ({ name, value, used: used[name]?.() ?? 0 }));
}
