import type { rpc } from '@kontiki/proto';
import type { ClientLimit } from '../config/client-limits.js';
import type { Node } from '../consensus/node.js';

/** The value of a limit that does not exist. */
const NO_LIMIT = -1;

type CountedNode = Pick<Node, 'database' | 'leases' | 'membership' | 'raft' | 'store'>;

/**
 * The limits that clients can reach, for `Status`, and how much of each is in use. Those of a single request or connection
 * have no usage.
 */
export function limitUsage(limits: readonly ClientLimit[], node: CountedNode, openCalls: () => number): rpc.Limit[] {
  const used: Readonly<Record<string, () => number>> = {
    'quota-backend-bytes': () => node.database.sizeBytes(),
    'max-learners': () => node.membership.list().filter(({ isLearner }) => isLearner).length,
    'open-calls': openCalls,
    'unapplied-entries': () => {
      const { commit, applied } = node.raft();
      return commit - applied;
    },
    leases: () => node.leases.size,
    watchers: () => node.store.watchStatus.watchers,
  };
  return limits.map(({ name, value = NO_LIMIT }) => ({ name, value, used: used[name]?.() ?? 0 }));
}
