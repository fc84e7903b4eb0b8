/** The client with a server that sends arbitrary frames. */
import { gzipSync } from 'node:zlib';
import { describe, expect, it, vi } from 'vitest';
import { ErrorCode, Flag, FrameType, Setting } from '../src/frames/frame.js';
import { Client, HEAD, head, MAX_MESSAGE_BYTES, outcome, trailers } from './client-raw.js';
import {
  block,
  data,
  frame,
  headers,
  hugeHeaders,
  describe as lines,
  message,
  settings,
  uint32,
  windowUpdate,
} from './raw.js';

const PATH = '/t.T/Unary';
const answer = (id: number, text = 'yes'): Buffer =>
  Buffer.concat([head(id), data(id, message(text), 0), trailers(id)]);
const goAway = (lastId: number, code = 0, debug = ''): Buffer =>
  frame(FrameType.GoAway, 0, 0, Buffer.concat([uint32(lastId), uint32(code), Buffer.from(debug)]));
const reset = (id: number, code: number): Buffer => frame(FrameType.RstStream, 0, id, uint32(code));

function greeted(...pairs: [number, number][]): Client {
  const client = new Client();
  void outcome(client.unary(PATH));
  client.sendSettings(...pairs);
  client.serve(answer(1));
  return client;
}

describe('a unary call', () => {
  it('waits for the SETTINGS of the server, is sent as two frames, and receives its response', async () => {
    const client = new Client();
    const call = outcome(client.unary(PATH, 'ask', { metadata: { token: 't', 'x-bin': '\xff' }, timeoutMs: 5000 }));
    expect(lines(client.taken())).toEqual(['Settings', `WindowUpdate 0 ${16 * 1024 * 1024 - 65_535}`]);
    const sent = client.sendSettings();
    expect(lines(sent)).toEqual(['Settings ack', 'Headers 1', 'Data 1 end']);
    expect(client.fields(sent[1]!)).toEqual({
      ':method': 'POST',
      ':scheme': 'http',
      ':path': PATH,
      ':authority': 'test:1',
      'content-type': 'application/grpc',
      te: 'trailers',
      'grpc-accept-encoding': 'identity,gzip',
      'user-agent': 'test',
      token: 't',
      'x-bin': '/w',
      'grpc-timeout': '5000m',
    });
    expect(sent[2]!.payload).toEqual(message('ask'));
    expect(client.serve(answer(1))).toEqual([]);
    expect(await call).toBe('answered yes');
    expect([client.connection.calls, client.dispatcher.deadlines.size]).toEqual([0, 0]);
  });

  it.each<[string, string, Buffer[]]>([
    ['the server’s status', '5: nö', [trailers(1, 5, 'n%C3%B6')]],
    ['a text that is badly encoded, as it is', '5: 100%', [trailers(1, 5, '100%')]],
    ['a status after a message', '5: no', [head(1), data(1, message('x'), 0), trailers(1, 5, 'no')]],
    ['no message', '13: the response has no message', [head(1), trailers(1)]],
    [
      'a second message',
      '13: the response has a second message',
      [head(1), data(1, Buffer.concat([message('x'), message('y')]), 0), trailers(1)],
    ],
    [
      'a message that is too large',
      `8: grpc: received message larger than max (${MAX_MESSAGE_BYTES + 1} vs. ${MAX_MESSAGE_BYTES})`,
      [head(1), data(1, Buffer.concat([Buffer.from([0]), uint32(MAX_MESSAGE_BYTES + 1)]), 0)],
    ],
    [
      'a message before the headers',
      '13: the server sent a message before the headers',
      [data(1, message('x'), 0), head(1), trailers(1)],
    ],
    ['an end without trailers', '13: the server ended the call without a status', [head(1), data(1, message('x'))]],
    ['headers twice', '13: the server sent headers twice', [head(1), head(1)]],
    [
      'a page of a proxy',
      '14: the server answered with HTTP status 502',
      [headers(1, [[':status', '502']]), data(1, Buffer.from('<html>'))],
    ],
    [
      'a page, found',
      '2: the response is not gRPC',
      [headers(1, [[':status', '200']], Flag.EndHeaders | Flag.EndStream)],
    ],
    [
      'no status at all',
      '2: the server ended the call without a status',
      [headers(1, HEAD, Flag.EndHeaders | Flag.EndStream)],
    ],
    ['a malformed status', '13: the response headers are malformed', [headers(1, [[':status', 'ok']])]],
    ['headers without measure', '13: the response headers are too large', [hugeHeaders(1, HEAD)]],
    ['a refusal', '14 unsent: the server reset the call (HTTP/2 error 7)', [reset(1, ErrorCode.RefusedStream)]],
    ['a reset', '1: the server reset the call (HTTP/2 error 8)', [reset(1, ErrorCode.Cancel)]],
    ['a protocol error', '13: the server reset the call (HTTP/2 error 1)', [reset(1, ErrorCode.ProtocolError)]],
    ['being too many', '8: the server reset the call (HTTP/2 error 11)', [reset(1, ErrorCode.EnhanceYourCalm)]],
    ['an impossible window', '13: the server sent an invalid WINDOW_UPDATE', [windowUpdate(1, 2 ** 31 - 1)]],
  ])('fails with %s, and the connection goes on', async (_, expected, bytes) => {
    const client = new Client();
    const call = outcome(client.unary(PATH));
    client.sendSettings();
    client.serve(...bytes);
    expect(await call).toBe(expected);
    const next = outcome(client.unary(PATH));
    client.serve(answer(3));
    expect(await next).toBe('answered yes');
    expect(client.connections).toHaveLength(1);
  });

  it('accepts a response in gzip, after informational headers', async () => {
    const client = new Client();
    const call = outcome(client.unary(PATH));
    client.sendSettings();
    client.serve(
      headers(1, [[':status', '103']]),
      headers(1, [...HEAD, ['grpc-encoding', 'gzip']]),
      data(1, message(gzipSync('small again'), 1), 0),
      trailers(1),
    );
    expect(await call).toBe('answered small again');
  });

  it('accepts a response in padded frames, and in a block of several', async () => {
    const client = new Client();
    const call = outcome(client.unary(PATH));
    client.sendSettings();
    const fields = block(HEAD);
    client.serve(
      frame(FrameType.Headers, 0, 1, fields.subarray(0, 7)),
      frame(FrameType.Continuation, Flag.EndHeaders, 1, fields.subarray(7)),
      frame(FrameType.Data, Flag.Padded, 1, Buffer.concat([Buffer.from([3]), message('padded'), Buffer.alloc(3)])),
      trailers(1),
    );
    expect(await call).toBe('answered padded');
  });
});

describe('a server that violates the protocol', () => {
  const wrong: [string, Buffer[]][] = [
    ['a frame is too long', [frame(FrameType.Data, 0, 1, Buffer.alloc(16_385))]],
    ['DATA on an idle stream', [data(3, message('x'))]],
    ['HEADERS on an idle stream', [head(3)]],
    ['RST_STREAM on an idle stream', [reset(2, 0)]],
    ['WINDOW_UPDATE on an idle stream', [windowUpdate(3, 1)]],
    ['WINDOW_UPDATE of 0', [windowUpdate(0, 0)]],
    ['the window is too large', [windowUpdate(0, 2 ** 31 - 1)]],
    ['a setting has an invalid value', [settings([Setting.MaxFrameSize, 1])]],
    ['a window is too large', [windowUpdate(1, 2 ** 30), settings([Setting.InitialWindowSize, 2 ** 31 - 1])]],
    ['PUSH_PROMISE, which is disabled', [frame(FrameType.PushPromise, Flag.EndHeaders, 1, Buffer.alloc(4))]],
    ['PING of an invalid length', [frame(FrameType.Ping, 0, 0, Buffer.alloc(7))]],
    ['GOAWAY is too short', [frame(FrameType.GoAway, 0, 0, Buffer.alloc(7))]],
    ['no field has index 99', [frame(FrameType.Headers, Flag.EndHeaders, 1, Buffer.from([0x80 | 99]))]],
    ['a frame inside a header block', [frame(FrameType.Headers, 0, 1, block(HEAD)), frame(FrameType.Ping, 0, 0)]],
    ['CONTINUATION without HEADERS', [frame(FrameType.Continuation, 0, 1)]],
    [
      'a header block is too long',
      [
        frame(FrameType.Headers, 0, 1, block(HEAD)),
        ...Array.from({ length: 1100 }, () => frame(FrameType.Continuation, 0, 1)),
      ],
    ],
    ['more padding than there is payload', [head(1), frame(FrameType.Data, Flag.Padded, 1, Buffer.from([9, 0]))]],
    ['it does not read replies', Array.from({ length: 10_001 }, () => frame(FrameType.Ping, 0, 0, Buffer.alloc(8)))],
  ];

  it.each(wrong)('loses the connection: %s', async (reason, bytes) => {
    const client = new Client();
    const call = outcome(client.unary(PATH));
    client.sendSettings();
    const sent = client.serve(...bytes);
    expect(sent.at(-1)).toMatchObject({ type: FrameType.GoAway });
    expect(await call).toBe(`14: broken connection: ${reason}`);
    expect(client.connection.endedReason).toContain(reason);
    // The next call has another message.
    void outcome(client.unary(PATH));
    expect(client.connections).toHaveLength(2);
  });

  it('exceeds the flow-control window', async () => {
    const client = new Client({ streamWindowBytes: 65_535 });
    const stream = client.stream(PATH);
    client.sendSettings();
    client.serve(head(1));
    for (let i = 0; i < 5; i++) client.serve(data(1, message(Buffer.alloc(13_102)), 0));
    expect(client.connection.calls).toBe(1);
    client.serve(data(1, message(Buffer.alloc(100)), 0));
    expect(await stream.receive()).toHaveLength(5);
    expect(await outcome(stream.receive())).toBe('13: the server exceeded the flow-control window');
  });

  it.each([
    ['it speaks HTTP/1', Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n')],
    ['its first frame is not SETTINGS', frame(FrameType.Ping, 0, 0, Buffer.alloc(8))],
    ['a frame is too long', Buffer.from('SSH-2.0-OpenSSH_9.2\r\n')],
  ])('is not a gRPC server: %s; waiting calls fail as unsent', async (reason, bytes) => {
    const client = new Client();
    const calls = [client.unary(PATH), client.unary(PATH)].map(outcome);
    client.serve(bytes);
    for (const call of calls) expect(await call).toBe(`14 unsent: no gRPC server: ${reason}`);
    expect(client.connections).toHaveLength(1);
  });
});

it('opens the window of a stream when its messages are read, not before, however many frames they arrive in', async () => {
  const client = new Client({ streamWindowBytes: 65_535 });
  const stream = client.stream(PATH);
  client.sendSettings();
  client.serve(head(1));
  const bytes = Buffer.concat([1, 2, 3].map((fill) => message(Buffer.alloc(20_000, fill))));
  for (let at = 0; at < bytes.length; at += 10_000) {
    expect(client.serve(data(1, bytes.subarray(at, at + 10_000), 0))).toEqual([]);
  }
  expect(await stream.receive()).toHaveLength(3);
  expect(lines(client.taken())).toEqual([`WindowUpdate 1 ${bytes.length}`]);
});

describe('GOAWAY', () => {
  it('completes accepted calls, reports the others as unsent, and sends the next to another connection', async () => {
    const client = greeted();
    const calls = [client.unary(PATH), client.unary(PATH), client.unary(PATH)].map(outcome);
    client.taken();
    const [first] = client.connections;
    client.serve(goAway(5, 0, 'graceful_stop'));
    expect(await calls[2]).toBe('14 unsent: the server is closing the connection: graceful_stop');
    const next = outcome(client.unary(PATH));
    expect(client.connections).toHaveLength(2);
    first!.receive(Buffer.concat([answer(3, 'a'), answer(5, 'b')]), 0);
    expect(await Promise.all(calls.slice(0, 2))).toEqual(['answered a', 'answered b']);
    expect(first!.endedReason).toBe('graceful_stop');
    client.sendSettings();
    client.serve(answer(1, 'c'));
    expect(await next).toBe('answered c');
  });

  it('ends a connection without calls, and does not open a new one', () => {
    const client = greeted();
    client.serve(goAway(2 ** 31 - 1, 11, 'too_many_pings'));
    expect(client.connection.endedReason).toContain('too_many_pings');
    expect(client.connection.pingedTooOften).toBe(true);
    expect(client.connections).toHaveLength(1);
  });

  it('sends calls that waited for a free stream to the next server', async () => {
    const client = greeted([Setting.MaxConcurrentStreams, 1]);
    const calls = [client.unary(PATH), client.unary(PATH)].map(outcome);
    expect(lines(client.taken())).toEqual(['Headers 3', 'Data 3 end']);
    client.serve(goAway(3));
    client.connections[0]!.receive(answer(3, 'old'), 0);
    client.sendSettings();
    client.serve(answer(1, 'new'));
    expect(await Promise.all(calls)).toEqual(['answered old', 'answered new']);
  });
});

describe('a lost connection', () => {
  it('reports calls as unsent only if the socket has not accepted their bytes', async () => {
    const client = greeted();
    const taken = outcome(client.unary(PATH));
    client.taken();
    const left = outcome(client.unary(PATH));
    client.connection.socketClosed('gone');
    expect(await taken).toBe('14: gone');
    expect(await left).toBe('14 unsent: gone');
  });

  it('is replaced at the next call, not before', () => {
    const client = greeted();
    client.connection.socketClosed('gone');
    expect(client.connections).toHaveLength(1);
    void outcome(client.unary(PATH));
    expect(client.connections).toHaveLength(2);
  });

  it('is replaced when its stream ids are used up', async () => {
    const client = new Client({ maxCalls: 2 });
    const calls = [client.unary(PATH), client.unary(PATH), client.unary(PATH)].map(outcome);
    client.sendSettings();
    expect(client.connections).toHaveLength(2);
    client.connections[0]!.receive(Buffer.concat([answer(1, 'a'), answer(3, 'b')]), 0);
    client.sendSettings();
    client.serve(answer(1, 'c'));
    expect(await Promise.all(calls)).toEqual(['answered a', 'answered b', 'answered c']);
    expect(client.connections.map(({ endedReason }) => endedReason)).toEqual(['used up', undefined]);
  });
});

describe('concurrent calls', () => {
  it('are limited by the server; the others wait, up to a limit', async () => {
    const client = new Client({}, 3);
    const calls = Array.from({ length: 4 }, (_, i) => outcome(client.unary(PATH, String(i))));
    expect(await calls[3]).toBe('8 unsent: 3 calls wait already');
    expect(lines(client.sendSettings([Setting.MaxConcurrentStreams, 2]))).toContain('Headers 3');
    expect(client.connection.calls).toBe(2);
    expect(client.dispatcher.waiting).toBe(1);
    expect(lines(client.serve(answer(1)))).toEqual(['Headers 5', 'Data 5 end']);
    client.serve(settings([Setting.MaxConcurrentStreams, 0]), answer(3), answer(5));
    expect(await Promise.all(calls.slice(0, 3))).toEqual(['answered yes', 'answered yes', 'answered yes']);
    void outcome(client.unary(PATH));
    expect(client.dispatcher.waiting).toBe(1);
    expect(lines(client.serve(settings([Setting.MaxConcurrentStreams, 1])))).toContain('Headers 7');
  });
});

describe('a call that its caller ends', () => {
  it('resets the stream when the deadline passes', async () => {
    const client = greeted();
    const call = outcome(client.unary(PATH, 'x', { timeoutMs: 100 }));
    client.taken();
    expect(client.wait(99)).toEqual([]);
    expect(lines(client.wait(10))).toEqual([`RstStream 3 ${ErrorCode.Cancel}`]);
    expect(await call).toBe('4: context deadline exceeded');
    // Frames that were already on their way are not an error.
    expect(client.serve(answer(3))).toEqual([]);
  });

  it('counts as unsent if it waited for the connection', async () => {
    const client = new Client();
    const controller = new AbortController();
    const calls = [
      client.unary(PATH, 'x', { timeoutMs: 100 }),
      client.unary(PATH, 'x', { signal: controller.signal }),
      client.unary(PATH, 'x', { signal: AbortSignal.abort() }),
      client.unary(PATH, 'x', { timeoutMs: 0 }),
    ].map(outcome);
    controller.abort();
    client.wait(110);
    expect(await Promise.all(calls)).toEqual([
      '4 unsent: context deadline exceeded',
      '1 unsent: context canceled',
      '1 unsent: context canceled',
      '4 unsent: context deadline exceeded',
    ]);
    expect(lines(client.sendSettings())).toEqual(['Settings ack']);
  });

  it('uses one listener per signal, and none after the last call', async () => {
    const client = greeted();
    const { signal } = new AbortController();
    const add = vi.spyOn(signal, 'addEventListener');
    const remove = vi.spyOn(signal, 'removeEventListener');
    const calls = [client.unary(PATH, 'x', { signal }), client.unary(PATH, 'x', { signal })].map(outcome);
    expect([add.mock.calls.length, remove.mock.calls.length]).toEqual([1, 0]);
    client.serve(answer(3), answer(5));
    await Promise.all(calls);
    expect([add.mock.calls.length, remove.mock.calls.length]).toEqual([1, 1]);
  });

  it('is cancelled with all calls of its signal, or of its channel', async () => {
    const client = greeted();
    const controller = new AbortController();
    const calls = [1, 2].map(() => outcome(client.unary(PATH, 'x', { signal: controller.signal })));
    controller.abort();
    expect(await Promise.all(calls)).toEqual(['1: context canceled', '1: context canceled']);
    const open = outcome(client.unary(PATH));
    client.dispatcher.close();
    client.connection.close();
    expect(await open).toBe('1: context canceled');
    expect(await outcome(client.unary(PATH))).toBe('1 unsent: the channel is closed');
    expect(client.taken().at(-1)).toMatchObject({ type: FrameType.GoAway });
  });
});

describe('keepalive', () => {
  it('pings a silent server while there are calls, and disconnects if it does not respond', async () => {
    const client = greeted();
    expect(client.wait(60_000)).toEqual([]);
    const call = outcome(client.unary(PATH));
    expect(lines(client.wait(1))).toEqual(['Settings']);
    expect(lines(client.serve(frame(FrameType.Settings, Flag.Ack, 0)))).toEqual(['Headers 3', 'Data 3 end']);
    expect(lines(client.wait(10_000))).toEqual(['Ping']);
    client.serve(frame(FrameType.Ping, Flag.Ack, 0, Buffer.alloc(8)));
    expect(client.wait(9999)).toEqual([]);
    expect(lines(client.wait(1))).toEqual(['Ping']);
    expect(client.wait(2999)).toEqual([]);
    expect(lines(client.wait(1))).toEqual(['GoAway 0']);
    expect(await call).toBe('14: broken connection: the server does not answer pings');
  });

  it('waits for the answer to a probe as long as data arrives, and not while the process was busy', () => {
    const client = greeted();
    client.wait(60_000);
    void outcome(client.unary(PATH));
    expect(lines(client.wait(5000))).toEqual(['Settings']);
    for (let count = 0; count < 10; count++) {
      expect(client.wait(2999)).toEqual([]);
      client.serve(frame(FrameType.Ping, Flag.Ack, 0, Buffer.alloc(8)));
    }
    expect(lines(client.serve(frame(FrameType.Settings, Flag.Ack, 0)))).toEqual(['Headers 3', 'Data 3 end']);
  });

  it('doubles the interval after a server complained about too many pings', () => {
    const client = greeted();
    client.serve(goAway(1, ErrorCode.EnhanceYourCalm, 'too_many_pings'));
    void outcome(client.unary(PATH));
    client.sendSettings();
    client.wait(0);
    expect(client.wait(19_999)).toEqual([]);
    expect(lines(client.wait(1))).toEqual(['Ping']);
  });

  it('pings without calls only if configured', () => {
    const client = new Client({ keepalive: { timeMs: 1000, timeoutMs: 1000, withoutCalls: true } });
    void outcome(client.unary(PATH));
    client.sendSettings();
    client.serve(answer(1));
    expect(lines(client.wait(1000))).toEqual(['Ping']);
  });
});

it.each<[string, string, object]>([
  ['"Token" is not a valid metadata name', PATH, { metadata: { Token: 'x' } }],
  ['metadata "te" is reserved for the transport', PATH, { metadata: { te: 'x' } }],
  ['metadata "a" has a value that cannot be sent', PATH, { metadata: { a: 'x\r\ny: z' } }],
  ['metadata "a-bin" has a value that cannot be sent', PATH, { metadata: { 'a-bin': '€' } }],
  ['timeoutMs is not a number', PATH, { timeoutMs: Number.NaN }],
  ['Unary is not a valid path', 'Unary', {}],
])('refuses what cannot be sent: %s', async (details, path, options) => {
  expect(await outcome(new Client().unary(path, 'x', options))).toBe(`3 unsent: ${details}`);
});

describe('a stream that receives parts', () => {
  it('returns bytes as they arrive, an empty part after each message, and compressed messages whole', async () => {
    const bytes = Buffer.concat([message('first'), message(''), message(gzipSync('packed'), 1), message('last')]);
    for (let size = 1; size <= bytes.length; size++) {
      const client = greeted();
      const stream = client.stream(PATH);
      const parts: string[] = [];
      const reading = (async () => {
        for (let next = await stream.receiveParts(); next !== undefined; next = await stream.receiveParts()) {
          parts.push(...next.map((part) => Buffer.from(part).toString() || '|'));
        }
      })();
      client.taken();
      client.serve(headers(3, [...HEAD, ['grpc-encoding', 'gzip']]));
      for (let at = 0; at < bytes.length; at += size) client.serve(data(3, bytes.subarray(at, at + size), 0));
      client.serve(trailers(3));
      await reading;
      expect(parts.join('')).toBe('first||packed|last|');
      if (size === 1) expect(parts.slice(0, 3)).toEqual(['f', 'i', 'r']);
    }
  });

  it('fails if the last message is incomplete, or whole messages are waiting', async () => {
    const client = greeted();
    const [cut, late] = [client.stream(PATH), client.stream(PATH)];
    const first = cut.receiveParts();
    client.taken();
    client.serve(Buffer.concat([head(3), data(3, message('first').subarray(0, 7), 0), trailers(3), answer(5)]));
    expect(await first).toHaveLength(1);
    await expect(cut.receiveParts()).rejects.toMatchObject({ grpcCode: 13 });
    await expect(late.receiveParts()).rejects.toMatchObject({ code: 'GRPC_MISUSED' });
  });
});
