/** The page `docs/errors.md` of this package explains each code. */
export type RaftErrorCode =
  | 'NO_LEADER'
  | 'LEADER_CHANGED'
  | 'PROPOSAL_DROPPED'
  | 'PROPOSAL_TIMED_OUT'
  | 'TOO_MANY_WAITING'
  | 'DUPLICATE_ID'
  | 'STOPPED'
  | 'CHANGE_PENDING'
  | 'INVALID_CHANGE'
  | 'INVALID_MESSAGE'
  | 'INVALID_OPTIONS'
  | 'LOG_LOST'
  | 'CORRUPT'
  | 'UNKNOWN_MEMBERS'
  | 'STORAGE_FAILED'
  | 'APPLY_FAILED'
  | 'COMMAND_TOO_LARGE'
  | 'RESULT_UNKNOWN'
  | 'MEMBER_REMOVED'
  | 'CLUSTER_MISMATCH'
  | 'UNSAFE_CHANGE';

export class RaftError extends Error {
  override readonly name = 'RaftError';

  constructor(
    readonly code: RaftErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
