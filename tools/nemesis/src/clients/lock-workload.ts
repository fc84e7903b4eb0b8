import { setTimeout as sleep } from 'node:timers/promises';
import { type Duration, type DurationWithUnit, isEtcdError, type Lease } from '@kontiki/client';
import {
  election,
  type HeldKey,
  type Leadership,
  lock,
  openSession,
  type Session,
  semaphore,
} from '@kontiki/client/recipes';
import type { LockQueue } from '../locks/check-holds.js';
import { recordOf } from './check-locks.js';
import type { Job } from './job.js';

/** Short, so that leases expire during many faults. */
const TTL: DurationWithUnit = '2s';
const WAIT: Duration = '3s';

const LOCK: LockQueue = { name: 'lock', permits: 1 };
const SEMAPHORE: LockQueue = { name: 'semaphore', permits: 2 };
const ELECTION: LockQueue = { name: 'election', permits: 1 };

/** Acquires locks, permits and leaderships, one after the other, each with its own lease or all with one session. */
export async function lockWorkload(job: Job): Promise<void> {
  const { client, random, record, running } = job;
  let session: Session | undefined;
  while (running()) {
    try {
      if (session?.signal.aborted !== false) session = await openSession(client, { ttl: TTL });
      const by = random.int(2) === 0 ? { session } : { ttl: TTL };
      const options = { ...by, wait: WAIT } as const;
      const percent = random.int(3);
      if (percent === 0) await hold(job, LOCK, await lock(client, LOCK.name, options));
      else if (percent === 1)
        await hold(job, SEMAPHORE, await semaphore(client, SEMAPHORE.name, { ...options, permits: 2 }));
      else await lead(job, options);
    } catch (error) {
      record.fail('take turns', error);
    }
    await sleep(random.int(100));
  }
  await session?.close();
}

/** Leases with one key each, kept alive or not, until they are revoked or lost. */
export async function lease(job: Job): Promise<void> {
  const { client, random, record, running, unique } = job;
  while (running()) {
    try {
      const lease = await client.lease({ ttl: TTL, keepAlive: random.int(3) > 0 });
      const key = `lease/${unique()}`;
      const { revision } = await client.put(key, job.name, { lease });
      await recordHold(job, { key, revision, signal: lease.signal }, () => untilAborted(lease, random.int(4_000)));
      if (random.int(2) === 0) await lease[Symbol.asyncDispose]();
      else await lease.revoke();
    } catch (error) {
      record.fail('lease', error);
    }
    await sleep(random.int(300));
  }
}

async function lead(job: Job, options: Parameters<typeof lock>[2]): Promise<void> {
  const { client, random, record } = job;
  const term = job.unique();
  const leadership = await election(client, ELECTION.name).campaign(`${term}-0`, options);
  let proclaimed = 0;
  await hold(job, ELECTION, leadership, async () => {
    if (random.int(2) === 0) return;
    proclaimed += 1;
    const value = `${term}-${proclaimed}`;
    await leadership.proclaim(value).then(
      () => record.proclamations.push({ key: leadership.key, value }),
      (error: unknown) => record.fail('proclaim', error),
    );
  });
}

/** Writes on condition that the lock is held, as long as it is, then releases it. */
async function hold(
  job: Job,
  queue: LockQueue,
  held: HeldKey | Leadership,
  afterWrite = async (): Promise<void> => {},
): Promise<void> {
  const { client, random, record } = job;
  const { key, fencingToken: revision, signal } = held;
  await recordHold(job, { key, revision, signal, queue }, async () => {
    for (let n = random.int(4); n > 0 && !signal.aborted; n--) {
      const value = `${revision}-${job.unique()}`;
      await record.write('guarded write', { kind: 'put', key: recordOf(queue.name), value, lease: 0n }, async () => {
        const done = await client
          .txn()
          .if(() => [held.guard])
          .then((t) => [t.put(recordOf(queue.name), value)])
          .commit();
        return done.succeeded ? done : undefined;
      });
      await afterWrite();
      await sleep(random.int(random.int(5) === 0 ? 2_000 : 100));
    }
  });
  await held[Symbol.asyncDispose]();
}

/** Records the time during which it could rely on a key. */
async function recordHold(
  { name: by, record }: Job,
  { signal, ...what }: { key: string; revision: number; queue?: LockQueue; signal: AbortSignal },
  work: () => Promise<void>,
): Promise<void> {
  const fromMs = performance.now();
  let toMs = signal.aborted ? fromMs : Number.POSITIVE_INFINITY;
  const lost = (): void => {
    toMs = performance.now();
  };
  signal.addEventListener('abort', lost);
  await work().finally(() => {
    signal.removeEventListener('abort', lost);
    record.holds.push({ by, ...what, fromMs, toMs: Math.min(toMs, performance.now()) });
  });
  if (signal.aborted && !isEtcdError(signal.reason, 'LEASE_LOST')) record.fail('signal', signal.reason);
}

async function untilAborted({ signal }: Lease, ms: number): Promise<void> {
  for (const endMs = performance.now() + ms; performance.now() < endMs && !signal.aborted;) await sleep(20);
}
