import { inspect } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type RaftNode, type RaftNodeOptions, type SnapshotContent, startRaftNode } from '../../src/node/index.js';
import { StoredList } from './stored-list.js';
import { encode, TestCluster } from './test-cluster.js';
import { WordList } from './word-list.js';

const USED = { code: 'INVALID_OPTIONS', message: expect.stringContaining('create a new state machine') };

let cluster: TestCluster;
beforeEach(async () => {
  cluster = await TestCluster.create(2);
});
afterEach(() => cluster.close());

/** Starts the only member of a cluster. */
async function start(stateMachine: object, options: Partial<RaftNodeOptions<number>> = {}): Promise<RaftNode<number>> {
  const alone = { ...cluster.optionsOf(1n), peers: cluster.peersOf(1), ...options };
  return cluster.keep(await startRaftNode({ ...alone, stateMachine: stateMachine as WordList }));
}

/** Leaves a directory whose log begins with a snapshot. @returns the number of commands */
async function writeSnapshot(stateMachine: object = new WordList()): Promise<number> {
  const node = await start(stateMachine, { snapshotEveryEntries: 2, catchUpEntries: 0 });
  let count = 0;
  while (node.status().first < 6) await node.propose(encode(`word ${count++}`));
  await node.close();
  return count;
}

it('refuses a state in memory that has applied commands, and accepts a new one', async () => {
  const list = new WordList();
  const node = await start(list);
  await node.propose(encode('a'));
  await node.close();
  await expect(start(list)).rejects.toMatchObject(USED);
  expect([list.words, await (await start(new WordList())).propose(encode('b'))]).toEqual([['a'], 2]);
});

it('accepts a new state machine whose empty state looks like the state that an earlier start has left', async () => {
  const counter = (first: number) => {
    let count = first;
    return { apply: () => ++count, snapshot: () => encode(`${count}`), restore() {} };
  };
  const node = await start(counter(0));
  await node.propose(encode('a'));
  await node.close();
  expect(await (await start(counter(1))).propose(encode('b'))).toBe(3);
});

it('refuses a state in memory that another member has, until that closes without having changed it', async () => {
  const options = { stateMachine: new WordList() };
  const first = cluster.start(1n, options);
  await expect(cluster.start(2n, options)).rejects.toMatchObject(USED);
  await expect(cluster.start(2n, options)).rejects.toMatchObject(USED);
  await (await first).node.close();
  await cluster.start(2n, options);
});

it('repeats a failed start with the same state, but takes what that has restored to no empty directory', async () => {
  const count = await writeSnapshot();
  const [list, directory] = [new WordList(), cluster.path('other')];
  const other = await start(new WordList(), { directory });
  await expect(start(list, { directory })).rejects.toMatchObject({ name: 'DirectoryLockedError' });
  await expect(start(list)).rejects.toMatchObject({ code: 'EADDRINUSE' });
  await other.close();
  expect(list.restored).toBe(1);
  await expect(start(list, { directory: cluster.path('empty') })).rejects.toMatchObject(USED);
  expect(await (await start(list)).propose(encode('last'))).toBe(count + 1);
});

it('starts again with the same state on disk', async () => {
  const list = new StoredList();
  const count = await writeSnapshot(list);
  expect(await (await start(list)).propose(encode('last'))).toBe(count + 1);
});

it.each<readonly [string, (snapshot: SnapshotContent) => unknown]>([
  ['does not read', () => {}],
  ['does not return its promise', (snapshot) => void snapshot.text().then(() => expect.unreachable())],
])('fails if restore %s, and keeps the snapshot', async (_, restore) => {
  const count = await writeSnapshot();
  for (const stateMachine of [new WordList(), new StoredList()]) {
    await expect(start(Object.assign(stateMachine, { restore }))).rejects.toMatchObject({
      code: 'APPLY_FAILED',
      message: expect.stringContaining('stateMachine.restore has returned before it had read the snapshot'),
    });
  }
  expect(await (await start(new WordList())).propose(encode('last'))).toBe(count + 1);
});

it('accepts a state machine without a state again, and its restore need not read', async () => {
  const stateless = { apply: () => 7, snapshot: () => encode('{}'), restore() {} };
  await writeSnapshot(stateless);
  expect(await (await start(stateless)).propose(encode('last'))).toBe(7);
});

it('a state that is given at once is refused once it has changed, and must read its snapshot', async () => {
  const counter = () => {
    let count = 0;
    return { apply: () => ++count, snapshot: () => encode(`${count}`), restore() {} };
  };
  const used = counter();
  const node = await start(used, { snapshotEveryEntries: 2, catchUpEntries: 0 });
  while (node.status().first < 6) await node.propose(encode('add'));
  await node.close();
  await expect(start(used)).rejects.toMatchObject(USED);
  await expect(start(counter())).rejects.toMatchObject({ code: 'APPLY_FAILED' });
});

it('members may share an empty state until a command changes it', async () => {
  let text = '';
  const stateMachine = { apply: () => (text += 'x').length, snapshot: () => encode(text), restore() {} };
  const members = await Promise.all([1n, 2n].map((id) => cluster.start(id, { stateMachine } as never)));
  const failure = Promise.race(members.map(({ node }) => node.closed)).catch((error: unknown) => error);
  await expect(members[0]!.node.propose(encode('a'))).rejects.toThrow();
  expect(await failure).toMatchObject({ code: 'APPLY_FAILED', message: USED.message });
});

it('accepts members whose snapshots change without a command', async () => {
  let nowMs = 0;
  const stateMachine = () => ({ apply: () => ++nowMs && 7, snapshot: () => encode(`taken at ${nowMs}`), restore() {} });
  const members = await Promise.all([1n, 2n].map((id) => cluster.start(id, { stateMachine: stateMachine() } as never)));
  for (const { node } of members) expect(await node.propose(encode('a'))).toBe(7);
});

it.each([0, 1, 100])('restores an empty state from a snapshot that is %i bytes longer than its own', async (bytes) => {
  const idle = (padding: number) => {
    let jobs: string[] = [];
    return {
      apply: () => jobs.length,
      snapshot: () => encode(JSON.stringify(jobs) + ' '.repeat(padding)),
      restore: async (snapshot: SnapshotContent) => void (jobs = JSON.parse(await snapshot.text())),
    };
  };
  await writeSnapshot(idle(bytes));
  expect(await (await start(idle(0))).propose(encode('last'))).toBe(0);
});

it('needs no reading of an empty snapshot', async () => {
  const stateless = { apply: () => 7, snapshot: () => new Uint8Array(0), restore() {} };
  await writeSnapshot({ ...stateless });
  expect(await (await start(stateless)).propose(encode('last'))).toBe(7);
});

it.each<readonly [string, () => unknown]>([
  ['not string: convert text with Buffer.from(text)', () => 'secret'],
  ['not string: convert text with Buffer.from(text)', () => ['secret']],
  ['not undefined: return the encoded state', () => {}],
  ['not Object: return the encoded state', () => ({ secret: 1 })],
  ['make it an async generator', async () => encode('secret')],
])('names a wrong result of snapshot, without its content, and keeps the log: %s', async (message, snapshot) => {
  const list = new WordList();
  const late = () => (list.words.length === 0 ? [] : snapshot());
  const node = await start(Object.assign(list, { snapshot: late }), { snapshotEveryEntries: 5 });
  const failure = node.closed.catch((error: unknown) => error);
  let count = 0;
  while (await node.propose(encode('a')).catch(() => false)) count++;
  expect(await failure).toMatchObject({ code: 'APPLY_FAILED', message: expect.stringContaining(message) });
  expect(inspect(await failure)).not.toContain('secret');
  expect(await (await start(new WordList())).propose(encode('last'))).toBeGreaterThan(count);
});

it.each([() => '[]', () => ({}), async () => encode('[]')])('refuses at the start: snapshot %s', async (snapshot) => {
  await expect(start(Object.assign(new WordList(), { snapshot }))).rejects.toMatchObject({ code: 'APPLY_FAILED' });
});

function mapOf(toJson: (map: Map<number, string>) => unknown, textOf = (snapshot: SnapshotContent) => snapshot.text()) {
  let map = new Map<number, string>();
  return {
    apply: (command: Uint8Array) => map.set(map.size, command.toString()).size,
    snapshot: () => encode(JSON.stringify(toJson(map))),
    restore: async (snapshot: SnapshotContent) => void (map = new Map(JSON.parse(await textOf(snapshot)))),
  };
}

it('does not start with a restore that cannot read its snapshot, and names the remedy', async () => {
  const entries = (map: Map<number, string>) => [...map];
  await expect(start(mapOf((map) => map))).rejects.toThrow(/the empty state \(.*not iterable.*pass \[\.\.\.map\]/);
  const unread = () => mapOf(entries, async (snapshot) => snapshot.toString());
  await expect(start(unread())).rejects.toThrow('await snapshot.text()');
  const count = await writeSnapshot(mapOf(entries));
  await expect(start(unread())).rejects.toMatchObject({ code: 'APPLY_FAILED', cause: expect.any(TypeError) });
  const node = await start(mapOf(entries, async (snapshot) => (await snapshot.bytes()).toString()));
  expect(await node.propose(encode('last'))).toBe(count + 1);
});

it('the parts of commands that a state keeps are the same after a restart', async () => {
  const keeper = () => {
    let parts: Uint8Array[] = [];
    return {
      apply: (command: Uint8Array) => parts.push(command.subarray(1)) && `${parts[0]} ${command}`,
      snapshot: () => serialize(parts),
      restore: async (snapshot: SnapshotContent) => void (parts = deserialize(await snapshot.bytes())),
    };
  };
  await writeSnapshot(keeper());
  expect(await (await start(keeper())).propose(encode('hé'))).toBe('ord 0 hé');
});

it('accepts commands and snapshots from another realm', async () => {
  const foreign = (text: string): Uint8Array => runInNewContext('Uint8Array').from(encode(text));
  const list = new WordList();
  const count = await writeSnapshot(Object.assign(list, { snapshot: () => foreign(JSON.stringify(list.words)) }));
  expect(await (await start(new WordList())).propose(foreign('last'))).toBe(count + 1);
});
