/** Valid and invalid forms of a unary request, and the responses to them. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FrameType } from '../src/frames/frame.js';
import type { OutgoingMessage } from '../src/method.js';
import {
  call,
  data,
  describe as described,
  type Frame,
  frame,
  headers,
  message,
  Peer,
  request,
  settings,
  uint32,
  windowUpdate,
} from './raw.js';
import { inPieces, unary } from './support.js';

const PATH = '/t.T/Echo';
const more = (payload: Uint8Array): Buffer => data(1, payload, 0);
const last = (payload: Uint8Array): Buffer => data(1, payload);

function answer(...bytes: Buffer[]): {
  readonly status: Record<string, string>;
  readonly message: string | undefined;
  readonly handled: number;
} {
  let handled = 0;
  const peer = new Peer(
    {
      [PATH]: unary((each) => {
        handled++;
        each.respond(each.message);
      }),
    },
    { maxReceiveBytes: 100 },
  );
  const frames = peer.send(headers(1, request(PATH)), ...bytes);
  const status = frames
    .filter(({ type }) => type === FrameType.Headers)
    .map((each) => peer.fields(each))
    .at(-1)!;
  const body = frames.find(({ type }) => type === FrameType.Data)?.payload.toString('latin1', 5);
  expect(peer.connection.endedReason).toBeUndefined();
  expect(peer.shared.received.used).toBe(0);
  return { status, message: body, handled };
}

describe('is handled once, after the first complete message', () => {
  const whole = message('a message');
  it.each<[shape: string, bytes: Buffer[], text: string]>([
    ['in one frame', [last(whole)], 'a message'],
    ['in two', [more(whole.subarray(0, 7)), last(whole.subarray(7))], 'a message'],
    [
      'byte by byte',
      [...whole].map((byte, index) => data(1, Buffer.from([byte]), index === whole.length - 1 ? 1 : 0)),
      'a message',
    ],
    ['ended by an empty frame', [more(whole), last(Buffer.alloc(0))], 'a message'],
    ['ended by trailers', [more(whole), headers(1, [['x', 'y']], 5)], 'a message'],
    ['empty', [last(message(''))], ''],
    ['as long as it may be', [last(message('x'.repeat(100)))], 'x'.repeat(100)],
    ['whose request is never ended', [more(message('one'))], 'one'],
    ['with a second message', [last(Buffer.concat([message('one'), message('two')]))], 'one'],
    ['with a second message later', [more(message('one')), last(message('two'))], 'one'],
  ])('%s', (_shape, bytes, text) => {
    expect(answer(...bytes)).toMatchObject({ handled: 1, message: text, status: { 'grpc-status': '0' } });
  });
});

describe('that is answered before its request has ended', () => {
  const echo = { [PATH]: unary((each) => each.respond(each.message)) };
  const begin = (id: number): Buffer[] => [headers(id, request(PATH)), data(id, message('x'), 0)];
  const resets = (frames: Frame[]): string[] => described(frames).filter((line) => /^(Rst|GoAway)/.test(line));

  it.each<[end: string, bytes: (id: number) => Buffer]>([
    ['an empty frame', (id) => data(id, Buffer.alloc(0))],
    ['trailers', (id) => headers(id, [['x', 'y']], 5)],
    ['a reset', (id) => frame(FrameType.RstStream, 0, id, uint32(8))],
  ])('is not reset if %s follows, also among thousands', (_, end) => {
    const peer = new Peer(echo, { maxConcurrentStreams: 10_000 });
    const ids = Array.from({ length: 3000 }, (_, i) => 2 * i + 1);
    const frames = [...peer.send(...ids.flatMap(begin)), ...peer.wait(500, 250), ...peer.send(...ids.map(end))];
    expect(resets([...frames, ...peer.wait(5000, 250)])).toEqual([]);
  });

  it('is reset if the request never ends, and at once if that leaves the client too few streams', () => {
    const peer = new Peer(echo, { maxConcurrentStreams: 4 });
    expect(resets([1, 3, 5].flatMap((id) => peer.send(...begin(id))))).toEqual(['RstStream 1 0']);
    expect(resets(peer.wait(5000, 250))).toEqual(['RstStream 3 0', 'RstStream 5 0']);
  });
});

describe('is not handled', () => {
  it.each<[shape: string, bytes: Buffer[], code: string, details: string]>([
    ['without a message', [last(Buffer.alloc(0))], '2', 'EOF'],
    ['cut short', [last(message('whole').subarray(0, 7))], '2', 'unexpected EOF'],
    [
      'one byte too long',
      [last(message('x'.repeat(101)))],
      '8',
      'grpc: received message larger than max (101 vs. 100)',
    ],
    [
      'too long by what it announces',
      [more(Buffer.from([0, 127, 0, 0, 0]))],
      '8',
      'grpc: received message larger than max (2130706432 vs. 100)',
    ],
    [
      'compressed without saying how',
      [last(message('x', 1))],
      '13',
      'grpc: compressed flag set with identity or empty encoding',
    ],
  ])('%s', (_shape, bytes, code, details) => {
    expect(answer(...bytes)).toEqual({
      handled: 0,
      message: undefined,
      status: expect.objectContaining({ ':status': '200', 'grpc-status': code, 'grpc-message': details }),
    });
  });

  it('if its reset arrives with its message', () => {
    let handled = 0;
    const peer = new Peer({ [PATH]: unary(() => void handled++) });
    peer.send(headers(1, request(PATH)), more(message('one')), frame(FrameType.RstStream, 0, 1, uint32(8)));
    expect(handled).toBe(0);
  });

  it('if its headers end the stream', () => {
    const peer = new Peer({ [PATH]: unary((each) => each.respond()) });
    const [trailers] = peer.send(headers(1, request(PATH), 5));
    expect(peer.fields(trailers!)).toMatchObject({ 'grpc-status': '2', 'grpc-message': 'EOF' });
  });
});

it('a response is sent once', () => {
  const peer = new Peer({
    [PATH]: unary((each) => {
      each.respond(Buffer.from('first'));
      each.respond(Buffer.from('second'));
      each.fail(5, 'third');
    }),
  });
  const frames = peer.send(headers(1, request(PATH)), last(message('x')), frame(FrameType.Ping, 0, 0, Buffer.alloc(8)));
  expect(frames.map(({ type }) => type)).toEqual([
    FrameType.Headers,
    FrameType.Data,
    FrameType.Headers,
    FrameType.Ping,
  ]);
  expect(frames[1]!.payload.toString('latin1', 5)).toBe('first');
});

describe('a message that encodes itself', () => {
  const own = (text: string): OutgoingMessage => {
    const bytes = Buffer.from(text, 'latin1');
    return { byteLength: bytes.length, writeTo: (into, at) => into.set(bytes, at) };
  };

  const written = (text: string): OutgoingMessage => inPieces(Buffer.from(text, 'latin1'), 0);

  it('produces the same frames as its bytes, for every size and window', async () => {
    const sizes = fc.oneof(
      { weight: 9, arbitrary: fc.oneof(fc.nat(20), fc.integer({ min: 4000, max: 4200 }), fc.nat(40_000)) },
      { weight: 1, arbitrary: fc.nat(300_000) },
    );
    await fc.assert(
      fc.property(fc.array(sizes, { maxLength: 8 }), fc.nat(500_000), fc.boolean(), (lengths, windowBytes, stuck) => {
        const answers = [undefined, own, written].map((made) => {
          const peer = new Peer({
            [PATH]: unary((each) => {
              const length = Number(Buffer.from(each.message).toString());
              const text = `${length},`.repeat(length).slice(0, length);
              if (made !== undefined) each.respondWith(made(text));
              else each.respond(Buffer.from(text));
            }),
          });
          const frames = peer.send(settings([4, windowBytes]));
          peer.stuck = stuck;
          for (const [index, length] of lengths.entries()) {
            frames.push(...peer.send(call(2 * index + 1, PATH, `${length}`)));
          }
          peer.stuck = false;
          frames.push(...peer.send(windowUpdate(0, 2 ** 30), settings([4, 2 ** 30])));
          return frames.map(({ type, flags, id, payload }) => `${type} ${flags} ${id} ${payload.toString('latin1')}`);
        });
        // Compared as strings, because they are long.
        for (const other of answers.slice(1)) expect(other.join('\n') === answers[0]!.join('\n')).toBe(true);
      }),
    );
  });

  it('is sent completely and in order if some of it is in memory already, within the windows', async () => {
    const sizes = fc.array(fc.oneof(fc.nat(40_000), fc.nat(300_000)), { minLength: 1, maxLength: 6 });
    await fc.assert(
      fc.property(sizes, fc.nat(100_000), fc.integer({ min: 1000, max: 30_000 }), fc.boolean(), (lengths, ...rest) => {
        const [windowBytes, stretchBytes, stuck] = rest;
        const textOf = (length: number): string => `${length},`.repeat(length).slice(0, length);
        const peer = new Peer({
          [PATH]: unary((each) => {
            const text = textOf(Number(Buffer.from(each.message).toString()));
            each.respondWith(inPieces(Buffer.from(text), stretchBytes));
          }),
        });
        peer.send(settings([4, windowBytes]));
        peer.stuck = stuck;
        const frames = lengths.flatMap((length, index) => peer.send(call(2 * index + 1, PATH, `${length}`)));
        const dataOf = (id: number): Buffer =>
          Buffer.concat(frames.filter((one) => one.type === FrameType.Data && one.id === id).map((one) => one.payload));
        const ids = lengths.map((_, index) => 2 * index + 1);
        const sent = ids.map((id) => dataOf(id).length);
        expect(Math.max(...sent)).toBeLessThanOrEqual(windowBytes);
        expect(sent.reduce((sum, bytes) => sum + bytes, 0)).toBeLessThanOrEqual(65_535);
        peer.stuck = false;
        frames.push(...peer.send(windowUpdate(0, 2 ** 30), settings([4, 2 ** 30])));
        for (const [index, id] of ids.entries()) {
          const data = dataOf(id);
          expect(data.readUInt32BE(1)).toBe(lengths[index]);
          expect(data.toString('latin1', 5) === textOf(lengths[index]!)).toBe(true);
          expect(frames.findLast((one) => one.id === id)).toMatchObject({ type: FrameType.Headers });
        }
      }),
    );
  });

  it('is encoded as the client reads it, if it is very long', () => {
    const whole = Buffer.alloc(5_000_000, 'long ');
    let writtenBytes = 0;
    const peer = new Peer({
      [PATH]: unary((each) => {
        const message = inPieces(whole, 0);
        const pieces = message.pieces!();
        const writeNext: typeof pieces.writeNext = (into, start, bytes) => {
          writtenBytes += bytes;
          pieces.writeNext(into, start, bytes);
        };
        each.respondWith({ ...message, pieces: () => ({ next: (max) => pieces.next(max), writeNext }) });
      }),
    });
    const frames = peer.send(call(1, PATH, ''));
    expect(writtenBytes).toBeLessThan(300_000);
    frames.push(...peer.send(windowUpdate(0, 2 ** 30), windowUpdate(1, 2 ** 30)));
    const data = Buffer.concat(frames.filter(({ type }) => type === FrameType.Data).map(({ payload }) => payload));
    expect(data.subarray(5).equals(whole)).toBe(true);
  });

  it('fails only its own call if encoding throws', () => {
    const peer = new Peer({
      [PATH]: unary((each) => {
        const { byteLength, writeTo } = own('good');
        const bad = Buffer.from(each.message).toString() === 'bad';
        each.respondWith({ byteLength, writeTo: bad ? () => expect.fail('bad') : writeTo });
      }),
    });
    const last = (frames: Frame[]): string[] =>
      frames.filter(({ type }) => type === FrameType.Headers).map((each) => peer.fields(each)['grpc-status'] ?? '');
    expect(last(peer.send(call(1, PATH, 'bad')))).toEqual(['', '13']);
    expect(last(peer.send(call(3, PATH, 'good')))).toEqual(['', '0']);
    expect(peer.broken).toHaveLength(1);
  });
});
