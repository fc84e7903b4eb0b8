import { errors } from '@kontiki/proto';
import { callListener } from './call-listener.js';
import { EtcdError } from './errors.js';
import type { Failure } from './policy/retry.js';

/** An endpoint has begun or ceased to respond. */
export interface ConnectionEvent {
  readonly status: 'connected' | 'disconnected';
  readonly endpoint: string;
  /** Why it is disconnected. */
  readonly error?: EtcdError | undefined;
}

/** Reports what calls and streams find out about each endpoint, once for each change. */
export class ConnectionEvents {
  readonly #isConnected: WeakMap<object, boolean> = new WeakMap();
  readonly #observers: Set<(event: ConnectionEvent) => void> = new Set();

  on(observer: (event: ConnectionEvent) => void): () => void {
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  succeeded(target: { readonly endpoint: string }): void {
    if (this.#isConnected.get(target) === true) return;
    this.#isConnected.set(target, true);
    this.#emit({ status: 'connected', endpoint: target.endpoint });
  }

  /** Only failures of the transport count: an error that the server has sent, or a timeout, is no disconnection. */
  failed(target: { readonly endpoint: string }, { message, cause }: Failure & { readonly cause?: unknown }): void {
    const grpcCode = (cause as Partial<Failure> | undefined)?.grpcCode;
    if (grpcCode !== errors.GrpcCode.Unavailable || errors.rpcErrorOf(message) !== undefined) return;
    if (this.#isConnected.get(target) === false) return;
    this.#isConnected.set(target, false);
    const { endpoint } = target;
    const error = new EtcdError('UNAVAILABLE', message, { grpcCode, endpoint, cause });
    this.#emit({ status: 'disconnected', endpoint, error });
  }

  #emit(event: ConnectionEvent): void {
    for (const observer of this.#observers) callListener(observer, event);
  }
}
