import { all } from '@kontiki/mvcc';
import { SeededRandom, toLatin1 } from '@kontiki/std';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

/** Snapshots and promotions so early that they would happen in every test. */
const FLAGS = ['--snapshot-count=20', '--snapshot-catchup-entries=5', '--promote-learners-after=100ms'];
const ELECTION_MS = 500;

let cluster: SimulatedCluster;
let voter: Machine;
let replica: Machine;

const value = new Uint8Array(10);

/** Adds a member and waits until it serves. */
async function join(isLearner: boolean, flags: readonly string[] = []): Promise<Machine> {
  const member = await cluster.announce(isLearner, [...FLAGS, ...flags]);
  await member.open();
  await cluster.eventually(() => member.running.consensus.servesClients && member.running.consensus.hasLeader);
  return member;
}

function scenario(name: string, body: () => Promise<void>): void {
  it(name, () =>
    SimulatedCluster.run(async (created) => {
      cluster = created;
      [voter] = await cluster.bootstrap(1, FLAGS);
      replica = await join(true, ['--read-replica']);
      await body();
    }),
  );
}

scenario('a read replica is never promoted, and does not replace a voter', async () => {
  await replica.put('forwarded', value);
  await replica.running.consensus.readBarrier();
  const promotion = voter.running.members.promoteAsLeader(replica.running.consensus.memberId);
  await expect(promotion).rejects.toMatchObject({ condition: 'LearnerNotReady' });
  await cluster.time.sleep(1500);
  expect(replica.running.consensus.isLearner).toBe(true);

  const second = await join(false);
  await second.stop();
  // Without a majority of the voters a leader steps down, however many replicas follow it.
  await cluster.eventually(() => !voter.running.consensus.isLeader);
  await cluster.time.sleep(5 * ELECTION_MS);
  expect([voter.running.consensus.isLeader, replica.running.consensus.raft().role]).toEqual([false, 'follower']);
  await second.open();
  // An election may still be in progress.
  await cluster.eventually(() =>
    replica.put('with a quorum', value).then(
      () => true,
      () => false,
    ),
  );
});

scenario('a watch on a read replica has every event once, over restarts and snapshots', async () => {
  const random = new SeededRandom(Number(process.env['KONTIKI_SEED'] ?? Date.now()) % 2 ** 31);
  const seen: string[] = [];
  let next = 1;
  /** Watches until the replica stops, from where the last watch ended. */
  const watch = async (): Promise<void> => {
    const watcher = replica.running.store.watch({ range: all(), startRevision: next });
    try {
      for await (const batch of watcher) {
        if (batch.kind === 'compacted') throw new Error('events are missing');
        for (const { kv } of batch.events) {
          seen.push(`${kv.modRevision} ${toLatin1(kv.key)}`);
          next = kv.modRevision + 1;
        }
      }
    } catch {
      // The replica has stopped.
    }
  };
  let watching = watch();
  const expected: string[] = [];
  for (let round = 0; round < 5; round++) {
    const isAway = random.int(3) > 0;
    if (isAway) {
      await replica.stop();
      await watching;
    }
    for (let writes = random.int(60); writes >= 0; writes--) {
      const key = `k${random.int(10)}`;
      await voter.put(key, value);
      expected.push(`${voter.running.consensus.revision()} ${key}`);
    }
    if (isAway) {
      await replica.open();
      watching = watch();
    }
    await cluster.eventually(() => seen.length >= expected.length);
  }
  expect(seen).toEqual(expected);
  await replica.stop();
  await watching;
});
