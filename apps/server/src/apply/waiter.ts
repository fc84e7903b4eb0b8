import { type EncodedOperation, rpc } from '@kontiki/proto';
import type { Reply } from '@kontiki/rules';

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
   */
  applied(revision: number, fields: ResponseFields): void;
  /** The operation failed. After a timeout it may still be applied later. */
  failed(error: unknown): void;
}

const RESPONSES = { put: rpc.PutResponse, deleteRange: rpc.DeleteRangeResponse, txn: rpc.TxnResponse } as const;

export const NO_FIELDS: ResponseFields = { byteLength: 0, writeTo() {} };

/** Encodes a reply without its header. */
export function fieldsOf(operation: EncodedOperation, reply: Reply): ResponseFields {
  if (operation === 'put' && (reply as rpc.PutResponse).prevKv === undefined) return NO_FIELDS;
  const encoded = RESPONSES[operation].encode({ ...reply, header: undefined } as never).finish();
  return { byteLength: encoded.length, writeTo: (into, at) => into.set(encoded, at) };
}
