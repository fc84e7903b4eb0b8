/** Sends what imperfect HTTP/2 clients send, and compares with etcd what happens to the connection and its calls. */
import { rpc } from '@kontiki/proto';
import { findEtcdOf, findKontiki, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { describe, expect, it, onTestFinished } from 'vitest';
import { compareTranscripts, type Transcript, type Transcripts } from './transcripts/differences.js';
import { FrameClient } from './transcripts/frame-client.js';
import {
  ACK,
  CONTINUATION,
  DATA,
  END_HEADERS,
  END_STREAM,
  frame,
  GOAWAY,
  HEADERS,
  PING,
  PRIORITY,
  PUSH_PROMISE,
  prefixed,
  RST_STREAM,
  SETTINGS,
  uint32,
  WINDOW_UPDATE,
} from './transcripts/http2-frames.js';

type Fields = readonly (readonly [name: string, value: string])[];
/** Frames to send, or something to wait for. */
type Step = Buffer | ((client: FrameClient) => Promise<unknown>);

/** The streams of each connection: a watch that is open throughout, the call under test, and a later call. */
const [WATCH_ID, ID, UNUSED_ID, LATER_ID] = [1, 5, 101, 9999];
const MAX_WINDOW = 2 ** 31 - 1;
const RANGE = rpc.KVDefinition.methods.range.path;
const WATCH = rpc.WatchDefinition.methods.watch.path;
const key = Buffer.from('k');
const GET = prefixed(rpc.RangeRequest.encode(rpc.RangeRequest.create({ key })).finish());
const CREATE = prefixed(
  rpc.WatchRequest.encode(
    rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value: { key } } }),
  ).finish(),
);

const fieldsOf = (path: string): Fields => [
  [':method', 'POST'],
  [':scheme', 'http'],
  [':path', path],
  [':authority', 'localhost'],
  ['content-type', 'application/grpc'],
  ['te', 'trailers'],
];
const USUAL = fieldsOf(RANGE);
const text = (value: string): Buffer => Buffer.concat([Buffer.of(value.length), Buffer.from(value, 'latin1')]);
const block = (fields: Fields): Buffer =>
  Buffer.concat(fields.flatMap(([name, value]) => [Buffer.of(0), text(name), text(value)]));
const headers = (fields = USUAL, flags = 0, id = ID): Buffer => frame(HEADERS, END_HEADERS | flags, id, block(fields));
const data = (payload = GET, flags = END_STREAM, id = ID): Buffer => frame(DATA, flags, id, payload);
const reset = (id = ID, code = 8): Buffer => frame(RST_STREAM, 0, id, uint32(code));
const windowUpdate = (id: number, bytes: number): Buffer => frame(WINDOW_UPDATE, 0, id, uint32(bytes));
const setting = (name: number, value: number): Buffer =>
  frame(SETTINGS, 0, 0, Buffer.concat([Buffer.of(0, name), uint32(value)]));
const priority = (parent: number): Buffer => Buffer.concat([uint32(parent), Buffer.of(15)]);
const ping = (flags = 0): Buffer => frame(PING, flags, 0, Buffer.alloc(8));
const repeat = (count: number, create: (index: number) => Step[]): Step[] =>
  Array.from({ length: count }, (_, index) => create(index)).flat();

const EMPTY = Buffer.alloc(0);
const CALL = [headers(), data()];
const TRAILERS = headers([['x', 'y']], END_STREAM);
const ended: Step = (client) => client.outcomeOf(ID);
const OPEN_WATCH: Step[] = [
  headers(fieldsOf(WATCH)),
  data(CREATE, 0),
  (client) => client.until(() => client.count(ID, DATA) > 0),
];
const callWith = (...fields: Fields): Step[] => [headers([...USUAL, ...fields]), data()];
const callWithout = (name: string, ...fields: Fields): Step[] => [
  headers([...fields, ...USUAL.filter(([other]) => other !== name)]),
  data(),
];

/** After these, the fate of the connection and of its other calls is compared. */
const FRAMES: Readonly<Record<string, readonly Step[]>> = {
  'DATA after a reset': [headers(), reset(), data()],
  'empty DATA after a reset': [headers(), data(GET, 0), reset(), data(EMPTY)],
  'DATA after the reset of a watch': [...OPEN_WATCH, reset(), data(CREATE, 0)],
  'DATA after many resets': repeat(200, (i) => [headers(USUAL, 0, ID + 2 * i), reset(ID + 2 * i)]).concat(data()),
  'two resets': [headers(), reset(), reset()],
  'a reset with an unknown code': [headers(), reset(ID, 999)],
  'WINDOW_UPDATE after a reset': [headers(), reset(), windowUpdate(ID, 1)],
  'trailers after a reset': [headers(), reset(), TRAILERS],
  'DATA after the end of a request': [...OPEN_WATCH, data(EMPTY), data(CREATE)],
  'DATA after a response': [...CALL, ended, data()],
  'empty DATA after a response': [...CALL, ended, data(EMPTY)],
  'a reset after a response': [...CALL, ended, reset()],
  'WINDOW_UPDATE of 0 after a response': [...CALL, ended, windowUpdate(ID, 0)],
  'a stream id that is used again': [...CALL, ended, ...CALL],
  'a lower stream id': [...CALL, ended, headers(USUAL, 0, ID - 2)],
  'an even stream id': [headers(USUAL, 0, 6)],
  'trailers of a request': [headers(), data(GET, 0), TRAILERS],
  'DATA on a skipped stream': [...CALL, data(GET, 0, ID - 2)],
  'DATA on an unused stream': [data(GET, 0, UNUSED_ID)],
  'DATA on an even stream': [data(GET, 0, 2)],
  'DATA on stream 0': [data(GET, 0, 0)],
  'a reset of an unused stream': [reset(UNUSED_ID)],
  'a reset of stream 0': [reset(0)],
  'WINDOW_UPDATE on an unused stream': [windowUpdate(UNUSED_ID, 1)],
  'WINDOW_UPDATE of 0 on a stream': [...OPEN_WATCH, windowUpdate(ID, 0)],
  'WINDOW_UPDATE of 0 on the connection': [windowUpdate(0, 0)],
  'a stream window above the maximum': [windowUpdate(WATCH_ID, MAX_WINDOW)],
  'a connection window above the maximum': [windowUpdate(0, MAX_WINDOW)],
  'a setting that takes a window above the maximum': [windowUpdate(WATCH_ID, 70_000), setting(4, MAX_WINDOW)],
  'an initial window above the maximum': [setting(4, MAX_WINDOW + 1)],
  'an initial window of 0 for a while': [setting(4, 0), ...CALL, setting(4, 65_535)],
  'an unknown setting': [setting(0x7f, 1)],
  'ENABLE_PUSH of 1': [setting(2, 1)],
  'ENABLE_PUSH of 2': [setting(2, 2)],
  'MAX_CONCURRENT_STREAMS of 0': [setting(3, 0)],
  'MAX_FRAME_SIZE of 0': [setting(5, 0)],
  'MAX_FRAME_SIZE above the maximum': [setting(5, 2 ** 24)],
  'HEADER_TABLE_SIZE of 0': [setting(1, 0)],
  'SETTINGS of an invalid length': [frame(SETTINGS, 0, 0, Buffer.alloc(5))],
  'SETTINGS on a stream': [frame(SETTINGS, 0, WATCH_ID)],
  'SETTINGS before each of many calls': repeat(150, (i) => [
    setting(4, 65_535),
    headers(USUAL, 0, ID + 2 * i),
    data(GET, END_STREAM, ID + 2 * i),
    (client) => client.outcomeOf(ID + 2 * i),
  ]),
  'a second acknowledgement of SETTINGS': [frame(SETTINGS, ACK, 0)],
  'an acknowledgement of no PING': [ping(ACK)],
  'two pings': [ping(), ping()],
  'ten pings': repeat(10, () => [ping()]),
  'PING on a stream': [frame(PING, 0, WATCH_ID, Buffer.alloc(8))],
  'PRIORITY on an unused stream': [frame(PRIORITY, 0, UNUSED_ID, priority(0))],
  'PRIORITY that depends on itself': [frame(PRIORITY, 0, WATCH_ID, priority(WATCH_ID))],
  'PRIORITY of an invalid length': [frame(PRIORITY, 0, UNUSED_ID, Buffer.alloc(4))],
  PUSH_PROMISE: [frame(PUSH_PROMISE, END_HEADERS, WATCH_ID, Buffer.concat([uint32(2), block(USUAL)]))],
  GOAWAY: [frame(GOAWAY, 0, 0, Buffer.alloc(8))],
  'an unknown frame type': [frame(0x42, 0xff, WATCH_ID, Buffer.alloc(3))],
  'CONTINUATION without HEADERS': [frame(CONTINUATION, END_HEADERS, ID, block(USUAL))],
  'a frame above the maximum size': [headers(), data(Buffer.alloc(16_385))],
  'DATA with too much padding': [headers(), data(Buffer.of(9, 0), 8)],
  'HEADERS with too much padding': [frame(HEADERS, END_HEADERS | 8, ID, Buffer.of(9, 0x83))],
  'an invalid header block': [frame(HEADERS, END_HEADERS, ID, Buffer.of(0xff, 0x7f))],
  'a request without DATA': [headers(USUAL, END_STREAM)],
  'a request that stops within its message': [headers(), data(GET.subarray(0, 6), 0)],
};

/** After these, the outcome of the call itself is compared too. */
const REQUESTS: Readonly<Record<string, readonly Step[]>> = {
  'a request that is never ended': [headers(), data(GET, 0)],
  'a request that is ended after its response': [headers(), data(GET, 0), ended, data(EMPTY)],
  'two messages in a unary request': [headers(), data(Buffer.concat([GET, GET]))],
  'bytes after the message of a unary request': [headers(), data(Buffer.concat([GET, Buffer.of(9)]))],
  'a message in frames of one byte': [headers(), ...[...GET].map((byte) => data(Buffer.of(byte), 0)), data(EMPTY)],
  'padded DATA': [headers(), data(Buffer.concat([Buffer.of(2), GET, Buffer.alloc(2)]), END_STREAM | 8)],
  'HEADERS that depend on themselves': [
    frame(HEADERS, END_HEADERS | 0x20, ID, Buffer.concat([priority(ID), block(USUAL)])),
    data(),
  ],
  'no te': callWithout('te'),
  'no :scheme': callWithout(':scheme'),
  'no :method': callWithout(':method'),
  'no :path': callWithout(':path'),
  'no :authority': callWithout(':authority'),
  'the method PUT': callWithout(':method', [':method', 'PUT']),
  'a second :path': callWithout('', [':path', RANGE]),
  'an unknown pseudo-header': callWithout('', [':x', 'y']),
  'a pseudo-header after the others': [headers([...USUAL.slice(1), USUAL[0]!]), data()],
  'the header host': callWith(['host', 'other']),
  'the header te: gzip': callWith(['te', 'gzip']),
  'the header connection': callWith(['connection', 'keep-alive']),
  'the header keep-alive': callWith(['keep-alive', 'timeout=5']),
  'the header proxy-connection': callWith(['proxy-connection', 'keep-alive']),
  'the header transfer-encoding': callWith(['transfer-encoding', 'chunked']),
  'the header upgrade': callWith(['upgrade', 'h2c']),
  'the right content-length': callWith(['content-length', String(GET.length)]),
  'a content-length of 0': callWith(['content-length', '0']),
  'a content-length that is too large': callWith(['content-length', '99']),
  'a content-length that is no number': callWith(['content-length', 'x']),
  'an empty header value': callWith(['x', '']),
  'a header value with spaces around it': callWith(['x', ' y ']),
  'a header value in Latin-1': callWith(['x', 'é']),
  'a header value with a line break': callWith(['x', 'a\nb']),
  'a header name in upper case': callWith(['X', 'y']),
};

async function observe(endpoint: string, steps: readonly Step[], withOutcome: boolean): Promise<Transcript> {
  const client = new FrameClient(endpoint);
  onTestFinished(() => client.close());
  client.send(headers(fieldsOf(WATCH), 0, WATCH_ID), data(CREATE, 0, WATCH_ID));
  await client.until(() => client.count(WATCH_ID, DATA) === 1);
  const frames: Buffer[] = [];
  for (const step of steps) {
    if (typeof step !== 'function') frames.push(step);
    else {
      client.send(...frames.splice(0));
      await step(client);
    }
  }
  client.send(...frames, headers(USUAL, 0, LATER_ID), data(GET, END_STREAM, LATER_ID));
  const later = await client.outcomeOf(LATER_ID);
  const outcome = withOutcome ? await client.outcomeOf(ID) : undefined;
  client.send(data(CREATE, 0, WATCH_ID));
  await client.until(() => client.count(WATCH_ID, DATA) === 2 || client.count(WATCH_ID, RST_STREAM) > 0);
  if (client.isClosed) return { fate: 'closed' };
  const watch = client.count(WATCH_ID, DATA) === 2 ? 'continues' : 'ends';
  return { fate: `open, the watch ${watch}, a later call: ${later}${withOutcome ? `, the call: ${outcome}` : ''}` };
}

async function survey(kind: ServerKind, ...flags: readonly string[]): Promise<Transcripts> {
  const server = await ServerProcess.start({ kind, flags });
  onTestFinished(() => server.dispose());
  const transcripts: Record<string, Transcript> = {};
  for (const [name, steps] of Object.entries({ ...FRAMES, ...REQUESTS })) {
    transcripts[name] = await observe(server.endpoint, steps, name in REQUESTS);
  }
  return transcripts;
}

describe.skipIf(findEtcdOf('3.7') === undefined || findKontiki() === undefined)('an imperfect client', () => {
  let etcd: Promise<Transcripts> | undefined;

  it.each(['builtin', 'grpc-js'])('is treated by the engine %s as by etcd, except as listed', async (engine) => {
    const expected = await (etcd ??= survey('etcd'));
    expect(expected['DATA after a reset']).toEqual({ fate: 'open, the watch continues, a later call: response' });
    const actual = await survey('kontiki', `--grpc-engine=${engine}`);
    expect(compareTranscripts(`frames to ${engine}`, expected, actual)).toEqual([]);
  });
});
