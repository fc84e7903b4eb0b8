/**
 * - `COMPACTED`: the revision is below the compacted revision (or, for a compaction, not above it).
 * - `FUTURE_REVISION`: the revision is above the current one.
 * - `KEY_NOT_FOUND`: a put that keeps the old value or lease of a key that does not exist.
 * - `LEASE_NOT_FOUND`: a put with a lease that does not exist.
 * - `EMPTY_RANGE`: a watch on a range that cannot contain a key.
 * - `STALE`: the state that should replace that of a store is older.
 * - `CORRUPT`: stored data is damaged or missing.
 * - `POISONED`: a commit failed, so the content of the files is unknown until the backend is opened again.
 * - `CLOSED`: the store or the backend has been closed.
 */
export type MvccErrorCode =
  | 'COMPACTED'
  | 'FUTURE_REVISION'
  | 'KEY_NOT_FOUND'
  | 'LEASE_NOT_FOUND'
  | 'EMPTY_RANGE'
  | 'STALE'
  | 'CORRUPT'
  | 'POISONED'
  | 'CLOSED';

export interface MvccErrorOptions extends ErrorOptions {
  readonly compactRevision?: number;
  readonly file?: string;
}

/** An invalid request, or a failure of the storage. `code` is part of the API. */
export class MvccError extends Error {
  override readonly name = 'MvccError';
  readonly code: MvccErrorCode;
  /** Of `COMPACTED`: the oldest revision that can be read. */
  readonly compactRevision: number | undefined;
  /** Of `CORRUPT`: the path of the file that is damaged or missing, if it is known. */
  readonly file: string | undefined;

  constructor(code: MvccErrorCode, message: string, options?: MvccErrorOptions) {
    super(message, options);
    this.code = code;
    this.compactRevision = options?.compactRevision;
    this.file = options?.file;
  }
}

/** @param problem  continues a sentence that begins with the path */
export function corruptFile(file: string, problem: string): MvccError {
  return new MvccError('CORRUPT', `${file} ${problem}`, { file });
}

export function compactedError(revision: number, compactRevision: number): MvccError {
  const message = `revision ${revision} has been compacted, ${compactRevision} is the oldest kept`;
  return new MvccError('COMPACTED', message, { compactRevision });
}

export function futureRevisionError(revision: number, current: number): MvccError {
  return new MvccError('FUTURE_REVISION', `revision ${revision} is in the future, ${current} is the current one`);
}

/** The state of the store was replaced during the compaction at `revision`. */
export function replacedError(revision: number): MvccError {
  return new MvccError('CLOSED', `the state was replaced before the compaction at ${revision} ended`);
}
