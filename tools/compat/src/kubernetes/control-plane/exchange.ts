/** A control plane whose members of etcd are exchanged one by one, with one upgrade that is rolled back. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { compareHashes } from './faults.js';
import type { Scenario } from './run.js';
import { type Member, responseOf, type Store } from './store.js';
import { Traffic } from './traffic.js';
import { until } from './until.js';
import { churn, deploy, scale } from './workload.js';
import type { Workspace } from './workspace.js';

/** Objects that end by themselves. */
const TRANSIENT = /^\/registry\/(events|masterleases)\//;

export const exchangeMembers: Scenario = async (plane, store, { objects, report }, step, workspace) => {
  await step('a deployment gets its pods', () => deploy(plane));
  await step(`${objects} objects are created, changed, listed, watched and deleted`, () => churn(plane, objects));
  const [first, second, third] = store.members as [Member, Member, Member];
  const members = await membersOf(first);
  const before = await objectsOf(first);
  const traffic = await Traffic.start(plane, store, 'exchange');
  const underTraffic = (name: string, action: () => Promise<unknown>): Promise<void> =>
    step(name, async () => {
      await traffic.progress();
      await action();
      await traffic.progress();
      for (const member of store.members) {
        assert.deepEqual(await membersOf(member), members, `${member.name} has other members than before`);
      }
    });
  try {
    await underTraffic('m3 is exchanged', () => store.exchange(third, 'new'));
    await underTraffic('m2 is exchanged, and rolled back', () => rollBack(store, second, traffic, workspace, report));
    await underTraffic('m2 is exchanged again', () => store.exchange(second, 'new'));
    await underTraffic('m1 is exchanged', () => store.exchange(first, 'new'));
    await step('a fourth member is added', async () => {
      await store.addVoter('new');
      await traffic.progress();
      return traffic.verify();
    });
  } finally {
    await traffic.stop();
  }
  await step('all objects are there, controllers and scheduler go on, and all members have the same data', async () => {
    for (const member of store.members) {
      const now = new Set(await objectsOf(member));
      const lost = before.filter((object) => !now.has(object));
      assert.deepEqual(lost, [], `${member.name} has lost objects`);
      const voters = (await membersOf(member)).filter(({ name, isLearner }) => name !== '' && !isLearner);
      assert.equal(voters.length, 4, `${member.name} does not know four started voters`);
    }
    await scale(plane, 15);
    await plane.ready();
    await compareHashes(store);
    return `${before.length} objects from before the exchange on each of 4 members`;
  });
};

/** What kubeadm does if the new pod is not healthy in time: it has copied the running member, and copies that back over the directory. */
async function rollBack(
  store: Store,
  member: Member,
  traffic: Traffic,
  workspace: Workspace,
  report: (line: string) => void,
): Promise<void> {
  const { dataDirectory } = member.process;
  const copy = join(workspace.directory, 'kubeadm-backup');
  mkdirSync(copy, { mode: 0o700 });
  await workspace.run('cp', ['-r', `${dataDirectory}/.`, copy]);
  await store.exchange(member, 'new');
  await traffic.progress();
  await member.process.stop();
  await workspace.run('cp', ['-r', `${copy}/.`, dataDirectory]);
  try {
    await store.exchange(member, 'old');
  } catch (error) {
    if (!/tocommit\(\d+\) is out of range/.test(member.process.log(100_000))) throw error;
    // So it does in a cluster of etcd alone, until another member leads.
    report(`${member.name} ends, because its leader remembers entries that the copy lacks; the leader is moved`);
    await moveLeader(store.members.filter((other) => other !== member));
    await member.process.startAgain();
  }
}

async function moveLeader(running: readonly Member[]): Promise<void> {
  await until('the leader has handed over', async () => {
    const states = await Promise.all(running.map(({ client }) => responseOf(client.maintenance.status({}))));
    const at = states.findIndex(({ leader, header }) => leader === header!.memberId);
    const targetID = states.find((_, i) => i !== at)!.header!.memberId;
    return at >= 0 && responseOf(running[at]!.client.maintenance.moveLeader({ targetID }));
  });
}

function membersOf({ name, client }: Member) {
  return until(`${name} lists the members`, async () => {
    return (await responseOf(client.cluster.memberList({ linearizable: true }))).members;
  });
}

/** Each by its key and the revision that created it. */
async function objectsOf({ client }: Member): Promise<readonly string[]> {
  const range = { key: Buffer.from('/registry/'), rangeEnd: Buffer.from('/registry0'), keysOnly: true };
  const { kvs } = await responseOf(client.kv.range(range));
  return kvs
    .map(({ key, createRevision }) => `${Buffer.from(key)} ${createRevision}`)
    .filter((key) => !TRANSIENT.test(key));
}
