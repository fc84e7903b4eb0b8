import type { Method, StreamCall, UnaryCall } from '@kontiki/grpc';
import type { Applied, AsyncStateMachine, Entry, LogWriter } from '@kontiki/raft';
import type { Clock, Random } from '@kontiki/std';
import { CONTEXT_BYTES, contextField, contextOf } from './entry-context.js';
import { parseTraceparent, type Span, type SpanContext, SpanKind } from './span.js';
import { TracedStreamCall, TracedUnaryCall } from './traced-call.js';
import type { Tracing } from './tracing.js';

export interface TracerOptions {
  /** Share of the traces that begin here, in a million. For others the caller has decided. */
  readonly samplesPerMillion: number;
  /** Longer requests do not carry their trace to other members. */
  readonly maxRequestBytes: number;
  readonly clock: Clock;
  readonly random: Random;
  record(span: Span): void;
}

const NONE = new Uint8Array(0);
/** Their requests are log entries as the client encoded them. */
const LOGGED: ReadonlySet<string> = new Set(['Put', 'DeleteRange', 'Txn'].map((name) => `/etcdserverpb.KV/${name}`));
/** Codes that are failures of the server, as the conventions of OpenTelemetry have it. */
const SERVER_ERRORS: ReadonlySet<number> = new Set([2, 4, 12, 13, 14, 15]);
/** By gRPC status code. */
const CODE_NAMES: readonly string[] = [
  ...['OK', 'CANCELLED', 'UNKNOWN', 'INVALID_ARGUMENT', 'DEADLINE_EXCEEDED', 'NOT_FOUND', 'ALREADY_EXISTS'],
  ...['PERMISSION_DENIED', 'RESOURCE_EXHAUSTED', 'FAILED_PRECONDITION', 'ABORTED', 'OUT_OF_RANGE', 'UNIMPLEMENTED'],
  ...['INTERNAL', 'UNAVAILABLE', 'DATA_LOSS', 'UNAUTHENTICATED'],
];

/** Records spans of calls, and of log entries that belong to them. */
export class Tracer implements Omit<Tracing, 'close'> {
  readonly #options: TracerOptions;
  /** Added to monotonic milliseconds: the time since 1970 with fractions. */
  readonly #epochMs: number;

  constructor(options: TracerOptions) {
    this.#options = options;
    this.#epochMs = options.clock.now() - options.clock.monotonic();
  }

  method(path: string, method: Method): Method {
    if (method.kind === 'stream') {
      return { kind: 'stream', open: (call) => method.open(this.#stream(path, call)) };
    }
    const isLogged = LOGGED.has(path);
    return { kind: 'unary', handle: (call) => method.handle(this.#unary(path, call, isLogged)) };
  }

  logWriter(writer: LogWriter): LogWriter {
    return {
      append: async (batch) => {
        const startMs = this.#nowMs();
        const traced = batch.entries.flatMap((entry) => {
          const parent = this.#contextOf(entry);
          return parent === undefined ? [] : [{ parent, index: entry.index }];
        });
        await writer.append(batch);
        for (const { parent, index } of traced) this.#recordEntry('raft append', parent, index, startMs);
      },
    };
  }

  stateMachine<Outcome>(machine: AsyncStateMachine<Outcome>): AsyncStateMachine<Outcome> {
    return {
      apply: (entries) => this.#apply(machine, entries),
      ...(machine.admits && { admits: (change) => machine.admits!(change) }),
      ...(machine.applyChange && { applyChange: (...args) => machine.applyChange!(...args) }),
      restore: (snapshot) => machine.restore(snapshot),
    };
  }

  /** Applies traced entries one by one, so that each has its own time. */
  #apply<Outcome>(
    machine: AsyncStateMachine<Outcome>,
    entries: readonly Entry[],
    applied: (readonly Applied<Outcome>[])[] = [],
  ): ReturnType<AsyncStateMachine<Outcome>['apply']> {
    for (let next = 0; next < entries.length;) {
      const parent = this.#contextOf(entries[next]!);
      let end = next + 1;
      while (parent === undefined && end < entries.length && this.#contextOf(entries[end]!) === undefined) end++;
      const startMs = this.#nowMs();
      const part = machine.apply(entries.slice(next, end));
      if (parent !== undefined) this.#recordEntry('apply', parent, entries[next]!.index, startMs);
      if ('then' in part) return part.then((last) => this.#apply(machine, entries.slice(end), [...applied, last]));
      applied.push(part);
      next = end;
    }
    return applied.flat();
  }

  #contextOf({ kind, data }: Entry): SpanContext | undefined {
    return kind === 'normal' && data.length > CONTEXT_BYTES ? contextOf(data) : undefined;
  }

  #unary(path: string, call: UnaryCall, isLogged: boolean): UnaryCall {
    const context = this.#sample(call);
    if (context === undefined) return call;
    const { maxRequestBytes } = this.#options;
    const fits = call.message.length + 2 * CONTEXT_BYTES <= maxRequestBytes;
    const traceField = isLogged && fits ? contextField(context.own) : undefined;
    return new TracedUnaryCall(call, traceField, this.#recorder(path, context));
  }

  #stream(path: string, call: StreamCall): StreamCall {
    const context = this.#sample(call);
    return context === undefined ? call : new TracedStreamCall(call, this.#recorder(path, context));
  }

  /** Decides whether a call is recorded. As in etcd, its caller decides if it has a trace. */
  #sample(call: UnaryCall | StreamCall): SampledCall | undefined {
    const { samplesPerMillion } = this.#options;
    const parent = parseTraceparent(call.metadata('traceparent'));
    if (parent !== undefined) {
      if (!parent.isSampled) return undefined;
      const { traceId, spanId } = parent.context;
      return { own: { traceId, spanId: this.#newId(1) }, parentSpanId: spanId };
    }
    if (samplesPerMillion === 0) return undefined;
    const traceId = this.#newId(2);
    // The same traces as in other programs with this share: 63 bits of the id decide.
    const isSampled = Buffer.from(traceId).readBigUInt64BE(8) >> 1n < (BigInt(samplesPerMillion) << 63n) / 1_000_000n;
    return isSampled ? { own: { traceId, spanId: this.#newId(1) }, parentSpanId: NONE } : undefined;
  }

  /** @returns the function that ends the span of a call */
  #recorder(path: string, { own, parentSpanId }: SampledCall): (code: number, details: string) => void {
    const startMs = this.#nowMs();
    return (code, details) =>
      this.#options.record({
        ...own,
        parentSpanId,
        name: path.slice(1),
        kind: SpanKind.Server,
        startMs,
        endMs: this.#nowMs(),
        attributes: {
          'rpc.system.name': 'grpc',
          'rpc.method': path.slice(1),
          'rpc.response.status_code': CODE_NAMES[code] ?? `CODE(${code})`,
        },
        error: SERVER_ERRORS.has(code) ? details : undefined,
      });
  }

  #recordEntry(name: string, { traceId, spanId }: SpanContext, index: number, startMs: number): void {
    this.#options.record({
      traceId,
      spanId: this.#newId(1),
      parentSpanId: spanId,
      name,
      kind: SpanKind.Internal,
      startMs,
      endMs: this.#nowMs(),
      attributes: { 'raft.index': index },
    });
  }

  /** @param words  of 8 random bytes */
  #newId(words: number): Uint8Array {
    const id = Buffer.alloc(8 * words);
    for (let i = 0; i < words; i++) id.writeBigUInt64BE(this.#options.random.bits64() | 1n, 8 * i);
    return id;
  }

  #nowMs(): number {
    return this.#epochMs + this.#options.clock.monotonic();
  }
}

interface SampledCall {
  readonly own: SpanContext;
  readonly parentSpanId: Uint8Array;
}
