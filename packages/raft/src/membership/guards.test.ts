import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { riskOfAdding, riskOfPromoting, riskOfRemoving } from './guards.js';

const votersOf = (areUp: readonly boolean[]) =>
  areUp.map((isUp, i) => ({ id: BigInt(i + 1), isStarted: isUp, isConnected: isUp, isHealthy: isUp }));
const hasMajority = (areUp: readonly boolean[]): boolean => 2 * areUp.filter(Boolean).length > areUp.length;

it('a change has no risk exactly if the voters that are up are a majority afterwards', async () => {
  await fc.assert(
    fc.property(fc.array(fc.boolean(), { minLength: 1, maxLength: 7 }), fc.nat(), (areUp, drawn) => {
      const [voters, at] = [votersOf(areUp), drawn % areUp.length];
      expect(riskOfAdding(voters) === undefined).toBe(hasMajority([...areUp, false]));
      expect(riskOfPromoting(voters) === undefined).toBe(hasMajority([...areUp, true]));
      expect(riskOfRemoving(voters, BigInt(at + 1)) === undefined).toBe(hasMajority(areUp.filter((_, i) => i !== at)));
      expect(riskOfRemoving(voters, 99n)).toBeUndefined();
    }),
  );
});
