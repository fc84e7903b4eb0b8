import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { judgePeer, type LocalFacts, PEER_ROLES, type PeerProfile } from './peer-rules.js';

const local = (facts: Partial<LocalFacts>): LocalFacts => ({
  ...{ id: 1n, hasClientWrite: true, isLoneFounder: false, leadsAlone: false, listsPeerAs: 'voter' },
  ...facts,
});
const profileOf = (id: bigint) =>
  fc.record({
    id: fc.constant(id),
    identity: fc.constantFrom(undefined, 'empty-1', 'empty-2', 'abc-1', 'unknown-1'),
    origin: fc.constantFrom(undefined, 'empty', 'abc', 'def', 'unknown'),
    cofounders: fc.constantFrom<bigint[]>([], [id], [1n, 2n, 3n]),
    role: fc.constantFrom(undefined, ...PEER_ROLES),
    keys: fc.nat(2),
  });

it('both sides agree, identities decide where both have one, and no peer stops a cluster that is in use', async () => {
  await fc.assert(
    fc.property(profileOf(1n), profileOf(2n), (a, b) => {
      const { mismatch, loss } = judgePeer(local(a), b);
      expect(judgePeer(local(b), a).mismatch).toBe(mismatch);
      if (a.identity && b.identity) expect(mismatch).toBe(a.identity === b.identity ? undefined : 'identity');
      expect(loss).toBeUndefined();
      expect(judgePeer(local(a), { id: 2n }).mismatch).toBeUndefined();
    }),
    { numRuns: 2000 },
  );
});

type Case = [string, Partial<LocalFacts>, Partial<PeerProfile>, string | undefined];
const restored = { origin: 'abc', cofounders: [1n, 2n, 3n] };

it.each<Case>([
  ['a member of the same restore', restored, restored, undefined],
  ['a member of another restore', restored, { ...restored, origin: 'def' }, 'origin'],
  ['a cofounder that was not restored', restored, { origin: 'unknown' }, 'origin'],
  ['a member that has joined its cluster', restored, { id: 9n, origin: 'unknown', identity: 'abc-1' }, undefined],
  ['a member that had joined the old cluster', restored, { id: 9n, origin: 'unknown', identity: 'empty-1' }, 'origin'],
  ['any cluster, if it was restored alone', { ...restored, cofounders: [1n] }, { identity: 'abc-1' }, 'origin'],
])('before its first election, a restored member judges %s', (_, own, peer, expected) => {
  expect(judgePeer(local(own), { id: 2n, ...peer }).mismatch).toBe(expected);
});

const empty = { identity: 'empty-1', hasClientWrite: false };
const alone = { identity: 'empty-2', leadsAlone: true, listsPeerAs: 'learner' } as const;

it.each<Case>([
  ['an empty cluster meets a voter with keys', empty, {}, 'wiped-majority'],
  ['an empty cluster meets a voter without keys', empty, { keys: 0 }, undefined],
  ['an empty cluster meets a server that it does not list', { ...empty, listsPeerAs: undefined }, {}, undefined],
  ['a restored, empty cluster meets a voter', { ...empty, identity: 'abc-1' }, {}, undefined],
  ['an unused founder meets a voter', { ...empty, isLoneFounder: true }, {}, 'wiped-founder'],
  ['an unused founder meets a learner', { ...empty, isLoneFounder: true }, { role: 'learner' }, undefined],
  ['a used founder meets a voter', { isLoneFounder: true }, {}, undefined],
  ['a used founder meets a leader', { isLoneFounder: true }, { role: 'leader' }, 'wiped-founder'],
  ['the learner of a single voter votes', alone, {}, 'rolled-back'],
  ['a voter of another cluster has the id of that learner', { ...alone, identity: 'empty-1' }, {}, undefined],
  ['a forced member meets a voter that it never knew', { ...alone, listsPeerAs: undefined }, {}, undefined],
])('%s', (_, own, peer, expected) => {
  expect(judgePeer(local(own), { id: 2n, identity: 'empty-2', role: 'voter', keys: 1, ...peer }).loss).toBe(expected);
});
