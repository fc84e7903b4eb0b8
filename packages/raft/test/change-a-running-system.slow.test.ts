/** Runs the programs in the guide's sections on Raft, and deploys their versions as the guide says. */
import { readFileSync } from 'node:fs';
import * as v8 from 'node:v8';
import { expect, it, onTestFinished } from 'vitest';
import { type RaftNode, type ReplicatedStateMachine, startRaftNode } from '../src/node/index.js';
import * as testing from '../src/testing/index.js';
import { encode, TestCluster } from './node/test-cluster.js';

type Version = () => ReplicatedStateMachine<unknown> & { entries(): unknown };

/** @returns the three versions of the guide's state machine */
function runPrograms(): Promise<readonly [old: Version, step1: Version, step2: Version]> {
  const page = readFileSync(new URL('../../../docs/guides/change-a-running-system.md', import.meta.url), 'utf8');
  const sections = page.split(/^## /m).filter((section) => section.startsWith('Raft'));
  const programs = [...sections.join('').matchAll(/```js\n(.+?)```/gs)].map(([, program]) => program);
  const body = `${programs.join('\n').replace(/^import (\{.+\}) from ('.+');$/gm, 'const $1 = modules[$2];')}
    return [[applyOld, formatOld], [applyNew, formatStep1], [applyNew, formatStep2]].map((parts) => () => createMap(...parts));`;
  const AsyncFunction = (async () => {}).constructor as FunctionConstructor;
  return new AsyncFunction('modules', body)({ 'node:v8': v8, '@kontiki/raft/testing': testing });
}

async function startCluster(first: Version) {
  const cluster = await TestCluster.create(3);
  onTestFinished(() => cluster.close());
  const members = new Map<bigint, { readonly node: RaftNode<unknown>; entries(): unknown }>();
  const start = async (id: bigint, version: Version): Promise<void> => {
    const stateMachine = version();
    const options = { ...cluster.optionsOf(id), snapshotEveryEntries: 3, catchUpEntries: 0, stateMachine };
    members.set(id, { node: cluster.keep(await startRaftNode(options)), entries: stateMachine.entries });
  };
  await Promise.all([1n, 2n, 3n].map((id) => start(id, first)));
  return {
    start,
    nodeOf: (id: bigint) => members.get(id)!.node,
    propose: (id: bigint, command: object) => members.get(id)!.node.propose(encode(JSON.stringify(command))),
    states: () => Promise.all([...members.values()].map(({ node, entries }) => node.read(entries))),
  };
}

it('each step can be deployed and rolled back, while members miss commands and get snapshots', async () => {
  const [old, step1, step2] = await runPrograms();
  const { start, nodeOf, propose, states } = await startCluster(old);
  const expected = new Map<string, number>();
  let value = 0;
  for (const version of [step1, old, step1, step2, step1]) {
    for (const id of [1n, 2n, 3n]) {
      const other = (id % 3n) + 1n;
      await nodeOf(other).transferLeadership(other);
      await nodeOf(id).close();
      for (const key of 'abcdefgh') {
        expected.set(key, ++value);
        await propose(other, { kind: 'set', key, value });
      }
      if (version === step2) expect(await propose(other, { kind: 'delete', key: 'a' })).toBe(expected.delete('a'));
      await start(id, version);
      expect(await states()).toEqual([[...expected], [...expected], [...expected]]);
    }
  }
});

it('an old member stops at a command that is proposed too early, and continues after its upgrade', async () => {
  const [old, step1] = await runPrograms();
  const { start, nodeOf, propose, states } = await startCluster(step1);
  await nodeOf(1n).transferLeadership(1n);
  await nodeOf(3n).close();
  await start(3n, old);
  const failure = nodeOf(3n).closed.catch((error: unknown) => error);
  await propose(3n, { kind: 'set', key: 'a', value: 1 });
  await propose(1n, { kind: 'delete', key: 'a' });
  expect(await failure).toMatchObject({ code: 'APPLY_FAILED' });
  await start(3n, step1);
  expect(await states()).toEqual([[], [], []]);
});
