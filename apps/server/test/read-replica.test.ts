import { setTimeout as sleep } from 'node:timers/promises';
import { all } from '@kontiki/mvcc';
import { SeededRandom, toLatin1 } from '@kontiki/std';
import { until } from '@kontiki-tools/harness';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { MemoryCluster, type MemoryMember } from './memory-cluster.js';

/** Snapshots and promotions so early that they would happen in every test. */
const FLAGS = ['--snapshot-count=20', '--snapshot-catchup-entries=5', '--promote-learners-after=100ms'];
const ELECTION_MS = 200;

let cluster: MemoryCluster;
let voter: MemoryMember;
let replica: MemoryMember;

const value = new Uint8Array(10);

/** Adds a member and waits until it serves. */
async function join(name: string, isLearner: boolean, flags: readonly string[] = []): Promise<MemoryMember> {
  const member = cluster.member(name, [...FLAGS, '--initial-cluster-state=existing', ...flags]);
  await voter.running.members.add([member.peerUrl], isLearner);
  const others = voter.running.membership.list().filter(({ peerUrls }) => !peerUrls.includes(member.peerUrl));
  await member.start([...others.map((other) => `${other.name}=${other.peerUrls}`), `${name}=${member.peerUrl}`].join());
  await until(() => member.running.consensus.servesClients && member.running.consensus.hasLeader);
  return member;
}

beforeEach(async () => {
  cluster = new MemoryCluster();
  voter = cluster.member('m1', FLAGS);
  await voter.start();
  await until(() => voter.running.consensus.isLeader && voter.running.membership.clusterVersion !== undefined);
  replica = await join('r1', true, ['--read-replica']);
});
afterEach(() => cluster.stop());

it('a read replica is never promoted, and does not replace a voter', async () => {
  await replica.put('forwarded', value);
  await replica.running.consensus.readBarrier();
  const promotion = voter.running.members.promoteAsLeader(replica.running.consensus.memberId);
  await expect(promotion).rejects.toMatchObject({ condition: 'LearnerNotReady' });
  await sleep(1500);
  expect(replica.running.consensus.isLearner).toBe(true);

  const second = await join('m2', false);
  await second.stop();
  // Without a majority of the voters a leader steps down, however many replicas follow it.
  await until(() => !voter.running.consensus.isLeader);
  await sleep(5 * ELECTION_MS);
  expect([voter.running.consensus.isLeader, replica.running.consensus.raft().role]).toEqual([false, 'follower']);
  await second.start();
  // An election may still be in progress.
  await until(() =>
    replica.put('with a quorum', value).then(
      () => true,
      () => false,
    ),
  );
});

it('a watch on a read replica has every event once, over restarts and snapshots', async () => {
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
      await replica.start();
      watching = watch();
    }
    await until(() => seen.length >= expected.length);
  }
  expect(seen).toEqual(expected);
  await replica.stop();
  await watching;
});
