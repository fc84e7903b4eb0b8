import type { Member } from '@kontiki/cluster';
import { describe, expect, it } from 'vitest';
import { type ClusterView, riskOfAdding, riskOfPromoting, riskOfRemoving } from './reconfiguration.js';

/** One letter per voter, this member first: `h` healthy, `c` connected recently, `d` down, `u` never started. */
function view(letters: string): ClusterView {
  const of = (id: bigint): string => letters[Number(id) - 1]!;
  return {
    self: 1n,
    voters: [...letters].map(
      (letter, i): Member => ({
        id: BigInt(i + 1),
        peerUrls: [`http://${i}:1`],
        isLearner: false,
        name: letter === 'u' ? '' : `m${i}`,
        clientUrls: [],
      }),
    ),
    isConnected: (id) => 'hc'.includes(of(id)),
    isHealthy: (id) => of(id) === 'h',
  };
}

describe('adding a voter', () => {
  it.each([
    ['h', undefined],
    ['hh', undefined],
    ['hu', 'MemberNotEnoughStarted'],
    ['hc', 'Unhealthy'],
    ['hd', 'Unhealthy'],
    ['hhh', undefined],
    // The quorum of four is three, and one member is down.
    ['hhd', 'Unhealthy'],
    ['hhhd', undefined],
    ['hhhhd', undefined],
    ['hhhdd', 'Unhealthy'],
  ] as const)('to %s: %s', (letters, risk) => expect(riskOfAdding(false, view(letters))).toBe(risk));

  it('a learner can be added although not all members have started', () => {
    expect(riskOfAdding(true, view('hhu'))).toBe('Unhealthy');
    expect(riskOfAdding(true, view('hhhu'))).toBeUndefined();
  });
});

describe('removing', () => {
  it.each([
    ['hhh', 2n, undefined],
    ['hhh', 1n, undefined],
    // Removing a member that is down does not weaken the quorum.
    ['hhd', 3n, undefined],
    ['hhd', 2n, 'Unhealthy'],
    ['hhc', 2n, 'Unhealthy'],
    ['hu', 1n, 'MemberNotEnoughStarted'],
    ['hu', 2n, undefined],
    ['h', 1n, 'MemberNotEnoughStarted'],
    ['hh', 2n, undefined],
    // An unknown member is rejected when the change is applied.
    ['hh', 9n, undefined],
  ] as const)('from %s member %d: %s', (letters, id, risk) => expect(riskOfRemoving(id, view(letters))).toBe(risk));
});

describe('promoting', () => {
  it('counts the learner as started', () => {
    expect(riskOfPromoting(view('h'))).toBeUndefined();
    expect(riskOfPromoting(view('hu'))).toBeUndefined();
    expect(riskOfPromoting(view('huu'))).toBe('MemberNotEnoughStarted');
  });
});
