import { systemClock } from '@kontiki/std/node';
import { expect, it } from 'vitest';
import { Proposer, type ProposerOptions } from './propose.js';
import { RequestIds } from './request-ids.js';

it('the cluster still revokes expired leases when clients are told that there are too many requests', async () => {
  const proposed: bigint[] = [];
  const outcome = { ok: true, reply: {} };
  const driver = {
    backlog: 6000,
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
  const leaseRevoke = { ID: 7n };
  await expect(proposer.propose({ leaseRevoke })).rejects.toMatchObject({ condition: 'RequestTooManyRequests' });
  await proposer.propose({ leaseRevoke }, undefined, 3);
  expect(proposed).toHaveLength(1);
});
