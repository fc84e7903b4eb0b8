/**
 * Types of user-supplied parts (transports, tracers, codecs), of the testing package and of the browser client. Checked
 * by the compiler, never executed.
 */
import { expectTypeOf } from 'vitest';
import {
  type CallOptions,
  type Client,
  type Clock,
  type Codec,
  createClient,
  type Decoded,
  type JsonForm,
  json,
  type KeyValue,
  type MessageStream,
  type Namespace,
  none,
  type Random,
  type StandardIssue,
  type StandardResult,
  type StandardSchema,
  type TracedSpan,
  type Tracer,
  type Transport,
  type TransportFailure,
  text,
  traced,
} from '../../src/index.js';
import { type FaultOptions, type Faults, ManualClock, type MemoryEtcd, memoryEtcd } from '../../src/testing/index.js';
import * as web from '../../src/web/index.js';

class Broken extends Error implements TransportFailure {
  readonly grpcCode = 14;
  readonly unsent = true;
}

/** A minimal transport. */
class Nowhere implements Transport, MessageStream {
  async unary(path: string, message: Uint8Array, { metadata, timeoutMs, signal }: CallOptions = {}): Promise<never> {
    throw new Broken(`${path} ${message.length} ${metadata?.['token']} ${timeoutMs} ${signal?.aborted}`);
  }
  stream(_path: string, _options?: CallOptions): MessageStream {
    return this;
  }
  async diagnose(failure: unknown): Promise<string | undefined> {
    return failure instanceof Broken ? 'there is no such place' : undefined;
  }
  async close(): Promise<void> {}
  send(_message: Uint8Array): boolean {
    return true;
  }
  async drained(): Promise<void> {}
  end(): void {}
  cancel(): void {}
  async receive(): Promise<undefined> {}
  async receiveParts(): Promise<undefined> {}
}

/** A minimal clock and random source. */
class Still implements Clock, Random {
  now(): number {
    return 0;
  }
  monotonic(): number {
    return 0;
  }
  after(_delayMs: number, _callback: () => void): { cancel(): void } {
    return { cancel: () => {} };
  }
  every(_periodMs: number, _callback: () => void): { cancel(): void } {
    return { cancel: () => {} };
  }
  int(_below: number): number {
    return 0;
  }
  bits64(): bigint {
    return 0n;
  }
}

function parts(): void {
  const still = new Still();
  createClient({ endpoints: 'nowhere', transport: () => new Nowhere(), clock: still, random: still });
  // @ts-expect-error an error that does not say whether the call was sent
  expectTypeOf<Error>().toExtend<TransportFailure>();
}

/** A minimal span of `@opentelemetry/api`. */
class Span implements TracedSpan {
  spanContext(): { traceId: string; spanId: string; traceFlags: number; isRemote?: boolean } {
    return { traceId: '', spanId: '', traceFlags: 0 };
  }
  setAttributes(_attributes: Record<string, string | number>): this {
    return this;
  }
  setStatus(_status: { code: number; message?: string }): this {
    return this;
  }
  recordException(_exception: Error): void {}
  end(): void {}
}

function tracing(): void {
  const tracer: Tracer = { startSpan: (_name, _options) => new Span() };
  createClient({ endpoints: 'a', observers: [traced(tracer)] });
}

/** A custom codec for dates, whose input type differs from its output type. */
async function codecs(client: Client): Promise<void> {
  const date: Codec<Date, Date | string> = {
    encode: (value) => new Date(value).toISOString(),
    decode: (bytes) => new Date(text.decode(bytes)),
  };
  const days = client.store({ value: date });
  await days.put('first', '2026-01-01');
  expectTypeOf((await days.get('first'))?.value).toEqualTypeOf<Date | undefined>();
  expectTypeOf<Decoded<typeof date>>().toEqualTypeOf<Date>();
  expectTypeOf<Decoded<'json'>>().toBeUnknown();
  // @ts-expect-error there is nothing to put
  await client.store({ value: none }).put('a', '');
}

/** Without a schema, the type of what is read is the JSON form. */
async function jsonForms(client: Client): Promise<void> {
  type Visit = { at: Date; links?: URL[]; span: readonly [Date, number]; extra: unknown };
  type Stored = { at: string; links?: string[]; span: readonly [string, number]; extra: unknown };
  const visits = client.store({ value: json<Visit>() });
  await visits.put('a', { at: new Date(), span: [new Date(), 1], extra: 1 });
  const { value } = (await visits.get('a'))!;
  expectTypeOf(value).toEqualTypeOf<Stored>();
  await visits.put('a', value);
  await visits.put('a', { ...value, at: new Date() });
  expectTypeOf<JsonForm<Date | null>>().toEqualTypeOf<string | null>();
  expectTypeOf(json<{ method(): void }>().decode).returns.toEqualTypeOf<{ method: undefined }>();

  type Tree<Leaf> = Leaf | Tree<Leaf>[] | { [name: string]: Tree<Leaf> };
  expectTypeOf(json<Tree<Date>>().decode).returns.toExtend<Tree<string>>();
  // Types that JSON preserves, and type parameters, are unchanged.
  expectTypeOf(json<Tree<number>>()).toEqualTypeOf<Codec<Tree<number>>>();
  expectTypeOf(json<{ a?: { b: readonly 'c'[] } }>()).toEqualTypeOf<Codec<{ a?: { b: readonly 'c'[] } }>>();
  expectTypeOf(json()).toEqualTypeOf<Codec<unknown>>();
  void (<T>(): Codec<T> => json<T>());
  void ((): Codec<{ port: number }> => json());
  // @ts-expect-error a string is read
  void ((): Codec<{ at: Date }> => json());
}

/** A custom schema, compatible by structure like those of validation libraries. */
async function schemas(client: Client): Promise<void> {
  const port: StandardSchema<string, number> = {
    '~standard': {
      version: 1,
      vendor: 'own',
      validate: (value): StandardResult<number> => {
        const issues: StandardIssue[] = [{ message: 'no port', path: ['port'] }];
        return Number(value) > 0 ? { value: Number(value) } : { issues };
      },
    },
  };
  const ports = client.store({ value: json(port) });
  await ports.put('web', '80');
  expectTypeOf((await ports.get('web'))?.value).toEqualTypeOf<number | undefined>();
  // @ts-expect-error what goes in is text
  await ports.put('web', 80);
}

async function tests(): Promise<void> {
  const clock = new ManualClock();
  const etcd = memoryEtcd({ clock });
  expectTypeOf(etcd).toEqualTypeOf<MemoryEtcd<ManualClock>>();
  createClient({ endpoints: 'memory', transport: etcd.connect, clock: etcd.clock });
  await etcd.clock.advance(15_000);
  await etcd.clock.stall(60_000);
  clock.advanceSync(5);
  clock.jump(5);
  expectTypeOf(await clock.until(Promise.resolve(1))).toEqualTypeOf<number>();
  expectTypeOf(clock).toExtend<Clock>();
  expectTypeOf([clock.pending, clock.now(), clock.monotonic()]).toEqualTypeOf<number[]>();
  for (const timer of [clock.after(5, () => {}), clock.every(5, () => {})]) timer.cancel();

  const { faults } = etcd;
  expectTypeOf(faults).toEqualTypeOf<Faults>();
  const puts: FaultOptions = { method: 'Put' };
  faults.loseRequests(1, puts);
  faults.loseAnswers(Number.POSITIVE_INFINITY, puts);
  faults.refuse();
  faults.disconnect();
  faults.endStreams();
  faults.delay(50);
  faults.noLeader();
  faults.elect();
  faults.expireTokens();
  faults.heal();
  faults.answer('NoSpace', 2, { method: 'Put' });
  // @ts-expect-error no server says that
  faults.answer('OutOfSpace');
  expectTypeOf(await faults.compact()).toBeNumber();
  // Without a clock of one's own there is none to turn.
  // @ts-expect-error real time does not advance on demand
  memoryEtcd().clock.advance(1);
  await etcd.close();
}

/** In a browser the same keys, the same types, and nothing that looks after the cluster. */
async function browsers(): Promise<void> {
  await using client = web.createClient({
    endpoints: 'https://etcd.example:2379',
    auth: { username: 'a', password: 'b' },
    timeout: '5s',
    retry: { attempts: 3, base: 50, max: '2s' },
    ordering: 'monotonic',
    observers: [],
  } satisfies web.WebClientOptions);
  expectTypeOf(client).toEqualTypeOf<web.WebClient>();
  expectTypeOf(client).toExtend<Namespace>();
  expectTypeOf(await client.get('a')).toEqualTypeOf<KeyValue | undefined>();
  // @ts-expect-error browsers take no certificates from a page
  web.createClient({ endpoints: 'https://a', tls: {} });
  // @ts-expect-error not on board
  client.maintenance;
  await client.close();
}

export const promises: readonly unknown[] = [parts, tracing, jsonForms, codecs, schemas, tests, browsers];
