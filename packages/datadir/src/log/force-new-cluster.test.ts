import { encodeMemberChange, type MemberChange } from '@kontiki/cluster';
import type { Entry } from '@kontiki/raft';
import { encodeChange } from '@kontiki/raft/internal';
import { expect, it, vi } from 'vitest';
import { forceNewCluster, readLoggedMembers } from './force-new-cluster.js';
import type { RaftLog, RecoveredRaftLog } from './raft-log.js';

/** The log of member 1, whose database has applied entry 7. */
function logWith(changes: readonly MemberChange[], commit = 7): RecoveredRaftLog {
  const entries = changes.map(
    (change, i): Entry => ({
      index: 8 + i,
      term: 3,
      kind: 'change',
      data: encodeChange(encodeMemberChange(0n, change)),
    }),
  );
  return { metadata: { nodeId: 1n, clusterId: 9n }, entries, hardState: { term: 3, vote: 1n, commit } };
}
const add = (id: bigint, isLearner = false): MemberChange => ({
  kind: 'add',
  member: { id, name: '', peerUrls: [`http://m${id}:2380`], clientUrls: [], isLearner },
});
const remove = (id: bigint): MemberChange => ({ kind: 'remove', id });

it('commits a removal of the only other voter that is in the log already', async () => {
  const log = logWith([remove(2n)]);
  const append = vi.fn();
  const logged = readLoggedMembers(log, { voters: [1n, 2n], learners: [] }, 7);
  const forced = await forceNewCluster(log, { append } as unknown as RaftLog, logged);
  expect(forced.hardState?.commit).toBe(8);
  expect(append).toHaveBeenCalledWith({ entries: [], hardState: forced.hardState, mustSync: true });
});

it.each([
  ['two voters', [1n, 2n], [], [], 7, true],
  ['two voters and a new learner', [1n, 2n], [], [add(3n, true)], 7, true],
  ['a third voter that only the log has', [1n, 2n], [], [add(3n)], 7, false],
  ['a removal of the third voter that may not be committed', [1n, 2n, 3n], [], [remove(3n)], 7, false],
  ['a committed removal of the third voter', [1n, 2n, 3n], [], [remove(3n)], 8, true],
  ['one voter, of which this member is the learner', [2n], [1n], [], 7, false],
  ['a promotion of this member that may not be committed', [2n], [1n], [{ kind: 'promote', id: 1n }], 7, false],
] as const)('whether a member has all writes: %s', (_, voters, learners, changes, commit, expected) => {
  expect(readLoggedMembers(logWith(changes, commit), { voters, learners }, 7).hasAllWrites).toBe(expected);
});

it('knows the address of a voter that the database does not have yet', () => {
  const log = logWith([add(2n), { kind: 'update', id: 2n, peerUrls: ['http://moved:2380'] }]);
  const { otherVoters, peerUrls } = readLoggedMembers(log, { voters: [1n], learners: [] }, 7);
  expect(otherVoters.map((id) => peerUrls.get(id))).toEqual([['http://moved:2380']]);
});
