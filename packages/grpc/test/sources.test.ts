import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ErrorCode, FrameType } from '../src/frames/frame.js';
import { type MessageSource, StatusCode, type StreamCall, type UnaryCall } from '../src/index.js';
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
import { stream, unary } from './support.js';

const [UNARY, STREAM] = [1, 3];
const LONG = Buffer.from(Uint8Array.from({ length: 700_000 }, (_, i) => i % 251));

/** Yields at most `maxBytes` at a time, and counts them. */
function sourceOf(bytes: Uint8Array, maxBytes = bytes.length): MessageSource & { readBytes: number } {
  return {
    byteLength: bytes.length,
    readBytes: 0,
    async read(into) {
      const part = bytes.subarray(this.readBytes, this.readBytes + Math.min(into.length, maxBytes));
      into.set(part);
      this.readBytes += part.length;
      return part.length;
    },
  };
}

function opened(fields: Parameters<typeof request>[1] = []) {
  let call!: UnaryCall;
  let watch!: StreamCall;
  const peer = new Peer({
    '/t.T/Get': unary((each) => void (call = each)),
    '/t.T/Watch': stream((each) => void (watch = each)),
  });
  peer.send(
    headers(UNARY, request('/t.T/Get', fields)),
    data(UNARY, message('x')),
    headers(STREAM, request('/t.T/Watch')),
  );
  const frames: Frame[] = [];
  /** Sends frames of the client, and collects those of the server until it has no more. */
  const exchange = async (...sent: Buffer[]): Promise<void> => {
    frames.push(...peer.send(...sent));
    for (let count = -1; count !== frames.length; frames.push(...peer.taken())) {
      count = frames.length;
      await new Promise(setImmediate);
    }
  };
  const payload = (id: number): Buffer =>
    Buffer.concat(frames.filter((each) => each.id === id && each.type === FrameType.Data).map((each) => each.payload));
  const statuses = (): Record<number, string | undefined> =>
    Object.fromEntries(
      frames
        .filter(({ type }) => type === FrameType.Headers)
        .map((each) => [each.id, peer.fields(each)['grpc-status']]),
    );
  return { peer, call, watch, frames, exchange, payload, statuses };
}

describe('a message from a source', () => {
  it('arrives whole under any windows, and is read only a little ahead of them', () =>
    fc.assert(
      fc.property(
        fc.oneof(fc.nat(20), fc.integer({ min: 60_000, max: LONG.length })),
        fc.integer({ min: 3000, max: 300_000 }),
        fc.array(fc.tuple(fc.constantFrom(0, UNARY, STREAM), fc.integer({ min: 1, max: 200_000 }))),
        async (length, maxBytes, updates) => {
          const { peer, call, watch, exchange, payload, statuses } = opened();
          const bytes = LONG.subarray(0, length);
          const [first, second] = [sourceOf(bytes, maxBytes), sourceOf(bytes, maxBytes)];
          watch.write(Buffer.from('before'));
          const sent = Promise.all([call.respondFrom(first), watch.writeFrom(second)]);
          for (const [id, increment] of updates) {
            await exchange(windowUpdate(id, increment));
            expect(first.readBytes - payload(UNARY).length).toBeLessThanOrEqual(256 * 1024);
            expect(second.readBytes - payload(STREAM).length).toBeLessThanOrEqual(256 * 1024);
          }
          await exchange(...[0, UNARY, STREAM].map((id) => windowUpdate(id, 4_000_000)));
          expect(await sent).toEqual([true, true]);
          watch.write(Buffer.from('after'));
          watch.end();
          await exchange();
          expect(payload(UNARY).equals(message(bytes))).toBe(true);
          expect(payload(STREAM).equals(Buffer.concat([message('before'), message(bytes), message('after')]))).toBe(
            true,
          );
          expect(statuses()).toEqual({ [UNARY]: '0', [STREAM]: '0' });
          expect(peer.shared.queued.used).toBe(0);
        },
      ),
      { numRuns: 40 },
    ));

  it('holds one small block for a client that has stopped reading, and nothing after a reset', async () => {
    const { peer, call, exchange } = opened();
    const sent = call.respondFrom(sourceOf(LONG));
    await exchange();
    expect(peer.shared.queued.used).toBe(15 * 1024);
    await exchange(frame(FrameType.RstStream, 0, UNARY, uint32(ErrorCode.Cancel)));
    expect(await sent).toBe(false);
    expect(peer.shared.queued.used).toBe(0);
  });

  it('is read in small blocks while other connections wait for many', async () => {
    const lengths = [0, 2 ** 30].map((readingBytes) => {
      const { peer, call } = opened();
      peer.shared.reading.reserve(readingBytes);
      void call.respondFrom({ byteLength: LONG.length, read: () => new Promise(() => {}) });
      return peer.shared.reading.used - readingBytes;
    });
    expect(lengths).toEqual([65_535 - 5, 15 * 1024 - 5]);
  });

  it('is reset at the deadline', async () => {
    const { peer, call, exchange } = opened([['grpc-timeout', '300m']]);
    void call.respondFrom({ byteLength: 10, read: () => new Promise(() => {}) });
    await exchange();
    expect(lines(peer.wait(600, 100))).toEqual([`RstStream ${UNARY} ${ErrorCode.Cancel}`]);
  });

  it('leaves the status to the handler if the source fails', async () => {
    const { call, exchange, statuses } = opened();
    await expect(call.respondFrom({ byteLength: 10, read: () => Promise.reject(new Error('disk')) })).rejects.toThrow(
      'disk',
    );
    call.fail(StatusCode.Unknown, 'disk');
    await exchange();
    expect(statuses()).toEqual({ [UNARY]: '2' });
  });

  it('allows no other write, and no status OK, before its end', async () => {
    const { watch, exchange, statuses } = opened();
    const sent = watch.writeFrom(sourceOf(LONG));
    await exchange();
    expect(() => watch.write(Buffer.from('x'))).toThrow(expect.objectContaining({ code: 'GRPC_MISUSED' }));
    watch.end();
    expect(await sent).toBe(false);
    await exchange(windowUpdate(0, 4_000_000), windowUpdate(STREAM, 4_000_000));
    expect(statuses()).toEqual({ [STREAM]: String(StatusCode.Internal) });
  });

  it('ends the connection if a unary call becomes unavailable within it', async () => {
    const { peer, call, exchange } = opened();
    const sent = call.respondFrom(sourceOf(LONG));
    await exchange();
    call.fail(StatusCode.Unavailable, 'too slow');
    expect(await sent).toBe(false);
    expect(peer.connection.endedReason).toBe('too slow');
    expect(peer.shared.queued.used).toBe(0);
  });

  it('is refused from 4 GiB on', async () => {
    const { call } = opened();
    await expect(call.respondFrom({ ...sourceOf(LONG), byteLength: 2 ** 32 })).rejects.toMatchObject({
      code: 'GRPC_MISUSED',
    });
  });
});
