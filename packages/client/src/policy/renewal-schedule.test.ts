import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RenewalSchedule } from './renewal-schedule.js';

const TTL_MS = 9_000;

/** A server's own account of a lease: it counts from when it takes a request. */
interface Granted {
  endsMs: number;
}

/** Renewals on their way there and back, each as long as chance has it. */
interface UnderWay {
  readonly id: number;
  readonly arrivesMs: number;
  readonly returnsMs: number;
}

type Weather = readonly [there: number, back: number, end: 'calm' | 'deaf' | 'cut'];

function live(weathers: readonly Weather[]): { lost: number; stuck: boolean; deluded: boolean } {
  const leases = new RenewalSchedule<number>();
  const server = new Map<number, Granted>();
  let underWay: UnderWay[] = [];
  let nowMs = 0;
  let lost = 0;
  let stuck = false;
  let deluded = false;
  for (let id = 0; id < 3; id++) {
    server.set(id, { endsMs: nowMs + 50 + TTL_MS });
    leases.add(id, TTL_MS, nowMs, id !== 2);
  }
  leases.connected();
  for (const [there, back, end] of weathers) {
    for (const until = nowMs + 1_000; nowMs < until; nowMs += 50) {
      for (const each of underWay) {
        const granted = server.get(each.id)!;
        if (each.arrivesMs === nowMs && granted.endsMs > nowMs) granted.endsMs = nowMs + TTL_MS;
        if (each.returnsMs === nowMs) leases.renewed(each.id, granted.endsMs > nowMs ? TTL_MS : 0);
      }
      underWay = underWay.filter(({ returnsMs }) => returnsMs > nowMs);
      // Somebody asks what is left of each, in whole seconds, and relies on that too.
      for (const [id, { endsMs }] of nowMs % 700 === 0 ? server : []) {
        if (leases.has(id) && endsMs > nowMs) {
          leases.add(id, Math.floor((endsMs - nowMs) / 1_000) * 1_000, nowMs, id !== 2);
        }
      }
      const due = leases.due(nowMs);
      lost += due.lost.length;
      stuck ||= due.isStuck;
      for (const id of due.renew) {
        const arrivesMs = nowMs + there * 50;
        underWay.push({ id, arrivesMs, returnsMs: arrivesMs + back * 50 });
      }
      for (const [id, { endsMs }] of server) deluded ||= leases.has(id) && endsMs <= nowMs;
    }
    if (end !== 'calm') {
      // What was sent may still arrive, but its answer never does.
      underWay = end === 'cut' ? [] : underWay.map((each) => ({ ...each, returnsMs: Number.POSITIVE_INFINITY }));
      leases.disconnected();
      leases.connected();
    }
  }
  return { lost, stuck, deluded };
}

describe('lease renewals', () => {
  const delay = fc.integer({ min: 1, max: 80 });
  const weather = fc.tuple(delay, delay, fc.constantFrom('calm', 'deaf', 'cut'));
  /** It lasts: leases end only when it is bad for long. */
  const climate = fc.array(fc.tuple(weather, fc.integer({ min: 1, max: 12 })), { maxLength: 5 });

  it('never considers a lease valid after the server let it expire', async () => {
    const weathersOf = (spells: readonly (readonly [Weather, number])[]): readonly Weather[] =>
      spells.flatMap(([each, seconds]) => Array.from({ length: seconds }, () => each));
    await fc.assert(
      fc.property(climate, (spells) => !live(weathersOf(spells)).deluded),
      { numRuns: 100 },
    );
  });

  it('keeps leases alive while responses arrive, and lets others expire', () => {
    const calm = Array.from({ length: 60 }, (): Weather => [1, 1, 'calm']);
    expect(live(calm)).toEqual({ lost: 1, stuck: false, deluded: false });
  });

  it('detects a server that hangs', () => {
    expect(live(Array.from({ length: 8 }, (): Weather => [200, 200, 'calm'])).stuck).toBe(true);
  });
});
