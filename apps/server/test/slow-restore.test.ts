import { Deferred } from '@kontiki/std';
import { until } from '@kontiki-tools/harness';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createHealthProbe } from '../src/http/health-probe.js';
import { MemoryCluster, type MemoryMember } from './memory-cluster.js';

/** A member that joins by a snapshot whose database takes long to load: its disk gives nothing of it until the test says so. */
let cluster: MemoryCluster;
let leader: MemoryMember;
let learner: MemoryMember;
let restoring: Deferred<void>;
let released: Deferred<void>;

const value = new Uint8Array(100);

const promote = (): Promise<unknown> => leader.running.members.promoteAsLeader(learner.running.consensus.memberId);

beforeEach(async () => {
  cluster = new MemoryCluster();
  const flags = ['--snapshot-count=20', '--snapshot-catchup-entries=5'];
  leader = cluster.member('m1', flags);
  await leader.start();
  await until(() => leader.running.consensus.isLeader && leader.running.membership.clusterVersion === '3.7.0');
  for (let i = 0; i < 50; i++) await leader.put(`before/${i}`, value);

  learner = cluster.member('m2', [...flags, '--initial-cluster-state=existing']);
  [restoring, released] = [new Deferred(), new Deferred()];
  learner.disk.before = ({ kind, path }) => {
    // The database of the snapshot, under the name it has once it is complete.
    if (kind !== 'read' || !/\/kontiki-db-[0-9a-f]{16}\//.test(path)) return;
    restoring.resolve();
    return released.promise;
  };
  await leader.running.members.add([learner.peerUrl], true);
  await learner.start(`m1=${leader.peerUrl},m2=${learner.peerUrl}`);
  await restoring.promise;
});

afterEach(async () => {
  released.resolve();
  await cluster.stop();
});

describe('while a member restores a snapshot', () => {
  it('it is not promoted, the others go on, and it is one of them afterwards', async () => {
    // Its log follows meanwhile, beyond all that the leader would ask for.
    for (let i = 0; i < 100; i++) await leader.put(`meanwhile/${i}`, value);
    const member = leader.running;
    const { driver } = member;
    await until(() => driver.status().followers.every(({ match }) => match >= driver.status().commit));
    await expect(promote()).rejects.toMatchObject({ condition: 'LearnerNotReady' });

    released.resolve();
    await until(() =>
      promote().then(
        () => true,
        () => false,
      ),
    );
    expect(member.membership.voters()).toHaveLength(2);
    await learner.put('after', value);
    const [mine, theirs] = await Promise.all([member.store.hash(), learner.running.store.hash()]);
    expect(theirs.hash).toBe(mine.hash);
  });

  it('it answers health checks: alive, and not ready', async () => {
    const probe = createHealthProbe(learner.running);
    await probe.serializableRead();
    expect(probe.hasLeader()).toBe(true);
    const read = probe.linearizableRead().then(() => 'answered');
    const soon = new Promise((resolve) => setTimeout(resolve, 50, 'waits'));
    expect(await Promise.race([read, soon])).toBe('waits');
    released.resolve();
    expect(await read).toBe('answered');
  });
});
