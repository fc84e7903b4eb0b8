/*
 * An undo whose revision is only in the backup. `KONTIKI_HISTORIES` and `KONTIKI_SEED` choose the random histories.
 */
import { SeededRandom } from '@kontiki/std';
import {
  type JoinedHistory,
  planRestore,
  planUndo,
  type RestorePlan,
  readHistory,
  readWrites,
  resumePlan,
  runPlan,
  type Store,
  type Transaction,
} from '@kontiki/transfer';
import { DisturbedStore, MemoryStore } from '@kontiki/transfer/testing';
import { describe, expect, it } from 'vitest';
import { BackedUpStore, joinedWith } from './model/backed-up-store.js';
import { BucketPlace, DirectoryPlace } from './model/places.js';
import { DAY_MS, World } from './model/world.js';

const KEYS = [...'0123'].flatMap((name) => [`a/${name}`, `b/${name}`]);
const LEASES = { recreatesLeased: false, dropsEndedLeases: false };
const firstSeed = Number(process.env['KONTIKI_SEED'] ?? 1);
const seeds = Array.from({ length: Number(process.env['KONTIKI_HISTORIES'] ?? 25) }, (_, i) => firstSeed + i);

type Source = Pick<JoinedHistory, 'storeFor'>;

async function undoPlanOf(history: Source, revision: number) {
  const writes = await readWrites(history.storeFor([]), revision);
  return planUndo(history.storeFor(writes.map(({ target }) => target)), { writes, ...LEASES });
}

const alone = (store: Store) => ({ storeFor: () => store });
const shown = ({ changes, changedSince }: RestorePlan) => ({ changes, changedSince });

/** Random writes under a service that takes snapshots, with compactions of what it has recorded. */
async function randomHistory(seed: number) {
  const random = new SeededRandom(seed);
  const pick = <const T>(choices: readonly T[]) => choices[random.int(choices.length)]!;
  const world = new World(new (pick([DirectoryPlace, BucketPlace]))(random.split()), pick([true, false]));
  const store = new BackedUpStore(world);
  store.put(KEYS.map((key) => [key, 'first']));
  const service = world.start({ fullEveryMs: pick([DAY_MS, 8_000]) });
  await world.clock.advance(2_000);
  const write = () => {
    const [key, other] = [pick(KEYS), `c/${store.revision}`];
    const { value } = store.at().get(key) ?? {};
    const remove = { type: 'delete', key } as const;
    const operations = pick<Transaction['operations']>([
      [{ type: 'put', key, value: String(random.int(3)), lease: '' }],
      [{ type: 'put', key: other, value: 'other', lease: '' }],
      [remove],
      [{ type: 'delete', key: `${key[0]}/`, end: `${key[0]}0` }],
      value === undefined ? [] : [remove, { type: 'put', key: other, value, lease: '' }],
      KEYS.filter(() => random.int(2) === 0).map((each) => ({ type: 'put', key: each, value: 'all', lease: '' })),
    ]);
    store.commit({ conditions: [], operations });
  };
  for (let rounds = 2 + random.int(4); rounds > 0; rounds--) {
    for (let writes = 1 + random.int(6); writes > 0; writes--) write();
    store.put([['round', String(rounds)]]);
    await world.clock.advance(7_000);
    store.compact(store.revision - random.int(3));
  }
  // The backup lacks these.
  for (let writes = random.int(4); writes > 0; writes--) write();
  return { world, store, service, random, pick, revision: 3 + random.int(store.revision - 2) };
}

describe.each(seeds)('in the random history %i', (seed) => {
  it('the backup gives the plans and the list of changes that the whole history gives', async () => {
    const { world, store, service, revision, pick } = await randomHistory(seed);
    await using history = joinedWith(world, store);
    const folder = { folder: pick(['a/', 'b/', '']) };
    const restore = { selection: [folder], source: revision - 1, deletesLater: true, ...LEASES };
    const readAll = async (from: Source) => ({
      undo: shown(await undoPlanOf(from, revision)),
      restore: shown(await planRestore(from.storeFor([folder]), restore)),
      changes: (
        await Array.fromAsync(
          readHistory(from.storeFor([]), { from: 'a/', end: 'a0' }, { newest: store.revision, maxKeys: 100 }),
        )
      )
        .filter((each) => each.revision > 2)
        .flatMap(({ changes }) => changes.map(({ time: _, ...change }) => change))
        .toSorted((a, b) => a.revision - b.revision || a.key.localeCompare(b.key)),
    });
    expect(await readAll(history)).toEqual(await store.withWholeHistory(() => readAll(alone(store))));
    service.kill();
  });

  it('an undo from the backup loses no write of others, whatever interferes', async () => {
    const { world, store, service, revision, random, pick } = await randomHistory(seed);
    const disturbances = Array.from({ length: 40 }, () => {
      const kind = pick(['none', 'none', 'none', 'none', 'put', 'put', 'delete', 'lost response', 'delayed', 'arrive']);
      return { kind, key: pick(KEYS), value: 'theirs' };
    });
    const disturbed = new DisturbedStore(store, disturbances);
    await using history = joinedWith(world, disturbed, () => world.clock.advance(random.int(2) * 3_000));
    let report = await runPlan(disturbed, await undoPlanOf(history, revision));
    while (report.ending !== 'complete') report = await resumePlan(disturbed, report, 'without');
    disturbed.arrive();
    service.kill();

    for (const own of disturbed.ownRevisions) {
      const [before, after] = [store.at(own - 1), store.at(own)];
      for (const key of new Set([...before.keys(), ...after.keys()])) {
        if (before.get(key) === after.get(key)) continue;
        expect([key, before.get(key)]).toEqual([key, store.at(revision).get(key)]);
        expect([key, after.get(key)?.value]).toEqual([key, store.at(revision - 1).get(key)?.value]);
      }
    }
    const isMove = [...store.at(revision).values()].some((kv) => kv.modRevision === revision && kv.key[0] === 'c');
    for (const key of isMove ? [] : KEYS) {
      const later = Array.from({ length: store.revision - revision }, (_, i) => revision + 1 + i);
      const byOthers = later.filter((each) => !disturbed.ownRevisions.includes(each));
      if (byOthers.some((each) => store.at(each).get(key) !== store.at(each - 1).get(key))) continue;
      expect([key, store.content.get(key)]).toEqual([key, store.at(revision - 1).get(key)?.value]);
    }
  });
});

/** Revision 3 deletes `a/0`, and is compacted. */
async function compactedDelete(options = {}) {
  const world = new World(new DirectoryPlace(new SeededRandom(1)));
  const store = new BackedUpStore(world);
  store.put([['a/0', 'precious']]);
  const service = world.start(options);
  await world.clock.advance(2_000);
  store.delete('a/0');
  for (const value of '12') {
    store.put([['b/0', value]]);
    await world.clock.advance(7_000);
  }
  store.compact(store.revision);
  return { world, store, service };
}

const RESTORED = [expect.objectContaining({ key: 'a/0', value: 'precious' })];

it('reads no file of the backup for a revision that the cluster has', async () => {
  const { world, store, service } = await compactedDelete();
  service.kill();
  store.put([['a/1', 'wrong']]);
  await using history = joinedWith(world, store, () => expect.unreachable());
  expect((await undoPlanOf(history, store.revision)).changes).toMatchObject([{ key: 'a/1', kind: 'deleted' }]);
});

it('refuses if the cluster has compacted changes that the backup lacks', async () => {
  const { world, store, service } = await compactedDelete();
  await service.stop();
  store.put([['a/0', 'again']]);
  store.delete('a/0');
  store.put([['b/0', '3']]);
  store.compact(store.revision);
  await using history = joinedWith(world, store);
  await expect(undoPlanOf(history, 3)).rejects.toMatchObject({ name: 'JoinError', reason: 'gap' });
});

it('does not reach across a gap in the backup', async () => {
  const { world, store, service } = await compactedDelete();
  await service.stop();
  store.put([['a/0', 'again']]);
  store.delete('a/0');
  for (const value of '34') store.put([['b/0', value]]);
  store.compact(store.revision);
  await world.once();
  await using history = joinedWith(world, store);
  await expect(undoPlanOf(history, 3)).rejects.toMatchObject({ code: 'transfer.undo.compacted' });
});

it.each([
  ['has fewer revisions', [[['b/0', '1']], [['b/0', '2']], [['b/0', '3']]]],
  ['differs only in other keys', [[['x', '']], [['x', '']], [['b/0', '1']], [['b/0', 'other']]]],
  ['differs only in the selected keys', [[['a/0', 'its own']], [['x', '']], [['b/0', '1']], [['b/0', '2']]]],
])('refuses the backup for a cluster with the same id that %s', async (_, revisions) => {
  const { world, service } = await compactedDelete();
  service.kill();
  const other = new MemoryStore();
  for (const pairs of revisions) other.put(pairs as [string, string][]);
  other.compacted = other.revision;
  await using history = joinedWith(world, other);
  await expect(undoPlanOf(history, 3)).rejects.toMatchObject({ name: 'JoinError', reason: 'different' });
});

it.each([0, 1, 2])('lists the backup again if the service merges its files before read %i', async (before) => {
  const { world, store, service } = await compactedDelete();
  let [reads, hasVanished] = [0, false];
  await using history = joinedWith(world, store, async (name) => {
    if (reads++ === before) await world.clock.advance(61 * 60_000);
    hasVanished ||= !world.place.names().includes(name);
  });
  expect((await undoPlanOf(history, 3)).changes).toEqual(RESTORED);
  expect(hasVanished).toBe(before < 2);
  service.kill();
});

it('names a damaged file, and plans nothing', async () => {
  const { world, store, service } = await compactedDelete();
  service.kill();
  const name = world.place.names().find((each) => each.startsWith('full'))!;
  world.flip(name);
  await using history = joinedWith(world, store);
  await expect(undoPlanOf(history, 3)).rejects.toThrow(name);
});
