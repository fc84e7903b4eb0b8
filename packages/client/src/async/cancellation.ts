import { addAbortListener, removeAbortListener } from '@kontiki/grpc/internal';
import { EtcdError } from '../errors.js';

/** The error of a call whose signal has aborted. */
export function canceled(signal: AbortSignal, details: { endpoint?: string; attempts?: number } = {}): EtcdError {
  return new EtcdError('CANCELED', 'canceled by its signal', { ...details, cause: signal.reason });
}

/** Resolves like the promise, unless the signal aborts first. @throws EtcdError `CANCELED` */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return promise;
  if (signal.aborted) return Promise.reject(canceled(signal));
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(canceled(signal));
    addAbortListener(signal, abort);
    promise.then(resolve, reject).finally(() => removeAbortListener(signal, abort));
  });
}
