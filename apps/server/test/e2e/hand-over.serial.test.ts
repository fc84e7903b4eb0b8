/** Hand-overs of the leadership between real processes, under writes through every member. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster, type ClusterMember, ok, until } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const PRIORITIES: Readonly<Record<string, string>> = { m1: '0', m2: '1', m3: '2' };

it('no write fails by move-leader or a stop of the leader', async () => {
  const cluster = await Cluster.start({
    size: 3,
    kind: 'kontiki',
    flags: ['--log-level=info'],
    env: (name) => ({ ETCD_LEADER_PRIORITY: PRIORITIES[name]! }),
  });
  onTestFinished(() => cluster.dispose());
  const [last, , first] = cluster.members as [ClusterMember, ClusterMember, ClusterMember];
  const errors: string[] = [];
  let [isWriting, acknowledged] = [true, 0];
  let stopped: ClusterMember | undefined;
  const write = async (member: ClusterMember): Promise<void> => {
    while (isWriting && stopped !== member) {
      const reply = await member.client.kv.put({ key: Buffer.from('key') }, { timeoutMs: 20_000 });
      if (reply.ok) acknowledged++;
      else errors.push(`${member.name}: ${reply.details}`);
      await sleep(2);
    }
  };
  const writers = cluster.members.map((member) => Promise.all([1, 2, 3, 4].map(() => write(member))));
  const moveTo = async ({ id }: ClusterMember): Promise<unknown> =>
    ok((await cluster.waitHealthy()).client.maintenance.moveLeader({ targetID: id! }));

  for (const member of [...cluster.members, last]) await moveTo(member);
  await until(() => last.process.log().includes('move-leader has chosen this leader'), 'the line in the log');
  expect((await first.metrics()).text).toContain('kontiki_server_leader_priority 2\n');

  stopped = last;
  await writers[0];
  await last.stop();
  // The successor depends on the load of the machine; ../successor.test.ts checks the choice.
  await cluster.waitForLeader();

  isWriting = false;
  await Promise.all(writers);
  expect(errors).toEqual([]);
  const { kvs } = await ok(first.client.kv.range({ key: Buffer.from('key') }));
  expect(kvs[0]!.version).toBe(acknowledged);
});
