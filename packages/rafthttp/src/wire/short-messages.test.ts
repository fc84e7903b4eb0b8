import { raft } from '@kontiki/proto';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { message } from '../testing/arbitrary.js';
import { decodeMessage, toWire } from './codec.js';
import { decodeShortMessage, encodeShortMessage } from './short-messages.js';

const SHORT = ['appendReply', 'heartbeat', 'heartbeatReply'];

it('writes the same bytes as the generated code', () => {
  const seen = new Set<string>();
  fc.assert(
    fc.property(message, fc.nat({ max: 9 }), (one, start) => {
      const bytes = encodeShortMessage(one, start);
      if (!SHORT.includes(one.type)) {
        expect(bytes).toBeUndefined();
        return;
      }
      seen.add(one.type);
      expect(Buffer.compare(bytes!.subarray(start), raft.Message.encode(toWire(one)).finish())).toBe(0);
    }),
    { numRuns: 1000 },
  );
  expect([...seen].sort()).toEqual(SHORT);
});

it('reads the same message as the generated code, or returns undefined', () => {
  let count = 0;
  fc.assert(
    fc.property(
      message,
      fc.array(fc.tuple(fc.nat({ max: 80 }), fc.constantFrom(0, 1, 2, 0x62, 0x68, 0x80, 0xff)), { maxLength: 3 }),
      fc.nat({ max: 12 }),
      (one, damage, missing) => {
        const whole = raft.Message.encode(toWire(one)).finish().slice();
        if (SHORT.includes(one.type)) {
          encodeShortMessage(one, 0);
          const read = decodeShortMessage(whole);
          if (read !== undefined) count++;
          expect(read ?? one).toEqual(one);
        }
        for (const [at, byte] of damage) if (at < whole.length) whole[at] = byte;
        const damaged = whole.subarray(0, whole.length - missing);
        const read = decodeShortMessage(damaged);
        if (read !== undefined) expect(read).toEqual(decodeMessage(damaged));
      },
    ),
    { numRuns: 2000 },
  );
  expect(count).toBeGreaterThan(100);
});
