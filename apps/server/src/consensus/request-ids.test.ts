import { describe, expect, it } from 'vitest';
import { lowOf, RequestIds } from './request-ids.js';

describe('RequestIds', () => {
  it('never repeats within a process, nor in a later one', () => {
    const seen = new Set<bigint>();
    const first = new RequestIds(0x1234n, 1_700_000_000_000);
    for (let i = 0; i < 1000; i++) seen.add(first.next());
    const restarted = new RequestIds(0x1234n, 1_700_000_000_005);
    for (let i = 0; i < 1000; i++) seen.add(restarted.next());
    expect(seen.size).toBe(2000);
  });

  it('differs between members at the same moment', () => {
    expect(new RequestIds(1n, 5).next()).not.toBe(new RequestIds(2n, 5).next());
  });

  it('are recognized by the member that generated them', () => {
    const ids = new RequestIds(0x9abc_def0_1234n, 1_700_000_000_000);
    const other = new RequestIds(0x1235n, 1_700_000_000_000);
    for (let i = 0; i < 1000; i++) {
      const sequence = ids.advance();
      const [low, high] = [lowOf(sequence), ids.highOf(sequence)];
      expect(ids.sequenceOf(low, high)).toBe(sequence);
      expect(other.sequenceOf(low, high)).toBeUndefined();
      expect(ids.next()).toBe((BigInt(high) << 32n) + BigInt(low) + 1n);
    }
  });

  it('gives leases positive ids', () => {
    const ids = new RequestIds(0xffffn, 1_700_000_000_000);
    for (let i = 0; i < 100; i++) expect(ids.nextLease() > 0n && ids.nextLease() < 1n << 63n).toBe(true);
  });
});
