import { isNoSpace } from '@kontiki/std';

/**
 * - `WAL_CORRUPT`: durable data is corrupt or missing. It is never repaired, skipped or returned.
 * - `WAL_MISSING`: there is no log, or it does not go back to the requested position.
 * - `WAL_EXISTS`: the directory is not empty; an existing log is never overwritten.
 * - `WAL_NO_SPACE`: the disk is full. Acknowledged records are durable; free some space and open the log again.
 * - `WAL_POISONED`: a write or datasync failed, so the state on disk is unknown. Nothing is retried.
 * - `WAL_CLOSED`: the log is closed.
 */
export type WalErrorCode =
  'WAL_CORRUPT' | 'WAL_MISSING' | 'WAL_EXISTS' | 'WAL_NO_SPACE' | 'WAL_POISONED' | 'WAL_CLOSED';

export interface WalErrorOptions extends ErrorOptions {
  /** Position of the corruption. Set for `WAL_CORRUPT`, unless whole files are missing. */
  readonly file?: string;
  readonly offset?: number;
}

/** All errors of this package except failed assertions. `code` is stable, the message is human-readable. */
export class WalError extends Error {
  override readonly name = 'WalError';
  readonly file: string | undefined;
  readonly offset: number | undefined;

  constructor(
    readonly code: WalErrorCode,
    message: string,
    options: WalErrorOptions = {},
  ) {
    super(message, options);
    this.file = options.file;
    this.offset = options.offset;
  }
}

const REMEDY =
  'Keep the files for inspection. A member of a cluster: remove it, empty its data directory and add it again. ' +
  'A single node: restore a backup. If a copy was put back over the directory, put it into an empty one instead.';

export function corrupt(file: string, offset: number, reason: string): WalError {
  return new WalError('WAL_CORRUPT', `${file} is corrupt at offset ${offset}: ${reason}. ${REMEDY}`, { file, offset });
}

export function corruptDirectory(directory: string, reason: string): WalError {
  return new WalError('WAL_CORRUPT', `${directory} is corrupt: ${reason}. ${REMEDY}`);
}

/** The message of a `WAL_CORRUPT`, for callers that know a better remedy. */
export function withoutRemedy({ message }: WalError): string {
  return message.replace(`. ${REMEDY}`, '');
}

/** Converts the error of a full disk to `WAL_NO_SPACE`; returns other errors unchanged. */
export function fullDisk(path: string, error: unknown): unknown {
  if (error instanceof WalError || !isNoSpace(error)) return error;
  const message = `no space left for ${path}. Acknowledged records are durable: free some space and open the log again`;
  return new WalError('WAL_NO_SPACE', message, { cause: error });
}
