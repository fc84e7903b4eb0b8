/** A forced recovery in a cluster with other programs, which must get the raised revision too. */
import { existsSync } from 'node:fs';
import {
  Cluster,
  type ClusterMember,
  findEarlierKontiki,
  findEtcdOf,
  type MemberSettings,
  ok,
  until,
} from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const [etcd, earlier] = [findEtcdOf('3.7'), findEarlierKontiki('0.6.0')];
const OTHERS: readonly MemberSettings[] = [
  { kind: 'etcd', etcd },
  { kind: 'kontiki', kontiki: earlier! },
];
const FORCE = ['--force-new-cluster'];
const bytes = (text: string): Uint8Array => Buffer.from(text);

it.skipIf(etcd === undefined || earlier === undefined)(
  'etcd and 0.6.0 join a forced member with equal data, and stay when it restarts with the flag',
  async () => {
    const cluster = await Cluster.start({
      ...{ size: 3, kind: 'kontiki', isDirect: true, flags: ['--strict-reconfig-check=false'] },
      settingsOf: (index) => OTHERS[index - 1] ?? {},
    });
    onTestFinished(() => cluster.dispose());
    const [survivor, ...lost] = cluster.members as ClusterMember[];
    const put = (member: ClusterMember, key: string) =>
      until(async () => {
        const reply = await member.client.kv.put({ key: bytes(key), value: bytes('value') });
        return reply.ok && reply.response.header!.revision;
      });
    await put(survivor!, 'kept');
    await survivor!.kill();
    const seen = await put(lost[0]!, 'lost');
    for (const member of lost) await cluster.drop(member);

    await survivor!.process.startAgain(FORCE);
    expect(await put(survivor!, 'next')).toBeGreaterThan(1e9);
    let compactRevision = 0;
    survivor!.client
      .watch((response) => (compactRevision = response.compactRevision))
      .send({
        requestUnion: { $case: 'createRequest', value: { key: bytes('lost'), startRevision: Number(seen) + 1 } },
      });
    await expect.poll(() => compactRevision).toBeGreaterThan(1e9);

    for (const settings of OTHERS) {
      const listed = () => cluster.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
      const member = await cluster.create('existing', listed, settings);
      member.id = (await ok(survivor!.client.cluster.memberAdd({ peerURLs: [member.peerUrl] }))).member!.ID;
      member.launch();
      await cluster.waitHealthy();
    }
    await survivor!.kill();
    const paid = await put(cluster.members[1]!, 'paid');
    await survivor!.process.startAgain(FORCE);
    const revision = await cluster.waitSettled();
    expect(revision).toBe(Number(paid));
    const states = await Promise.all(
      cluster.members.map(async ({ client }) => {
        const { hash, compactRevision } = await ok(client.maintenance.hashKV({ revision }));
        const { kvs } = await ok(client.kv.range({ key: bytes('\0'), rangeEnd: bytes('\0') }));
        return { hash, compactRevision, keys: kvs.map(({ key }) => Buffer.from(key).toString()) };
      }),
    );
    expect(states).toEqual(Array(3).fill({ ...states[0], keys: ['kept', 'next', 'paid'] }));

    // The earlier release opens the files, with the record.
    const { name, id, ports, peerUrl, process } = survivor!;
    await survivor!.stop();
    expect(existsSync(`${process.dataDirectory}/member/snap/forced.json`)).toBe(true);
    const own = { ...OTHERS[1], name, ports, directory: process.directory };
    const rolledBack = await cluster.create('existing', () => `${name}=${peerUrl}`, own);
    Object.assign(rolledBack, { id }).launch();
    expect(await put(rolledBack, 'last')).toBeGreaterThan(revision);
  },
);
