import { type MessageId, TransferError } from '@kontiki/transfer';
import { GatewayError } from '../api/gateway.js';

/** What the worker sends: any number of parts, then a result or an error. */
export type JobMessage = { readonly part: unknown } | { readonly result: unknown } | { readonly error: SentError };

/** Cloning an error would keep only its message. */
interface SentError {
  readonly message: string;
  readonly code?: MessageId | number;
  readonly values?: TransferError['values'];
}

export function encodeError(error: Error): SentError {
  if (error instanceof TransferError) return { message: error.message, code: error.code, values: error.values };
  return { message: error.message, ...(error instanceof GatewayError && { code: error.code }) };
}

export function decodeError({ message, code, values }: SentError): Error {
  if (code === undefined) return new Error(message);
  return typeof code === 'number' ? new GatewayError(code, message) : new TransferError(code, values);
}
