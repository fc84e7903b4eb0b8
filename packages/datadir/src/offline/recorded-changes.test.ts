import { kv, lease } from '@kontiki/proto';
import { describe, expect, it } from 'vitest';
import { encodeLeaseRow } from '../tables/leases.js';
import { addLeases, appendChanges, type ChangeSource, type RecordedLease } from './recorded-changes.js';

function put(key: string, modRevision: number, leaseId = 0n): kv.Event {
  return kv.Event.create({ kv: { key: Buffer.from(key), modRevision, lease: leaseId } });
}

function remove(key: string, modRevision: number): kv.Event {
  return kv.Event.create({ type: kv.Event_EventType.DELETE, kv: { key: Buffer.from(key), modRevision } });
}

function changesOf(events: readonly kv.Event[], leases: readonly RecordedLease[] = []): ChangeSource {
  return {
    async *read() {
      yield { events, leases };
    },
  };
}

async function collect<T>(chunks: AsyncIterable<readonly T[]>): Promise<readonly T[]> {
  const all: T[] = [];
  for await (const chunk of chunks) all.push(...chunk);
  return all;
}

describe('appendChanges', () => {
  it('refuses changes that do not continue the snapshot', async () => {
    const rowsAfter = (revision: number) => collect(appendChanges([], changesOf([put('a', revision)]), 7));
    expect(await rowsAfter(8)).toHaveLength(1);
    await expect(rowsAfter(7)).rejects.toThrow('revision 7 is followed by 7 in the changes');
    await expect(rowsAfter(9)).rejects.toThrow('revision 7 is followed by 9 in the changes');
  });
});

describe('addLeases', () => {
  it('adds leases that keys are attached to in the end, in the order of the table', async () => {
    const events = [
      put('a', 2, 3n),
      put('b', 2, 4n),
      put('c', 3, -5n),
      put('d', 4, 6n),
      remove('b', 5),
      put('e', 6, 1n),
    ];
    const leases = [3n, 4n, -5n].map((id) => ({ id, ttlSeconds: 100 }));
    const source = changesOf(events, [...leases, { id: 6n, ttlSeconds: 0 }, { id: 1n, ttlSeconds: 8 }]);
    const rows = await collect(addLeases([[encodeLeaseRow(1n, 9), encodeLeaseRow(5n, 9)]], source));
    const found = rows.map(([, value]) => lease.Lease.decode(value)).map(({ ID, TTL }) => [ID, TTL]);
    expect(found).toEqual([
      [1n, 8],
      [3n, 100],
      [5n, 9],
      [6n, 60],
      [-5n, 100],
    ]);
  });
});
