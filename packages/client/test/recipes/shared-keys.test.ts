import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { barrier, lock, openSession, rateLimiter } from '../../src/recipes/index.js';
import { TroubledCluster, troubles } from './troubles.js';

/** A process starts, and stops after a time, wherever it is then. */
const processes = fc.array(fc.record({ atMs: fc.nat(5_000), forMs: fc.nat(8_000) }), { minLength: 1, maxLength: 4 });

it('a rate limiter gives at most its limit for each window, and works again after any faults', async () => {
  await fc.assert(
    fc.property(processes, troubles, fc.nat(10_000), fc.nat(), async (callers, planned, invalidAtMs, seed) => {
      const cluster = await TroubledCluster.start(seed);
      const rate = { limit: 3, per: '1s' } as const;
      const times: number[] = [];
      const call = async ({ atMs, forMs }: (typeof callers)[0]): Promise<void> => {
        await cluster.sleep(atMs);
        const client = cluster.as('app');
        cluster.clock.after(forMs, () => void client.close());
        for (const limiter = rateLimiter(client, 'mails', rate); ; times.push(cluster.clock.monotonic())) {
          await limiter.take();
        }
      };
      const root = cluster.as('root');
      const spoil = cluster.sleep(invalidAtMs).then(() => root.put('mails', 'many'));
      await cluster.run([...callers.map(call), spoil], planned);
      // Any second touches at most two windows.
      expect(times.filter((time, at) => at >= 6 && time - times[at - 6]! < 1_000)).toEqual([]);
      await root.delete('mails');
      await cluster.until(rateLimiter(cluster.as('app'), 'mails', rate).take({ wait: 0 }));
      await cluster.close();
    }),
    { numRuns: 15 },
  );
});

it('a barrier is closed for as long as the lease of a caller whose hold has succeeded', async () => {
  await fc.assert(
    fc.property(processes, troubles, fc.nat(), async (holders, planned, seed) => {
      const cluster = await TroubledCluster.start(seed);
      const root = cluster.as('root');
      const hold = async ({ atMs, forMs }: (typeof holders)[0]): Promise<void> => {
        await cluster.sleep(atMs);
        const client = cluster.as('app');
        cluster.clock.after(forMs, () => void client.close());
        const { lease, signal } = await openSession(client, { ttl: '2s' });
        await barrier(client, 'gate').hold({ lease });
        for (; !signal.aborted; await cluster.sleep(500)) {
          const kv = await root.get('gate');
          if (!signal.aborted) expect(kv?.lease).toBe(lease.id);
        }
      };
      await cluster.run(holders.map(hold), planned);
      await cluster.until(barrier(cluster.as('app'), 'gate').wait());
      await cluster.close();
    }),
    { numRuns: 15 },
  );
});

it('a lock that fails for a permission after a lost response leaves no key in its session', async () => {
  const cluster = await TroubledCluster.start(1);
  const [root, app] = [cluster.as('root'), cluster.as('app')];
  const session = await openSession(app);
  cluster.etcd.faults.loseAnswers(1, { method: 'Txn' });
  const failed = lock(app, 'a', { session }).catch(({ code }) => code);
  await cluster.run([failed], [{ what: 'revoke', atMs: 0, forMs: 5_000 }]);
  expect(await failed).toBe('PERMISSION_DENIED');
  await cluster.until(lock(root, 'a', { wait: '1m' }));
  await cluster.close();
});
