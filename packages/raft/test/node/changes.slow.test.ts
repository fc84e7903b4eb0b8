import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type Leadership, startRaftNode } from '../../src/node/index.js';
import { encode, STEADY, TestCluster, type TestMember } from './test-cluster.js';
import { WordList } from './word-list.js';

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.create(5);
});
afterEach(() => cluster.close());

const UNSAFE = { code: 'UNSAFE_CHANGE' };
const addressOf = (id: number): string => cluster.peersOf(id)[id]!;
const votersOf = ({ node }: TestMember): bigint[] => node.members.flatMap(({ id, learner }) => (learner ? [] : id));

async function startAll(...ids: number[]): Promise<TestMember[]> {
  const members = await Promise.all(ids.map((id) => cluster.start(BigInt(id), { peers: cluster.peersOf(...ids) })));
  for (const { node } of members) await node.ready;
  return members;
}

it('a member at a wrong address gets no vote, until the address is corrected', async () => {
  const one = await cluster.start(1n, { peers: cluster.peersOf(1), tickMs: 20 });
  await one.node.addLearner(2n, addressOf(5));
  await expect(one.node.addVoter(2n)).rejects.toMatchObject({
    ...UNSAFE,
    message: expect.stringContaining(addressOf(5)),
  });
  await one.node.addVoter(3n, addressOf(5));
  expect(votersOf(one)).toEqual([1n]);
  expect(await one.node.propose(encode('a'))).toBe(1);

  await one.node.addLearner(2n, addressOf(2));
  const two = await cluster.start(2n, { join: true, peers: cluster.peersOf(2) });
  await two.node.ready;
  await one.node.addVoter(2n);
  expect(votersOf(one)).toEqual([1n, 2n]);
});

it('a single member adds a voter that starts later, also after its own restart', async () => {
  const options = { peers: cluster.peersOf(1) };
  const first = await cluster.start(1n, options);
  await first.node.addVoter(2n, addressOf(5));
  await first.node.addVoter(2n, addressOf(2));
  await first.node.addVoter(3n, addressOf(3));
  await first.node.addLearner(4n, addressOf(4));
  await cluster.stop(1n);
  const one = await cluster.start(1n, options);
  expect(await one.node.propose(encode('a'))).toBe(1);
  for (const id of [4, 2, 3])
    await (await cluster.start(BigInt(id), { join: true, peers: cluster.peersOf(id) })).node.ready;
  await expect.poll(() => votersOf(one)).toEqual([1n, 2n, 3n]);
});

it('a voter that runs but cannot catch up stays a learner, if the majority would need it', async () => {
  const one = await cluster.start(1n, { peers: cluster.peersOf(1), timeoutMs: 2_000 });
  await one.node.propose(encode('a'));
  const list = new WordList();
  const stateMachine = { snapshot: () => list.snapshot(), restore: () => {}, apply: (): number => JSON.parse('a') };
  const two = cluster.keep(
    await startRaftNode({ ...cluster.optionsOf(2n), join: true, peers: cluster.peersOf(2), stateMachine }),
  );
  two.closed.catch(() => {});
  await one.node.addVoter(2n, addressOf(2));
  expect([votersOf(one), await one.node.propose(encode('b'))]).toEqual([[1n], 2]);
});

it('a voter that runs is one when the call resolves', async () => {
  const one = await cluster.start(1n, { peers: cluster.peersOf(1), ...STEADY });
  await cluster.start(2n, { join: true, peers: cluster.peersOf(2), ...STEADY });
  await one.node.addVoter(2n, addressOf(2));
  expect(votersOf(one)).toEqual([1n, 2n]);
});

it('a voter whose address only the caller has in its peers is reached by all', async () => {
  const [one] = (await startAll(1, 2, 3)) as [TestMember];
  await cluster.stop(2n);
  const two = await cluster.start(2n, { peers: cluster.peersOf(1, 2, 3, 4) });
  await two.node.addVoter(4n);
  await expect.poll(() => one.node.members.at(-1)).toMatchObject({ id: 4n, address: addressOf(4) });
});

it('an id of more than 64 bits is refused', async () => {
  const { node } = await cluster.start(1n, { peers: cluster.peersOf(1) });
  await expect(node.addLearner(2n ** 64n, addressOf(2))).rejects.toThrow('below 2 ** 64');
  await expect(node.removeMember(2n ** 64n + 1n)).rejects.toThrow('below 2 ** 64');
});

it('a single member is replaced by a voter that was added before its start', async () => {
  const one = await cluster.start(1n, { peers: cluster.peersOf(1) });
  await one.node.addVoter(2n, addressOf(2));
  const two = await cluster.start(2n, { join: true, peers: cluster.peersOf(2), ...STEADY });
  await two.node.removeMember(1n);
  expect(votersOf(two)).toEqual([2n]);
});

it('beside a member that is down, a live one is not removed and no absent voter is added', async () => {
  const [one, two] = (await startAll(1, 2, 3)) as [TestMember, TestMember];
  await cluster.stop(3n);
  await Promise.all([
    expect(two.node.removeMember(1n)).rejects.toMatchObject({
      ...UNSAFE,
      message: expect.stringContaining('member 3'),
    }),
    expect(one.node.addVoter(4n, addressOf(4))).rejects.toMatchObject(UNSAFE),
  ]);
  await two.node.removeMember(3n);
  expect(votersOf(two)).toEqual([1n, 2n]);
});

it('addLearner takes no vote away, unless it is forced', async () => {
  const [one] = (await startAll(1, 2, 3)) as [TestMember];
  await expect(one.node.addLearner(3n, addressOf(3))).rejects.toThrow('member 3 is a voter');
  await one.node.addLearner(3n, addressOf(3), { force: true });
  await one.node.addLearner(4n, addressOf(4));
  await one.node.addVoter(4n, '', { force: true });
  expect(votersOf(one)).toEqual([1n, 2n, 4n]);
});

it('a promise from apply is a type error, and stops the member', async () => {
  const list = new WordList();
  const stateMachine = { snapshot: () => list.snapshot(), restore: () => {}, apply: () => Promise.resolve(1) };
  // @ts-expect-error
  const node = cluster.keep(await startRaftNode({ ...cluster.optionsOf(1n), peers: cluster.peersOf(1), stateMachine }));
  const failure = expect(node.closed).rejects.toMatchObject({ code: 'APPLY_FAILED' });
  await expect(node.propose(encode('a'))).rejects.toMatchObject({ code: 'STOPPED' });
  await failure;
});

it('tells who gains and loses the leadership, and has figures for monitoring', async () => {
  const members = await Promise.all(
    [1n, 2n].map((id) => cluster.start(id, { peers: cluster.peersOf(1, 2), ...STEADY })),
  );
  await members[0]!.node.propose(encode('a'));
  const { node: first } = members.find(({ node }) => node.isLeader)!;
  const { node: second } = members.find(({ node }) => node !== first)!;
  const events = new Map([first, second].map((node) => [node, [] as string[]]));
  const gained: Leadership[] = [];
  for (const [node, seen] of events) {
    node.on('leadershipGained', (leadership) => seen.push('gained') + gained.push(leadership));
    node.on('leadershipLost', () => seen.push('lost'));
  }
  const metrics = JSON.parse(JSON.stringify(first.metrics()));
  expect(metrics).toMatchObject({ leader: String(first.id), role: 'leader', followers: [{ id: String(second.id) }] });
  expect(metrics.logSync.count * metrics.logSync.totalMs).toBeGreaterThan(0);

  await second.ready;
  first.transferLeadership(second.id);
  await vi.waitFor(() => expect(second.isLeader).toBe(true), { timeout: 20_000 });
  await second.close();
  expect([...events.values()]).toEqual([
    ['gained', 'lost'],
    ['gained', 'lost'],
  ]);
  expect(gained.map(({ signal }) => signal.aborted)).toEqual([true, true]);
  expect(gained[1]!.term).toBeGreaterThan(gained[0]!.term);
});

it('a member that has joined can lead a founder that was down at the time', async () => {
  const [one, two] = (await startAll(1, 2, 3)) as [TestMember, TestMember];
  await cluster.stop(3n);
  await one.node.addLearner(4n, addressOf(4));
  const { node: four } = await cluster.start(4n, { join: true, peers: cluster.peersOf(4) });
  await four.ready;
  await two.node.addVoter(4n);
  await vi.waitFor(
    () => {
      four.transferLeadership(4n);
      expect(four.isLeader).toBe(true);
    },
    { timeout: 20_000 },
  );
  expect(four.members.find(({ id }) => id === 3n)?.address).toBe(addressOf(3));
  await (await cluster.start(3n, { peers: cluster.peersOf(1, 2, 3) })).node.ready;
});
