import { CORRUPT, NOSPACE } from '@kontiki/cluster';
import { single } from '@kontiki/mvcc';
import type { Node } from '../consensus/node.js';
import { toRpcError } from '../rpc/errors.js';
import type { HealthProbe } from './health.js';

/** Checks the health of a member by reading one key, as a client would. */
export function createHealthProbe(node: Node): HealthProbe {
  const readOne = async (): Promise<void> => {
    // From the index alone: a liveness probe must not depend on the disk.
    node.store.range(single('\0'), { countOnly: true });
  };
  return {
    serializableRead: () => toClientError(readOne),
    linearizableRead: () =>
      toClientError(async () => {
        // A member in trouble may not apply anything, and must still say why.
        await (node.trouble.any ? node.promptReadBarrier() : node.readBarrier());
        await readOne();
      }),
    alarms: () => [
      ...(node.alarms.has(NOSPACE) ? (['NOSPACE'] as const) : []),
      ...(node.alarms.has(CORRUPT) ? (['CORRUPT'] as const) : []),
    ],
    trouble: (kind) => node.trouble.reasonOf(kind),
    hasLeader: () => node.hasLeader,
    isLearner: () => !node.servesClients,
  };
}

/** Converts errors to those that a client of the same read would get. */
async function toClientError(read: () => Promise<void>): Promise<void> {
  try {
    await read();
  } catch (error) {
    throw toRpcError(error);
  }
}
