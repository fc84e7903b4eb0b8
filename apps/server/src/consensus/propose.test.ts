import { type ProposalBatch, RaftError } from '@kontiki/raft';
import { systemClock } from '@kontiki/std/node';
import { expect, it } from 'vitest';
import { Proposer, type ProposerOptions } from './propose.js';
import { RequestIds } from './request-ids.js';

function withBacklog(backlog: number, hasSeenElection = false) {
  const proposed: bigint[] = [];
  const batches: ProposalBatch[] = [];
  const outcome = { ok: true, reply: {} };
  const driver = {
    backlog,
    proposeBatch: (batch: ProposalBatch) => batches.push(batch),
    propose: async () => outcome,
    proposeInTerm: async (id: bigint) => {
      proposed.push(id);
      return outcome;
    },
  } as unknown as ProposerOptions['driver'];
  const proposer = new Proposer({
    driver,
    ids: new RequestIds(1n, systemClock.now()),
    maxRequestBytes: 10_000,
    window: { maxBytes: 10_000, members: () => 1 },
    clock: systemClock,
    timeoutMs: 1000,
    timeoutCondition: () => 'Timeout',
    hasSeenElection: () => hasSeenElection,
  });
  return { proposer, proposed, batches };
}

it('the cluster still revokes expired leases when clients are told that there are too many requests', async () => {
  const { proposer, proposed } = withBacklog(6000);
  const leaseRevoke = { ID: 7n };
  await expect(proposer.propose({ leaseRevoke })).rejects.toMatchObject({ condition: 'RequestTooManyRequests' });
  await proposer.propose({ leaseRevoke }, { term: 3 });
  expect(proposed).toHaveLength(1);
});

it('retries of a long write wait for the outcome of earlier ones, and a short write does not', () => {
  const { proposer, batches } = withBacklog(0);
  const abandoned = { applied() {}, failed() {}, isCancelled: true };
  for (const bytes of [5000, 5000, 5000, 5000, 100])
    proposer.submit('put', new Uint8Array(bytes), abandoned, undefined);
  expect(batches[0]!.take().map(({ length }) => length > 5000)).toEqual([true, true, false]);
  expect(proposer.pending).toBe(5);
  batches[0]!.fail(new RaftError('PROPOSAL_TIMED_OUT', 'lost'), 0, 3);
  expect(batches[1]!.take()).toHaveLength(2);
});

it('a member publishes its attributes however much of its log it has yet to apply', async () => {
  const { proposer } = withBacklog(1_000_000);
  const clusterMemberAttrSet = { memberID: 1n, memberAttributes: { name: 'a', clientUrls: [] } };
  await expect(proposer.propose({ clusterMemberAttrSet })).resolves.toEqual({});
});

it.each([
  [true, 'TimeoutDueToLeaderFail'],
  [false, 'TimeoutDueToConnectionLost'],
])('a lost write blames the leader only after an election: %s', (hasSeenElection, condition) => {
  const { proposer, batches } = withBacklog(0, hasSeenElection);
  const failures: unknown[] = [];
  proposer.submit('put', new Uint8Array(1), { applied() {}, failed: (error) => void failures.push(error) }, undefined);
  batches[0]!.take();
  batches[0]!.fail(new RaftError('LEADER_CHANGED', 'lost'), 0, 1);
  expect(failures).toMatchObject([{ condition }]);
});
