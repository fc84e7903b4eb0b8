import { SeededRandom } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { BackupReader } from '../../src/backup/read/backup-reader.js';
import { type LogFilter, readLog } from '../../src/backup/read/change-log.js';
import { readKeys } from '../../src/backup/read/prefix-state.js';
import { openPoint, type PointOptions } from '../../src/backup/read/restore-point.js';
import { contentsOf, emptyState } from './model/cluster-state.js';
import { BucketPlace } from './model/places.js';
import { CIPHER, World } from './model/world.js';

const LATEST: PointOptions = { point: { kind: 'latest' } };
const at = (revision: number): PointOptions => ({ point: { kind: 'revision', revision } });
const atTime = (timeMs: number): PointOptions => ({ point: { kind: 'time', timeMs } });
const last = (world: World, kind: string): string => world.place.names().findLast((name) => name.startsWith(kind))!;

/** With a full snapshot of revision 2. */
async function backedUp(isEncrypted = false): Promise<World> {
  const world = new World(new BucketPlace(new SeededRandom(1)), isEncrypted);
  world.cluster.put('a', '1');
  await world.once();
  return world;
}

describe('what is outside of the history of keys', () => {
  it('is restored without a new full snapshot: authentication, leases without keys, alarms', async () => {
    const world = await backedUp();
    world.cluster.toggleAuth();
    world.cluster.grant(5n, 70);
    world.cluster.change({ hasAlarm: true });
    await world.once();
    expect(await world.restore(LATEST)).toMatchObject({ ...contentsOf(world.cluster.state), notes: [] });
    expect(world.place.names().filter((name) => name.startsWith('full'))).toHaveLength(1);
  });

  it('is that of the time asked for, although the revision is the same', async () => {
    const world = await backedUp();
    world.cluster.administer('roles', 'app', 'read');
    await world.once();
    const before = world.clock.now();
    await world.clock.advance(60_000);
    world.cluster.administer('roles', 'app');
    await world.once();
    const restored = await world.restore(atTime(before));
    expect(restored).toMatchObject({
      users: expect.stringContaining('app'),
      notes: [expect.stringContaining('earlier')],
    });
    await expect(world.restore(atTime(before + 50_000))).rejects.toThrow('The nearest points are revision 2 (');
  });

  it('is not guessed for a revision between two polls with different users', async () => {
    const world = await backedUp();
    world.cluster.put('b', '1');
    world.cluster.administer('users', 'ann', 'secret');
    world.cluster.put('c', '1');
    await world.once();
    await expect(world.restore(at(3))).rejects.toThrow(/revision 2 \(.*revision 4 \(.*--users-from/);
    expect((await world.restore({ ...at(3), usersFrom: 'before' })).users).not.toContain('ann');
    expect((await world.restore({ ...at(3), usersFrom: 'after' })).users).toContain('ann');
  });

  it('has the new TTL of a lease id that was granted again, and says where it is not certain', async () => {
    const world = await backedUp();
    const { cluster } = world;
    cluster.grant(5n, 10);
    await world.once({ fullEveryMs: 1 });
    cluster.put('b', '1', 5n);
    cluster.revoke(5n);
    cluster.grant(5n, 900);
    cluster.put('b', '2', 5n);
    cluster.put('c', '1');
    await world.once();
    expect(await world.restore(at(5))).toMatchObject({ leases: new Map([[5n, 900]]), uncertainLeases: [] });
    expect(await world.restore(at(3))).toMatchObject({ leases: new Map([[5n, 10]]), uncertainLeases: [5n] });
  });
});

it('a lease that ends during the first poll after its grant is restored with its keys', async () => {
  const world = await backedUp();
  const { cluster } = world;
  const writer = world.start();
  await world.clock.advance(1);
  cluster.grant(5n, 10);
  cluster.put('b', '1', 5n);
  cluster.meanwhile = () => cluster.revoke(5n);
  await writer.stop();
  expect(await world.restore(LATEST)).toMatchObject({
    attached: [5n],
    leases: new Map([[5n, 60]]),
    uncertainLeases: [5n],
  });
});

describe('a point', () => {
  it('is refused by time where the cluster has changed unseen, or the backup has ended', async () => {
    const world = await backedUp();
    const timeMs = world.clock.now();
    for (const value of '123') world.cluster.put('b', value);
    await world.once();
    await expect(world.restore(atTime(timeMs))).rejects.toThrow(/not following.*revision 2 \(.*revision 5 \(/);
    await expect(world.restore(atTime(world.clock.now()))).rejects.toThrow('The nearest point is revision 5 (');
  });

  it('says by time that the next change may have been made before it', async () => {
    const world = await backedUp();
    const writer = world.start();
    await world.clock.advance(1);
    const timeMs = world.clock.now();
    await world.clock.advance(1);
    world.cluster.put('b', '1');
    await world.clock.advance(2_000);
    await writer.stop();
    expect(await world.restore(atTime(timeMs))).toMatchObject({
      revision: 2,
      notes: [expect.stringContaining('Revision 3 was received after that time')],
    });
    expect(await world.restore(atTime(timeMs + 2))).toMatchObject({ revision: 3 });
  });

  it('is refused by a time that the clock has shown twice', async () => {
    const world = await backedUp();
    const writer = world.start();
    const timeMs = world.clock.now() + 7_000;
    await world.clock.advance(20_000);
    world.cluster.put('b', '1');
    world.clock.jump(-20_000);
    await world.clock.advance(20_000);
    await writer.stop();
    await expect(world.restore(atTime(timeMs))).rejects.toThrow('more than once');
  });

  it('needs its chain if two histories have its revision', async () => {
    const world = await backedUp();
    const { cluster } = world;
    const saved = cluster.state;
    cluster.write([{ key: 'a' }]);
    await world.once();
    cluster.replace(saved);
    cluster.put('b', '1');
    await world.once();
    expect((await world.restore(LATEST)).keys).toBe(contentsOf(cluster.state).keys);
    await expect(world.restore(at(3))).rejects.toThrow('--chain 1 or --chain 3');
    expect((await world.restore({ ...at(3), chain: 1 })).keys).toBe('');
  });

  it('is offered from the history that was recorded last after a return from a restore, but not after a loss', async () => {
    const world = await backedUp();
    const { cluster } = world;
    const old = cluster.state;
    const offered = async () => {
      await world.once();
      const chain = Number(/--chain (\d+)/.exec(await world.restore(LATEST).then(String, String))![1]);
      return (await world.restore({ ...LATEST, chain })).keys;
    };
    cluster.replace({ ...old, clusterId: old.clusterId + 1n }, 1_000_000_000);
    cluster.put('discarded', '1');
    await world.once();
    cluster.replace(old);
    cluster.put('kept', '1');
    const { keys } = contentsOf(cluster.state);
    expect(await offered()).toBe(keys);
    cluster.replace(emptyState(old.clusterId));
    expect(await offered()).toBe(keys);
  });

  it('gets revisions beyond those of a cluster that was restored before', async () => {
    const world = await backedUp();
    const { cluster } = world;
    cluster.put('b', '1');
    await world.once();
    cluster.replace(cluster.state, (await world.restore(at(3), 'single')).bumpRevision);
    await world.once();
    expect((await world.restore(at(2), 'single')).bumpRevision).toBe(2_000_000_000);
  });

  it('names a missing or wrong key before it reads anything', async () => {
    const world = await backedUp(true);
    const open = (decryptor: typeof CIPHER | undefined) =>
      openPoint(new BackupReader({ ...world.reading, decryptor, onRead: () => expect.fail('read') }), LATEST);
    await expect(open(undefined)).rejects.toThrow('is encrypted for public key: name its secret key');
    await expect(open({ ...CIPHER, recipients: ['other'] })).rejects.toThrow('--identity-file is for other');
  });
});

describe('damage', () => {
  it.each(['changes', 'index'])(
    'of the last %s file is not taken for the end, and the next run goes on',
    async (kind) => {
      const world = await backedUp();
      world.cluster.put('b', '1');
      await world.once();
      const name = last(world, kind);
      world.flip(name);
      await expect(world.restore(LATEST)).rejects.toThrow(
        new RegExp(`${name} is damaged.*nearest point is revision 2`),
      );
      await world.once();
      expect((await world.restore(LATEST)).revision).toBe(3);
    },
  );

  it('of the number of the format needs a sound last index file, or the operator, to be told from a later format', async () => {
    const world = await backedUp();
    world.cluster.put('b', '1');
    await world.once();
    world.place.alter('backup.json', (bytes) => Buffer.from(Buffer.from(bytes).toString().replace(': 3', ': 7')));
    expect((await world.restore(LATEST)).revision).toBe(3);

    world.flip(last(world, 'index'));
    const names = world.place.names();
    for (const command of [() => world.restore(at(2)), () => world.prune({ fulls: 1 }), () => world.once()]) {
      await expect(command()).rejects.toThrow(/use a newer kontikictl.*remove backup.json/);
    }
    expect(world.place.names()).toEqual(names);

    await world.place.storage().remove('backup.json');
    expect((await world.restore(at(2))).revision).toBe(2);
    await world.once();
    expect((await world.restore(LATEST)).revision).toBe(3);
  });

  it('of the last full snapshot costs no point, and prune keeps the sound one', async () => {
    const world = await backedUp();
    world.cluster.put('b', '1');
    await world.once({ fullEveryMs: 1 });
    world.flip(last(world, 'full'));
    expect(await world.prune({ fulls: 1 })).toMatchObject({ files: [], damage: [expect.stringContaining('SHA-256')] });
    expect(await world.restore(LATEST)).toMatchObject({ revision: 3, notes: [expect.stringContaining('is damaged')] });
  });

  it('is found in every byte, and when any file but the first or last index file is missing', async () => {
    const world = await backedUp();
    for (const value of '12') {
      world.cluster.put('b', value);
      await world.once();
    }
    const { objects } = (world.place as BucketPlace).bucket;
    const unnoticed: string[] = [];
    const check = async (what: string): Promise<unknown> =>
      (await world.verify()).catalog.damage.size > 0 || unnoticed.push(what);
    for (const [name, bytes] of [...objects].filter(([each]) => each !== 'backup.json')) {
      for (let offset = 0; offset < bytes.length; offset += name.startsWith('full') ? 1511 : 11) {
        world.flip(name, (offset + 0.5) / bytes.length, offset % 8);
        await check(`${name} ${offset}`);
        objects.set(name, bytes);
      }
      objects.delete(name);
      await check(name);
      objects.set(name, bytes);
    }
    expect(unnoticed.sort()).toEqual(['index-0000000001.json', 'index-0000000003.json']);
  });
});

describe('prune', () => {
  it('keeps the snapshot before the period, and what follows it', async () => {
    const world = await backedUp();
    for (const value of '123') {
      await world.clock.advance(60_000);
      world.cluster.put('b', value);
      await world.once({ fullEveryMs: 1 });
    }
    await world.prune({ ageMs: 90_000 });
    expect(await world.verify()).toMatchObject({ ranges: [{ firstRevision: 3, lastRevision: 5 }] });
    await world.prune({ fulls: 1 });
    expect(world.place.names()).toEqual(['backup.json', last(world, 'full'), last(world, 'index')]);
    world.cluster.put('b', '4');
    await world.once();
    expect(await world.verify()).toMatchObject({ ranges: [{ firstRevision: 5, lastRevision: 6 }] });
  });
});

describe('the log', () => {
  it('has the changes of a prefix and a period, with the times that are known', async () => {
    const world = await backedUp();
    const startMs = world.clock.now() - 1;
    world.cluster.put('app/1', 'x');
    world.cluster.toggleAuth();
    await world.clock.advance(1_000);
    const writer = world.start();
    await world.clock.advance(2_000);
    world.cluster.write([{ key: 'app/1' }, { key: 'other', value: 'x' }]);
    await writer.stop();
    const log = async (filter: Partial<LogFilter>): Promise<readonly string[]> => {
      const lines: string[] = [];
      await readLog(new BackupReader(world.reading), { selectors: [], ...filter }, async (changes) => {
        for (const { revision, earliestMs, latestMs, event } of changes) {
          lines.push(
            `${revision} ${Buffer.from(event?.kv?.key ?? 'users')} ${earliestMs - startMs}-${latestMs - startMs}`,
          );
        }
      });
      return lines;
    };
    expect(await log({})).toEqual(['3 app/1 0-1001', '3 users 0-1001', '4 app/1 3001-3001', '4 other 3001-3001']);
    expect(
      await log({ selectors: [{ key: Buffer.from('app/'), isPrefix: true }], since: atTime(startMs + 2_000).point }),
    ).toEqual(['4 app/1 3001-3001']);
    expect(await log({ selectors: [{ key: Buffer.from('app/'), isPrefix: true }], until: at(3).point })).toEqual([
      '3 app/1 0-1001',
    ]);
  });
});

it('the keys of a prefix are read up to a limit', async () => {
  const world = await backedUp();
  world.cluster.put('ab', 'x'.repeat(1000));
  world.cluster.put('b', '1');
  await world.once();
  await using point = await openPoint(new BackupReader(world.reading), LATEST);
  expect([...(await readKeys(point, [{ key: Buffer.from('a'), isPrefix: true }])).keys()]).toEqual(['a', 'ab']);
  await expect(readKeys(point, [{ key: Buffer.from('a'), isPrefix: true }], 1000)).rejects.toThrow(
    'with longer prefixes',
  );
});
