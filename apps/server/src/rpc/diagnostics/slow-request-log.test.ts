import { rpc } from '@kontiki/proto';
import { type LogFields, noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { deleteText, putText, rangeText, txnText } from './request-text.js';
import { type CompletedCall, SlowRequestLog } from './slow-request-log.js';

const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const { range, put, txn, deleteRange, compact } = rpc.KVDefinition.methods;

function logged(described: Omit<CompletedCall, 'remote' | 'tookMs' | 'requestSize' | 'responseSize'>): LogFields {
  const { method, response } = described;
  const responseSize = response === undefined ? 0 : method.responseType.encode(response as never).finish().length;
  return loggedOf({ ...described, responseSize });
}

function loggedOf(call: Omit<CompletedCall, 'remote' | 'tookMs' | 'requestSize'>): LogFields {
  const requestSize =
    call.request === undefined ? 0 : call.method.requestType.encode(call.request as never).finish().length;
  const lines: (readonly [string, LogFields | undefined])[] = [];
  const logger = { ...noopLogger, warn: (message: string, fields?: LogFields) => void lines.push([message, fields]) };
  const slowRequests = new SlowRequestLog({ thresholdMs: 300, clock: new ManualClock(), logger });
  slowRequests.log({ ...call, requestSize, remote: '127.0.0.1:5', tookMs: 1500.25 });
  expect(lines.map(([message]) => message)).toEqual(['request stats']);
  return lines[0]![1]!;
}

describe('a slow request', () => {
  it('is logged in one line with the fields of etcd', () => {
    const request = rpc.PutRequest.fromPartial({ key: bytes('foo'), value: bytes('secretvalue') });
    const response = rpc.PutResponse.fromPartial({ header: { revision: 2 } });
    expect(logged({ method: put, request, response })).toEqual({
      'start time': '2023-11-14T22:13:18.499Z',
      'time spent': '1.50025s',
      remote: '127.0.0.1:5',
      'response type': '/etcdserverpb.KV/Put',
      'request count': 1,
      'request size': 18,
      'response count': 0,
      'response size': 4,
      'request content': 'key:"foo" value_size:11 ',
    });
  });

  it('has the number of returned keys, which is 0 for an error', () => {
    const request = rpc.RangeRequest.fromPartial({ key: bytes('a') });
    const response = rpc.RangeResponse.fromPartial({ count: 7, kvs: [{ key: bytes('a') }] });
    expect(logged({ method: range, request, response })).toMatchObject({ 'response count': 7, 'response size': 7 });
    expect(logged({ method: range, request, response: undefined })).toMatchObject({
      'request size': 3,
      'response count': 0,
      'response size': 0,
    });
    const deleted = rpc.DeleteRangeResponse.fromPartial({ deleted: 3 });
    expect(
      logged({ method: deleteRange, request: rpc.DeleteRangeRequest.fromPartial({}), response: deleted }),
    ).toMatchObject({ 'request count': 0, 'response count': 3 });
  });

  it('has the numbers of the executed branch of a transaction', () => {
    const one = { request: { $case: 'requestPut', value: { key: bytes('k'), value: bytes('v') } } } as const;
    const request = rpc.TxnRequest.fromPartial({ success: [one, one], failure: [one] });
    const of = (response: Partial<rpc.TxnResponse> | undefined): unknown[] => {
      const fields = logged({
        method: txn,
        request,
        response: response === undefined ? undefined : rpc.TxnResponse.fromPartial(response as never),
      });
      return [fields['request count'], fields['request size']];
    };
    expect(of({ succeeded: true })).toEqual([2, 16]);
    expect(of({ succeeded: false })).toEqual([1, 8]);
    expect(of(undefined)).toEqual([0, 0]);
  });

  it('with a very long response is logged without its content', () => {
    const one = { request: { $case: 'requestPut', value: { key: bytes('k') } } } as const;
    const request = rpc.TxnRequest.fromPartial({ success: [one] });
    expect(loggedOf({ method: txn, request, responseSize: 1e9, response: undefined })).toMatchObject({
      'request count': -1,
      'response size': 1e9,
      'request content': expect.stringContaining('request_put'),
    });
  });

  it('of another method is logged without numbers', () => {
    const fields = logged({
      method: compact,
      request: rpc.CompactionRequest.fromPartial({ revision: 5 }),
      response: {},
    });
    expect(fields).toMatchObject({ 'request count': -1, 'response size': -1, 'request content': '' });
  });

  it('with a very long key, or very many keys, is truncated', () => {
    const long = rpc.RangeRequest.fromPartial({ key: new Uint8Array(1025).fill(0x61), limit: 1 });
    expect(logged({ method: range, request: long, response: undefined })['request content']).toBe(
      `key:"${'a'.repeat(1024)}..." limit:1 `,
    );
    const op = { request: { $case: 'requestRange', value: { key: bytes('k') } } } as const;
    const many = rpc.TxnRequest.fromPartial({ success: new Array(1000).fill(op) });
    const content = logged({ method: txn, request: many, response: rpc.TxnResponse.fromPartial({}) })[
      'request content'
    ];
    expect(content).toHaveLength(4096 + 3);
  });
});

it('logs a limited number of slow requests per second, and counts the others', async () => {
  const omitted: unknown[] = [];
  const clock = new ManualClock();
  const logger = { ...noopLogger, warn: (_: string, fields?: LogFields) => void omitted.push(fields) };
  const slowRequests = new SlowRequestLog({ thresholdMs: 300, clock, logger });
  const admitted = (calls: number, tookMs: number): number =>
    Array.from({ length: calls }, () => slowRequests.shouldLog(tookMs)).filter(Boolean).length;
  expect([admitted(50, 300), admitted(7, 301), admitted(50, 300), admitted(20, 5000)]).toEqual([0, 7, 0, 3]);
  await clock.advance(1000);
  expect(omitted).toEqual([{ omitted: 17 }]);
  expect(admitted(10, 301)).toBe(10);
  await clock.advance(1000);
  expect([omitted.length, clock.pending]).toEqual([1, 0]);
});

it('logs every request at level debug', () => {
  const levels: string[] = [];
  const logger = { ...noopLogger, debug: () => void levels.push('debug'), warn: () => void levels.push('warn') };
  const slowRequests = new SlowRequestLog({ thresholdMs: 300, logsAll: true, clock: new ManualClock(), logger });
  const request = rpc.RangeRequest.fromPartial({ key: bytes('k') });
  for (const tookMs of [...new Array(30).fill(1), 301]) {
    expect(slowRequests.shouldLog(tookMs)).toBe(true);
    slowRequests.log({
      method: range,
      remote: '',
      tookMs,
      request,
      requestSize: 0,
      responseSize: 0,
      response: undefined,
    });
  }
  expect(levels).toEqual([...new Array(30).fill('debug'), 'warn']);
});

it('does not fail if a request cannot be logged', () => {
  const errors: (LogFields | undefined)[] = [];
  const logger = { ...noopLogger, error: (_: string, fields?: LogFields) => void errors.push(fields) };
  const slowRequests = new SlowRequestLog({ thresholdMs: 300, clock: new ManualClock(), logger });
  const request = undefined;
  slowRequests.log({
    method: range,
    remote: '',
    tookMs: 301,
    request,
    requestSize: 0,
    responseSize: 0,
    response: undefined,
  });
  expect(errors).toMatchObject([{ 'response type': '/etcdserverpb.KV/Range', error: expect.any(TypeError) }]);
});

describe('a request as text', () => {
  it.each([
    ['newline, tab, quote, backslash', '\n\r\t"\\', '\\n\\r\\t\\"\\\\'],
    ['bytes that are no text', '\x00\x1f\x7f\xff', '\\000\\037\\177\\377'],
    ['UTF-8', Buffer.from('é').toString('latin1'), '\\303\\251'],
  ])('escapes %s', (_, key, text) => {
    expect(rangeText(rpc.RangeRequest.fromPartial({ key: bytes(key) }))).toBe(`key:"${text}" `);
  });

  it('omits zeros, except for the value of a comparison', () => {
    expect(rangeText(rpc.RangeRequest.fromPartial({}))).toBe('');
    const compare = { key: bytes('k'), targetUnion: { $case: 'version', value: 0 } } as const;
    expect(txnText(rpc.TxnRequest.fromPartial({ compare: [compare] }))).toBe(
      'compare:<key:"k" version:0 > success:<> failure:<>',
    );
  });

  it('never contains a value, not even of nested transactions', async () => {
    const secret = bytes('SECRET');
    const op: fc.Arbitrary<object> = fc.letrec<{ op: object; txn: object }>((tie) => ({
      op: fc.oneof(
        { maxDepth: 4 },
        fc.constant({ request: { $case: 'requestPut', value: { key: bytes('k'), value: secret } } }),
        fc.record({ request: fc.record({ $case: fc.constant('requestTxn'), value: tie('txn') }) }),
      ),
      txn: fc.record({
        compare: fc.array(fc.constant({ key: bytes('k'), target: 3, targetUnion: { $case: 'value', value: secret } }), {
          maxLength: 2,
        }),
        success: fc.array(tie('op'), { maxLength: 2 }),
        failure: fc.array(tie('op'), { maxLength: 2 }),
      }),
    })).op;
    await fc.assert(
      fc.property(op, (nested) => {
        const request = rpc.TxnRequest.fromPartial({ success: [nested as never] });
        const sent = Buffer.from(rpc.TxnRequest.encode(request).finish()).toString('latin1');
        expect(txnText(request)).not.toContain('SECRET');
        expect(txnText(request).split('value_size:6')).toHaveLength(sent.split('SECRET').length);
      }),
    );
    expect(putText(rpc.PutRequest.fromPartial({ key: bytes('k'), value: secret, lease: 5n, prevKv: true }))).toBe(
      'key:"k" value_size:6 lease:5 prev_kv:true ',
    );
    expect(deleteText(rpc.DeleteRangeRequest.fromPartial({ key: bytes('k'), rangeEnd: Uint8Array.of(0) }))).toBe(
      'key:"k" range_end:"\\000" ',
    );
  });
});
