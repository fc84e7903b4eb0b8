import { kv, lease, rpc } from '@kontiki/proto';
import { SeededRandom } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { KIND } from '../../src/backup/format/changes-file.js';
import { encodeFormatFile } from '../../src/backup/format/format-file.js';
import { encodeFrame } from '../../src/backup/format/frame.js';
import type { PointOptions } from '../../src/backup/read/restore-point.js';
import { contentsOf, snapshotOf, toKeyValue } from './model/cluster-state.js';
import { BucketPlace } from './model/places.js';
import { World } from './model/world.js';

const LATEST: PointOptions = { point: { kind: 'latest' } };

/** Writes what the first format had. */
class Format1 extends World {
  #revision = 0;

  constructor() {
    super(new BucketPlace(new SeededRandom(1)));
    this.place.alter('backup.json', () => encodeFormatFile({ format: 1, clusterId: this.cluster.state.clusterId }));
  }

  async full(): Promise<string> {
    const { state } = this.cluster;
    const bytes = await snapshotOf(state);
    this.#revision ||= state.revision;
    return this.#add('full', state.revision, '.db', bytes);
  }

  /** A run by cron: one response for each revision, a millisecond apart, and a mark. */
  async changes(isOpen = false): Promise<string> {
    const { clusterId, revision, history, leases } = this.cluster.state;
    const first = this.#revision + 1;
    const firstMs = this.clock.now();
    const frames = [encodeFrame(KIND.header, Buffer.concat([Uint8Array.of(0, 0, 0, 1, 0), numbers(clusterId, first)]))];
    for (const [ID, TTL] of leases)
      frames.push(encodeFrame(KIND.lease, lease.Lease.encode({ ID, TTL, RemainingTTL: 0 }).finish()));
    for (let next = first; next <= revision + 1; next++) {
      const events = history
        .filter((each) => each.modRevision === next)
        .map((each) => {
          return { type: each.version > 0 ? kv.Event_EventType.PUT : kv.Event_EventType.DELETE, kv: toKeyValue(each) };
        });
      const response = rpc.WatchResponse.encode(rpc.WatchResponse.create({ header: { revision }, events })).finish();
      frames.push(encodeFrame(KIND.changes, Buffer.concat([numbers(this.clock.now()), response])));
      await this.clock.advance(1);
    }
    const end = Buffer.concat([numbers(0, revision, firstMs, this.clock.now() - 1), Buffer.alloc(32)]);
    if (!isOpen) frames.push(encodeFrame(KIND.end, end));
    this.#revision = revision;
    return this.#add('changes', first, isOpen ? '.log.open' : '.log', Buffer.concat(frames));
  }

  #add(kind: string, revision: number, suffix: string, bytes: Uint8Array): string {
    const time = new Date(this.clock.now()).toISOString().replace(/[-:.]/g, '');
    const name = `${kind}-${String(revision).padStart(16, '0')}-${time}${suffix}`;
    this.place.alter(name, () => bytes);
    return name;
  }
}

function numbers(...values: readonly (number | bigint)[]): Buffer {
  const bytes = Buffer.alloc(8 * values.length);
  for (const [i, value] of values.entries()) bytes.writeBigUInt64BE(BigInt(value), 8 * i);
  return bytes;
}

/** With a full snapshot of revision 2, and changes up to 4. */
async function written(): Promise<Format1> {
  const backup = new Format1();
  backup.cluster.grant(5n, 10);
  backup.cluster.put('a', '1');
  await backup.full();
  for (const value of '12') backup.cluster.put('b', value);
  await backup.changes();
  return backup;
}

describe('a backup of format 1', () => {
  it('restores, with the TTL of a lease id that was granted again, and says what it does not know', async () => {
    const backup = await written();
    backup.cluster.revoke(5n);
    backup.cluster.grant(5n, 900);
    backup.cluster.put('c', '1', 5n);
    await backup.changes();
    const notes = [expect.stringContaining('only as of the full snapshot')];
    expect(await backup.restore(LATEST)).toMatchObject({ ...contentsOf(backup.cluster.state), notes });
  });

  it('refuses a time at which it was catching up', async () => {
    const backup = await written();
    await backup.clock.advance(1_000);
    const timeMs = backup.clock.now();
    for (const value of '345') backup.cluster.put('b', value);
    await backup.changes();
    await expect(backup.restore({ point: { kind: 'time', timeMs } })).rejects.toThrow(/revision 4 \(.*revision 7 \(/);
  });

  it('takes no snapshot from after the time', async () => {
    const backup = await written();
    await backup.clock.advance(1_000);
    const timeMs = backup.clock.now() - 500;
    backup.cluster.administer('roles', 'later', 'read');
    await backup.full();
    await backup.changes();
    expect((await backup.restore({ point: { kind: 'time', timeMs } })).users).not.toContain('later');
  });

  it('ends where an open file was cut, but not at a flipped bit', async () => {
    const backup = await written();
    for (const value of '34') backup.cluster.put('b', value);
    const name = await backup.changes(true);
    const bytes = (backup.place as BucketPlace).bucket.objects.get(name)!;
    for (let offset = 0; offset < bytes.length; offset += 3) {
      backup.place.alter(name, () => bytes);
      backup.flip(name, (offset + 0.5) / bytes.length);
      await expect(backup.restore(LATEST), `byte ${offset}`).rejects.toThrow(`${name} is damaged`);
    }
    backup.place.alter(name, () => bytes.subarray(0, -30));
    expect((await backup.restore(LATEST)).revision).toBe(5);
  });

  it('is pruned only up to a sound snapshot, and is continued by a new chain', async () => {
    const backup = await written();
    backup.flip(await backup.full());
    expect((await backup.prune({ fulls: 1 })).files).toEqual([]);
    backup.cluster.put('c', '1');
    await backup.once();
    expect((await backup.restore({ point: { kind: 'revision', revision: 3 } })).chain).toBe(0);
    expect(await backup.restore(LATEST)).toMatchObject({ chain: 1, revision: 5 });
    await backup.prune({ fulls: 1 });
    expect(backup.place.names()).toHaveLength(3);
  });
});
