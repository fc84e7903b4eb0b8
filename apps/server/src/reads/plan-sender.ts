import { RpcError } from '@kontiki/daemon/grpc';
import type { StallTimer } from '@kontiki/daemon/net';
import type { MessageSource } from '@kontiki/grpc';
import type { PlanReader, Steps } from '@kontiki/mvcc';
import { errors } from '@kontiki/proto';
import { type KvResponseOptions, PlannedMessage, type PlannedResponses } from '@kontiki/rules';
import type { Logger } from '@kontiki/std';
import type { Call, OutgoingMessage, StreamCall, UnaryCall } from './calls.js';
import { CompactionHolds, type CompactionHoldsOptions, RELEASE_TEXTS } from './compaction-holds.js';
import type { MeasuredSource } from './large-response.js';
import { LongReads } from './long-reads.js';
import type { Pause, RangeScheduler } from './range-scheduler.js';
import { WatchJsonLength } from './watch-json-length.js';

/** A response with more bytes of entries or previous values is sent from the files. */
export const MAX_WHOLE_BYTES: number = 1024 * 1024;
/** The same while memory for responses is short: as much as a call holds that is sent from the files. */
const SHORT_WHOLE_BYTES = 16 * 1024;
/** Memory is short while so many responses are being measured, each of which may keep its entries and fill the caches. */
const MAX_KEEPING = 8;
/** A response that takes longer to measure takes turns with the ranges. */
const IMMEDIATE_MS = 0.5;
/** The prefix of a gRPC message has four bytes for its length. */
const MAX_MESSAGE_BYTES = 2 ** 32 - 1;

export interface PlanSenderOptions extends CompactionHoldsOptions {
  readonly scheduler: RangeScheduler;
  readonly logger: Logger;
  /** Whether many responses wait in memory for their clients. Default: no. */
  isQueueLong?(): boolean;
  /** Default: {@link MAX_WHOLE_BYTES}. */
  readonly maxWholeBytes?: number | undefined;
}

type Measurement = Steps<OutgoingMessage | PlannedMessage>;

/** The response to a unary call. */
export interface PlannedResponse {
  readonly reader: PlanReader;
  readonly measurement: Measurement;
  /** In its header. */
  readonly revision: number;
  /** Called before the first byte is sent. May throw to fail the call. */
  onMeasured?(): void;
  /** Called if the call fails before that. */
  onFailed?(): void;
}

/**
 * Sends the responses whose entries are plans. Their versions stay pinned while they are measured and sent; the work is
 * done in the client's turns of the scheduler. No method rejects: an error ends the call.
 */
export class PlanSender {
  /** For gets, which have no plan. */
  readonly longReads: LongReads;
  readonly holds: CompactionHolds;
  readonly #options: PlanSenderOptions;
  /** Measurements that have begun and not ended. */
  #measuring = 0;

  constructor(options: PlanSenderOptions) {
    this.#options = options;
    this.holds = new CompactionHolds(options);
    this.longReads = new LongReads(options.clock, () => options.isQueueLong?.() === true);
  }

  /** What the next measurement may keep in memory. */
  get limits(): Required<Pick<KvResponseOptions, 'maxWholeBytes' | 'fillsCaches'>> {
    const { maxWholeBytes = MAX_WHOLE_BYTES } = this.#options;
    const fillsCaches = this.#measuring < MAX_KEEPING;
    const isShort = !fillsCaches || this.#options.isQueueLong?.() === true;
    return { maxWholeBytes: isShort ? Math.min(maxWholeBytes, SHORT_WHOLE_BYTES) : maxWholeBytes, fillsCaches };
  }

  /** See `WatchStreamsOptions.maxWholeBytes`. */
  maxEventBytes({ maxWholeBytes = Number.POSITIVE_INFINITY }: Call): number {
    if (this.#options.isQueueLong?.() !== true) return maxWholeBytes;
    return Math.min(maxWholeBytes, this.#options.maxWholeBytes ?? Number.POSITIVE_INFINITY, SHORT_WHOLE_BYTES);
  }

  /** Responds synchronously if that takes little time and no read. Must be called in the code that has made the plan. */
  respond(call: UnaryCall, response: PlannedResponse): void {
    const { clock, scheduler } = this.#options;
    const { reader, measurement } = response;
    const untilMs = clock.monotonic() + IMMEDIATE_MS;
    try {
      for (;;) {
        const step = measurement.next();
        if (step.done === true) return this.#send(call, response, step.value);
        if (step.value === undefined && clock.monotonic() < untilMs) continue;
        const rest = resume(step.value, measurement);
        reader.pin();
        this.#measuring++;
        return void scheduler.run(call.client, (pause) => {
          this.#measuring--;
          return this.respondInTurn(call, { ...response, measurement: rest }, pause);
        });
      }
    } catch (error) {
      this.#fail(call, response, error);
    }
  }

  /** Like {@link respond}, during a read of the scheduler. Resolves when the response is measured. */
  async respondInTurn(call: UnaryCall, response: PlannedResponse, pause: Pause): Promise<void> {
    const { reader, measurement } = response;
    reader.pin();
    this.#measuring++;
    try {
      const message = await reader.run(measurement, pause, () => checkWanted(call));
      if (!(message instanceof PlannedMessage)) this.#options.scheduler.responded(call.client, message.byteLength);
      this.#send(call, response, message);
    } catch (error) {
      this.#fail(call, response, error);
    } finally {
      this.#measuring--;
    }
  }

  /** See `WatchStreamsOptions.writePlanned`. */
  async write(stream: StreamCall, responses: PlannedResponses): Promise<void> {
    const { reader } = responses;
    reader.pin();
    const transfer = this.#transfer(stream, reader, (error) => stream.stream!.end(error));
    try {
      for (;;) {
        // Only calls within this process, such as those of the gateway, have that limit.
        const json = stream.maxWholeBytes === undefined ? undefined : new WatchJsonLength();
        const next = await transfer.run(responses.next(json));
        if (next === undefined) return;
        if (next.byteLength > MAX_MESSAGE_BYTES) throw tooLarge(next, 'watch with the option fragment');
        const source: MeasuredSource = { ...transfer.sourceOf(next), jsonBytes: json?.bytes };
        if (!(await stream.writeFrom(source))) return;
      }
    } catch (error) {
      stream.stream!.end(error);
    } finally {
      transfer.end();
    }
  }

  #send(
    call: UnaryCall,
    { reader, revision, onMeasured }: PlannedResponse,
    message: OutgoingMessage | PlannedMessage,
  ): void {
    if (!(message instanceof PlannedMessage)) {
      onMeasured?.();
      reader.release();
      return call.respond(message, revision);
    }
    if (message.byteLength > MAX_MESSAGE_BYTES) throw tooLarge(message, 'read it in pages, with a limit');
    onMeasured?.();
    reader.pin();
    const transfer = this.#transfer(call, reader, (error) => call.fail(error));
    const source = { ...transfer.sourceOf(message), reopen: () => transfer.sourceOf(message.reopen()) };
    void call.respondFrom(source, revision).finally(() => transfer.end());
  }

  #transfer(call: Call, reader: PlanReader, fail: (error: unknown) => void): Transfer {
    return new Transfer(call, reader, { ...this.#options, holds: this.holds }, fail);
  }

  #fail(call: UnaryCall, { reader, onFailed }: PlannedResponse, error: unknown): void {
    reader.release();
    onFailed?.();
    call.fail(error);
  }
}

/** The reads for one call that has a pin. It ends the call if the client keeps the member waiting for too long. */
class Transfer {
  readonly #call: Call;
  readonly #reader: PlanReader;
  readonly #scheduler: RangeScheduler;
  readonly #hold: StallTimer;
  #isReading = false;

  constructor(
    call: Call,
    reader: PlanReader,
    { scheduler, holds, logger }: PlanSenderOptions & { readonly holds: CompactionHolds },
    fail: (error: unknown) => void,
  ) {
    this.#call = call;
    this.#reader = reader;
    this.#scheduler = scheduler;
    this.#hold = holds.limit({
      isInTheWay: () => reader.isInTheWay,
      waitsForClient: () => !this.#isReading,
      release: (reason) => {
        const { log, client } = RELEASE_TEXTS[reason];
        logger.warn(log, { remote: call.peer });
        this.end();
        fail(new RpcError(errors.GrpcCode.Unavailable, client));
      },
    });
  }

  /** @param bytes  what the steps produce for the socket */
  async run<T>(steps: Steps<T>, bytes = 0): Promise<T> {
    const call = this.#call;
    this.#hold.progressed(bytes);
    this.#isReading = true;
    try {
      return await this.#scheduler.run(call.client, async (pause) => {
        const result = await this.#reader.run(steps, pause, () => checkWanted(call));
        this.#scheduler.responded(call.client, bytes);
        return result;
      });
    } finally {
      this.#isReading = false;
    }
  }

  sourceOf(message: PlannedMessage): MessageSource & Pick<OutgoingMessage, 'summary'> {
    const { byteLength, summary } = message;
    return { byteLength, summary, read: (into) => this.run(message.read(into), into.length) };
  }

  end(): void {
    this.#hold.cancel();
    this.#reader.release();
  }
}

function* resume<T>(step: (() => Promise<unknown>) | undefined, steps: Steps<T>): Steps<T> {
  yield step;
  return yield* steps;
}

function checkWanted(call: Call): void {
  if (call.cancelled) throw new RpcError(errors.GrpcCode.Canceled, 'context canceled');
}

function tooLarge({ byteLength }: PlannedMessage, remedy: string): RpcError {
  const cause = `the response has ${byteLength} bytes, and a gRPC message has at most ${MAX_MESSAGE_BYTES}`;
  return new RpcError(errors.GrpcCode.ResourceExhausted, `${cause}: ${remedy}`);
}
