import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isEtcdError, json } from '../../src/index.js';
import { openSession, queue } from '../../src/recipes/index.js';
import { TroubledCluster, troubles } from './troubles.js';

const worker = fc.record({
  workMs: fc.nat(3_000),
  /** Number of items after which the consumer fails, between taking an item and finishing it. */
  failsAt: fc.integer({ min: 2, max: 6 }),
  /** Its session is replaced, or its process stops. */
  failure: fc.constantFrom('revoked', 'stopped'),
});

it('every valid item is done once, and done tells the truth, whatever fails', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.constantFrom(true, true, true, false), { minLength: 1, maxLength: 12 }),
      fc.array(worker, { minLength: 1, maxLength: 4 }),
      troubles,
      fc.nat(),
      async (validity, workers, planned, seed) => {
        const cluster = await TroubledCluster.start(seed);
        const root = cluster.as('root');
        for (const [n, isValid] of validity.entries()) await queue(root, 'jobs').put(isValid ? `${n}` : '{');

        /** By fencing token. */
        const outcomes = new Map<number, string>();
        const work = async ({ workMs, failsAt, failure }: (typeof workers)[0]): Promise<void> => {
          const client = cluster.as('app');
          const jobs = queue(client, 'jobs', json<number>());
          let session = await openSession(client, { ttl: '5s' });
          for (let taken = 1; ; taken++) {
            await using job = await jobs.take({ session, wait: '20s' });
            // No other consumer had it at the same time.
            expect(outcomes.has(job.fencingToken)).toBe(false);
            outcomes.set(job.fencingToken, 'taken');
            await cluster.sleep(workMs);
            if (taken % failsAt === 0) {
              if (failure === 'stopped') return await client.close();
              await client.leases.revoke(session.lease.id);
              session = await openSession(client, { ttl: '5s' });
            }
            const outcome = await job.done([client.op.put(`done/${job.value}`, `${job.fencingToken}`)]).then(
              () => 'done',
              (error: unknown) => (isEtcdError(error) ? error.code : Promise.reject(error)),
            );
            outcomes.set(job.fencingToken, outcome);
          }
        };
        await cluster.run(workers.map(work), planned);
        // The sessions of consumers that have given up stay open, and must not keep an item from this one.
        await cluster.run([work({ workMs: 0, failsAt: 100, failure: 'stopped' })], []);

        const { kvs } = await root.list({ prefix: 'done/' }).all();
        expect(kvs.map(({ version }) => version)).toEqual(validity.filter(Boolean).map(() => 1));
        const written = new Set(kvs.map(({ value }) => Number(value)));
        for (const [token, outcome] of outcomes) {
          if (outcome !== 'MAYBE_APPLIED') expect([outcome, written.has(token)]).toEqual([outcome, outcome === 'done']);
        }
        expect(await queue(root, 'jobs').size()).toBe(validity.length - written.size);
        await cluster.close();
      },
    ),
    { numRuns: 20 },
  );
});
