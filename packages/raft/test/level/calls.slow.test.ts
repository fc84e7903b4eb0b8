import { once } from 'node:events';
import type { AbstractLevel } from 'abstract-level';
import * as fc from 'fast-check';
import { MemoryLevel } from 'memory-level';
import { beforeEach, expect, it } from 'vitest';
import type { ReplicatedLevel } from '../../src/abstract-level/index.js';
import { outcomeOf, SimulatedCluster } from './simulated-cluster.js';

let cluster: SimulatedCluster;
beforeEach(() => {
  cluster = new SimulatedCluster();
});

function callsOf(db: ReplicatedLevel, options: object): Promise<string[]> {
  const calls = [db.put('a', '1', options), db.clear(options), db.get('a', options), db.keys(options).all()];
  return Promise.all(calls.map(outcomeOf));
}

it('honours the signal and the timeout of calls that wait behind a read without a quorum', async () => {
  const [, db] = await cluster.start({ timeoutMs: 5000 });
  cluster.isolated.add(db.node.id);
  void outcomeOf(db.get('a'));
  const abort = new AbortController();
  const [aborted, timedOut] = [callsOf(db, { signal: abort.signal }), callsOf(db, {})];
  await cluster.advance(100);
  abort.abort('aborted');
  expect(await cluster.wait(aborted, 100)).toEqual(['aborted', 'aborted', 'aborted', 'LEVEL_ABORTED']);
  expect(await cluster.wait(timedOut, 5000)).toEqual(Array(4).fill('NO_LEADER'));
  cluster.isolated.clear();
  await cluster.wait(db.put('b', '1'));
  expect([await cluster.wait(db.keys().all()), db.node.metrics().pendingCommands]).toEqual([['b'], 0]);
});

it('honours the signal of a read of the node that waits for entries', async () => {
  const [leader, { node }] = await cluster.start();
  cluster.delaysOf = ({ type, to }) => (type === 'append' && to === node.id ? [] : [0]);
  await cluster.wait(leader.put('a', '1'));
  const abort = new AbortController();
  const read = outcomeOf(node.read(() => {}, abort));
  await cluster.advance(500);
  abort.abort('aborted');
  expect(await cluster.wait(read, 100)).toBe('aborted');
});

it('refuses a condition with an unknown field, and writes nothing', async () => {
  const [db] = await cluster.start();
  const sublevel = db.sublevel('users');
  await cluster.wait(sublevel.put('zoë', 'old'));
  const putIf = (fields: object): Promise<boolean> =>
    db.batchIf([{ key: 'zoë', exists: false, ...fields }], [{ type: 'put', sublevel, key: 'zoë', value: 'new' }]);
  expect(await cluster.wait(putIf({ subLevel: sublevel }).catch(String))).toContain('did you mean "sublevel"?');
  expect(await cluster.wait(putIf({ keyEncoding: 'hex' }).catch(String))).toContain('no option "keyEncoding"');
  expect(await cluster.wait(putIf({ sublevel, other: undefined }))).toBe(false);
  expect(await cluster.wait(sublevel.get('zoë'))).toBe('old');
});

it('refuses a clear whose range would be ignored, and passes the options of other modules on', async () => {
  const [db] = await cluster.start();
  const sublevel = db.sublevel('s');
  await cluster.wait(Promise.all([db.put('a', '1'), db.put('u/1', '1'), sublevel.put('a', '1')]));
  for (const options of [{ prefix: 'u/' }, { start: 'u' }, { sublevel }, { GTE: 'u' }, { limt: 1 }] as object[]) {
    for (const clear of [() => db.clear(options), () => sublevel.clear(options)]) {
      expect(await cluster.wait(clear().catch(String))).toContain(`no option "${Object.keys(options)}"`);
    }
  }
  await cluster.wait(db.clear({ gte: 'u/', lt: 'u0', prefix: undefined, ttl: 1, sync: true } as object));
  expect(await cluster.wait(db.keys().all())).toEqual(['!s!a', 'a']);
});

it('refuses options without which a call would use other keys', async () => {
  const [db] = await cluster.start();
  const sublevel = db.sublevel('s');
  const put = { type: 'put', key: 'a', value: '1' } as const;
  for (const [call, text] of [
    [() => db.batch([{ ...put, subLevel: sublevel } as never]), '"sublevel"?'],
    [
      () =>
        db
          .batch()
          .put('a', '1', { subLevel: sublevel } as object)
          .write(),
      '"sublevel"?',
    ],
    [() => db.get('a', { sublevel } as object), 'call get on the sublevel'],
    [() => db.get('a', { valueencoding: 'json' } as object), '"valueEncoding"?'],
    [() => db.iterator({ prefix: 'u/' } as object).all(), 'no option "prefix"'],
    [() => sublevel.keys({ start: 'u' } as object).all(), 'no option "start"'],
  ] as const) {
    expect(await cluster.wait(call().then(() => 'accepted', String))).toContain(text);
  }
  await cluster.wait(db.batch([{ ...put, sublevel }]));
  expect(await cluster.wait(db.keys({ highWaterMark: 1 } as object).all())).toEqual(['!s!a']);
});

it.each([false, true])('puts and deletes in the sublevel that an option names (with a hook: %s)', async (hasHook) => {
  const [db] = await cluster.start();
  if (hasHook) db.hooks.prewrite.add(() => {});
  const [sublevel, sibling] = [db.sublevel<string, unknown>('s', { valueEncoding: 'json' }), db.sublevel('t')];
  const options: object = { sublevel };
  await cluster.wait(db.put('a', 'root'));
  await cluster.wait(Promise.all([db.put('a', '1', options), sibling.put('b', '2', options)]));
  expect(await cluster.wait(db.iterator().all())).toEqual([
    ['!s!a', '"1"'],
    ['!s!b', '"2"'],
    ['a', 'root'],
  ]);
  await cluster.wait(Promise.all([db.del('a', options), sibling.del('b', options)]));
  expect(await cluster.wait(db.iterator().all())).toEqual([['a', 'root']]);
});

it('refuses to write to a sublevel of another instance', async () => {
  const [db, other] = await cluster.start();
  const options = { sublevel: other.sublevel('s') };
  for (const write of [
    () => db.put('a', '1', options as object),
    () => db.sublevel('t').del('a', options as object),
    () => db.batch([{ type: 'put', key: 'a', value: '1', ...options }]),
    () => db.batch().put('a', '1', options).write(),
  ]) {
    expect(await cluster.wait(write().then(() => 'accepted', String))).toContain('create it with sublevel()');
  }
  await cluster.wait(
    db
      .batch()
      .put('a', '1', { sublevel: db.sublevel('s') })
      .write(),
  );
  expect(await cluster.wait(db.keys().all())).toEqual(['!s!a']);
});

it('clears after earlier writes and before later ones', async () => {
  const [, db] = await cluster.start();
  await cluster.wait(db.put('later', 'old'));
  await cluster.wait(Promise.all([db.put('earlier', '1'), db.clear(), db.put('later', 'new')]));
  expect(await cluster.wait(db.iterator().all())).toEqual([['later', 'new']]);
});

it.each([
  { hasQuorum: true, failures: 0 },
  { hasQuorum: false, failures: 3 },
])('lets calls wait behind a long clear only while it progresses: %o', async ({ hasQuorum, failures }) => {
  const [, db] = await cluster.start({ timeoutMs: 2000 });
  await cluster.wait(db.batch(Array.from({ length: 10_000 }, (_, i) => ({ type: 'put', key: `${i}`, value: '' }))));
  cluster.delaysOf = () => [100];
  const calls = Promise.allSettled([db.clear(), db.clear({ gte: 'z' }), db.put('9999', 'new')]);
  await cluster.advance(2200);
  if (!hasQuorum) cluster.isolated.add(db.node.id);
  expect((await cluster.wait(calls, 10_000)).filter(({ status }) => status === 'rejected')).toHaveLength(failures);
  if (hasQuorum) expect(await cluster.wait(db.iterator().all())).toEqual([['9999', 'new']]);
});

it('completes many concurrent clears, also of empty ranges', async () => {
  const [, db] = await cluster.start({ timeoutMs: 2000 });
  await cluster.wait(db.sublevel('19').put('a', '1'));
  cluster.delaysOf = () => [100];
  await cluster.wait(Promise.all(Array.from({ length: 20 }, (_, i) => db.sublevel(`${i}`).clear())), 20_000);
  expect(await cluster.wait(db.keys().all())).toEqual([]);
});

it.each([{}, { limit: 5 }])('sends small clears together with the writes around them: %o', async (options) => {
  const [, db] = await cluster.start();
  let roundTrips = 0;
  cluster.delaysOf = ({ type }) => {
    if (type === 'propose') roundTrips++;
    return [20];
  };
  const sessions = Array.from({ length: 200 }, (_, i) => db.sublevel(`${i}`));
  const calls = sessions.flatMap((each) => [each.put('user', 'ann'), each.clear(options)]);
  await cluster.wait(Promise.all([...calls, db.put('other', '1')]));
  expect(await cluster.wait(db.keys().all())).toEqual(['other']);
  expect(roundTrips).toBeLessThan(sessions.length / 10);
});

it('gives clears and writes that are not awaited the effect that they have one after another', async () => {
  const [, db] = await cluster.start();
  // biome-ignore lint/suspicious/noExplicitAny: the type that modules such as Quadstore ask for
  const backend: AbstractLevel<any, any, any> = db;
  const model = new MemoryLevel();
  const key = fc.constantFrom(...'abcdef');
  const range = fc.record({ gt: key, lte: key, limit: fc.nat(3), reverse: fc.boolean() }, { requiredKeys: [] });
  const kind = fc.constantFrom('put', 'put', 'put', 'del', 'unmet', 'clear', 'clear', 'read', 'pause');
  const steps = fc.array(fc.record({ kind, key, range }), { maxLength: 30, size: 'max' });
  await fc.assert(
    fc.property(steps, async (drawn) => {
      const calls: Promise<unknown>[] = [backend.clear()];
      await model.clear();
      for (const { kind, key, range } of drawn) {
        if (kind === 'pause') await cluster.advance(40);
        else if (kind === 'read') calls.push(db.get(key));
        else if (kind === 'unmet') calls.push(db.batchIf([{ key, value: 'no' }], [{ type: 'put', key, value: '' }]));
        else {
          const call = (level: Pick<MemoryLevel, 'put' | 'del' | 'clear'>): Promise<void> =>
            kind === 'put' ? level.put(key, '') : kind === 'del' ? level.del(key) : level.clear({ ...range });
          calls.push(call(db));
          await call(model);
        }
      }
      await cluster.wait(Promise.all(calls));
      expect(await cluster.wait(db.keys().all())).toEqual(await model.keys().all());
    }),
    { numRuns: 200 },
  );
});

it('completes more concurrent clears than writes may wait', async () => {
  const [, db] = await cluster.start({ maxWaitingProposals: 2 });
  const keys = [...'abcdefgh'];
  await cluster.wait(db.batch(keys.map((key) => ({ type: 'put', key, value: '' }))));
  await cluster.wait(Promise.all(keys.map((key) => db.clear({ gte: key, lte: key }))));
  expect(await cluster.wait(db.keys().all())).toEqual([]);
});

it('finishes writes that reach their member within a snapshot', async () => {
  const [leader, db] = await cluster.start({
    snapshotEveryEntries: 5,
    catchUpEntries: 0,
    catchUpDiskBytes: 0,
  });
  cluster.delaysOf = ({ to }) => (to === db.node.id ? [] : [0]);
  const calls = [db.put('a', '1'), db.batchIf([{ key: 'a', value: '1' }], [])].map(outcomeOf);
  for (let i = 0; i < 30; i++) await cluster.wait(leader.put('b', '1'));
  cluster.delaysOf = () => [0];
  await cluster.wait(once(db, 'restore'));
  expect(await cluster.wait(Promise.all(calls))).toEqual(['ok', 'RESULT_UNKNOWN']);
});

it('rejects writes beyond its limits, and continues', async () => {
  const [db] = await cluster.start({ maxCommandBytes: 1000, maxWaitingBytes: 1000 });
  const calls = [2000, 600, 600, 600].map((length) => outcomeOf(db.put('a', 'x'.repeat(length))));
  expect(await cluster.wait(Promise.all(calls))).toEqual(['COMMAND_TOO_LARGE', 'ok', 'ok', 'TOO_MANY_WAITING']);
  await cluster.wait(db.put('a', '1'));
});

it('reads its own writes locally without a quorum, but not after its member has stopped', async () => {
  const [, db] = await cluster.start({ localReads: true });
  await cluster.wait(db.put('a', '1'));
  cluster.isolated.add(db.node.id);
  expect(await cluster.wait(Promise.all([db.get('a'), db.keys().all()]))).toEqual(['1', ['a']]);
  await cluster.wait(db.node.close());
  expect(await outcomeOf(db.get('a'))).toBe('STOPPED');
});

it('does not read locally before it has caught up', async () => {
  expect(await cluster.wait(outcomeOf(cluster.create(1n, { localReads: true }).get('a')))).toBe('NO_LEADER');
});
