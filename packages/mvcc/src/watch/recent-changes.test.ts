import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodePut } from '../codec.js';
import type { StoredChange } from '../types.js';
import { RecentChanges } from './recent-changes.js';
import { SharedEvent } from './shared-event.js';

function change(main: number, sub: number, valueBytes = 1): StoredChange {
  const encoded = encodePut('k', main, main, 1, new Uint8Array(valueBytes), 0n);
  return { key: 'k', type: 'put', encoded, revision: { main, sub } };
}

describe('RecentChanges', () => {
  it('contains the latest complete revisions within its limits', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.array(fc.constantFrom(1, 1, 300), { minLength: 1, maxLength: 4 }), { minLength: 1, maxLength: 40 }),
        fc.nat(12),
        fc.constantFrom(0, 700, 1_000_000),
        (writes, maxEvents, maxBytes) => {
          const recent = new RecentChanges({ maxEvents, maxBytes });
          const pushed: SharedEvent[] = [];
          for (const [i, values] of writes.entries()) {
            for (const [sub, valueBytes] of values.entries()) {
              const one = change(i + 2, sub, valueBytes);
              pushed.push(new SharedEvent(one));
              recent.push(one);
            }
            recent.trim();
          }
          const last = writes.length + 1;
          const weigh = (events: readonly SharedEvent[]) => events.reduce((sum, { bytes }) => sum + bytes, 0);
          for (let revision = 1; revision <= last + 1; revision++) {
            const after = pushed.filter((one) => one.revision >= revision);
            const fits = after.length <= maxEvents && weigh(after) <= maxBytes && revision >= 2;
            expect(recent.covers(revision)).toBe(fits);
            if (fits) expect(recent.from(revision)).toEqual(after);
          }
        },
      ),
    );
  });

  it('covers no revision before the first change', () => {
    expect(new RecentChanges({ maxEvents: 9, maxBytes: 999 }).covers(5)).toBe(false);
  });

  it('rejects a gap, which watchers could not detect', () => {
    const recent = new RecentChanges({ maxEvents: 9, maxBytes: 9999 });
    recent.push(change(5, 0));
    recent.push(change(5, 1));
    recent.push(change(6, 0));
    expect(() => recent.push(change(8, 0))).toThrow('revisions are published without gaps');
    expect(() => recent.push(change(5, 2))).toThrow('revisions are published without gaps');
  });

  it('works with many thousands of changes', () => {
    const recent = new RecentChanges({ maxEvents: 10, maxBytes: 1_000_000 });
    for (let revision = 2; revision < 5000; revision++) {
      recent.push(change(revision, 0));
      recent.trim();
    }
    expect([recent.covers(4989), recent.covers(4990)]).toEqual([false, true]);
    expect(recent.from(4995).map(({ revision }) => revision)).toEqual([4995, 4996, 4997, 4998, 4999]);
  });

  it('creates one event per change', () => {
    const recent = new RecentChanges({ maxEvents: 9, maxBytes: 9999 });
    const [first, second] = [change(2, 0), change(3, 0)];
    recent.push(first);
    const shared = recent.share(first);
    recent.push(second);
    const later = recent.from(2);
    expect([later[0] === shared, recent.share(second) === later[1]]).toEqual([true, true]);
  });

  it('keeps an event only while it is buffered', () => {
    const recent = new RecentChanges({ maxEvents: 9, maxBytes: 9999 });
    recent.push(change(2, 0));
    recent.trim();
    const [event] = recent.from(2);
    event!.references = 1;
    recent.trim();
    expect(recent.from(2)[0]).toBe(event);
    event!.references = 0;
    recent.trim();
    expect(recent.from(2)[0]).not.toBe(event);
    expect(recent.from(2)).toEqual([event]);
  });

  it('keeps a transaction of any size until the next one', () => {
    const recent = new RecentChanges({ maxEvents: 1500, maxBytes: 1_000_000 });
    for (let revision = 2; revision < 1000; revision++) recent.push(change(revision, 0));
    recent.trim();
    for (let sub = 0; sub < 5000; sub++) recent.push(change(1000, sub, sub % 7));
    expect(recent.from(2).map(({ revision }) => revision)).toEqual([
      ...Array.from({ length: 998 }, (_, i) => i + 2),
      ...new Array(5000).fill(1000),
    ]);
    const [last] = recent.from(1000).slice(-1);
    expect(last!.event(false, { compactedRevision: -1 } as never).kv.value).toHaveLength(4999 % 7);
    recent.push(change(1001, 0));
    recent.trim();
    recent.push(change(1002, 0));
    expect([recent.covers(1000), recent.from(1001).map(({ revision }) => revision)]).toEqual([false, [1001, 1002]]);
  });

  it('copies the bytes of removed events that are still buffered', () => {
    const block = new Uint8Array(1000);
    const bytes = encodePut('k', 2, 2, 1, new Uint8Array([7]), 0n);
    block.set(bytes, 100);
    const encoded = block.subarray(100, 100 + bytes.length);
    const put: StoredChange = { key: 'k', type: 'put', encoded, revision: { main: 2, sub: 0 } };
    const recent = new RecentChanges({ maxEvents: 0, maxBytes: 0 });
    recent.push(put);
    const held = recent.share(put);
    const history = { compactedRevision: -1 } as never;
    const before = held.event(false, history);
    held.references = 1;
    recent.trim();
    const after = held.event(false, history);
    expect(after).toBe(before);
    expect(after.encodedKv.buffer.byteLength).toBe(bytes.length);
    expect([...after.encodedKv]).toEqual([...bytes]);
    expect([...after.kv.value]).toEqual([7]);
  });
});
