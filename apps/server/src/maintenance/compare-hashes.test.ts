import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compareHashes, type HashComparison, type MemberHash } from './compare-hashes.js';

const vote = (id: number, hash: number, compactRevision = 5): MemberHash => ({ id: BigInt(id), hash, compactRevision });
const upTo = (count: number): bigint[] => Array.from({ length: count }, (_, i) => BigInt(i + 1));

describe('hashes of one revision', () => {
  it('report members outside the majority as corrupt, including this one', () => {
    expect(compareHashes(vote(1, 7), [vote(2, 7), vote(3, 7)], upTo(3)).corrupt).toEqual([]);
    expect(compareHashes(vote(1, 7), [vote(2, 7), vote(3, 8)], upTo(3)).corrupt).toEqual([3n]);
    expect(compareHashes(vote(1, 8), [vote(2, 7), vote(3, 7)], upTo(3)).corrupt).toEqual([1n]);
  });

  it('blame nobody if there is no majority of all voters', () => {
    const split = { sound: [], corrupt: [], isSplit: true };
    expect(compareHashes(vote(1, 7), [vote(2, 8)], upTo(2))).toMatchObject(split);
    expect(compareHashes(vote(1, 7), [vote(2, 7), vote(3, 8)], upTo(5))).toMatchObject(split);
  });

  it('of learners do not count', () => {
    expect(compareHashes(vote(1, 7), [vote(2, 8), vote(3, 8)], upTo(1)).corrupt).toEqual([2n, 3n]);
    expect(compareHashes(vote(1, 7), [vote(4, 8)], upTo(3))).toMatchObject({ corrupt: [], isSplit: false });
  });

  it('are not compared if the compacted revisions differ', () => {
    const comparison = compareHashes(vote(1, 7), [vote(2, 8, 6), vote(3, 9, -1), vote(4, 7)], upTo(4));
    expect(comparison).toEqual({ compared: [1n, 4n], sound: [], corrupt: [], isSplit: false });
  });

  it('give the same result as a reference model', async () => {
    const votes = fc
      .array(fc.tuple(fc.constantFrom(7, 7, 7, 8, 9), fc.constantFrom(5, 5, 5, 6), fc.nat(5)), {
        minLength: 1,
        maxLength: 7,
      })
      .map((list) =>
        list.map(([hash, compacted, ahead], i) => ({ ...vote(i + 1, hash, compacted), isAhead: ahead === 5 })),
      );
    await fc.assert(
      fc.property(votes, fc.subarray(upTo(8)), ([own, ...others], voters) => {
        expect(compareHashes(own!, others, voters)).toEqual(counted(own!, others, voters));
      }),
      { numRuns: 1000 },
    );
  });
});

/** Reference model: counts for every member how many voters agree with it. */
function counted(own: MemberHash, others: readonly MemberHash[], voters: readonly bigint[]): HashComparison {
  const all = [own, ...others].filter((one) => one.compactRevision === own.compactRevision);
  const voting = all.filter(({ id }) => voters.includes(id));
  const votesFor = (one: MemberHash): number =>
    voting.filter((other) => other.hash === one.hash && other.isAhead === one.isAhead).length;
  const compared = all.map(({ id }) => id);
  const sound = all.filter((one) => 2 * votesFor(one) > voters.length).map(({ id }) => id);
  return {
    compared,
    sound,
    corrupt: sound.length === 0 ? [] : compared.filter((id) => !sound.includes(id)),
    isSplit: sound.length === 0 && voting.some((one) => votesFor(one) < voting.length),
  };
}
