import { SeededRandom } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { indexName } from '../../src/backup/format/file-names.js';
import { formatMetrics } from '../../src/backup/write/metrics.js';
import { BucketPlace, DirectoryPlace } from './model/places.js';
import { CIPHER, World } from './model/world.js';

const inBucket = (isEncrypted = false): World => new World(new BucketPlace(new SeededRandom(1)), isEncrypted);
const latest = async (world: World): Promise<number> => (await world.restore({ point: { kind: 'latest' } })).revision;
const chains = async (world: World): Promise<number> =>
  new Set((await world.verify()).ranges.map(({ chain }) => chain)).size;

describe('a backup that follows its cluster', () => {
  it('stores each change within the interval, in few files, with a known number of requests', async () => {
    const world = inBucket();
    const writer = world.start({ intervalMs: 10_000 });
    await world.clock.advance(1);
    const { requests } = (world.place as BucketPlace).bucket;
    requests.clear();
    for (let i = 0; i < 310; i++) {
      world.cluster.write([{ key: 'a', value: String(i) }]);
      world.cluster.compact(world.cluster.state.revision - 1);
      await world.clock.advance(10_000);
      expect(world.health.newest?.revision).toBe(world.cluster.state.revision);
    }
    // Before each index file, for requests, and the pages of two listings a minute.
    expect(requests.get('ListObjectsV2')).toBeLessThan(2 * 310 + 52 * 70);
    expect(requests.get('PutObject')).toBeLessThan(2 * 310 + 2);
    expect(world.place.names().length).toBeLessThan(30);
    await writer.stop();
    expect((await world.verify()).ranges).toMatchObject([{ firstRevision: 1, lastRevision: 311 }]);
    expect(world.cluster.snapshots).toHaveLength(1);
  });

  it('writes once a minute while nothing changes', async () => {
    const world = inBucket();
    const writer = world.start();
    await world.clock.advance(10 * 60_000);
    expect(world.place.names().filter((name) => name.startsWith('changes'))).toHaveLength(10);
    expect(formatMetrics(world.health)).toContain(
      `kontiki_backup_newest_point_timestamp_seconds ${world.clock.now() / 1000}\n`,
    );
    await writer.stop();
  });

  it('goes on in the same chain after failures of the cluster, and a member that delivers nothing', async () => {
    const world = inBucket();
    const { cluster, clock } = world;
    const writer = world.start();
    await clock.advance(1_000);
    cluster.isDown = true;
    cluster.put('a', '1');
    await clock.advance(10_000);
    cluster.isDown = false;
    await clock.advance(30_000);
    cluster.silence();
    cluster.put('a', '2');
    await clock.advance(30_000);
    expect([await latest(world), await chains(world)]).toEqual([3, 1]);
    expect(world.health.failures).toBeGreaterThan(1);
    await writer.stop();
  });

  it('waits for space on a full disk, and its metrics stand still meanwhile', async () => {
    const world = new World(new DirectoryPlace(new SeededRandom(1)));
    const writer = world.start();
    await world.clock.advance(1_000);
    world.place.setFailing(true);
    world.cluster.put('a', 'x'.repeat(2_000));
    await world.clock.advance(20_000);
    expect(world.health).toMatchObject({ newest: { revision: 1 }, failures: 5 });
    world.place.setFailing(false);
    await world.clock.advance(6_000);
    expect(await latest(world)).toBe(2);
    await writer.stop();
  });

  it.each([false, true])(
    'ends when another service writes to its bucket; conditions are ignored: %s',
    async (isIgnored) => {
      const world = inBucket();
      (world.place as BucketPlace).bucket.ignoresConditions = isIgnored;
      const first = world.start();
      await world.clock.advance(1_000);
      const second = world.start();
      await world.clock.advance(1);
      world.cluster.put('a', '1');
      await world.clock.advance(2_000);
      expect(await first.ended).toMatchObject({ code: 'IN_USE' });
      await second.stop();
      await world.once();
      expect([await latest(world), (await world.verify()).catalog.damage.size]).toEqual([2, 0]);
    },
  );
});

it('a writer goes on if an index file whose response it has missed is damaged before it looks', async () => {
  const world = inBucket();
  const { bucket } = world.place as BucketPlace;
  const name = 'index-0000000002.json';
  // The index file follows the file of changes.
  const isNext = (): boolean =>
    world.place.names().some((each) => each.startsWith('changes')) && !bucket.objects.has(name);
  const storage = bucket.storage((request) => (request === 'PutObject' && isNext() ? 'response lost' : undefined));
  const writer = world.start({ storage });
  await world.clock.advance(1);
  world.cluster.put('a', '1');
  await world.clock.advance(2_000);
  expect([bucket.objects.has(name), world.health.newest?.revision]).toEqual([true, 1]);
  world.flip(name);
  await world.clock.advance(5_000);
  expect(await writer.stop()).toBeUndefined();
  expect([await latest(world), await chains(world)]).toEqual([2, 1]);
});

describe('between two polls', () => {
  /** With users, and three members. */
  async function backedUp(): Promise<World> {
    const world = inBucket();
    world.cluster.processes = [1, 2, 3];
    world.cluster.toggleAuth();
    for (const value of '12345') world.cluster.put('a', value);
    await world.once();
    return world;
  }

  it('a restore with the same keys and users is noticed by its raft log', async () => {
    const world = await backedUp();
    world.cluster.replace(world.cluster.state);
    await world.once();
    expect(await chains(world)).toBe(2);
  });

  it('a restart of all members keeps the chain, and leaves times and users in doubt', async () => {
    const world = await backedUp();
    const timeMs = world.clock.now();
    world.cluster.restart();
    await world.once();
    await expect(world.restore({ point: { kind: 'time', timeMs } })).rejects.toThrow(
      /may have been restored. The nearest points are revision 6 \(/,
    );
    world.cluster.restart();
    for (const value of '67') world.cluster.put('a', value);
    await world.once();
    const point = { kind: 'revision', revision: 7 } as const;
    await expect(world.restore({ point })).rejects.toThrow(/may have been restored.*revision 6 .*revision 8 /);
    expect(await world.restore({ point, usersFrom: 'before' })).toMatchObject({ revision: 7, chain: 1 });
  });

  it('members that are slow to answer before one of them restarts cost no point', async () => {
    const world = await backedUp();
    const writer = world.start();
    await world.clock.advance(1_000);
    world.cluster.hasMetrics = false;
    await world.clock.advance(60_000);
    world.cluster.hasMetrics = true;
    world.cluster.restart(1);
    for (const value of '67') world.cluster.put('a', value);
    await world.clock.advance(30_000);
    await writer.stop();
    expect((await world.verify()).ranges).toMatchObject([{ firstRevision: 6, lastRevision: 8 }]);
  });

  it.each([[[0, 1, 2]], [[2, 1, 0]], [[0, 2, 1]]])(
    'a follower loses no point if members restart in turn: %j',
    async (order) => {
      const world = await backedUp();
      const writer = world.start();
      for (const member of order) {
        await world.clock.advance(30_000);
        world.cluster.restart(member);
        for (const value of '67') world.cluster.put('a', value);
      }
      await world.clock.advance(30_000);
      await writer.stop();
      expect((await world.verify()).ranges).toMatchObject([{ firstRevision: 6, lastRevision: 12 }]);
    },
  );
});

describe('a run', () => {
  it('continues the chain if the cluster has compacted only what the backup has', async () => {
    const world = inBucket();
    const { cluster } = world;
    for (const value of '12') cluster.put('a', value);
    await world.once();
    for (const value of '34') cluster.put('a', value);
    cluster.compact(3);
    await world.once();
    expect(await chains(world)).toBe(1);
    cluster.put('a', '5');
    cluster.compact(6);
    await world.once();
    expect(await chains(world)).toBe(2);
    // A run that finds a gap succeeds: the current state is stored, and only the compacted revision is refused.
    for (const value of '67') cluster.put('a', value);
    cluster.compact(8);
    await world.once();
    expect([await latest(world), world.health.breaks?.gapMs]).toEqual([8, world.clock.now() - 1]);
    await expect(world.restore({ point: { kind: 'revision', revision: 7 } })).rejects.toThrow('is not in the backup');
  });

  it('writes nothing with other keys or none, unless it is told to', async () => {
    const world = inBucket(true);
    await world.once();
    const names = world.place.names();
    const other = { ...CIPHER, recipients: ['other'] };
    await expect(world.once({ encryptor: undefined })).rejects.toThrow('is encrypted for public key');
    await expect(world.once({ encryptor: other })).rejects.toThrow('--change-recipients');
    expect(world.place.names()).toEqual(names);
    await world.once({ encryptor: other, changesRecipients: true });
    expect(await chains(world)).toBe(2);
  });

  it('leaves no key, value or user readable in an encrypted backup', async () => {
    const world = inBucket(true);
    for (const name of ['first', 'second']) {
      world.cluster.put(`secret-${name}`, 'secret');
      world.cluster.administer('users', `secret-${name}`, 'secret');
      await world.once();
    }
    for (const bytes of (world.place as BucketPlace).bucket.objects.values()) {
      expect(Buffer.from(bytes).toString('latin1')).not.toMatch(/secret|c2VjcmV0/);
    }
  });

  it.each([
    ['notes.txt', 'x', 'has other files, such as notes.txt'],
    ['backup.json', '{ "format": 4, "clusterId": "1" }', 'use a newer kontikictl'],
  ])('refuses a place with %s', async (name, text, message) => {
    const world = inBucket();
    world.place.alter(name, () => Buffer.from(text));
    await expect(world.once()).rejects.toThrow(message);
    expect(world.place.names()).toEqual([name]);
  });
});

it('`latest` is refused if the changes are lost that were recorded while the last snapshot was stored', async () => {
  const world = new World(new DirectoryPlace(new SeededRandom(1)), false);
  await world.once();
  // A new chain, whose snapshot is stored at the second attempt.
  world.cluster.put('a', '0');
  world.cluster.compact(2);
  world.place.setFailing(true);
  const writer = world.start({ intervalMs: 1_000 });
  await world.clock.advance(300);
  world.place.setFailing(false);
  world.cluster.put('a', '1');
  await world.clock.advance(12_000);
  writer.kill();
  const [changes, full] = (await world.verify()).catalog.records.slice(-2);
  expect([changes, full]).toMatchObject([{ to: { revision: 3 } }, { at: { revision: 2 } }]);

  world.flip(indexName(changes!.sequence), 0.5, 0);
  await expect(latest(world)).rejects.toThrow('the latest point of the backup cannot be restored');
  await world.once();
  expect(await latest(world)).toBe(3);
});
