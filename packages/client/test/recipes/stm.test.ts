import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isEtcdError, json } from '../../src/index.js';
import { type Isolation, stm, type Tx } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';

it('concurrent transactions preserve the total amount of money', async () => {
  const transfer = fc.record({
    from: fc.nat(3),
    to: fc.nat(3),
    amount: fc.nat(50),
    atMs: fc.nat(20),
    thinkMs: fc.nat(10),
  });
  const level = fc.constantFrom<Isolation>('serializable-snapshot', 'serializable', 'repeatable-reads');
  const losses = fc.array(fc.nat(30), { maxLength: 3 });
  await fc.assert(
    fc.property(
      fc.array(transfer, { minLength: 2, maxLength: 12 }),
      level,
      losses,
      fc.nat(),
      async (transfers, isolation, lost, seed) => {
        const at = new TestEnvironment(seed);
        const bank = at.client().namespace('bank/').store({ value: json<number>() });
        for (let account = 0; account < 4; account++) await bank.put(`${account}`, 100);
        const started = transfers.map(async ({ from, to, amount, atMs, thinkMs }) => {
          await at.sleep(atMs);
          const own = at.client().namespace('bank/').store({ value: json<number>() });
          const move = async (tx: Tx<number>): Promise<boolean> => {
            const balance = (await tx.get(`${from}`))!;
            if (balance < amount) return false;
            await at.sleep(thinkMs);
            tx.put(`${from}`, balance - amount);
            tx.put(`${to}`, (await tx.get(`${to}`))! + amount);
            return true;
          };
          return stm(own, move, { isolation }).catch((error: unknown) => {
            if (!isEtcdError(error, 'MAYBE_APPLIED')) throw error;
            return undefined;
          });
        });
        const troubles = lost.map(async (atMs) => {
          await at.sleep(atMs);
          at.etcd.faults.loseAnswers(1, { method: 'Txn' });
        });
        const moved = await at.until(Promise.all(started));
        await at.until(Promise.all(troubles));
        at.etcd.faults.heal();

        const balances = (await bank.list({ prefix: '' }).all()).kvs.map(({ value }) => value);
        expect(balances.reduce((sum, balance) => sum + balance, 0)).toBe(400);
        expect(Math.min(...balances)).toBeGreaterThanOrEqual(0);
        // If all responses arrived, the balances match the transfers.
        if (!moved.includes(undefined)) {
          const expected = [100, 100, 100, 100];
          transfers.forEach(({ from, to, amount }, index) => {
            if (moved[index]) {
              expected[from]! -= amount;
              expected[to]! += amount;
            }
          });
          expect(balances).toEqual(expected);
        }
        await at.close();
      },
    ),
    { numRuns: 15 },
  );
});
