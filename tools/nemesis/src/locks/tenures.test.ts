import { describe, expect, it } from 'vitest';
import { checkHolds } from './check-holds.js';
import { Tenures } from './tenures.js';

describe('a lock', () => {
  it('has one holder at a time if it is acquired after the previous holder stopped relying on it', () => {
    const lock = new Tenures('l');
    const a = lock.begin({ holder: 'a', revision: 5, fromMs: 0, untilMs: 2000 });
    lock.goneBefore(6, 2000);
    a.untilMs = 2000;
    lock.end(a, true);
    const b = lock.begin({ holder: 'b', revision: 7, fromMs: 2001, untilMs: 4000 });
    lock.end(b, false);
    expect([checkHolds(lock.holds), lock.count, lock.lost]).toEqual([[], 2, 1]);
  });

  it('has two holders if its key is deleted earlier', () => {
    const lock = new Tenures('l');
    const a = lock.begin({ holder: 'a', revision: 5, fromMs: 0, untilMs: 2000 });
    lock.goneBefore(5, 100);
    lock.goneBefore(6, 1500);
    lock.end(a, true);
    expect(checkHolds(lock.holds)).toEqual([
      { rule: 'held too long', text: 'a with l of 5: gone 500.0 ms before it was given up' },
    ]);
  });

  it('has two holders if another one acquires it, even if a renewal is confirmed later', () => {
    const lock = new Tenures('l');
    const a = lock.begin({ holder: 'a', revision: 5, fromMs: 0, untilMs: 1000 });
    const b = lock.begin({ holder: 'b', revision: 8, fromMs: 1200, untilMs: 3000 });
    a.untilMs = 1450;
    lock.end(a, true);
    lock.end(b, true);
    expect(checkHolds(lock.holds)).toEqual([
      { rule: 'held too long', text: 'a with l of 5: gone 250.0 ms before it was given up' },
      { rule: 'too many at a time', text: 'b with l of 8, beside a with l of 5' },
    ]);
  });
});
