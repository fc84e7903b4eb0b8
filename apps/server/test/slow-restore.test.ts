import { Deferred } from '@kontiki/std';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { describe, expect, it } from 'vitest';
import { createHealthProbe } from '../src/http/health-probe.js';

/** A member that joins by a snapshot whose database takes long to load: its disk gives nothing of it until the test says so. */
let cluster: SimulatedCluster;
let leader: Machine;
let learner: Machine;
let restoring: Deferred<void>;
let released: Deferred<void>;

const value = new Uint8Array(100);

const promote = (): Promise<unknown> => leader.running.members.promoteAsLeader(learner.running.consensus.memberId);

async function beginRestore(): Promise<void> {
  [leader] = await cluster.bootstrap(1);
  for (let i = 0; i < 50; i++) await leader.put(`before/${i}`, value);

  learner = await cluster.announce(true);
  [restoring, released] = [new Deferred(), new Deferred()];
  learner.onDisk = ({ kind, path }) => {
    // The database of the snapshot, under the name it has once it is complete.
    if (kind !== 'read' || !/\/kontiki-db-[0-9a-f]{16}\//.test(path)) return;
    restoring.resolve();
    return released.promise;
  };
  await learner.open();
  await restoring.promise;
}

function scenario(name: string, body: () => Promise<void>): void {
  it(name, () =>
    SimulatedCluster.run(async (created) => {
      cluster = created;
      await beginRestore();
      await body();
    }),
  );
}

describe('while a member restores a snapshot', () => {
  scenario('it is not promoted, the others go on, and it is one of them afterwards', async () => {
    // Its log follows meanwhile, beyond all that the leader would ask for.
    for (let i = 0; i < 100; i++) await leader.put(`meanwhile/${i}`, value);
    const member = leader.running;
    const { driver } = member;
    await cluster.eventually(() => driver.status().followers.every(({ match }) => match >= driver.status().commit));
    await expect(promote()).rejects.toMatchObject({ condition: 'LearnerNotReady' });

    released.resolve();
    await cluster.eventually(() =>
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

  scenario('it answers health checks: alive, and not ready', async () => {
    const probe = createHealthProbe(learner.running);
    await probe.serializableRead();
    expect(probe.hasLeader()).toBe(true);
    const read = probe.linearizableRead().then(() => 'answered');
    const soon = cluster.time.sleep(50).then(() => 'waits');
    expect(await Promise.race([read, soon])).toBe('waits');
    released.resolve();
    expect(await read).toBe('answered');
  });
});
