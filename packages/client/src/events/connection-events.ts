import { errors } from '@kontiki/proto';
import { classify } from '../error-table.js';
import { EtcdError } from '../errors.js';
import type { Failure } from '../policy/retry.js';
import { callListener } from './call-listener.js';

/** An endpoint has begun or ceased to respond. */
export interface ConnectionEvent {
  readonly status: 'connected' | 'disconnected';
  readonly endpoint: string;
  /** Why it is disconnected. */
  readonly error?: EtcdError | undefined;
}

/** `connected` if any endpoint responds, `disconnected` if all have failed, and `connecting` until either is known. */
export type ConnectionStatus = 'connecting' | 'connected' | 'disconnected' | 'closed';

/** Reports what calls and streams find out about each endpoint, once for each change. */
export class ConnectionEvents {
  readonly #isConnected: WeakMap<object, boolean> = new WeakMap();
  readonly #observers: Set<(event: ConnectionEvent) => void> = new Set();
  readonly #statusObservers: Set<(status: ConnectionStatus) => void> = new Set();
  #targets: readonly object[] = [];
  #status: ConnectionStatus = 'connecting';

  get status(): ConnectionStatus {
    return this.#status;
  }

  onStatus(observer: (status: ConnectionStatus) => void): () => void {
    this.#statusObservers.add(observer);
    return () => void this.#statusObservers.delete(observer);
  }

  /** Sets the endpoints that count for the status. */
  setTargets(targets: readonly object[]): void {
    this.#targets = targets;
    this.#updateStatus();
  }

  close(): void {
    this.#setStatus('closed');
  }

  on(observer: (event: ConnectionEvent) => void): () => void {
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  isDisconnected(target: object): boolean {
    return this.#isConnected.get(target) === false;
  }

  succeeded(target: { readonly endpoint: string }): void {
    if (this.#isConnected.get(target) === true) return;
    this.#isConnected.set(target, true);
    this.#emit({ status: 'connected', endpoint: target.endpoint });
  }

  /** Only failures of the transport count: an error that the server has sent, or a timeout, is no disconnection. */
  failed(target: { readonly endpoint: string }, { message, cause }: Failure & { readonly cause?: unknown }): void {
    const grpcCode = (cause as Partial<Failure> | undefined)?.grpcCode;
    if (message.startsWith('etcdserver: ') && classify(grpcCode ?? 0, message).outcome === undefined)
      this.succeeded(target);
    if (grpcCode !== errors.GrpcCode.Unavailable || errors.rpcErrorOf(message) !== undefined) return;
    if (this.#isConnected.get(target) === false) return;
    this.#isConnected.set(target, false);
    const { endpoint } = target;
    const error = new EtcdError('UNAVAILABLE', message, { grpcCode, endpoint, cause });
    this.#emit({ status: 'disconnected', endpoint, error });
  }

  #updateStatus(): void {
    const states = this.#targets.map((target) => this.#isConnected.get(target));
    if (states.includes(true)) this.#setStatus('connected');
    else this.#setStatus(states.includes(undefined) ? 'connecting' : 'disconnected');
  }

  #setStatus(status: ConnectionStatus): void {
    if (this.#status === status || this.#status === 'closed') return;
    this.#status = status;
    for (const observer of this.#statusObservers) callListener(observer, status);
  }

  #emit(event: ConnectionEvent): void {
    this.#updateStatus();
    for (const observer of this.#observers) callListener(observer, event);
  }
}
