import { CALLBACK, check } from '../../arguments.js';
import type { Namespace } from '../../kv/namespace.js';
import { checkNamed } from '../base/named.js';
import { ALL_LOCKS, Candidates } from '../sessions/candidates.js';
import { HeldKey } from '../sessions/held-key.js';
import { type AcquireOptions, acquireInOrder } from '../sessions/queued-key.js';
import { permitsValue } from '../sessions/wait-strategy.js';

/** An acquired lock. */
export class Lock extends HeldKey {
  /**
   * Releases the lock. Never throws, and takes at most 3 s: without a server, the lock ends with its lease. Idempotent.
   */
  release(): Promise<void> {
    return this.queuedKey.release();
  }
}

/**
 * Acquires a lock. Waiters get it in the order of their requests, including those that use etcd's client or `etcdctl
 * lock`. Other keys below the name are ignored; etcd's client waits until they are deleted, too.
 *
 * @example
 * await using held = await lock(client, 'jobs/nightly', { wait: '30s' });
 * await work({ signal: held.signal, fence: held.fencingToken });
 * @throws EtcdError `DEADLINE_EXCEEDED` if it was not acquired within `wait`, `LEASE_LOST` if the session ended
 */
export async function lock(client: Namespace, name: string, options: AcquireOptions = {}): Promise<Lock> {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[3]);
  const blockers = new Candidates(client, name, ALL_LOCKS);
  // The value makes a semaphore of this name wait.
  return new Lock(await acquireInOrder(client, { name, value: permitsValue(1), blockers }, options));
}

/**
 * Calls a function while holding a lock.
 *
 * @returns the result of `body`
 * @throws the error of `body`; `LEASE_LOST` if the lock was lost before `body` ended
 */
export async function withLock<T>(
  client: Namespace,
  name: string,
  body: (held: Lock) => T | PromiseLike<T>,
  options?: AcquireOptions,
): Promise<T> {
  check('body', body, CALLBACK);
  await using held = await lock(client, name, options);
  const result = await body(held);
  const loss = await held.queuedKey.verify();
  if (loss !== undefined) throw loss;
  return result;
}
