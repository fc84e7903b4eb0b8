import type { Clock } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TimeSlicer } from '../../time-slicer.js';
import { PendingCommit } from '../commits/pending-commit.js';
import { allocateCommit, encodeCommit, type RowWrite, writesIn } from './commit.js';
import { frameAt } from './frame.js';

const checksum = (bytes: Uint8Array): number => bytes.reduce((sum, byte) => (sum * 31 + byte) >>> 0, 7);
/** Each time slice is over at once. */
let nowMs = 0;
let pauses = 0;
const clock: Clock = {
  now: () => nowMs,
  every: () => {
    throw new Error('not used');
  },
  monotonic: () => (nowMs += 10),
  after: (_: number, run: () => void) => {
    pauses++;
    queueMicrotask(run);
    return { cancel: () => {} };
  },
};

const writes = fc.array(
  fc.record({
    table: fc.constantFrom('a', 'lease', 't'.repeat(40)),
    key: fc.oneof(
      fc.constantFrom('x', 'y'),
      fc.nat(300).map((length) => '\xff'.repeat(length)),
    ),
    value: fc.option(fc.uint8Array({ maxLength: 200 })),
  }),
  { maxLength: 400 },
);

describe('a commit', () => {
  it('has the last write of each row, and is encoded in time slices into the size that was known before', async () => {
    await fc.assert(
      fc.property(writes, async (list) => {
        const pending = new PendingCommit();
        const last = new Map<string, RowWrite>();
        for (const write of list) {
          pending.set(write.table, write.key, write.value);
          last.set(`${write.table} ${write.key}`, write);
        }
        pauses = 0;
        const { bytes, encode } = allocateCommit(42, pending.writes(), pending.writesBytes, checksum);
        await encode(new TimeSlicer(clock));
        expect(pauses).toBe(Math.floor(last.size / 64));
        expect(bytes).toEqual(encodeCommit(42, pending.writes(), checksum));
        const frame = frameAt(bytes, 0, checksum)!;
        expect(frame.end).toBe(bytes.length);
        const byName = ({ table, key }: RowWrite): string => `${table} ${key}`;
        const sorted = (rows: Iterable<RowWrite>): RowWrite[] =>
          [...rows].sort((a, b) => (byName(a) < byName(b) ? -1 : 1));
        expect(sorted(writesIn(bytes, frame))).toEqual(sorted(last.values()));
      }),
    );
  });
});
