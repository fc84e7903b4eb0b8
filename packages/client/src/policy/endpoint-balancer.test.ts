import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EndpointBalancer } from './endpoint-balancer.js';

const among = (endpoints: readonly string[]): EndpointBalancer<string> => {
  const turns = new EndpointBalancer<string>();
  turns.replace(endpoints);
  return turns;
};

describe('endpoints', () => {
  it('are chosen round-robin', () => {
    const turns = among(['a', 'b', 'c']);
    expect(Array.from({ length: 7 }, () => turns.pick(0)).join('')).toBe('abcabca');
  });

  it('that failed are skipped, longer after each failure, unless all have failed', () => {
    const turns = among(['a', 'b']);
    turns.failed('a', 0);
    expect([turns.pick(1), turns.pick(1), turns.pick(249)]).toEqual(['b', 'b', 'b']);
    expect([turns.pick(250), turns.pick(250)]).toContain('a');
    turns.failed('a', 300);
    turns.failed('b', 400);
    expect(turns.pick(500)).toBe('b');
    turns.succeeded('a');
    expect(turns.pick(500)).toBe('a');
  });

  it('are never chosen during their backoff while another one is available', async () => {
    const event = fc.tuple(fc.constantFrom('failed', 'succeeded', 'picked', 'replaced'), fc.nat(3), fc.nat(400));
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 40 }), (events) => {
        let names = ['a', 'b', 'c', 'd'];
        const turns = among(names);
        /** Reference model: the end of each backoff. */
        const rests = new Map<string, { untilMs: number; failures: number }>();
        let nowMs = 0;
        for (const [what, n, passedMs] of events) {
          nowMs += passedMs;
          const name = names[n % names.length]!;
          if (what === 'failed') {
            const failures = (rests.get(name)?.failures ?? 0) + 1;
            rests.set(name, { failures, untilMs: nowMs + Math.min(10_000, 250 * 2 ** (failures - 1)) });
            turns.failed(name, nowMs);
          } else if (what === 'succeeded') {
            rests.delete(name);
            turns.succeeded(name);
          } else if (what === 'replaced') {
            names = ['a', 'b', 'c', 'd'].slice(0, n + 1);
            for (const known of rests.keys()) if (!names.includes(known)) rests.delete(known);
            turns.replace(names);
          }
          const restsUntil = (each: string): number => rests.get(each)?.untilMs ?? 0;
          const picked = turns.pick(nowMs);
          expect(names).toContain(picked);
          const soonest = Math.min(...names.map(restsUntil));
          if (soonest <= nowMs) expect(restsUntil(picked)).toBeLessThanOrEqual(nowMs);
          else expect(restsUntil(picked)).toBe(soonest);
        }
      }),
    );
  });
});
