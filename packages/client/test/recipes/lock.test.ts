import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Lock, lock, openSession } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';
import { TroubledCluster, troubles as troublesWithUsers } from './troubles.js';

/** Faults during the test. */
const trouble = fc.record({
  atMs: fc.nat(40_000),
  what: fc.constantFrom(
    'disconnect',
    'endStreams',
    'loseAnswers',
    'loseRequests',
    'refuse',
    'noLeader',
    'compact',
    'holdUp',
  ),
  forMs: fc.nat(20_000),
});
const contender = fc.record({
  atMs: fc.nat(30_000),
  holdMs: fc.nat(8_000),
  /** Maximum waiting time. */
  patienceMs: fc.option(fc.nat(20_000), { nil: undefined }),
  /** Some share a session. */
  isGuest: fc.boolean(),
});

it('under all faults, there is never more than one holder that can write', async () => {
  await fc.assert(
    fc.property(
      fc.array(contender, { minLength: 2, maxLength: 8 }),
      fc.array(trouble, { maxLength: 5 }),
      fc.nat(),
      async (contenders, troubles, seed) => {
        const at = new TestEnvironment(seed);
        const shared = at.client();
        const session = await openSession(shared, { ttl: '5s' });
        const holders = new Set<Lock>();
        const tokens: number[] = [];
        const written: number[] = [];
        const register = at.client().watch('register', { from: 1, onCompacted: 'resync' });
        const reading = (async () => {
          for await (const event of register) {
            if (event.type === 'put') written.push(Number(event.kv.value));
          }
        })();

        const contend = async ({ atMs, holdMs, patienceMs, isGuest }: (typeof contenders)[0]): Promise<void> => {
          await at.sleep(atMs);
          const own = isGuest ? shared : at.client();
          const options = isGuest ? { session, wait: patienceMs } : { ttl: '5s' as const, wait: patienceMs };
          await using held = await lock(own, 'lock', options);
          expect(held.fencingToken).toBeGreaterThan(tokens.at(-1) ?? 0);
          tokens.push(held.fencingToken);
          const before = [...holders];
          holders.add(held);
          // Time is simulated, so both clients would be notified in the same millisecond.
          await at.sleep(1);
          for (const { signal } of before) expect(signal.aborted).toBe(true);
          for (let left = holdMs; left > 0; left -= 1_000) {
            const { fencingToken, guard } = held;
            const write = own.txn().if(() => [guard]);
            // Some get no response, but are applied.
            void write
              .then((t) => [t.put('register', `${fencingToken}`)])
              .commit()
              .catch(() => undefined);
            await at.sleep(Math.min(left, 1_000));
          }
          holders.delete(held);
        };
        const disturb = async ({ atMs, what, forMs }: (typeof troubles)[0]): Promise<void> => {
          await at.sleep(atMs);
          const { faults } = at.etcd;
          if (what === 'compact') await faults.compact();
          else if (what === 'holdUp') at.delayedCalls.delay(1 + (forMs % 3));
          else faults[what]();
          await at.sleep(forMs);
          if (what === 'noLeader') faults.elect();
          if (what === 'holdUp') await at.delayedCalls.sendDelayed();
        };
        await at.until(Promise.allSettled([...contenders.map(contend), ...troubles.map(disturb)])).then((ends) => {
          for (const end of ends) {
            if (end.status === 'rejected' && end.reason.name !== 'EtcdError') throw end.reason;
          }
        });

        at.etcd.faults.heal();
        // Afterwards the lock can still be acquired.
        await at.until(lock(at.client(), 'lock').then((held) => held.release()));
        expect(written).toEqual(written.toSorted((a, b) => a - b));
        await register.close();
        await reading;
        await at.close();
      },
    ),
    { numRuns: 15 },
  );
});

it('while permissions are revoked and granted, no two holders overlap, and the lock becomes free', () =>
  fc.assert(
    fc.property(
      fc.array(fc.record({ atMs: fc.nat(10_000), holdMs: fc.nat(8_000) }), { minLength: 2, maxLength: 6 }),
      troublesWithUsers,
      fc.nat(),
      async (contenders, planned, seed) => {
        const cluster = await TroubledCluster.start(seed);
        // Not a candidate, and not text.
        await cluster.as('root').put('lock/other', Uint8Array.of(0xff));
        const holders: Lock[] = [];
        const contend = async ({ atMs, holdMs }: (typeof contenders)[0]): Promise<void> => {
          await cluster.sleep(atMs);
          await using held = await lock(cluster.as('app'), 'lock', { ttl: '5s' });
          const before = [...holders];
          holders.push(held);
          await cluster.sleep(1);
          for (const { signal } of before) expect(signal.aborted).toBe(true);
          await cluster.sleep(holdMs);
        };
        await cluster.run(contenders.map(contend), planned);
        await cluster.until(contend({ atMs: 0, holdMs: 0 }));
        await cluster.close();
      },
    ),
    { numRuns: 15 },
  ));
