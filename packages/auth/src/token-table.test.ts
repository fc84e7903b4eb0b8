import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TokenTable } from './token-table.js';

const step = fc.record({
  passedMs: fc.constantFrom(0, 1, 40, 99, 100),
  what: fc.constantFrom('add' as const, 'use' as const, 'use' as const, 'withdraw' as const),
  digest: fc.constantFrom('1', '2', '3', '4'),
  user: fc.constantFrom('ann', 'bob'),
});

it('a token expires after its last use, at its maximum age, when revoked, and beyond the limit', () =>
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
      const table = new TokenTable({ ttlMs: 100, maxAgeMs: 250, maxTokens: 3 });
      // In order of last use.
      let naive: { digest: string; user: string; issued: number; used: number }[] = [];
      let now = 0;
      for (const { passedMs, what, digest, user } of steps) {
        now += passedMs;
        naive = naive.filter(({ issued, used }) => now - used < 100 && now - issued < 250);
        const mine = naive.find((one) => one.digest === digest);
        if (what === 'withdraw') {
          table.withdraw(user);
          naive = naive.filter((one) => one.user !== user);
          continue;
        }
        if (what === 'use') expect(table.use(digest, now)).toBe(mine?.user);
        else table.add(digest, user, now);
        if (what === 'use' && mine === undefined) continue;
        naive = naive.filter((one) => one !== mine);
        naive.push(what === 'add' ? { digest, user, issued: now, used: now } : { ...mine!, used: now });
        // Expired tokens may still count towards the limit.
        if (naive.length > 3) naive.shift();
      }
    }),
    { numRuns: 1000 },
  ));
