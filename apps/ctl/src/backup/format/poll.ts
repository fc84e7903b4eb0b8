/** One look at the whole state of the cluster, including what has no history: users, leases and alarms. */
export interface Poll {
  /** Counts the polls of a chain. Several can have the same revision. */
  readonly number: number;
  readonly revision: number;
  readonly timeMs: number;
  /** Hash of all keys. */
  readonly keysHash: string;
  /** Hash of users, roles, and whether authentication is on. */
  readonly usersHash: string;
  /** The raft log had committed this entry, and the revision includes its effect. */
  readonly raftIndex: number;
  /** Processes of members that were part of the cluster at this poll or shortly before. */
  readonly processes: readonly string[];
  /** No process is known to have run since the previous poll, so the cluster may have been restored in between. */
  readonly mayFollowRestore?: true;
}

/** With the field names of the files. */
export interface StoredPoll extends Pick<Poll, 'number' | 'revision' | 'timeMs' | 'raftIndex'> {
  readonly keys: string;
  readonly users: string;
  readonly witnesses: readonly string[];
  readonly isUnwitnessed?: true;
}

export function toStoredPoll({ keysHash, usersHash, processes, mayFollowRestore, ...rest }: Poll): StoredPoll {
  const doubt = mayFollowRestore && { isUnwitnessed: mayFollowRestore };
  return { ...rest, keys: keysHash, users: usersHash, witnesses: processes, ...doubt };
}

export function fromStoredPoll({ keys, users, witnesses, isUnwitnessed, ...rest }: StoredPoll): Poll {
  const doubt = isUnwitnessed && { mayFollowRestore: isUnwitnessed };
  return { ...rest, keysHash: keys, usersHash: users, processes: witnesses, ...doubt };
}
