import { systemClock } from '@kontiki/std/node';
import { expect, it } from 'vitest';
import { Proposer, type ProposerOptions } from './propose.js';
import { RequestIds } from './request-ids.js';

function withBacklog(backlog: number) {
  const proposed: bigint[] = [];
  const outcome = { ok: true, reply: {} };
  const driver = {
    backlog,
    propose: async () => outcome,
    proposeInTerm: async (id: bigint) => {
      proposed.push(id);
      return outcome;
    },
  } as unknown as ProposerOptions['driver'];
  const proposer = new Proposer({
    driver,
    ids: new RequestIds(1n, systemClock.now()),
    maxRequestBytes: 1000,
    clock: systemClock,
    timeoutMs: 1000,
    timeoutCondition: () => 'Timeout',
  });
  return { proposer, proposed };
}

it('the cluster still revokes expired leases when clients are told that there are too many requests', async () => {
  const { proposer, proposed } = withBacklog(6000);
  const leaseRevoke = { ID: 7n };
  await expect(proposer.propose({ leaseRevoke })).rejects.toMatchObject({ condition: 'RequestTooManyRequests' });
  await proposer.propose({ leaseRevoke }, undefined, 3);
  expect(proposed).toHaveLength(1);
});

it('a member publishes its attributes however much of its log it has yet to apply', async () => {
  const { proposer } = withBacklog(1_000_000);
  const clusterMemberAttrSet = { memberID: 1n, memberAttributes: { name: 'a', clientUrls: [] } };
  await expect(proposer.propose({ clusterMemberAttrSet })).resolves.toEqual({});
});
