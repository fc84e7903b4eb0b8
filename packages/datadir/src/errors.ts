/**
 * - `OFFLINE_OPTION`: options that are malformed or contradict each other.
 * - `OFFLINE_NOT_FOUND`: there is no such file, or no database in the directory.
 * - `OFFLINE_EXISTS`: the directory to be written has something in it.
 * - `OFFLINE_IN_USE`: a running process holds the directory or file.
 * - `OFFLINE_CORRUPT`: a file is damaged, or its checksum is missing or wrong.
 * - `OFFLINE_REVISION`: the revision asked for is compacted or has not been reached.
 * - `OFFLINE_VERSION`: the data cannot have the storage version asked for.
 */
export type OfflineErrorCode =
  | 'OFFLINE_OPTION'
  | 'OFFLINE_NOT_FOUND'
  | 'OFFLINE_EXISTS'
  | 'OFFLINE_IN_USE'
  | 'OFFLINE_CORRUPT'
  | 'OFFLINE_REVISION'
  | 'OFFLINE_VERSION';

/** A command that cannot be carried out. The code is API; the message is etcdutl's own where it has one. */
export class OfflineError extends Error {
  override readonly name = 'OfflineError';

  constructor(
    readonly code: OfflineErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
