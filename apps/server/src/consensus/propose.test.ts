import { decodeRequest } from '@kontiki/datadir';
import { type ProposalBatch, RaftError } from '@kontiki/raft';
import { systemClock } from '@kontiki/std/node';
import { expect, it } from 'vitest';
import { Proposer, type ProposerOptions } from './propose.js';
import { RequestIds } from './request-ids.js';

function withBacklog(backlog: number, hasSeenElection = false) {
  const terms: (number | undefined)[] = [];
  const batches: ProposalBatch[] = [];
  const driver = {
    backlog,
    proposeBatch(batch: ProposalBatch, term?: number) {
      batches.push(batch);
      terms.push(term);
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
  const waiterOf = (entry: Uint8Array) => {
    const { ID } = decodeRequest(entry).header!;
    return proposer.claim(Number(ID & 0xffff_ffffn), Number(ID >> 32n))!;
  };
  return { proposer, terms, batches, waiterOf };
}

it('the cluster still revokes expired leases when clients are told that there are too many requests', async () => {
  const { proposer, terms } = withBacklog(6000);
  const leaseRevoke = { ID: 7n };
  await expect(proposer.propose({ leaseRevoke })).rejects.toMatchObject({ condition: 'RequestTooManyRequests' });
  void proposer.propose({ leaseRevoke }, { term: 3 });
  expect(terms).toEqual([3]);
});

it('requests keep their order, and share a batch only with those that are bound to the same term', () => {
  const { proposer, terms, batches } = withBacklog(0);
  const put = () => proposer.submit('put', Uint8Array.of(0x0a, 1, 97), { applied() {}, failed() {} }, undefined);
  put();
  for (const term of [undefined, 3, 3, 4]) void proposer.propose({ leaseRevoke: { ID: 7n } }, { term });
  put();
  expect(terms).toEqual([undefined, 3, 4, undefined]);
  expect(batches.map((batch) => batch.take().length)).toEqual([2, 2, 1, 1]);
});

it('each request gets its own outcome, and the listener learns whether its entry was applied', async () => {
  const { proposer, batches, waiterOf } = withBacklog(0);
  const settled: unknown[] = [];
  proposer.onSettled(({ leaseRevoke }, isApplied) => settled.push([leaseRevoke!.ID, isApplied]));
  const replies = Promise.allSettled([1n, 2n, 3n].map((ID) => proposer.propose({ leaseRevoke: { ID } })));
  const [first, second] = batches[0]!.take();
  waiterOf(second!).failed('no such lease', true);
  waiterOf(first!).applied(5, { header: { revision: 5 } } as never);
  batches[0]!.fail(new RaftError('PROPOSAL_TIMED_OUT', 'lost'), 0, 3);
  expect(await replies).toMatchObject([
    { value: { header: { revision: 5 } } },
    { reason: 'no such lease' },
    { reason: { condition: 'Timeout' } },
  ]);
  expect(settled).toEqual([
    [2n, true],
    [1n, true],
    [3n, false],
  ]);
  expect(proposer.pending).toBe(0);
});

it('a request that is tried once waits for a leader, and a cancelled one does not; neither is retried', () => {
  const { proposer, batches } = withBacklog(0);
  for (const origin of [{}, { isTriedOnce: true }, { cancelled: true }])
    void proposer.propose({ leaseRevoke: { ID: 7n } }, origin);
  const [batch] = batches;
  expect([0, 1, 2].map((at) => batch!.isAbandoned!(at, at + 1))).toEqual([false, false, true]);
  expect([0, 1, 2].map((at) => batch!.dataToRetry!(at) !== undefined)).toEqual([true, false, false]);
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

it('a member publishes its attributes however much of its log it has yet to apply', () => {
  const { proposer, batches } = withBacklog(1_000_000);
  const clusterMemberAttrSet = { memberID: 1n, memberAttributes: { name: 'a', clientUrls: [] } };
  void proposer.propose({ clusterMemberAttrSet });
  expect(decodeRequest(batches[0]!.take()[0]!)).toMatchObject({ clusterMemberAttrSet });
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
