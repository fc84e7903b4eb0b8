import assert from 'node:assert/strict';
import { responseOf, type Store } from './store.js';
import type { Traffic } from './traffic.js';
import { FinalError, until } from './until.js';

/** Hashing 500 MB takes minutes on a busy machine, and a member goes on with it after the call has timed out. */
const HASH_MS = 600_000;

/** Kills the leader with SIGKILL, and starts it again when the others accept writes. @returns how long that took, in ms */
export async function killLeader(store: Store, traffic: Traffic): Promise<number> {
  await traffic.progress();
  const { process } = await store.leader();
  await process.kill();
  const killedMs = performance.now();
  await traffic.progress();
  const tookMs = performance.now() - killedMs;
  await process.startAgain();
  return tookMs;
}

/** Has a follower rebuilt by `kontikictl`. The cluster must end with three voters, of which that one is new. */
export async function rebuildFollower(store: Store, traffic: Traffic): Promise<void> {
  await traffic.progress();
  const leader = await store.leader();
  const follower = store.members.find((member) => member !== leader)!;
  const { memberId } = (await responseOf(follower.client.maintenance.status({}))).header!;
  await until('the cluster accepts a change of its members', async () => {
    try {
      return await store.kontikictl('member', 'rebuild', '--wait', memberId.toString(16));
    } catch (error) {
      // Members must have been connected for five seconds, and one may just have been restarted.
      if (String(error).includes('unhealthy cluster')) return undefined;
      throw new FinalError(String(error));
    }
  });
  const { members } = await responseOf(leader.client.cluster.memberList({ linearizable: true }));
  assert.deepEqual(
    members.map(({ isLearner }) => isLearner),
    [false, false, false],
    'there are not three voters',
  );
  assert.ok(!members.some(({ ID }) => ID === memberId), 'the member has the id that it had before');
  await follower.process.ready();
  await traffic.progress();
}

/** @throws Error unless all members have the same history */
export async function compareHashes({ members }: Store): Promise<void> {
  // A compaction between two requests makes their hashes incomparable.
  const hashes = await until('all members have a hash of the same revisions', async () => {
    const { revision } = (await responseOf(members[0]!.client.maintenance.status({}))).header!;
    const all = await Promise.all(
      members.map(({ client }) => responseOf(client.maintenance.hashKV({ revision }, { timeoutMs: HASH_MS }))),
    );
    return new Set(all.map(({ compactRevision }) => compactRevision)).size === 1 && all.map(({ hash }) => hash);
  });
  assert.equal(new Set(hashes).size, 1, `the members have different hashes: ${hashes.join(', ')}`);
}
