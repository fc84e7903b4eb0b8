import { CORRUPT, NOSPACE } from '@kontiki/cluster';
import { single } from '@kontiki/mvcc';
import type { Parts } from '../member-parts.js';
import { toRpcError } from '../rpc/errors.js';
import type { HealthProbe } from './health.js';

/** Checks the health of a member by reading one key, as a client would. */
export function createHealthProbe(member: Parts<'consensus' | 'store' | 'alarms' | 'trouble'>): HealthProbe {
  const readOne = async (): Promise<void> => {
    // From the index alone: a liveness probe must not depend on the disk.
    member.store.range(single('\0'), { countOnly: true });
  };
  return {
    serializableRead: () => toClientError(readOne),
    linearizableRead: () =>
      toClientError(async () => {
        // A member in trouble may not apply anything, and must still say why.
        await (member.trouble.any ? member.consensus.promptReadBarrier() : member.consensus.readBarrier());
        await readOne();
      }),
    alarms: () => [
      ...(member.alarms.has(NOSPACE) ? (['NOSPACE'] as const) : []),
      ...(member.alarms.has(CORRUPT) ? (['CORRUPT'] as const) : []),
    ],
    trouble: (kind) => member.trouble.reasonOf(kind),
    hasLeader: () => member.consensus.hasLeader,
    isLearner: () => !member.consensus.servesClients,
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
