import { setTimeout as sleep } from 'node:timers/promises';
import { type Duration, isEtcdError, type Lease } from '@kontiki/client';
import {
  election,
  type HeldKey,
  type Leadership,
  lock,
  openSession,
  type Session,
  semaphore,
} from '@kontiki/client/recipes';
import { recordOf } from './check-locks.js';
import type { LockQueue } from './evidence.js';
import type { Job } from './job.js';

/** Short, so that leases expire during many faults. */
const TTL: Duration = '2s';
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
      const dice = random.int(3);
      if (dice === 0) await hold(job, LOCK, await lock(client, LOCK.name, options));
      else if (dice === 1)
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
  let said = 0;
  await hold(job, ELECTION, leadership, async () => {
    if (random.int(2) === 0) return;
    said += 1;
    const puts = [{ key: leadership.key, value: `${term}-${said}` }];
    const write = { puts, deletes: [], isRepeated: true };
    try {
      await leadership.proclaim(puts[0]!.value);
      record.writes.push({ ...write, outcome: { kind: 'acked' } });
    } catch (error) {
      record.fail('proclaim', error);
      // Proclaims repeatedly until the leadership ends; the outcome of the last proclamation is unknown.
      record.writes.push({ ...write, outcome: { kind: 'unknown' } });
    }
  });
}

/** Writes on condition that the lock is held, as long as it is, then releases it. */
async function hold(
  job: Job,
  line: LockQueue,
  held: HeldKey | Leadership,
  meanwhile = async (): Promise<void> => {},
): Promise<void> {
  const { client, random, record } = job;
  const { key, fencingToken: revision, signal } = held;
  await recordHold(job, { key, revision, signal, line }, async () => {
    for (let n = random.int(4); n > 0 && !signal.aborted; n--) {
      const value = `${revision}-${job.unique()}`;
      await record.write('guarded write', { puts: [{ key: recordOf(line.name), value }], deletes: [] }, async () => {
        const done = await client
          .txn()
          .if(() => [held.isHeld])
          .then((t) => [t.put(recordOf(line.name), value)])
          .commit();
        return done.succeeded ? done : undefined;
      });
      await meanwhile();
      await sleep(random.int(random.int(5) === 0 ? 2_000 : 100));
    }
  });
  await held[Symbol.asyncDispose]();
}

/** Records the time during which it could rely on a key. */
async function recordHold(
  { name: by, record }: Job,
  { signal, ...what }: { key: string; revision: number; line?: LockQueue; signal: AbortSignal },
  meanwhile: () => Promise<void>,
): Promise<void> {
  const fromMs = performance.now();
  let toMs = signal.aborted ? fromMs : Number.POSITIVE_INFINITY;
  const lost = (): void => {
    toMs = performance.now();
  };
  signal.addEventListener('abort', lost);
  await meanwhile().finally(() => {
    signal.removeEventListener('abort', lost);
    record.reliances.push({ by, ...what, fromMs, toMs: Math.min(toMs, performance.now()) });
  });
  if (signal.aborted && !isEtcdError(signal.reason, 'LEASE_LOST')) record.fail('signal', signal.reason);
}

async function untilAborted({ signal }: Lease, ms: number): Promise<void> {
  for (const endMs = performance.now() + ms; performance.now() < endMs && !signal.aborted; ) await sleep(20);
}
