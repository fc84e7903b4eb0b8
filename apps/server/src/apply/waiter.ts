import type { WriteReply } from '@kontiki/rules';

/** The encoded fields of a response without its header. Stays valid after the callback. */
export interface ResponseFields {
  readonly byteLength: number;
  /** Writes exactly `byteLength` bytes at `at`. Must not throw. */
  writeTo(into: Uint8Array, at: number): void;
}

/**
 * Callbacks of a proposed operation. One of them is called, once, synchronously when the outcome is known. Must not
 * throw.
 */
export interface Waiter {
  /**
   * The operation is applied on this member.
   * @param revision  for the header of the response
   * @param result  the reply to a write names versions, which must be read or pinned before this returns
   */
  applied(revision: number, result: ResponseFields | WriteReply): void;
  /**
   * The operation failed. After a timeout it may still be applied later.
   * @param isApplied  the error is the outcome of its entry
   */
  failed(error: unknown, isApplied?: boolean): void;
  /** Its client waits no longer. If no leader has accepted the operation, that may fail early. */
  readonly isCancelled?: boolean;
  /** It is not proposed again if a change of leader loses it. */
  readonly isTriedOnce?: boolean;
}

export const NO_FIELDS: ResponseFields = { byteLength: 0, writeTo() {} };
