/** How a handler reads and writes a stream. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FrameType } from '../src/frames/frame.js';
import { GrpcError } from '../src/index.js';
import type { OutgoingMessage, StreamCall } from '../src/method.js';
import { data, headers, describe as lines, message, Peer, request, windowUpdate } from './raw.js';
import { stream } from './support.js';

const PATH = '/t.T/Stream';

function opened(limits = {}): { readonly peer: Peer; readonly call: StreamCall } {
  let call: StreamCall | undefined;
  const peer = new Peer(
    {
      [PATH]: stream((each) => {
        call = each;
      }),
    },
    limits,
  );
  peer.send(headers(1, request(PATH)));
  return { peer, call: call! };
}

const send = (peer: Peer, text: string, last = false): void => void peer.send(data(1, message(text), last ? 1 : 0));
const text = (bytes: Uint8Array | undefined): string | undefined => bytes && Buffer.from(bytes).toString();

describe('read', () => {
  it('returns messages that arrived before and after the call, then undefined', async () => {
    const { peer, call } = opened();
    send(peer, 'early');
    expect(text(await call.read())).toBe('early');
    const late = call.read();
    send(peer, 'late');
    expect(text(await late)).toBe('late');
    const end = call.read();
    peer.send(data(1, Buffer.alloc(0)));
    expect(await end).toBeUndefined();
    expect(await call.read()).toBeUndefined();
  });

  it('returns complete messages before a stream that ends inside a message fails', async () => {
    const { peer, call } = opened();
    const [first, second] = [call.read(), async () => call.read()];
    const frames = peer.send(data(1, Buffer.concat([message('whole'), message('cut').subarray(0, 6)])));
    expect(text(await first)).toBe('whole');
    expect(await second()).toBeUndefined();
    expect(call.cancelled).toBe(true);
    expect(peer.fields(frames.at(-1)!)).toMatchObject({ 'grpc-status': '13', 'grpc-message': 'unexpected EOF' });
  });

  it('allows one reader at a time', () => {
    const { call } = opened();
    void call.read();
    for (const misuse of [
      () => call.read(),
      () =>
        call.onMessage(
          () => {},
          () => {},
        ),
    ]) {
      expect(misuse).toThrow(GrpcError);
      expect(misuse).toThrow(expect.objectContaining({ code: 'GRPC_MISUSED' }));
    }
  });
});

describe('onMessage', () => {
  it('waits for the promise of the previous message, and reports the end last', async () => {
    const { peer, call } = opened();
    const seen: string[] = [];
    let release: () => void = () => {};
    call.onMessage(
      (each) => {
        seen.push(text(each)!);
        return new Promise((resolve) => {
          release = resolve;
        });
      },
      () => seen.push('the end'),
    );
    for (const each of ['a', 'b']) send(peer, each);
    send(peer, 'c', true);
    for (const expected of [['a'], ['a', 'b'], ['a', 'b', 'c'], ['a', 'b', 'c', 'the end']]) {
      expect(seen).toEqual(expected);
      release();
      await Promise.resolve();
      await Promise.resolve();
    }
  });

  it('a rejected promise ends the call like an exception', async () => {
    const { peer, call } = opened();
    call.onMessage(
      () => Promise.reject(new Error('late bug')),
      () => {},
    );
    send(peer, 'x');
    await Promise.resolve();
    await Promise.resolve();
    expect(peer.fields(peer.taken()[0]!)).toMatchObject({ 'grpc-status': '13' });
    expect(peer.broken.map(String)).toEqual(['Error: late bug']);
  });

  it('is not called after the end of the call', () => {
    const { peer, call } = opened();
    const seen: string[] = [];
    call.onMessage(
      (each) => {
        seen.push(text(each)!);
        call.end(5, 'enough');
      },
      () => seen.push('the end'),
    );
    peer.send(data(1, Buffer.concat([message('a'), message('b')])));
    expect(seen).toEqual(['a']);
  });
});

describe('write', () => {
  it('reports when to wait, and drained when to continue', async () => {
    const { peer, call } = opened({ streamHighWaterBytes: 50_000 });
    // The window is 65,535 bytes.
    expect(call.write(Buffer.alloc(60_000))).toBe(true);
    expect(call.write(Buffer.alloc(50_000))).toBe(true);
    expect(call.write(Buffer.alloc(10_000))).toBe(false);
    let drained = false;
    const waiting = call.drained().then(() => {
      drained = true;
    });
    await Promise.resolve();
    expect(drained).toBe(false);
    peer.send(windowUpdate(0, 20_000), windowUpdate(1, 20_000));
    await waiting;
    await call.drained();
  });

  it('and drained resolves when the call has ended', async () => {
    const { peer, call } = opened({ streamHighWaterBytes: 10 });
    call.write(Buffer.alloc(100_000));
    const waiting = call.drained();
    peer.connection.socketClosed('gone');
    await waiting;
    expect(call.write(Buffer.alloc(100_000))).toBe(true);
  });

  it('does not copy large parts', () => {
    const { peer, call } = opened();
    const large = Buffer.alloc(10_000, 'x');
    peer.taken();
    call.write(Buffer.from('small'), large);
    const { chunks } = peer.connection.output.take();
    expect(chunks).toContain(large);
  });

  it.each([
    [16_379, [16_384]],
    [16_380, [16_384, 1]],
  ])('encodes a message of %i bytes directly into the output only if it fits one frame', (byteLength, frames) => {
    const { peer, call } = opened();
    peer.taken();
    let isDirect = false;
    const writeTo = (into: Uint8Array, at: number): void => {
      isDirect = into === peer.connection.output.block;
      into.fill(1, at, at + byteLength);
    };
    call.writeWith({ byteLength, writeTo });
    const sent = peer.taken().filter(({ type }) => type === FrameType.Data);
    expect([isDirect, sent.map(({ payload }) => payload.length)]).toEqual([frames.length === 1, frames]);
  });

  it('sends framed messages in order with the others, as the window allows', () => {
    const { peer, call } = opened();
    peer.taken();
    const framed = Buffer.alloc(6 * 60_000, Buffer.of(0, 0, 0, 0, 1, 7));
    expect(call.writeFramed!(framed)).toBe(false);
    call.write(Buffer.of(8));
    call.writeFramed!({ byteLength: 5, writeTo: (into, at) => void into.fill(0, at, at + 5) });
    peer.connection.receive(Buffer.concat([windowUpdate(0, 400_000), windowUpdate(1, 400_000)]), 0);
    const sent = peer.taken().flatMap(({ type, payload }) => (type === FrameType.Data ? [payload] : []));
    expect(Buffer.concat(sent).equals(Buffer.concat([framed, Buffer.of(0, 0, 0, 0, 1, 8), Buffer.alloc(5)]))).toBe(
      true,
    );
  });

  it('gives each message its own frames, whatever its length and however the windows grow', async () => {
    const lengths = fc.array(fc.oneof(fc.nat(20), fc.nat(5000), fc.nat(40_000)), { minLength: 1, maxLength: 20 });
    const write = fc.tuple(fc.constantFrom('parts', 'encoded', 'framed', 'framed and encoded'), lengths);
    const steps = fc.array(fc.tuple(write, fc.oneof(fc.nat(10), fc.nat(100_000))), { maxLength: 8 });
    await fc.assert(
      fc.property(steps, (history) => {
        const { peer, call } = opened();
        const frames = peer.taken();
        const expected: Buffer[] = [];
        const encoding = (bytes: Buffer): OutgoingMessage => ({
          byteLength: bytes.length,
          writeTo: (into, at) => into.set(bytes, at),
        });
        for (const [[way, sizes], increment] of history) {
          const bodies = sizes.map((size, index) => Buffer.alloc(size, expected.length + index));
          const prefixed = bodies.map((body) => message(body));
          expected.push(...prefixed);
          if (way === 'framed') call.writeFramed!(Buffer.concat(prefixed));
          else if (way === 'framed and encoded') call.writeFramed!(encoding(Buffer.concat(prefixed)));
          else if (way === 'encoded') for (const body of bodies) call.writeWith(encoding(body));
          else for (const body of bodies) call.write(body.subarray(0, 3), body.subarray(3));
          frames.push(...peer.send(windowUpdate(0, increment + 1), windowUpdate(1, increment + 1)));
        }
        frames.push(...peer.send(windowUpdate(0, 2 ** 30), windowUpdate(1, 2 ** 30)));
        const payloads = frames.filter(({ type }) => type === FrameType.Data).map(({ payload }) => payload);
        for (const whole of expected) {
          let received = payloads.shift()!;
          while (received.length < whole.length) received = Buffer.concat([received, payloads.shift()!]);
          expect(received.equals(whole)).toBe(true);
        }
        expect(payloads).toEqual([]);
      }),
    );
  });

  it('leaves a batch of short messages in its shared buffer while the socket accepts nothing', () => {
    const { peer, call } = opened();
    peer.send(windowUpdate(0, 2 ** 30), windowUpdate(1, 2 ** 30));
    const batch = Buffer.concat(Array.from({ length: 8000 }, () => message(Buffer.alloc(95))));
    peer.stuck = true;
    call.writeFramed!(batch);
    expect(peer.connection.output.bytes).toBeLessThan(batch.length / 10);
    peer.stuck = false;
    expect(peer.taken().filter(({ type }) => type === FrameType.Data)).toHaveLength(8000);
  });

  it('takes only their own size for short messages that wait', () => {
    const { call } = opened();
    call.write(Buffer.alloc(100_000));
    const sizes: number[] = [];
    call.writeWith({ byteLength: 100, writeTo: (into) => void sizes.push(into.buffer.byteLength) });
    expect(sizes).toEqual([100]);
  });

  it('keeps nothing of a message that encodes itself, and returns its block when all of it is sent', () => {
    const { peer, call } = opened();
    const source = Buffer.alloc(100_000, 'x');
    peer.taken();
    call.writeWith({ byteLength: source.length, writeTo: (into, at) => into.set(source, at) });
    source.fill('y');
    const first = peer.connection.output.take();
    expect(first.blocks.some(({ length }) => length >= source.length)).toBe(false);
    peer.connection.receive(Buffer.concat([windowUpdate(0, 100_000), windowUpdate(1, 100_000)]), 0);
    const second = peer.connection.output.take();
    expect(second.blocks.some(({ length }) => length >= source.length)).toBe(true);
    const sent = Buffer.concat([...first.chunks, ...second.chunks]);
    expect([sent.filter((byte) => byte === 0x78).length, sent.includes('yy')]).toEqual([source.length, false]);
  });
});

describe('end', () => {
  it.each<[code: number | undefined, details: string | undefined, status: string]>([
    [undefined, undefined, '0'],
    [0, 'not said with OK either', '0'],
    [11, 'no more', '11'],
  ])('%s %s', (code, details, status) => {
    const { peer, call } = opened();
    call.end(...((code === undefined ? [] : [code, details]) as [number?, string?]));
    call.end(3, 'too late');
    call.write(Buffer.from('too late'));
    const frames = [...peer.taken(), ...peer.wait(3000, 500)];
    // The client does not end its side, so the server resets the stream.
    expect(lines(frames)).toEqual(['Headers 1 end', 'RstStream 1 0']);
    expect(peer.fields(frames[0]!)['grpc-status']).toBe(status);
    expect(call.cancelled).toBe(false);
    expect(peer.connection.calls.size).toBe(0);
  });

  it('follows all written messages, whatever they wait for', () => {
    const { peer, call } = opened();
    call.write(Buffer.alloc(100_000));
    call.end(9, 'at last');
    expect(lines(peer.taken()).at(-1)).toBe('Data 1');
    const frames = peer.send(windowUpdate(0, 100_000), windowUpdate(1, 100_000));
    expect(frames.some(({ type }) => type === FrameType.Data)).toBe(true);
    expect(lines(frames).slice(-2)).toEqual(['Headers 1 end', 'RstStream 1 0']);
  });
});

it('a client whose responses wait may send less ahead, until they have flowed for a second', async () => {
  const WINDOW_BYTES = 1024 * 1024;
  const { peer, call } = opened({ connectionWindowBytes: WINDOW_BYTES });
  call.onMessage(
    () => {},
    () => {},
  );
  let window = WINDOW_BYTES;
  /** Sends two windows of data. @returns the most that it was allowed to send ahead during the second one */
  const upload = (): number => {
    const payload = message(new Uint8Array(16_000));
    let largest = 0;
    for (let sent = 0; sent < 2 * WINDOW_BYTES; sent += payload.length) {
      window -= payload.length;
      expect(window).toBeGreaterThanOrEqual(0);
      for (const { type, id, payload: increment } of peer.send(data(1, payload, 0))) {
        if (type === FrameType.WindowUpdate && id === 0) window += increment.readUInt32BE();
      }
      if (sent > WINDOW_BYTES) largest = Math.max(largest, window);
    }
    return largest;
  };
  expect(upload()).toBe(WINDOW_BYTES);
  call.write(new Uint8Array(100_000));
  expect(upload()).toBe(128 * 1024);
  peer.send(windowUpdate(0, 100_000), windowUpdate(1, 100_000));
  expect(upload()).toBe(128 * 1024);
  peer.wait(1000);
  expect(upload()).toBe(WINDOW_BYTES);
});
