/** Hash of the key history of one member. */
export interface MemberHash {
  readonly id: bigint;
  readonly hash: number;
  /** Compacted revision when the hash was computed. Only hashes with equal compacted revisions can be compared. */
  readonly compactRevision: number;
  /** It has a revision that the leader does not, so it differs from all that are not ahead, whatever its hash is. */
  readonly isAhead?: boolean;
}

export interface HashComparison {
  /** The members whose hash could be compared, this one included. Nothing is known about the others. */
  readonly compared: readonly bigint[];
  /** The members that have the data of a majority of all voters; empty if no such majority is known. */
  readonly sound: readonly bigint[];
  /** Those that have other data than that majority. */
  readonly corrupt: readonly bigint[];
  /** Voters differ, and no majority is known that would tell which of them are right. */
  readonly isSplit: boolean;
}

/** Member id of an alarm that concerns the whole cluster. */
export const WHOLE_CLUSTER = 0n;

/**
 * Compares hashes of one revision. Learners can be found corrupt, but never make another member so.
 *
 * @param others  hashes of the members that responded
 * @param voters  all of them, because a majority is one of all
 */
export function compareHashes(
  own: MemberHash,
  others: readonly MemberHash[],
  voters: readonly bigint[],
): HashComparison {
  const comparable = [own, ...others].filter(({ compactRevision }) => compactRevision === own.compactRevision);
  const groups = new Map<string, bigint[]>();
  for (const { id, hash, isAhead = false } of comparable) {
    const key = `${hash} ${isAhead}`;
    groups.getOrInsert(key, []).push(id);
  }
  const votesOf = (ids: readonly bigint[]): number => ids.filter((id) => voters.includes(id)).length;
  const compared = comparable.map(({ id }) => id);
  const sound = [...groups.values()].find((ids) => votesOf(ids) > voters.length / 2);
  if (sound !== undefined) {
    return { compared, sound, corrupt: compared.filter((id) => !sound.includes(id)), isSplit: false };
  }
  const isSplit = [...groups.values()].filter((ids) => votesOf(ids) > 0).length > 1;
  return { compared, sound: [], corrupt: [], isSplit };
}
