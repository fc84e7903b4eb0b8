import type { CallInfo } from '@kontiki/grpc';
import { type CallOptions, type ClientStream, GrpcCallError, type GrpcChannel } from '@kontiki/grpc/client';
import type { Clock } from '@kontiki/std';
import { isNotServingYet, isWithoutSpace, mayBeOfServer, SlowHandshakeError, unavailable } from './call-errors.js';
import type { ProxiedEndpoint } from './endpoints.js';

export type Channel = Pick<GrpcChannel, 'unary' | 'stream' | 'close'> & Partial<Pick<GrpcChannel, 'prepareConnection'>>;

/** `unary`: is answered at once. `wait`: waits for a lock or an election. Each kind has connections of its own. */
export type CallKind = 'unary' | 'wait' | 'stream';

export interface ServerCallOptions extends Omit<CallOptions, 'signal'> {
  /** The call of a client, with which this one is cancelled. */
  readonly client?: Pick<CallInfo, 'onCancel'>;
  /** Whether the caller repeats the call at another server if this one is given up. */
  readonly isRepeatable?: boolean;
}

/**
 * Long calls on one connection; HTTP/2 recommends that servers allow at least as many. Servers also limit the output
 * that waits in a connection, so slow clients must not add up in one.
 */
const MAX_LONG_CALLS = 100;
/**
 * Servers close a connection on which many calls are cancelled within 100 ms of their start. It carries the calls of
 * other clients too, so the proxy does not cancel earlier than this.
 */
const MIN_CALL_MS = 200;
/** Age from which a call that should be answered at once makes its server suspect. */
const SLOW_CALL_MS = 1000;
/** How long a call waits for a handshake, which a joining member delays for minutes, before it tries another server. */
const HANDSHAKE_MS = 500;
/** The default reason of an abort would capture a stack trace each time. */
const ENDED = new Error('the proxy has ended the call');

interface Connection {
  readonly channel: Channel;
  calls: number;
}

interface OpenCall {
  readonly kind: CallKind;
  readonly connection: Connection;
  readonly startedMs: number;
  readonly isRepeatable: boolean;
  readonly aborted: AbortController;
  /** The proxy has ended it, because it has given up the server. */
  isInterrupted: boolean;
  /** The reason for that is a slow handshake. */
  isHandshakeSlow?: boolean;
}

/** One of the servers behind a proxy: its connections, and the calls on them. */
export class UpstreamServer {
  readonly endpoint: ProxiedEndpoint;
  readonly #createChannel: () => Channel;
  readonly #clock: Clock;
  readonly #connections: Record<CallKind, Connection[]> = { unary: [], wait: [], stream: [] };
  readonly #calls = new Set<OpenCall>();
  #hasFailed = false;
  #lackOfSpace: GrpcCallError | undefined;

  constructor(endpoint: ProxiedEndpoint, createChannel: () => Channel, clock: Clock) {
    this.endpoint = endpoint;
    this.#createChannel = createChannel;
    this.#clock = clock;
  }

  get isInUse(): boolean {
    return this.#calls.size > 0;
  }

  /** Whether a call is slow, or one has failed since the last time in a way for which the server may be the cause. */
  takeSuspicion(): boolean {
    const hasFailed = this.#hasFailed;
    this.#hasFailed = false;
    if (hasFailed) return true;
    // In the order of their start.
    for (const { kind, startedMs } of this.#calls) {
      if (kind === 'unary') return this.#clock.monotonic() - startedMs >= SLOW_CALL_MS;
    }
    return false;
  }

  /** The error with which it has rejected a write for lack of space since the last time, if it has. */
  takeLackOfSpace(): GrpcCallError | undefined {
    const error = this.#lackOfSpace;
    this.#lackOfSpace = undefined;
    return error;
  }

  /** @throws GrpcCallError */
  async unary(
    kind: 'unary' | 'wait',
    path: string,
    message: Uint8Array,
    { client, isRepeatable = false, ...options }: ServerCallOptions,
  ): Promise<Uint8Array> {
    const call = this.#begin(kind, isRepeatable);
    // A lock must not be acquired for a client that has left.
    client?.onCancel(() => (kind === 'wait' ? call.aborted.abort(ENDED) : this.#cancel(call)));
    try {
      return await call.connection.channel.unary(path, message, { ...options, signal: call.aborted.signal });
    } catch (error) {
      throw this.#failed(call, error);
    } finally {
      this.#end(call);
    }
  }

  /** A call of the proxy itself, on the connection of unary calls. Its failure does not make the server suspect. */
  probe(path: string, message: Uint8Array, options: CallOptions): Promise<Uint8Array> {
    return this.#connectionFor('unary').channel.unary(path, message, options);
  }

  /** The stream counts as open until it is cancelled, also after it has ended. */
  stream(path: string, { isRepeatable = false, ...options }: Omit<ServerCallOptions, 'client'>): ClientStream {
    const call = this.#begin('stream', isRepeatable);
    const stream = call.connection.channel.stream(path, { ...options, signal: call.aborted.signal });
    let isCancelled = false;
    return {
      send: (message) => stream.send(message),
      drained: () => stream.drained(),
      end: () => stream.end(),
      cancel: () => {
        if (!isCancelled) this.#cancel(call);
        isCancelled = true;
      },
      receive: () =>
        stream.receive().catch((error: unknown) => Promise.reject(isCancelled ? error : this.#failed(call, error))),
    };
  }

  /** Ends the calls that can be repeated at another server, as if their connection was lost. */
  evict(): void {
    for (const call of [...this.#calls]) if (call.isRepeatable) this.#interrupt(call);
  }

  /** Ends all calls, as if their connections were lost. Later calls connect again. */
  async disconnect(): Promise<void> {
    for (const call of [...this.#calls]) this.#interrupt(call);
    const connections = Object.values(this.#connections).flatMap((each) => each.splice(0));
    await Promise.all(connections.map(({ channel }) => channel.close()));
  }

  #connectionFor(kind: CallKind): Connection {
    const connections = this.#connections[kind];
    let connection = connections.find(({ calls }) => kind === 'unary' || calls < MAX_LONG_CALLS);
    if (connection === undefined) connections.push((connection = { channel: this.#createChannel(), calls: 0 }));
    return connection;
  }

  #begin(kind: CallKind, isRepeatable: boolean): OpenCall {
    const connection = this.#connectionFor(kind);
    const startedMs = this.#clock.monotonic();
    const call = { kind, connection, startedMs, isRepeatable, aborted: new AbortController(), isInterrupted: false };
    connection.calls++;
    this.#calls.add(call);
    this.#limitHandshake(call);
    return call;
  }

  #limitHandshake(call: OpenCall): void {
    const handshake = call.connection.channel.prepareConnection?.();
    if (handshake === undefined) return;
    const timer = this.#clock.after(HANDSHAKE_MS, () => {
      // A server that has answered on another connection is only busy.
      if (call.aborted.signal.aborted || this.#connectionFor('unary').channel.prepareConnection?.() === undefined)
        return;
      call.isHandshakeSlow = true;
      this.#interrupt(call);
    });
    const end = (): void => timer.cancel();
    handshake.then(end, end);
  }

  #end(call: OpenCall): void {
    if (this.#calls.delete(call)) call.connection.calls--;
  }

  #cancel(call: OpenCall): void {
    const abort = (): void => {
      call.aborted.abort(ENDED);
      this.#end(call);
    };
    const remainingMs = call.startedMs + MIN_CALL_MS - this.#clock.monotonic();
    if (remainingMs > 0) this.#clock.after(remainingMs, abort);
    else abort();
  }

  #interrupt(call: OpenCall): void {
    call.isInterrupted = true;
    call.aborted.abort(ENDED);
  }

  /** @returns the error for the caller */
  #failed({ isInterrupted, isHandshakeSlow }: OpenCall, error: unknown): unknown {
    if (!(error instanceof GrpcCallError)) return error;
    if (isHandshakeSlow && error.unsent) return new SlowHandshakeError(this.endpoint.address);
    if (isNotServingYet(error)) return unavailable(error.message, true);
    if (isInterrupted) return unavailable(`${this.endpoint.address} does not serve clients`, error.unsent);
    if (mayBeOfServer(error)) this.#hasFailed = true;
    if (isWithoutSpace(error)) this.#lackOfSpace = error;
    return error;
  }
}
