import type { UnaryCall } from '@kontiki/grpc';
import { BinaryWriter, rpc } from '@kontiki/proto';
import { maxEntryBytes, writeOperation } from '@kontiki/proto/internal';
import { InternalRaftRequestTag } from '@kontiki/proto/tags';
import type { Entry } from '@kontiki/raft';
import { SeededRandom } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fieldsOf } from '../testing/protobuf-fields.js';
import { contextField, contextOf } from './entry-context.js';
import { encodeSpans } from './otlp.js';
import { parseTraceparent, type Span, SpanKind } from './span.js';
import { Tracer } from './tracer.js';

const TRACE = '0af7651916cd43dd8448eb211c80319c';
const PARENT = 'b7ad6b7169203331';
const context = { traceId: new Uint8Array(16).fill(7), spanId: new Uint8Array(8).fill(9) };

describe('the header traceparent', () => {
  it('has the ids and the decision of the caller', () => {
    expect(parseTraceparent(`00-${TRACE}-${PARENT}-01`)).toEqual({
      context: { traceId: Buffer.from(TRACE, 'hex'), spanId: Buffer.from(PARENT, 'hex') },
      isSampled: true,
    });
    expect(parseTraceparent(`00-${TRACE}-${PARENT}-00`)?.isSampled).toBe(false);
    expect(parseTraceparent(`cc-${TRACE}-${PARENT}-01-of a later version`)?.isSampled).toBe(true);
  });

  it.each([
    undefined,
    '',
    `00-${TRACE}-${PARENT}`,
    `00-${TRACE}-${PARENT}-01-more`,
    `ff-${TRACE}-${PARENT}-01`,
    `00-${'0'.repeat(32)}-${PARENT}-01`,
    `00-${TRACE.toUpperCase()}-${PARENT}-01`,
  ])('is ignored if it is %j', (header) => {
    expect(parseTraceparent(header)).toBeUndefined();
  });
});

describe('the entry of a traced request', () => {
  it('names its span, whatever the request and its header are; others do not', async () => {
    const bytes = fc.uint8Array({ maxLength: 600 });
    await fc.assert(
      fc.property(bytes, bytes, fc.uint8Array({ maxLength: 400 }), (key, value, header) => {
        const request = rpc.PutRequest.encode(rpc.PutRequest.create({ key, value })).finish();
        const traced = Buffer.concat([request, contextField(context)]);
        const entry = new Uint8Array(maxEntryBytes(traced.length));
        const end = writeOperation(entry, 0, 'put', traced, 1, 2);
        expect(contextOf(entry.subarray(0, end))).toEqual(context);
        const withHeader = (body: Uint8Array) =>
          new BinaryWriter()
            .tag(InternalRaftRequestTag.put)
            .bytes(body)
            .tag(InternalRaftRequestTag.header)
            .bytes(header)
            .finish();
        expect(contextOf(withHeader(traced))).toEqual(context);
        expect(contextOf(withHeader(request))).toBeUndefined();
        expect(rpc.PutRequest.decode(traced)).toEqual(rpc.PutRequest.decode(request));
      }),
    );
  });
});

function tracerOf(samplesPerMillion: number): { readonly tracer: Tracer; readonly spans: Span[] } {
  const spans: Span[] = [];
  const tracer = new Tracer({
    samplesPerMillion,
    maxRequestBytes: 1000,
    clock: new ManualClock(),
    random: new SeededRandom(1),
    record: (span) => spans.push(span),
  });
  return { tracer, spans };
}

/** Makes a call whose handler fails with these. @returns the request with its trace field */
function call(tracer: Tracer, path: string, traceparent?: string, message = new Uint8Array(3)): Uint8Array {
  let seen: Uint8Array = message;
  const handle = (traced: UnaryCall & { readonly traceField?: Uint8Array }): void => {
    seen = Buffer.concat([traced.message, traced.traceField ?? new Uint8Array(0)]);
    traced.fail(14, 'no leader');
  };
  const method = tracer.method(path, { kind: 'unary', handle });
  const raw = { message, metadata: () => traceparent, onCancel() {}, fail() {} };
  if (method.kind === 'unary') method.handle(raw as Partial<UnaryCall> as UnaryCall);
  return seen;
}

describe('a call', () => {
  it('is recorded if its caller says so, and else by the sampling rate', () => {
    const { tracer, spans } = tracerOf(0);
    call(tracer, '/etcdserverpb.KV/Range');
    call(tracer, '/etcdserverpb.KV/Range', `00-${TRACE}-${PARENT}-00`);
    expect(spans).toEqual([]);
    call(tracer, '/etcdserverpb.KV/Range', `00-${TRACE}-${PARENT}-01`);
    expect(spans).toMatchObject([{ name: 'etcdserverpb.KV/Range', kind: SpanKind.Server, error: 'no leader' }]);
    expect(Buffer.from(spans[0]!.parentSpanId).toString('hex')).toBe(PARENT);
    // Those of etcd 3.7.
    expect(spans[0]!.attributes).toEqual({
      'rpc.system.name': 'grpc',
      'rpc.method': 'etcdserverpb.KV/Range',
      'rpc.response.status_code': 'UNAVAILABLE',
    });

    const half = tracerOf(500_000);
    for (let i = 0; i < 1000; i++) call(half.tracer, '/etcdserverpb.KV/Range');
    expect(half.spans.length).toBeGreaterThan(400);
    expect(half.spans.length).toBeLessThan(600);
  });

  it('takes its trace along if it becomes an entry, and is not too long', () => {
    const { tracer, spans } = tracerOf(1_000_000);
    const { traceId, spanId } = contextOf(call(tracer, '/etcdserverpb.KV/Put'))!;
    expect([[...spans[0]!.traceId], [...spans[0]!.spanId]]).toEqual([[...traceId], [...spanId]]);
    expect(call(tracer, '/etcdserverpb.KV/Range')).toHaveLength(3);
    expect(call(tracer, '/etcdserverpb.KV/Put', undefined, new Uint8Array(990))).toHaveLength(990);
  });
});

describe('entries', () => {
  it.each([0, 1, 3])('are applied in their order, traced ones one by one, with a wait at entry %i', async (waitsAt) => {
    const { tracer, spans } = tracerOf(0);
    const batches: number[][] = [];
    const machine = tracer.stateMachine<number>({
      apply(entries) {
        batches.push(entries.map(({ index }) => index));
        const applied = entries.map(({ index }) => ({ id: BigInt(index), outcome: index }));
        return entries[0]!.index === waitsAt ? Promise.resolve(applied) : applied;
      },
      restore: async () => {},
    });
    const traced = Buffer.concat([new Uint8Array(5), contextField(context)]);
    const entries = [1, 2, 3, 4, 5, 6].map(
      (index): Entry => ({
        index,
        term: 1,
        kind: 'normal',
        data: index === 3 || index === 6 ? traced : new Uint8Array(),
      }),
    );
    expect((await machine.apply(entries)).map(({ outcome }) => outcome)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(batches).toEqual([[1, 2], [3], [4, 5], [6]]);
    expect(spans.map(({ name, attributes }) => [name, attributes['raft.index']])).toEqual([
      ['apply', 3],
      ['apply', 6],
    ]);
    expect(spans[0]).toMatchObject({ traceId: context.traceId, parentSpanId: context.spanId });
  });
});

describe('spans', () => {
  it('are encoded as OpenTelemetry defines them', () => {
    const span: Span = {
      ...context,
      parentSpanId: new Uint8Array(0),
      name: 'apply',
      kind: SpanKind.Internal,
      startMs: 1_700_000_000_000.5,
      endMs: 1_700_000_000_001,
      attributes: { 'raft.index': 300 },
      error: 'no',
    };
    const [resourceSpans] = fieldsOf(encodeSpans([span], { 'service.name': 'etcd' })).get(1)!;
    const { [1]: resource, [2]: scopeSpans } = Object.fromEntries(fieldsOf(resourceSpans as Uint8Array));
    const [attribute] = fieldsOf(resource![0] as Uint8Array).get(1)!;
    expect(Buffer.from(attribute as Uint8Array).toString('latin1')).toBe('\n\x0cservice.name\x12\x06\n\x04etcd');
    const [encoded] = fieldsOf(scopeSpans![0] as Uint8Array).get(2)!;
    const fields = fieldsOf(encoded as Uint8Array);
    expect(fields.get(1)![0]).toEqual(context.traceId);
    expect(fields.get(2)![0]).toEqual(context.spanId);
    expect(fields.has(4)).toBe(false);
    expect(fields.get(7)![0]).toBe(1_700_000_000_000_500_000n);
    expect(fields.get(8)![0]).toBe(1_700_000_000_001_000_000n);
    expect(Buffer.from(fields.get(15)![0] as Uint8Array).toString('latin1')).toBe('\x12\x02no\x18\x02');
  });
});
