import type { StreamCall } from '@kontiki/grpc';
import { type CallOptions, type ClientStream, GrpcCallError, StatusCode } from '@kontiki/grpc/client';
import { EMPTY, type LogFields, noopLogger, SeededRandom } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { Upstream } from '../upstream.js';
import type { Channel } from '../upstream-server.js';

export const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export function callError(code: number, details: string, unsent = false): GrpcCallError {
  return new GrpcCallError({ code, details }, unsent);
}

export const LOST: GrpcCallError = callError(StatusCode.Unavailable, 'read ECONNRESET');
export const REFUSED: GrpcCallError = callError(StatusCode.Unavailable, 'connect ECONNREFUSED', true);
export const NO_LEADER: GrpcCallError = callError(StatusCode.Unavailable, 'etcdserver: no leader');
export const NO_SPACE: GrpcCallError = callError(
  StatusCode.ResourceExhausted,
  'etcdserver: mvcc: database space exceeded',
);
export const LEARNER: GrpcCallError = callError(
  StatusCode.FailedPrecondition,
  'etcdserver: rpc not supported for learner',
);
const CANCELLED = callError(StatusCode.Cancelled, 'context canceled');

/** Messages that one side sends and the other one awaits. */
class MessageQueue {
  readonly messages: Uint8Array[] = [];
  #end: { readonly error: unknown } | undefined;
  #wake: (() => void) | undefined;

  get isEnded(): boolean {
    return this.#end !== undefined;
  }

  push(message: Uint8Array): void {
    if (!this.isEnded) this.messages.push(message);
    this.#wake?.();
  }

  end(error?: unknown): void {
    this.#end ??= { error };
    this.#wake?.();
  }

  async next(): Promise<Uint8Array | undefined> {
    while (this.messages.length === 0 && this.#end === undefined) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    if (this.messages.length === 0 && this.#end?.error !== undefined) throw this.#end.error;
    return this.messages.shift();
  }
}

/** A stream as its server sees it. */
export class FakeStream {
  readonly requests: Uint8Array[] = [];
  readonly responses: MessageQueue = new MessageQueue();
  readonly client: ClientStream = {
    send: (message) => this.requests.push(message) > 0,
    drained: async () => {},
    end() {},
    cancel: () => this.responses.end(CANCELLED),
    receive: async () => {
      const message = await this.responses.next();
      return message && [message];
    },
  };
}

/** A server whose behaviour the test chooses. It answers unary calls with an empty message. */
export class FakeServer {
  /** `hangs`: answers nothing. `lags`: answers only health checks. `full`: rejects puts. An error: fails every call. */
  state: 'serves' | 'hangs' | 'lags' | 'full' | GrpcCallError = 'serves';
  /** Paths of unary calls. */
  readonly calls: string[] = [];
  readonly #streams: FakeStream[] = [];
  connections = 0;
  /** While it is set, unary calls wait unsent, and streams get no response. */
  handshake: Promise<void> | undefined;

  get streams(): readonly FakeStream[] {
    return this.#streams.filter(({ responses }) => !responses.isEnded);
  }

  /** Fails open streams and later calls. */
  fail(error: GrpcCallError, later: FakeServer['state'] = error): void {
    this.state = later;
    for (const { responses } of this.streams) responses.end(error);
  }

  connect(clock: ManualClock): Channel {
    this.connections++;
    return {
      unary: (path, _message, options) => this.#unary(clock, path, options),
      stream: (_path, options) => {
        const stream = new FakeStream();
        this.#streams.push(stream);
        options?.signal?.addEventListener('abort', () => stream.client.cancel());
        if (this.state instanceof GrpcCallError) stream.responses.end(this.state);
        return stream.client;
      },
      prepareConnection: () => this.handshake,
      close: async () => void this.connections--,
    };
  }

  #unary(clock: ManualClock, path: string, { signal, timeoutMs }: CallOptions = {}): Promise<Uint8Array> {
    if (this.handshake !== undefined) {
      return new Promise<void>((resolve, reject) => {
        signal?.addEventListener('abort', () => reject(callError(StatusCode.Cancelled, CANCELLED.message, true)));
        void this.handshake?.then(resolve);
      }).then(() => this.#unary(clock, path));
    }
    this.calls.push(path);
    const { state } = this;
    if (state instanceof GrpcCallError) return Promise.reject(state);
    if (state === 'full') return path.endsWith('/Put') ? Promise.reject(NO_SPACE) : Promise.resolve(EMPTY);
    if (state === 'serves' || (state === 'lags' && path.includes('Health'))) return Promise.resolve(EMPTY);
    return new Promise((_, reject) => {
      signal?.addEventListener('abort', () => reject(CANCELLED));
      if (timeoutMs === undefined) return;
      clock.after(timeoutMs, () => reject(callError(StatusCode.DeadlineExceeded, 'context deadline exceeded')));
    });
  }
}

export interface FakeCluster {
  readonly upstream: Upstream;
  readonly clock: ManualClock;
  readonly random: SeededRandom;
  /** The address of each is its index. */
  readonly servers: readonly [FakeServer, FakeServer, FakeServer];
  readonly warnings: LogFields[];
}

/** Three servers behind a proxy. */
export function fakeCluster(seed = 1): FakeCluster {
  const clock = new ManualClock();
  const servers = [new FakeServer(), new FakeServer(), new FakeServer()] as const;
  const warnings: LogFields[] = [];
  const upstream = new Upstream({
    endpoints: servers.map((_, i) => ({ address: String(i), secure: false, priority: 0 })),
    createChannel: ({ address }) => servers[Number(address)]!.connect(clock),
    clock,
    logger: { ...noopLogger, warn: (_, fields = {}) => void warnings.push(fields) },
  });
  return { upstream, clock, random: new SeededRandom(seed), servers, warnings };
}

/** The stream of a client of the proxy. */
export class FakeClient {
  readonly requests: MessageQueue = new MessageQueue();
  readonly call: StreamCall;
  /** How the proxy has ended the call. */
  outcome: 'ok' | Error | undefined;
  readonly #onCancel: (() => void)[] = [];
  /** `undefined` while the client reads. */
  #onDrain: (() => void)[] | undefined;

  constructor(take: (message: Uint8Array) => void, headers: Readonly<Record<string, string>> = {}) {
    const call: Partial<StreamCall> = {
      deadlineMs: Number.POSITIVE_INFINITY,
      metadata: (name) => headers[name],
      read: () => this.requests.next(),
      write: (...parts) => {
        take(Buffer.concat(parts));
        return this.#onDrain === undefined;
      },
      drained: () => new Promise((resolve) => (this.#onDrain === undefined ? resolve() : this.#onDrain.push(resolve))),
      onCancel: (callback) => void this.#onCancel.push(callback),
    };
    this.call = call as StreamCall;
  }

  servedBy(serving: Promise<void>): this {
    void serving
      .then(
        () => 'ok' as const,
        (error: Error) => error,
      )
      .then((outcome) => Object.assign(this, { outcome }));
    return this;
  }

  /** Its buffer is full from the next response on. */
  stopReading(): void {
    this.#onDrain ??= [];
  }

  resumeReading(): void {
    for (const resolve of this.#onDrain ?? []) resolve();
    this.#onDrain = undefined;
  }

  cancel(): void {
    this.requests.end();
    this.resumeReading();
    for (const callback of this.#onCancel.splice(0)) callback();
  }
}
