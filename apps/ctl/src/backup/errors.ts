import { isNoSpace } from '@kontiki/std';

/**
 * - `CORRUPT`: a file of the backup is damaged.
 * - `MISSING`, `EXISTS`: there is no file of that name, or there is one already.
 * - `IN_USE`: another process writes to the backup.
 * - `MISMATCH`: the location has other files, the backup of a newer version, or none.
 * - `KEY`: a key for encryption is missing, invalid or the wrong one.
 * - `UNKNOWN_POINT`: the backup cannot restore the revision or time.
 * - `REFUSED`: the request will fail every time, such as for missing permissions.
 * - `STORAGE`: a file cannot be read or written now.
 */
export type BackupErrorCode =
  'CORRUPT' | 'MISSING' | 'EXISTS' | 'IN_USE' | 'MISMATCH' | 'KEY' | 'UNKNOWN_POINT' | 'REFUSED' | 'STORAGE';

/** Something that a user of backups has to know. The message names the remedy. */
export class BackupError extends Error {
  override readonly name = 'BackupError';
  /** The file of the backup that is damaged or missing. */
  readonly file: string | undefined;

  constructor(
    readonly code: BackupErrorCode,
    message: string,
    options: ErrorOptions & { readonly file?: string } = {},
  ) {
    super(message, options);
    this.file = options.file;
  }
}

export function isBackupError(error: unknown, ...codes: readonly BackupErrorCode[]): error is BackupError {
  return error instanceof BackupError && codes.includes(error.code);
}

/** Whether a file of the backup cannot be used, as opposed to a storage that cannot be reached. */
export function isDamage(error: unknown): error is BackupError & { readonly file: string } {
  return isBackupError(error, 'CORRUPT', 'MISSING') && error.file !== undefined;
}

export function damaged(file: string, reason: string): BackupError {
  return new BackupError('CORRUPT', `${file} is damaged: ${reason}`, { file });
}

export function missing(file: string): BackupError {
  return new BackupError('MISSING', `${file} is missing`, { file });
}

/** The BackupError `STORAGE` of an operation on a disk that has failed. */
export function diskError(directory: string, error: unknown): BackupError {
  if (error instanceof BackupError) return error;
  const reason = isNoSpace(error) ? 'the disk is full' : (error as Error).message;
  return new BackupError('STORAGE', `${directory}: ${reason}`, { cause: error });
}
