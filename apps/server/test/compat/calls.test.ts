import { connect, type IncomingHttpHeaders, type OutgoingHttpHeaders } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync, gzipSync } from 'node:zlib';
import { rpc } from '@kontiki/proto';
import { findEtcd, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { InProcess } from '../in-process.js';

/** Calls in shapes that are odd and legal, by Node's own HTTP/2, to a real etcd and to us: the same outcomes. */
const missing = findEtcd() === undefined;
if (missing) console.warn('skipped: no etcd here (tools/setup/install-etcd.sh brings one)');

const RANGE = '/etcdserverpb.KV/Range';
const PUT = '/etcdserverpb.KV/Put';
const WATCH = '/etcdserverpb.Watch/Watch';
const LONG = Buffer.alloc(1_000_000, 'a');

function framed(message: Uint8Array, flag = 0): Buffer {
  const prefix = Buffer.from([flag, 0, 0, 0, 0]);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

const range = (key: string): Buffer =>
  framed(rpc.RangeRequest.encode(rpc.RangeRequest.fromPartial({ key: Buffer.from(key) })).finish());
const put = (key: string, value: Uint8Array): Uint8Array =>
  rpc.PutRequest.encode(rpc.PutRequest.fromPartial({ key: Buffer.from(key), value })).finish();

interface Call {
  readonly path: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body: Buffer;
  /** How long nothing of the response is read. */
  readonly idleMs?: number;
}

/** How a call went, and how long the values of its response are. */
async function outcome(endpoint: string, { path, headers, body, idleMs = 0 }: Call): Promise<unknown> {
  const session = connect(`http://${endpoint}`, { maxSendHeaderBlockLength: 1_000_000 });
  session.on('error', () => {});
  const stream = session.request({
    ':method': 'POST',
    ':path': path,
    'content-type': 'application/grpc',
    te: 'trailers',
    ...headers,
  });
  let first: IncomingHttpHeaders = {};
  let last: IncomingHttpHeaders = {};
  stream.on('response', (response) => {
    first = response;
  });
  stream.on('trailers', (trailers) => {
    last = trailers;
  });
  stream.on('error', () => {});
  stream.end(body);
  if (idleMs > 0) await sleep(idleMs);
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  session.destroy();
  const response = Buffer.concat(chunks);
  const whole = response.length === 0 || response.readUInt32BE(1) === response.length - 5;
  // Who compresses has a compressed answer from etcd, and a plain one from us.
  const message = response[0] === 1 ? gunzipSync(response.subarray(5)) : response.subarray(5);
  const values = path === RANGE && whole ? rpc.RangeResponse.decode(message).kvs.map(({ value }) => value.length) : [];
  const { 'grpc-status': status, 'grpc-message': details = '' } = { ...first, ...last };
  return { http: first[':status'], status, details, whole, values };
}

describe.skipIf(missing)('a call by another client', () => {
  let etcd: ServerProcess;
  let kontiki: InProcess;
  let endpoints: readonly string[] = [];

  beforeAll(async () => {
    [etcd, kontiki] = await Promise.all([ServerProcess.start({ kind: 'etcd' }), InProcess.start()]);
    endpoints = [etcd.endpoint, kontiki.endpoint];
    await Promise.all(endpoints.map((endpoint) => outcome(endpoint, { path: PUT, body: framed(put('long', LONG)) })));
  });

  afterAll(async () => {
    await Promise.all([etcd?.dispose(), kontiki?.dispose()]);
  });

  const more = (headers: OutgoingHttpHeaders): Call => ({ path: RANGE, body: range('long'), headers });
  const gzip = { 'grpc-encoding': 'gzip' };
  it.each<[what: string, call: Call, status: string]>([
    ['read slowly, past its deadline', { ...more({ 'grpc-timeout': '3S' }), idleMs: 3300 }, '0'],
    ['with a value of 100 KB in its metadata', more({ x: 'y'.repeat(100_000) }), '0'],
    [
      'with 1000 values in its metadata',
      more(Object.fromEntries(Array.from({ length: 1000 }, (_, i) => [`x${i}`, 'y']))),
      '0',
    ],
    ['with bytes in its metadata', more({ 'x-bin': 'AAEC', 'y-bin': 'AA' }), '0'],
    ['with bytes that are none', more({ 'x-bin': 'A*' }), '13'],
    [
      'whose deadline has passed',
      { path: PUT, headers: { 'grpc-timeout': '0S' }, body: framed(put('late', LONG)) },
      '4',
    ],
    ['for what a put too late has left', { path: RANGE, body: range('late') }, '0'],
    ['whose deadline is far', more({ 'grpc-timeout': '99999999H' }), '0'],
    ['whose deadline is none', more({ 'grpc-timeout': 'soon' }), '13'],
    ['that compresses well', { path: PUT, headers: gzip, body: framed(gzipSync(put('zip', LONG)), 1) }, '0'],
    ['for what was compressed', { path: RANGE, headers: gzip, body: range('zip') }, '0'],
    [
      'too large when it is inflated',
      { path: PUT, headers: gzip, body: framed(gzipSync(put('zip', Buffer.alloc(3_000_000))), 1) },
      '8',
    ],
    ['compressed in another way', more({ 'grpc-encoding': 'br' }), '12'],
    ['without a message', { path: RANGE, body: Buffer.alloc(0) }, '2'],
    ['that is cut short', { path: RANGE, body: range('long').subarray(0, 7) }, '2'],
    ['a stream cut short', { path: WATCH, body: range('long').subarray(0, 7) }, '13'],
    ['for nobody', { path: '/a.B/C', body: range('a') }, '12'],
  ])('%s', async (_what, call, status) => {
    const [wanted, got] = await Promise.all(endpoints.map((endpoint) => outcome(endpoint, call)));
    expect(got).toEqual(wanted);
    expect(got).toMatchObject({ status, whole: true });
  });
});
