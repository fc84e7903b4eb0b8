/** What the service does beside recording: it reads its files back, prunes, and serves requests. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { noopLogger, SeededRandom } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { describe, expect, it, vi } from 'vitest';
import { diskError } from '../../src/backup/errors.js';
import { listBackup } from '../../src/backup/listing.js';
import { pruneBackup } from '../../src/backup/prune.js';
import { ClusterSource } from '../../src/backup/write/cluster-source.js';
import { runInProcess } from '../in-process.js';
import { emptyState } from './model/cluster-state.js';
import { BucketPlace, DirectoryPlace } from './model/places.js';
import { CIPHER, DAY_MS, World } from './model/world.js';

const HOUR_MS = 3_600_000;
const inBucket = (): World => new World(new BucketPlace(new SeededRandom(1)));
const latest = async (world: World): Promise<number> => (await world.restore({ point: { kind: 'latest' } })).revision;
const named = (world: World, start: string): string[] => world.place.names().filter((name) => name.startsWith(start));
const fullRevisions = async (world: World): Promise<number[]> => {
  const { catalog } = await world.verify();
  expect([...catalog.damage.values()]).toEqual([]);
  return listBackup(catalog).fulls.map(({ revision }) => revision);
};

describe('the service', () => {
  it('reads each of its files once, and none of an earlier process that it does not need', async () => {
    const world = inBucket();
    for (let i = 0; i < 3; i++) await world.once({ fullEveryMs: 1 });
    const [unneeded] = named(world, 'full');
    const storage = world.place.storage();
    const reads: string[] = [];
    const read = storage.read.bind(storage);
    storage.read = (name, start) => {
      reads.push(name);
      return read(name, start);
    };
    const writer = world.start({ storage, intervalMs: 30_000 });
    for (let i = 0; i < 10; i++) {
      world.cluster.put('a', String(i));
      await world.clock.advance(30_000);
    }
    const data = reads.filter((name) => /^(full|changes)/.test(name));
    expect(data).toEqual([...new Set(data)]);
    expect(data.length).toBeGreaterThan(8);
    expect(data).not.toContain(unneeded);
    await writer.stop();
  });

  it('has the seconds in which it connects anew, and says what they leave out', async () => {
    const world = inBucket();
    const writer = world.start();
    world.cluster.put('a', '1');
    await world.clock.advance(5_000);
    world.cluster.changeLeader();
    await world.clock.advance(100);
    world.cluster.put('a', '2');
    const timeMs = world.clock.now() + 100;
    await world.clock.advance(5_000);
    await writer.stop();
    const { revision, notes } = await world.restore({ point: { kind: 'time', timeMs } });
    expect([revision, notes]).toEqual([2, [expect.stringContaining('Revisions 3 to 3 are left out')]]);
  });

  it('takes a snapshot if a new file is damaged, and says so in its metrics', async () => {
    const world = inBucket();
    const writer = world.start();
    await world.clock.advance(1_000);
    world.cluster.put('a', '1');
    await world.clock.advance(5_000);
    world.flip(named(world, 'full')[0]!);
    await world.clock.advance(54_001);
    expect(world.health).toMatchObject({ damagedFiles: 1, failures: 1 });
    await world.clock.advance(10_000);
    expect([await latest(world), world.health.newest?.revision]).toEqual([2, 2]);
    await writer.stop();
  });

  it('prunes by itself, and only if it is told what to keep', async () => {
    const counts: number[] = [];
    for (const keep of [undefined, { fulls: 2 }]) {
      const world = inBucket();
      const writer = world.start({ fullEveryMs: 100_000, keep });
      await world.clock.advance(490_000);
      await writer.stop();
      counts.push((await fullRevisions(world)).length);
    }
    expect(counts).toEqual([5, 2]);
  });
});

describe.each([BucketPlace, DirectoryPlace])('a single run beside the service, in a %o', (Place) => {
  it('is served by it, with a full snapshot only if that is due', async () => {
    const world = new World(new Place(new SeededRandom(1)));
    const service = world.start({ intervalMs: 10 * 60_000 });
    await world.clock.advance(1_000);
    for (const [fullEveryMs, revisions] of [
      [DAY_MS, [1]],
      [1, [1, 3]],
    ] as const) {
      world.cluster.put('a', 'new');
      await world.once({ fullEveryMs });
      expect([await latest(world), await fullRevisions(world)]).toEqual([world.cluster.state.revision, revisions]);
    }
    expect([service.isRunning, named(world, 'request')]).toEqual([true, []]);
    expect(await service.stop()).toBeUndefined();
  });

  it('fails if the service does not encrypt as asked', async () => {
    const world = new World(new Place(new SeededRandom(1)));
    const service = world.start();
    await world.clock.advance(1_000);
    await expect(world.once({ encryptor: CIPHER })).rejects.toThrow('--recipient of the service');
    expect(await service.stop()).toBeUndefined();
  });

  it('does the work itself if the service was killed', async () => {
    const world = new World(new Place(new SeededRandom(1)));
    const service = world.start();
    await world.clock.advance(1_000);
    service.kill();
    world.cluster.put('a', '1');
    await world.once();
    expect([await latest(world), named(world, 'request')]).toEqual([2, []]);
  });
});

it('a service that was silent goes on behind the single run that has written meanwhile', async () => {
  const world = inBucket();
  let isCutOff = false;
  const storage = (world.place as BucketPlace).bucket.storage(() => (isCutOff ? 'refused' : undefined));
  const service = world.start({ storage });
  await world.clock.advance(1_000);
  isCutOff = true;
  world.cluster.put('a', '1');
  await world.once();
  isCutOff = false;
  world.cluster.put('a', '2');
  await world.clock.advance(20_000);
  expect([service.isRunning, await latest(world), await fullRevisions(world)]).toEqual([true, 3, [1]]);
  await service.stop();
});

describe('retention', () => {
  /** A snapshot every six hours from a Sunday's midnight on; the one of step `i` has revision `i + 1`. */
  async function backedUp(steps: number, keep?: Parameters<World['prune']>[0]): Promise<World> {
    const world = inBucket();
    for (let i = 0; i < steps; i++) {
      await world.once({ fullEveryMs: 1, keep });
      world.cluster.put('a', String(i));
      if (i < steps - 1) await world.clock.advance(6 * HOUR_MS);
    }
    return world;
  }
  const KEEP = { ageMs: 7 * HOUR_MS, days: 3, weeks: 3 };
  const KEPT = [4, 32, 36, 38, 39, 40];

  it('keeps the last snapshot of each period, whether it prunes once or at each run', async () => {
    const world = await backedUp(40);
    await world.prune(KEEP);
    expect(await fullRevisions(world)).toEqual(KEPT);
    expect(await fullRevisions(await backedUp(40, KEEP))).toEqual(KEPT);
    expect((await world.restore({ point: { kind: 'revision', revision: 4 } })).revision).toBe(4);
    expect((await world.prune(KEEP)).files).toEqual([]);
  });

  it('leaves a sound backup wherever it is killed, and notices a kept file that is gone', async () => {
    const world = await backedUp(12);
    const keep = { days: 3 };
    while (await world.prune(keep, 3).then(() => false, Boolean))
      expect(await fullRevisions(world)).toEqual([4, 8, 12]);
    expect(named(world, 'pruned')).toHaveLength(1);
    await world.place.storage().remove(named(world, 'index')[0]!);
    expect([...(await world.verify()).catalog.damage.values()]).toEqual([expect.stringContaining('is missing')]);
  });

  it('makes room on a full disk', async () => {
    const world = await backedUp(12);
    const storage = world.place.storage();
    const [create, before] = [storage.create.bind(storage), world.place.names().length];
    const full = diskError('/backup', Object.assign(new Error('no space'), { code: 'ENOSPC' }));
    storage.create = (...file) => (world.place.names().length < before ? create(...file) : Promise.reject(full));
    await pruneBackup({ ...world.reading, storage, keep: { days: 3 }, nowMs: world.clock.now(), isDryRun: false });
    expect(await fullRevisions(world)).toEqual([4, 8, 12]);
    // As if it had been killed before it wrote its record.
    await storage.remove(named(world, 'pruned')[0]!);
    await world.prune({ days: 3 });
    expect(await fullRevisions(world)).toEqual([4, 8, 12]);
  });

  it('removes the last point of a history only by its age', async () => {
    const world = await backedUp(2);
    world.cluster.replace(emptyState(world.cluster.state.clusterId));
    for (let i = 0; i < 3; i++) {
      await world.clock.advance(DAY_MS);
      await world.once({ fullEveryMs: 1, keep: { fulls: 1, days: 1 } });
    }
    expect(await fullRevisions(world)).toEqual([2, 1]);
    await world.clock.advance(DAY_MS);
    await world.prune({ ageMs: DAY_MS });
    expect(await fullRevisions(world)).toEqual([1]);
  });

  it('keeps the last point of a history beyond its age while members have different identities', async () => {
    const world = await backedUp(2);
    world.cluster.replace(emptyState(world.cluster.state.clusterId));
    for (const hasConflict of [true, true, true, false]) {
      Object.assign(world.cluster, { hasIdentityConflict: async () => hasConflict });
      await world.clock.advance(2 * DAY_MS);
      await world.once({ fullEveryMs: 1, keep: { ageMs: DAY_MS } });
      expect((await fullRevisions(world)).includes(2)).toBe(hasConflict);
    }
  });

  /** The cluster has come back empty, and the real data, of revision 2, is older than a day. */
  async function emptied(): Promise<World> {
    const world = await backedUp(2);
    world.cluster.replace(emptyState(world.cluster.state.clusterId));
    for (let i = 0; i < 2; i++) {
      await world.clock.advance(2 * DAY_MS);
      await world.once({ fullEveryMs: 1 });
    }
    await world.clock.advance(2 * DAY_MS);
    return world;
  }

  it('keeps the last point of a history until every member has reported that it has no conflict', async () => {
    const world = await emptied();
    for (const silent of [['a:1', 'b:1'], ['b:1'], []]) {
      const metrics = async (endpoint: string) =>
        silent.includes(endpoint) ? Promise.reject(new Error('timeout')) : new Map();
      const source = new ClusterSource({ client: { endpoints: ['a:1', 'b:1'] }, metrics } as never);
      Object.assign(world.cluster, { hasIdentityConflict: () => source.hasIdentityConflict() });
      const warn = vi.fn();
      await world.once({ keep: { ageMs: DAY_MS }, logger: { ...noopLogger, warn } });
      expect((await fullRevisions(world)).includes(2)).toBe(silent.length > 0);
      expect(String(warn.mock.calls).includes('cannot be read from every endpoint')).toBe(silent.length > 0);
    }
  });

  it('`backup prune` leaves the last point of a history to `backup run`, which asks the cluster', async () => {
    const world = await emptied();
    using folder = mkdtempDisposableSync(join(tmpdir(), 'kontiki-prune-'));
    for (const [name, bytes] of (world.place as BucketPlace).bucket.objects)
      writeFileSync(join(folder.path, name), bytes);
    using _now = vi.spyOn(systemClock, 'now').mockReturnValue(world.clock.now());
    const pruned = await runInProcess(['backup', 'prune', '--from', folder.path, '--keep', '1d']);
    expect((await runInProcess(['backup', 'verify', '--from', folder.path])).stdout).toMatch(/revisions? 2\b/);
    expect(pruned).toMatchObject({ code: 0, stderr: expect.stringContaining('`backup run --keep` removes it') });
    await world.once({ keep: { ageMs: DAY_MS } });
    expect(await fullRevisions(world)).not.toContain(2);
  });
});

describe('a compressed snapshot', () => {
  async function compressed(): Promise<World> {
    const world = inBucket();
    world.compresses = true;
    for (const key of ['a', 'b']) world.cluster.put(key, 'x'.repeat(600_000));
    await world.once();
    return world;
  }

  it('is an ordinary gzip file', async () => {
    const world = await compressed();
    const [name] = named(world, 'full');
    const stored = (world.place as BucketPlace).bucket.objects.get(name!)!;
    expect([name!.endsWith('.db.gz'), stored.length < 60_000, gunzipSync(stored).length > 600_000]).toEqual([
      true,
      true,
      true,
    ]);
  });

  it('is refused if the header of a later gzip member is damaged, where zlib sees an end', async () => {
    const world = await compressed();
    world.place.alter(named(world, 'full')[0]!, (bytes) => {
      const copy = Buffer.from(bytes);
      copy[copy.indexOf(Buffer.of(0x1f, 0x8b, 8), 1)] = 0;
      return copy;
    });
    await expect(latest(world)).rejects.toThrow('its SHA-256 is another one');
  });
});

describe('a single run', () => {
  it('fails if what it has written cannot be restored', async () => {
    const world = inBucket();
    const storage = world.place.storage();
    const create = storage.create.bind(storage);
    storage.create = (name, chunks) => create(name, name.startsWith('full') ? [Buffer.from('damaged')] : chunks);
    await expect(world.once({ storage })).rejects.toThrow('cannot be restored');
    expect(world.health).toMatchObject({ newest: undefined, damagedFiles: 1 });
  });

  it('fails if the service backs up another cluster with the same id', async () => {
    const [world, twin] = [inBucket(), inBucket()];
    world.cluster.put('a', '1');
    const writer = world.start();
    await world.clock.advance(5_000);
    await expect(world.once({ source: twin.cluster })).rejects.toThrow('has not stored revision 1 of this cluster');
    await writer.stop();
  });

  it.each([
    [true, [2, 4]],
    [false, [4]],
  ])('keeps the last point before a gap if all members have restarted in it: %s', async (restarts, kept) => {
    const world = inBucket();
    world.cluster.put('a', '1');
    await world.once();
    if (restarts) world.cluster.restart();
    for (const value of ['2', '3']) world.cluster.put('a', value);
    world.cluster.compact(4);
    await world.once({ keep: { fulls: 1 } });
    expect(await fullRevisions(world)).toEqual(kept);
  });
});
