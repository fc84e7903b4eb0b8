import { ArgumentChecker } from '@kontiki/std';

/**
 * - `BBOLT_INVALID`: neither meta page is valid: not a bbolt database, or damaged at its beginning.
 * - `BBOLT_TRUNCATED`: the file ends before the database does.
 * - `BBOLT_CORRUPT`: a page is not as bbolt writes it, or the pages do not form valid trees and a freelist.
 * - `BBOLT_NO_BUCKET`: the bucket does not exist.
 * - `BBOLT_ORDER`: a key or bucket name is not above the previous one.
 * - `BBOLT_RECORD`: a key, name or value that bbolt cannot store, because it is too long or empty.
 * - `BBOLT_OPTION`: an option is unknown, or out of its range.
 * - `BBOLT_CLOSED`: the writer has finished, has failed, or is still busy with another call.
 */
export type BboltErrorCode =
  | 'BBOLT_INVALID'
  | 'BBOLT_TRUNCATED'
  | 'BBOLT_CORRUPT'
  | 'BBOLT_NO_BUCKET'
  | 'BBOLT_ORDER'
  | 'BBOLT_RECORD'
  | 'BBOLT_OPTION'
  | 'BBOLT_CLOSED';

export interface BboltErrorOptions extends ErrorOptions {
  /** Of `BBOLT_CORRUPT`: the damaged page, and its offset in the file. */
  readonly page?: number;
  readonly offset?: number;
}

/** Error of this package. `code` is part of the API, the message is human-readable. */
export class BboltError extends Error {
  override readonly name = 'BboltError';
  readonly page: number | undefined;
  readonly offset: number | undefined;

  constructor(
    readonly code: BboltErrorCode,
    message: string,
    options: BboltErrorOptions = {},
  ) {
    super(message, options);
    this.page = options.page;
    this.offset = options.offset;
  }
}

export function corrupt(page: number, offset: number, reason: string): BboltError {
  return new BboltError('BBOLT_CORRUPT', `page ${page} at offset ${offset} is damaged: ${reason}`, { page, offset });
}

export function badOption(name: string, rule: string, given: unknown): BboltError {
  return new BboltError('BBOLT_OPTION', `${name} must be ${rule}, not ${String(given)}`);
}

/** Throws BboltError `BBOLT_OPTION`. */
export const checker: ArgumentChecker = new ArgumentChecker((message) => new BboltError('BBOLT_OPTION', message));
