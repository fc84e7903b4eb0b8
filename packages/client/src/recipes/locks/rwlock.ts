import type { Namespace } from '../../kv/namespace.js';
import { checkNamed } from '../base/named.js';
import { ALL_LOCKS, Candidates } from '../sessions/candidates.js';
import { type AcquireOptions, acquireInOrder } from '../sessions/queued-key.js';
import { Lock } from './lock.js';

/**
 * Acquires a shared lock: several readers can hold it while no writer does. Readers that arrive after a waiting writer
 * queue behind it. The fencing token of a reader orders it only relative to writers.
 *
 * @throws EtcdError like {@link lock}
 */
export async function readLock(client: Namespace, name: string, options: AcquireOptions = {}): Promise<Lock> {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[3]);
  return new Lock(
    await acquireInOrder(
      client,
      { name: `${name}/read`, blockers: new Candidates(client, name, ['', 'write/']) },
      options,
    ),
  );
}

/** Acquires the same lock exclusively, after all earlier readers and writers. @throws EtcdError like {@link lock} */
export async function writeLock(client: Namespace, name: string, options: AcquireOptions = {}): Promise<Lock> {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[3]);
  return new Lock(
    await acquireInOrder(client, { name: `${name}/write`, blockers: new Candidates(client, name, ALL_LOCKS) }, options),
  );
}
