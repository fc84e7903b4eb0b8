/**
 * Kontiki takes over from members of etcd 3.5.19 whose cluster has grown, shrunk and moved. Their databases have none of that but the additions and
 * removals.
 */
import { Client, findEtcdOf, freePorts, poll } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { missing } from './etcdctl.js';
import { ok } from './stored-data.js';
import { TestCluster } from './test-cluster.js';

const etcd35 = missing ? undefined : findEtcdOf('3.5');
const etcd36 = findEtcdOf('3.6');
const FLAGS = ['--strict-reconfig-check=false', '--heartbeat-interval=50', '--election-timeout=500'];

let c: TestCluster;
afterEach(() => c?.dispose());

async function succeeds(name: string, ...args: readonly string[]): Promise<string> {
  const printed = await poll(() => c.ctl(name, ...args).then((one) => one.code === 0 && one), { timeoutMs: 15_000 });
  const last = printed ?? (await c.ctl(name, ...args));
  if (last.code !== 0)
    throw new Error(`${args.join(' ')}: ${last.stderr}\n${[...c.members.values()].at(-1)!.server.log()}`);
  return last.stdout;
}

async function addLearner(name: string, kind: 'etcd' | 'kontiki'): Promise<void> {
  const server = await c.member(name, kind, 'existing');
  await succeeds('m1', 'member', 'add', name, '--learner', `--peer-urls=${server.peerUrl}`);
  await c.learnIds();
  server.launch();
  await succeeds('m1', 'member', 'promote', c.id(name));
  await server.ready();
}

/** More entries than there are between two snapshots. */
async function write(name: string): Promise<void> {
  const client = new Client(c.server(name).endpoint);
  for (let i = 0; i < 30; i++) ok(await client.kv.put({ key: Uint8Array.of(1, i) }));
  client.close();
}

/** Three voters that were learners, and one removed member. */
async function grow(flags: readonly string[]): Promise<void> {
  c = await TestCluster.found({
    kinds: ['etcd'],
    etcd: etcd35!,
    flags: (kind) => [...FLAGS, ...(kind === 'etcd' ? flags : [])],
  });
  await addLearner('m2', 'etcd');
  const [unused] = await freePorts(2);
  const added = await succeeds('m1', 'member', 'add', 'gone', '--learner', `--peer-urls=http://127.0.0.1:${unused}`);
  await succeeds('m1', 'member', 'remove', /Member +(\w+)/.exec(added)![1]!);
  await addLearner('m3', 'etcd');
  await write('m1');
}

const listOf = (name: string): Promise<string> => succeeds(name, 'member', 'list');

describe.skipIf(etcd35 === undefined)('a cluster of etcd 3.5 with a long past', () => {
  it.each([
    ['with snapshots', ['--snapshot-count=20']],
    ['without a snapshot', []],
  ])('keeps its members when each is exchanged in place, %s', async (_, flags) => {
    await grow(flags);
    const peerUrls = `${c.server('m2').peerUrl},http://127.0.0.1:${(await freePorts(1))[0]}`;
    await succeeds('m1', 'member', 'update', c.id('m2'), `--peer-urls=${peerUrls}`);
    // With snapshots, only the v2 store has the update.
    await write('m1');
    const before = await listOf('m1');
    expect(before.match(/, started, m\d, .*false/g)).toHaveLength(3);
    for (const name of ['m3', 'm1']) {
      await c.exchange(name, 'kontiki');
      expect(await listOf(name)).toBe(before);
      // The files had it all; no other member was needed.
      expect(c.server(name).log(100_000)).not.toContain('published the attributes of a member again');
    }
  });

  it('tells its members to a new member that gets a snapshot', async () => {
    await grow(['--snapshot-count=20', '--experimental-snapshot-catchup-entries=1']);
    await c.lead('m1');
    await addLearner('m4', 'kontiki');
    expect(c.server('m4').log(100_000)).toContain('received a snapshot from the leader');
    expect(await listOf('m4')).toBe(await listOf('m1'));
  });

  it.skipIf(etcd36 === undefined)('gets back the names that were lost in the upgrade to 3.6', async () => {
    await grow(['--snapshot-count=20']);
    await c.exchange('m3', 'etcd', etcd36);
    expect(await listOf('m3')).toContain('unstarted');
    // Now the snapshot of 3.6 lacks them, too.
    await write('m3');
    await c.exchange('m3', 'kontiki');
    await expect.poll(async () => (await listOf('m3')).match(/, started, m\d, \S+ http.*false/g)?.length).toBe(3);
  });
});
