/** A message in memory is sent completely, or its stream is reset: no status follows a part of a message. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ErrorCode, Flag, FrameType } from '../src/frames/frame.js';
import type { StreamCall, UnaryCall } from '../src/method.js';
import { Client } from './client-raw.js';
import {
  data,
  type Frame,
  frame,
  headers,
  describe as lines,
  message,
  Peer,
  request,
  uint32,
  windowUpdate,
} from './raw.js';
import { inPieces, stream, unary } from './support.js';

const LONG = Buffer.alloc(1_000_000, 'x');
const WIDE = [windowUpdate(0, 4_000_000), windowUpdate(1, 4_000_000)];
const payload = (frames: readonly Frame[]): Buffer =>
  Buffer.concat(frames.filter(({ type }) => type === FrameType.Data).map((frame) => frame.payload));

function opened(fields: Parameters<typeof request>[1] = []): {
  readonly peer: Peer;
  readonly calls: UnaryCall[];
  readonly streams: StreamCall[];
} {
  const calls: UnaryCall[] = [];
  const streams: StreamCall[] = [];
  const peer = new Peer({
    '/t.T/Get': unary((call) => void calls.push(call)),
    '/t.T/Watch': stream((call) => void streams.push(call)),
  });
  peer.send(headers(1, request('/t.T/Get', fields)), data(1, message('x')));
  peer.send(headers(3, request('/t.T/Watch', fields)));
  return { peer, calls, streams };
}

describe('a response whose client reads slowly', () => {
  it.each<[how: string, respond: (call: UnaryCall) => void]>([
    ['as bytes', (call) => call.respond(LONG)],
    [
      'that writes itself',
      (call) => call.respondWith({ byteLength: LONG.length, writeTo: (into, at) => into.set(LONG, at) }),
    ],
    ['in chunks', (call) => call.respondWith(inPieces(LONG, 100_000))],
  ])('is whole and OK after its deadline: %s', (_how, respond) => {
    const { peer, calls } = opened([['grpc-timeout', '300m']]);
    respond(calls[0]!);
    const before = peer.taken();
    expect(payload(before)).toHaveLength(65_535);
    expect(peer.wait(600, 100).filter(({ id }) => id === 1)).toEqual([]);
    const after = peer.send(...WIDE).filter(({ id }) => id === 1);
    expect(
      payload([...before, ...after])
        .subarray(5)
        .equals(LONG),
    ).toBe(true);
    peer.fields(before[0]!);
    expect(peer.fields(after.at(-1)!)).toMatchObject({ 'grpc-status': '0' });
    expect(peer.connection.calls.size).toBe(0);
  });

  it('is sent completely when the connection is drained', () => {
    const { peer, calls, streams } = opened();
    calls[0]!.respond(LONG);
    streams[0]!.end();
    const before = peer.taken();
    peer.connection.drain(peer.nowMs);
    // The reset is that of the finished watch, whose client has not ended its request.
    expect(lines(peer.wait(5000, 500))).toEqual(['GoAway 0', 'Ping', 'GoAway 0', 'RstStream 3 0']);
    const after = peer.send(...WIDE);
    expect(
      payload([...before, ...after])
        .subarray(5)
        .equals(LONG),
    ).toBe(true);
    expect(peer.connection.endedReason).toBe('drained');
  });

  it('is truncated without a status when the connection is stopped', () => {
    const { peer, calls } = opened();
    calls[0]!.respond(LONG);
    peer.taken();
    peer.connection.stop('server stopped');
    expect(lines(peer.taken())).toEqual(['GoAway 0']);
  });
});

describe('a stream inside a message', () => {
  const blocked = (
    fields?: Parameters<typeof request>[1],
  ): ReturnType<typeof opened> & { readonly head: Frame; readonly events: string[] } => {
    const all = opened(fields);
    const events: string[] = [];
    all.streams[0]!.onCancel(() => events.push('cancelled'));
    void all.streams[0]!.read().then((end) => events.push(`read ${end}`));
    all.streams[0]!.write(LONG);
    const frames = all.peer.taken();
    expect(payload(frames).length).toBe(65_535);
    return { ...all, head: frames[0]!, events };
  };

  it('is reset at its deadline', async () => {
    const { peer, events } = blocked([['grpc-timeout', '300m']]);
    const frames = peer.wait(600, 100).filter(({ id }) => id === 3);
    expect(lines(frames)).toEqual([`RstStream 3 ${ErrorCode.Cancel}`]);
    await Promise.resolve();
    expect(events).toEqual(['cancelled', 'read undefined']);
    expect(peer.shared.queued.used).toBe(0);
  });

  it.each<[what: string, sent: Buffer, status: Record<string, string>]>([
    ['a message that is too large', data(3, Buffer.from([0, 127, 0, 0, 0]), 0), { 'grpc-status': '8' }],
    ['a message that is cut short', data(3, message('cut').subarray(0, 6)), { 'grpc-message': 'unexpected EOF' }],
  ])('says after it what was wrong with the request: %s', async (_what, sent, status) => {
    const { peer, streams, head, events } = blocked();
    expect(lines(peer.send(sent))).toEqual([]);
    await Promise.resolve();
    expect(events).toEqual(['cancelled', 'read undefined']);
    expect(streams[0]!.write(Buffer.from('late'))).toBe(true);
    await streams[0]!.drained();
    expect(peer.shared.received.used).toBe(0);
    // The client may continue for a while.
    expect(lines(peer.send(...(sent.at(-1) === 0 ? [data(3, message('more'), 0)] : [])))).toEqual([]);
    const frames = peer.send(windowUpdate(0, 4_000_000), windowUpdate(3, 4_000_000)).filter(({ id }) => id === 3);
    expect(payload(frames).length).toBe(LONG.length + 5 - 65_535);
    const trailers = frames.find(({ type, flags }) => type === FrameType.Headers && flags & Flag.EndStream)!;
    peer.fields(head);
    expect(peer.fields(trailers)).toMatchObject(status);
    expect(events).toHaveLength(2);
  });
});

it('a client never receives a status after a part of a message, however and whenever the call ends', () =>
  fc.assert(
    fc.property(
      fc.array(fc.constantFrom('write', 'window', 'expire', 'too large', 'end', 'half-close', 'reset', 'stop'), {
        maxLength: 12,
      }),
      fc.integer({ min: 1, max: 100_000 }),
      (steps, bytes) => {
        const { peer, streams } = opened([['grpc-timeout', '300m']]);
        const frames: Frame[] = [];
        const call = streams[0]!;
        let gone = false;
        for (const step of steps) {
          if (step === 'write') call.write(Buffer.alloc(bytes));
          if (step === 'end') call.end(5, 'ended');
          if (step === 'expire') frames.push(...peer.wait(400, 100));
          if (step === 'stop') peer.connection.stop('stopped');
          if (step === 'window') frames.push(...peer.send(windowUpdate(0, 60_000), windowUpdate(3, 60_000)));
          if (gone) continue;
          if (step === 'too large') frames.push(...peer.send(data(3, Buffer.from([0, 127, 0, 0, 0]), 0)));
          if (step === 'half-close') frames.push(...peer.send(data(3, Buffer.alloc(0))));
          if (step === 'reset') frames.push(...peer.send(frame(FrameType.RstStream, 0, 3, uint32(8))));
          gone ||= step === 'half-close' || step === 'reset';
        }
        frames.push(...peer.taken());
        const own = frames.filter(({ id }) => id === 3);
        const ended = own.some(({ type, flags }) => type === FrameType.Headers && flags & Flag.EndStream);
        if (ended) expect(payload(own).length % (bytes + 5)).toBe(0);
      },
    ),
    { numRuns: 100 },
  ));

describe('a client', () => {
  const ok = headers(1, [['grpc-status', '0']], Flag.EndHeaders | Flag.EndStream);
  const head = headers(1, [
    [':status', '200'],
    ['content-type', 'application/grpc'],
  ]);

  it('does not accept OK as the end of an incomplete message', async () => {
    const client = new Client();
    const call = client.unary('/t.T/Get');
    const calls = client.stream('/t.T/Watch');
    client.sendSettings();
    const cut = message('a message').subarray(0, 9);
    client.serve(head, data(1, cut, 0), ok);
    await expect(call).rejects.toMatchObject({ grpcCode: 13 });
    const third = (bytes: Buffer): Buffer => {
      const other = Buffer.from(bytes);
      other.writeUInt32BE(3, 5);
      return other;
    };
    client.serve(third(head), third(data(1, Buffer.concat([message('whole'), cut]), 0)), third(ok));
    expect((await calls.receive())!.map((each) => Buffer.from(each).toString())).toEqual(['whole']);
    await expect(calls.receive()).rejects.toMatchObject({
      grpcCode: 13,
      message: expect.stringContaining('unexpected EOF'),
    });
  });

  it('resets a call that it cancels inside its request', () => {
    const client = new Client();
    const signal = new AbortController();
    client.unary('/t.T/Put', LONG, { signal: signal.signal }).catch(() => {});
    expect(payload(client.sendSettings()).length).toBe(65_535);
    signal.abort();
    expect(lines(client.taken())).toEqual([`RstStream 1 ${ErrorCode.Cancel}`]);
  });
});
