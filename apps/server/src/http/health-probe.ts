import { CORRUPT, NOSPACE } from '@kontiki/cluster';
import { single } from '@kontiki/mvcc';
import type { Parts } from '../member-parts.js';
import { toRpcError } from '../rpc/calls/errors.js';
import type { HealthProbe } from './health.js';

/** Attempts of a second each: as long as etcd lets a read wait for a stalled disk by default. */
const STALL_ATTEMPTS = 7;

/** Checks the health of a member by reading one key, as a client would. */
export function createHealthProbe(
  member: Parts<'memory' | 'consensus' | 'store' | 'alarms' | 'trouble' | 'autopilot'>,
): Omit<HealthProbe, 'gateRefusal'> {
  const { consensus, autopilot } = member;
  const readOne = async (): Promise<void> => {
    // Loading a snapshot can take longer than a liveness probe waits.
    if (member.store.paused !== undefined) return;
    // From the index alone: a liveness probe must not depend on the disk.
    member.store.range(single('\0'), { countOnly: true });
  };
  // A member in trouble may not apply anything, and must still say why: at once if clients should avoid it.
  const readInTrouble = (attempts: number): Promise<void> =>
    consensus.promptReadBarrier().catch((error: unknown) => {
      if (attempts === 1 || autopilot.reasonsToAvoid.length > 0) throw error;
      return readInTrouble(attempts - 1);
    });
  return {
    serializableRead: () => toClientError(readOne),
    linearizableRead: () =>
      toClientError(async () => {
        await (member.trouble.any ? readInTrouble(STALL_ATTEMPTS) : consensus.readBarrier());
        await readOne();
      }),
    alarms: () => [
      ...(member.alarms.has(NOSPACE) ? (['NOSPACE'] as const) : []),
      ...(member.alarms.has(CORRUPT) ? (['CORRUPT'] as const) : []),
    ],
    trouble: (kind) =>
      kind === 'files_lost' || autopilot.reasonsToAvoid.includes(kind) ? member.trouble.reasonOf(kind) : undefined,
    isMemoryExhausted: () => member.memory?.state === 'exhausted',
    hasLeader: () => consensus.hasLeader,
    isLearner: () => !consensus.servesClients,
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
