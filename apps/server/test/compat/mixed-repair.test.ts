/** Damages a mixed cluster as Kontiki 0.5.0 could, and repairs it as the guide for moving in and the advisories say. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import {
  Cluster,
  type ClusterMember,
  findEtcdctl,
  findEtcdOf,
  findKontiki,
  type MemberSettings,
  ok,
  repositoryRoot,
  until,
} from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { encode, type Message } from './mixed-writes/encodings.js';
import { stateOf } from './mixed-writes/member-state.js';

const [etcd, etcdctl] = [findEtcdOf('3.5'), findEtcdctl()];
const pages = ['docs/guides/move-in-from-etcd.md', 'ADVISORIES.md'].map((path) =>
  readFileSync(join(repositoryRoot, path), 'utf8'),
);
const blockWith = (text: string): string =>
  pages
    .join('')
    .split(/```\w*\n/)
    .find((block) => block.includes(text))!;
const [MSG_PROP, DELETE_RANGE] = [2, 5];
const bytes = (text: string): Uint8Array => Buffer.from(text);

describe.skipIf([etcd, etcdctl, findKontiki()].includes(undefined))('Kontiki beside etcd 3.5', () => {
  let cluster: Cluster;

  beforeAll(async () => {
    cluster = await Cluster.start({
      size: 3,
      kind: 'etcd',
      etcd,
      isDirect: true,
      flags: ['--bcrypt-cost=4', '--strict-reconfig-check=false'],
      settingsOf: (index) => (index === 0 ? { kind: 'kontiki' } : {}),
    });
  });

  afterAll(() => cluster?.dispose());

  const member = (name: string): ClusterMember => cluster.member(name);
  const keysOf = async ({ client }: ClusterMember) => (await stateOf(client)).keys.map(({ key }) => key).join();
  const send = (name: string, method: string, message: Message) =>
    member(name).client.raw.unary(
      `/etcdserverpb.${method}`,
      encode(message, (limit) => Number(limit === 2)),
    );

  async function shell(commands: string): Promise<string> {
    const env = {
      PATH: [dirname(etcdctl!), join(repositoryRoot, 'bin'), process.env['PATH']].join(delimiter),
      ETCDCTL_ENDPOINTS: cluster.members.map(({ endpoint }) => endpoint).join(),
      ETCDCTL_COMMAND_TIMEOUT: '30s',
    };
    return (await promisify(execFile)('bash', ['-eo', 'pipefail', '-c', commands], { env })).stdout;
  }

  /** The number of different hashes or checksums that a block of the guide prints. */
  async function variantsOf(text: 'endpoint hashkv' | 'access_of()'): Promise<number> {
    for (const each of cluster.members) await keysOf(each);
    const lines = (await shell(blockWith(text))).trim().split('\n');
    expect(lines).toHaveLength(cluster.members.length);
    return new Set(lines.map((line) => line.split(' ')[1])).size;
  }

  /** Starts another program on the member's data. */
  async function restart(name: string, settings: MemberSettings): Promise<void> {
    const { id, ports, peerUrl, process } = member(name);
    await member(name).stop();
    const own = { ...settings, name, ports, directory: process.directory };
    const next = await cluster.create('existing', () => `${name}=${peerUrl}`, own);
    next.id = id;
    next.launch();
    await cluster.waitHealthy();
  }

  async function lead(name: string): Promise<void> {
    await until(async () => {
      const leader = await cluster.waitForLeader();
      return leader.name === name || void (await leader.client.maintenance.moveLeader({ targetID: member(name).id! }));
    });
  }

  /** Adds an etcd member with an empty directory. */
  async function addEtcd(): Promise<ClusterMember> {
    const added = await cluster.add(member('m1'), { learner: true });
    await cluster.promote(member('m1'), added);
    await cluster.waitHealthy();
    return added;
  }

  /** Forwards a request to the leader as it is, in the name of m1. A member of Kontiki would encode it anew. */
  async function forward(request: Message): Promise<void> {
    const [from, leader] = [member('m1'), await cluster.waitForLeader()];
    const { clusterId } = (await ok(leader.client.maintenance.status({}))).header!;
    const data = encode([...request, [100, [[1, 1]]]], (limit) => Number(limit === 2)).toString('latin1');
    const proposal: Message = [
      [1, MSG_PROP],
      [2, leader.id!],
      [3, from.id!],
      [7, [[4, data]]],
    ];
    const headers = {
      'X-Etcd-Cluster-ID': clusterId.toString(16),
      'X-Server-Version': '3.5.0',
      'X-Min-Cluster-Version': '3.0.0',
    };
    const response = await fetch(`${leader.peerUrl}/raft`, { method: 'POST', headers, body: encode(proposal) });
    expect(response.status).toBe(204);
  }

  it('a member applies the entries of etcd that stopped 0.5.0', async () => {
    await lead('m2');
    for (const key of 'acd') await ok(member('m1').client.kv.put({ key: bytes(key) }));
    await ok(member('m2').client.auth.userAdd({ name: 'ann', password: 'secret' }));
    // A delete with an empty range end changes only the etcd members, so that they also have a higher revision.
    await forward([
      [
        DELETE_RANGE,
        [
          [1, 'b'],
          [2, ''],
        ],
      ],
    ]);
    await send('m2', 'Auth/UserChangePassword', [
      [1, 'ann'],
      [3, 'not base64!'],
    ]);
    await send('m2', 'Auth/UserAdd', [
      [1, 'j\xf6rg'],
      [2, 'secret'],
    ]);
    const [own, other] = [await stateOf(member('m1').client), await stateOf(member('m2').client)];
    expect(Object.keys(own.users)).toEqual(['ann', 'j\xf6rg']);
    expect(own).toMatchObject({ users: other.users, authRevision: other.authRevision });
    for (const name of ['ann', 'j\xf6rg'])
      expect(await send('m2', 'Auth/UserDelete', [[1, name]])).toMatchObject({ code: 0 });
    // etcd still stores the hash of an empty password.
    await ok(member('m2').client.auth.userAdd({ name: 'ann', password: '' }));
  });

  it('the comparison finds a permission that only etcd has kept, and revoking it is the repair', async () => {
    const grant = (type: string) => `etcdctl role grant-permission team ${type}`;
    await shell(`etcdctl role add team; ${grant('readwrite app')}; ${grant('readwrite app --prefix')}`);
    await shell(grant('readwrite app --prefix'));
    expect(await variantsOf('access_of()')).toBe(1);
    await shell(grant('read app --prefix'));
    expect(await variantsOf('access_of()')).toBe(2);
    await shell(`etcdctl role revoke-permission team app --prefix; ${grant('read app --prefix')}`);
    expect(await variantsOf('access_of()')).toBe(1);
  });

  it('the comparison finds lost keys, which a new etcd member loses again if it replays the log', async () => {
    await expect(variantsOf('endpoint hashkv')).rejects.toThrow('future revision');
    expect([await keysOf(member('m1')), await keysOf(member('m2'))]).toEqual(['a,c,d', 'a']);
    await lead('m1');
    const added = await addEtcd();
    expect(await keysOf(added)).toBe('a');
    await cluster.remove(member('m1'), added);
  });

  it('a new etcd member gets the right data from a leader whose log is shortened', async () => {
    const steps = blockWith('--snapshot-count=1 ').split('\n');
    await restart('m1', { kind: 'kontiki', flags: steps[1]!.match(/--\S+/g)! });
    await shell(steps.slice(2).join('\n'));
    expect((await cluster.waitHealthy()).name).toBe('m1');
    for (const wrong of ['m2', 'm3']) {
      await lead('m1');
      expect(await keysOf(await addEtcd())).toBe('a,c,d');
      await cluster.remove(member('m1'), member(wrong));
    }
    expect([await variantsOf('endpoint hashkv'), await variantsOf('access_of()')]).toEqual([1, 1]);
  });

  it('the advisory finds the user whose password became empty, until it is set again', async () => {
    const { auth } = member('m1').client;
    for (const name of ['root', 'bob "b"']) await ok(auth.userAdd({ name, password: 'secret' }));
    await ok(auth.userGrantRole({ user: 'root', role: 'root' }));
    await ok(auth.authEnable({}));
    const asRoot = `export ETCDCTL_USER=root:secret ETCDCTL_ENDPOINTS=${member('m1').endpoint}\n`;
    const searchAt = ({ process }: ClusterMember): string =>
      asRoot + blockWith('empty password: ').replace(/^url=.*/, `url=${process.clientUrl}`);
    // Only etcd and earlier releases let that password log in.
    const search = searchAt(cluster.members.findLast(({ name }) => name !== 'm1')!);
    expect(await shell(searchAt(member('m1')))).toBe('');
    expect(await shell(search)).toBe('empty password: ann\n');
    await shell(`${asRoot}echo new | kontikictl user passwd ann --interactive=false`);
    expect(await shell(search)).toBe('');
  });

  it('doctor logs in to compare the hashes of etcd 3.5', async () => {
    const report = await shell('kontikictl doctor --user root:secret || true');
    expect(report).toContain(member('m1').endpoint);
    expect(report).not.toContain('no hash to compare');
  });
});

describe.skipIf([findEtcdOf('3.6'), etcdctl, findKontiki()].includes(undefined))('moving out member by member', () => {
  it('etcd 3.6 joins a downgraded cluster once the downgrade is cancelled', async () => {
    const flags = ['--snapshot-count=1', '--snapshot-catchup-entries=1', '--strict-reconfig-check=false'];
    const cluster = await Cluster.start({ size: 1, kind: 'kontiki', isDirect: true, flags });
    onTestFinished(() => cluster.dispose());
    const first = cluster.member('m1');
    const run = (...words: string[]) => promisify(execFile)(etcdctl!, ['--endpoints', first.endpoint, ...words]);
    await run('put', 'greeting', 'hello');
    await run('downgrade', 'enable', '3.6');
    await until(async () => (await ok(first.client.maintenance.status({}))).storageVersion === '3.6.0');
    for (let entry = 0; entry < 3; entry++) await run('alarm', 'list');

    const initialCluster = (): string => `m1=${first.peerUrl},m2=${added.peerUrl}`;
    const added = await cluster.create('existing', initialCluster, { kind: 'etcd', etcd: findEtcdOf('3.6')! });
    const request = { peerURLs: [added.peerUrl], isLearner: true };
    added.id = (await ok(first.client.cluster.memberAdd(request))).member!.ID;
    await run('downgrade', 'cancel');
    added.launch();
    await cluster.promote(first, added);
    await cluster.waitHealthy();
    expect((await stateOf(added.client)).keys.map(({ key }) => key)).toEqual(['greeting']);
  });
});
