import { type DeepPartial, election, kontiki, lock, type MethodDefinition, rpc } from '@kontiki/proto';
import { fromLatin1, pause } from '@kontiki/std';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

const KV = rpc.KVDefinition.methods;
const QUOTAS = kontiki.QuotasDefinition.methods;
const { leaseGrant } = rpc.LeaseDefinition.methods;
const EXCEEDED = /prefix quota exceeded: "a\/" is limited to \d+ (keys|bytes): delete keys/;

type Operation = DeepPartial<rpc.RequestOp>;
const putOf = (key: string, length: number) => ({ key: fromLatin1(key), value: new Uint8Array(length) });
const put = (key: string, length = 0): Operation => ({ request: { $case: 'requestPut', value: putOf(key, length) } });
const del = (key: string, end = ''): Operation => ({
  request: { $case: 'requestDeleteRange', value: { key: fromLatin1(key), rangeEnd: fromLatin1(end) } },
});
const nested = (...success: Operation[]): Operation => ({ request: { $case: 'requestTxn', value: { success } } });
const times = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));
const succeeded = async (calls: readonly Promise<unknown>[]): Promise<number> =>
  (await Promise.allSettled(calls)).filter(({ status }) => status === 'fulfilled').length;

/** One connection to one member. */
function connect(machine: Machine) {
  const channel = machine.connect();
  const call = async <Request, Response>(
    { path, requestType, responseType }: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
    timeoutMs = 600_000,
  ): Promise<Response> =>
    responseType.decode(
      await channel.unary(path, requestType.encode(requestType.create(request)).finish(), { timeoutMs, metadata: {} }),
    );
  return {
    machine,
    call,
    put: (key: string, length = 0, timeoutMs?: number) => call(KV.put, putOf(key, length), timeoutMs),
    txn: (...success: Operation[]) => call(KV.txn, { success }),
    set: (limits: Partial<kontiki.Quota>, prefix = 'a/') =>
      call(QUOTAS.set, { quota: { prefix: fromLatin1(prefix), ...limits } }),
    list: async () => (await call(QUOTAS.list, {})).quotas,
  };
}
type Member = ReturnType<typeof connect>;

function scenario(
  title: string,
  run: (members: readonly [Member, Member, Member], cluster: SimulatedCluster) => Promise<void>,
  flags: readonly string[] = [],
): void {
  it(title, () =>
    SimulatedCluster.run(async (cluster) => {
      const [leader, second, third] = await cluster.bootstrap(3, flags);
      const members = [connect(leader), connect(second), connect(third)] as const;
      for (const member of members) await cluster.eventually(member.list);
      await run(members, cluster);
    }),
  );
}

scenario('every kind of write is refused at the limit, without an alarm, until keys are deleted', async ([m]) => {
  await m.put('a/1');
  await m.set({ maxKeys: 1 });
  const key = fromLatin1('a/2');
  const isNew = {
    key,
    target: rpc.Compare_CompareTarget.MOD,
    targetUnion: { $case: 'modRevision', value: 0 },
  } as const;
  const writes = [
    () => m.put('a/2'),
    () => m.call(KV.put, { key, prevKv: true }),
    () => m.call(KV.txn, { compare: [isNew], success: [put('a/2')] }),
    () => m.call(KV.txn, { compare: [isNew], failure: [put('a/2')] }),
    () => m.txn(put('b/1'), nested(nested(put('a/2')))),
    () => m.call(lock.LockDefinition.methods.lock, { name: key }),
    () => m.call(election.ElectionDefinition.methods.campaign, { name: key }),
  ];
  for (const write of writes) await expect(write()).rejects.toThrow(EXCEEDED);
  expect(m.machine.running.alarms.any).toBe(false);
  await m.put('b/1');
  await m.txn(del('\0', '\0'));
  await m.put('a/2');
  expect(await m.list()).toMatchObject([{ keys: 1, bytes: 3 }]);
});

scenario('a prefix above its limits accepts the writes that do not grow it', async ([m]) => {
  await m.txn(put('a/1', 100), put('a/2', 100), put('a/3', 100), put('b/1', 100));
  await m.set({ maxKeys: 1, maxBytes: 10 });
  await m.put('a/1', 100);
  await m.call(KV.put, { key: fromLatin1('a/1'), ignoreValue: true });
  await m.txn(put('a/1', 150), put('a/2', 50));
  await m.txn(nested(del('a/1', 'a/3')), put('a/4', 100), put('a/5', 100));
  await expect(m.put('a/3', 101)).rejects.toThrow(EXCEEDED);
  // Keys of other prefixes free nothing, and a key is freed only once.
  await expect(m.txn(del('b/1'), put('a/6'))).rejects.toThrow(EXCEEDED);
  await expect(m.txn(del('a/3'), nested(del('a/', 'a/4')), put('a/6'), put('a/7'))).rejects.toThrow(EXCEEDED);
  expect(await succeeded(times(4, (i) => m.txn(del('a/3'), put(`a/${6 + i}`, 100))))).toBe(1);
  expect(await m.list()).toMatchObject([{ keys: 3, bytes: 309 }]);
});

scenario('a transaction can mark an object for deletion at the limit, but not grow it without end', async ([m]) => {
  await m.set({ maxBytes: 10_000 });
  await m.put('a/1', 9997);
  await m.txn(put('a/1', 10_100));
  await expect(m.txn(put('a/2'))).rejects.toThrow(EXCEEDED);
  await expect(m.txn(put('a/1', 13_000))).rejects.toThrow(EXCEEDED);
});

scenario('concurrent writes to one member fill the limit exactly', async ([, m]) => {
  await m.set({ maxKeys: 10 });
  expect(await succeeded(times(30, () => m.put('a/same')))).toBe(30);
  expect(await succeeded(times(30, (i) => m.put(`a/${i}`)))).toBe(9);
});

scenario('a follower that has not applied a delete or a higher limit does not refuse', async ([leader, m]) => {
  await m.set({ maxKeys: 1 });
  await m.put('a/1');
  m.machine.delayMs = 200;
  await leader.txn(del('a/1'));
  await m.put('a/2');
  await leader.set({ maxKeys: 2 });
  await m.put('a/3');
});

scenario('usage is right after a restart, a snapshot and lease expiry', async ([leader, second, third], cluster) => {
  third.machine.kill();
  await leader.set({ maxKeys: 60 });
  const { ID } = await leader.call(leaseGrant, { TTL: 30 });
  for (let i = 10; i < 70; i++) await leader.call(KV.put, { ...putOf(`a/${i}`, 996), lease: i % 2 ? ID : 0n });
  second.machine.kill();
  const members = [leader];
  for (const { machine } of [second, third]) {
    await machine.open();
    const member = connect(machine);
    members.push(member);
    await cluster.eventually(member.list);
    await expect(member.put('a/new')).rejects.toThrow(EXCEEDED);
  }
  await pause(cluster.time.clock, 40_000);
  for (const { list } of members) expect(await list()).toMatchObject([{ keys: 30, bytes: 30_000 }]);
});

scenario('concurrent changes leave one role for a prefix, and no nested quotas', async (members) => {
  const [m, other] = members;
  await Promise.all(members.map((each, i) => each.set({ maxKeys: i + 1 })));
  expect(m.machine.running.auth.roles()).toHaveLength(1);
  await expect(m.set({ maxKeys: 1 }, 'a/b')).rejects.toThrow('cannot nest');
  const count = await succeeded([m.set({ maxKeys: 1 }, 'b/c'), other.set({ maxKeys: 1 }, 'b/')]);
  expect(count).toBeLessThan(2);
  expect(await m.list()).toHaveLength(1 + count);
});

for (const limits of [{ maxWrites: 10 }, { maxWriteBytes: 1000 }]) {
  scenario(`${Object.keys(limits)} holds for the whole cluster, and starves no member`, async (members, { time }) => {
    await members[0].set(limits);
    const endMs = time.clock.monotonic() + 20_000;
    const flood = async (member: Member): Promise<number> => {
      let count = 0;
      for (; time.clock.monotonic() < endMs; count++) await member.put('a/1', 97);
      return count;
    };
    const counts = await Promise.all([...members, members[0], members[0]].map(flood));
    expect(Math.abs(counts.reduce((sum, count) => sum + count) - 200)).toBeLessThan(40);
    expect(Math.min(...counts)).toBeGreaterThan(10);
  });
}

scenario(
  'delayed writes are bounded and cancellable, hold up nothing else, and go on when the quota is deleted',
  async ([m], { time }) => {
    await m.set({ maxWriteBytes: 10 });
    await m.set({ maxWrites: 1 }, 'b/');
    await m.put('a/first', 500);
    await expect(m.put('a/cancelled', 0, 100)).rejects.toThrow(/deadline/i);
    const flood = Promise.allSettled(times(600, () => m.put('a/flood')));
    await pause(time.clock, 1000);
    await Promise.all([...times(4, () => m.put('b/1')), m.put('c/1'), m.txn(del('a/first'))]);
    expect((await m.list())[0]).toMatchObject({ keys: 0 });
    await m.call(QUOTAS.delete, { prefix: fromLatin1('a/') });
    await pause(time.clock, 1000);
    expect(m.machine.running.store.modRevision('a/flood')).toBeGreaterThan(0);
    const outcomes = new Set((await flood).map((each) => ('reason' in each ? each.reason.message : 'applied')));
    expect([...outcomes].sort()).toEqual(['applied', 'etcdserver: too many requests']);
    expect(m.machine.running.store.modRevision('a/cancelled')).toBe(0);
  },
  ['--memory-budget=128MiB'],
);

scenario('a prefix keeps its rate while more writes wait than can meet their deadlines', async ([m], { time }) => {
  await m.set({ maxWrites: 5 });
  const endMs = time.clock.monotonic() + 20_000;
  let acknowledged = 0;
  const flood = async (i: number): Promise<void> => {
    await pause(time.clock, 30 * i);
    while (time.clock.monotonic() < endMs)
      await m.put('a/1', 0, 1000).then(
        () => acknowledged++,
        () => {},
      );
  };
  await Promise.all(times(30, flood));
  expect(Math.abs(acknowledged - 5 * 20)).toBeLessThan(20);
});

const copy = (key: string): Operation => ({
  request: { $case: 'requestPut', value: { key: fromLatin1(key), ignoreValue: true } },
});

scenario('a rate holds for copies of values that take minutes to pay for', async ([m], { time }) => {
  await m.txn(put('a/1', 1000), put('a/2', 1000));
  await m.set({ maxWriteBytes: 10 });
  await m.txn(copy('a/1'), nested(copy('a/2')));
  const startMs = time.clock.monotonic();
  await m.put('a/3');
  expect((time.clock.monotonic() - startMs) / 1000).toBeCloseTo(2000 / 10, -1);
});

scenario('copies are charged with the value that they find after waiting', async ([m], { time }) => {
  await m.set({ maxWriteBytes: 1000 });
  await m.txn(put('a/1'), put('a/2', 2000));
  const startMs = time.clock.monotonic();
  await Promise.all([m.put('a/1', 2000), ...times(10, () => m.txn(copy('a/1')))]);
  expect((time.clock.monotonic() - startMs) / 1000).toBeGreaterThan((10 * 2000) / 1000);
});

scenario(
  'a transaction that copies too much for its rate passes when it is split, or the rate is raised',
  async ([m]) => {
    for (const key of ['a/1', 'a/2']) await m.put(key, 3000);
    await m.set({ maxWriteBytes: 10 });
    const both = () => m.txn(copy('a/1'), nested(copy('a/2')));
    await expect(both()).rejects.toThrow('split the transaction');
    await m.call(KV.txn, { success: [copy('a/1')], failure: [copy('a/2')] });
    await m.set({ maxWriteBytes: 1000 });
    await both();
  },
  ['--max-request-bytes=4000'],
);
