import { type ClientStream, GrpcCallError, StatusCode } from '@kontiki/grpc/client';
import { backoffMs, type Clock, pause, type Random } from '@kontiki/std';
import { isFromLearner, isRevocation, isWithoutLeader, unavailable } from './call-errors.js';
import type { Headers, Upstream } from './upstream.js';
import type { UpstreamServer } from './upstream-server.js';

export interface StreamDependencies {
  readonly upstream: Pick<Upstream, 'pick' | 'failed'>;
  readonly clock: Clock;
  readonly random: Random;
}

export interface ResumingStreamOptions {
  readonly path: string;
  readonly metadata: Headers;
  /** Time without a server after which the stream fails. */
  readonly patienceMs: number;
  /** A stream to another server is open: must send again what it needs to know. */
  resumed(): void;
  /** The stream to a server has ended. Messages are dropped until {@link resumed} is called. */
  lost?(): void;
  /** The next message waits for a returned promise. */
  received(message: Uint8Array): void | Promise<void>;
  /** The stream has ended for good. Not called after `close`. */
  failed(error: unknown): void;
}

/** As long as servers wait for a leader. */
export const PATIENCE_MS = 7000;
const BACKOFF = { firstMs: 20, maxMs: 500 };

/** The failures since the last message of a server. */
interface Outage {
  readonly sinceMs: number;
  /** It began with a server that refused the stream, instead of one that was lost. */
  readonly beganWithRefusal: boolean;
  readonly tried: Set<UpstreamServer>;
  failures: number;
  refusal: GrpcCallError | undefined;
}

/**
 * A stream that continues at the next server when one is lost. Errors that a server has for the client end it; "no
 * leader" does so when no server is left that has one.
 */
export class ResumingStream {
  readonly #dependencies: StreamDependencies;
  readonly #options: ResumingStreamOptions;
  #stream: ClientStream | undefined;
  #outage: Outage | undefined;
  #closed = false;

  /** Opens the stream to the first server. */
  constructor(dependencies: StreamDependencies, options: ResumingStreamOptions) {
    this.#dependencies = dependencies;
    this.#options = options;
    this.#run().catch((error: unknown) => {
      if (this.#closed) return;
      this.close();
      options.failed(error);
    });
  }

  send(message: Uint8Array): void {
    this.#stream?.send(message);
  }

  /** Resolves when few enough messages wait to be sent. */
  async drained(): Promise<void> {
    await this.#stream?.drained();
  }

  close(): void {
    this.#closed = true;
    this.#stream?.cancel();
    this.#stream = undefined;
  }

  async #run(): Promise<void> {
    const { upstream, clock, random } = this.#dependencies;
    const { path, metadata } = this.#options;
    for (let isFirst = true; !this.#closed; isFirst = false) {
      const server = upstream.pick(this.#outage?.tried ?? new Set()) ?? upstream.pick(new Set());
      if (server === undefined) throw unavailable('it is stopping');
      const stream = server.stream(path, { metadata, isRepeatable: true });
      this.#stream = stream;
      if (!isFirst) this.#options.resumed();
      const error = await this.#receive(stream);
      if (this.#closed) return;
      stream.cancel();
      this.#stream = undefined;
      upstream.failed(server, error);
      const failures = this.#countFailure(server, error);
      this.#options.lost?.();
      await pause(clock, backoffMs(BACKOFF, failures, random));
    }
  }

  /** @returns the error with which the server was lost. @throws any other */
  async #receive(stream: ClientStream): Promise<GrpcCallError> {
    try {
      for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
        this.#outage = undefined;
        for (const message of messages) {
          const waiting = this.#closed ? undefined : this.#options.received(message);
          if (waiting !== undefined) await waiting;
        }
      }
      return unavailable('the server has ended the stream');
    } catch (error) {
      if (error instanceof GrpcCallError && isRevocation(error)) throw error;
      if (error instanceof GrpcCallError && (error.grpcCode === StatusCode.Unavailable || isFromLearner(error))) {
        return error;
      }
      throw error;
    }
  }

  /** @returns the number of consecutive failures. @throws GrpcCallError if there is no reason to try again */
  #countFailure(server: UpstreamServer, error: GrpcCallError): number {
    const nowMs = this.#dependencies.clock.monotonic();
    const isRefusal = isWithoutLeader(error) || isFromLearner(error);
    this.#outage ??= { sinceMs: nowMs, beganWithRefusal: isRefusal, tried: new Set(), failures: 0, refusal: undefined };
    const outage = this.#outage;
    if (isRefusal) outage.refusal = error;
    outage.tried.add(server);
    if (this.#dependencies.upstream.pick(outage.tried) === undefined) {
      // After the loss of a leader the others refuse streams until they have elected the next one.
      if (outage.beganWithRefusal || nowMs - outage.sinceMs >= this.#options.patienceMs) throw outage.refusal ?? error;
      outage.tried.clear();
      outage.refusal = undefined;
    }
    return ++outage.failures;
  }
}
