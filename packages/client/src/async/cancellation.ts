import { untilAborted } from '@kontiki/std';
import { EtcdError } from '../errors.js';

/** The error of a call whose signal has aborted. */
export function canceled(signal: AbortSignal, details: { endpoint?: string; attempts?: number } = {}): EtcdError {
  return new EtcdError('CANCELED', 'canceled by its signal', { ...details, cause: signal.reason });
}

/** Resolves like the promise, unless the signal aborts first. @throws EtcdError `CANCELED` */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return untilAborted(promise, signal, canceled);
}
