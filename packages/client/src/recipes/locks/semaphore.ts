import { checkOptions, POSITIVE, required } from '../../arguments.js';
import type { Namespace } from '../../kv/namespace.js';
import { checkNamed } from '../base/named.js';
import { ALL_LOCKS, Candidates } from '../sessions/candidates.js';
import { ACQUIRE_OPTIONS, type AcquireOptions, acquireInOrder } from '../sessions/queued-key.js';
import { permitsValue, waitUntilAmongOldest } from '../sessions/wait-strategy.js';
import { Lock } from './lock.js';

/** Options of {@link semaphore}. */
export type SemaphoreOptions = AcquireOptions & {
  /** Maximum number of holders. If clients differ, the smallest number of those that hold or wait applies. */
  readonly permits: number;
};

/**
 * Acquires one of several permits, in the order of the requests. There can be several holders, so fencing tokens do not
 * order them; `guard` and `signal` are those of a lock.
 *
 * @throws EtcdError like {@link lock}
 */
export async function semaphore(client: Namespace, name: string, options: SemaphoreOptions): Promise<Lock> {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[3]);
  checkOptions<SemaphoreOptions>(options, { ...ACQUIRE_OPTIONS, permits: required(POSITIVE) });
  const { permits, ...acquire } = options;
  return new Lock(
    await acquireInOrder(
      client,
      {
        name,
        value: permitsValue(permits),
        blockers: new Candidates(client, name, ALL_LOCKS),
        strategy: waitUntilAmongOldest(permits),
      },
      acquire,
    ),
  );
}
