import { once } from 'node:events';
import { connect } from 'node:http2';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { Flag, FrameType, PREFACE } from '../src/frames/frame.js';
import type { GrpcLimits, UnaryCall } from '../src/index.js';
import { call, data, describe, frame, headers, message, Peer, request, settings } from './raw.js';
import { serve, unary } from './support.js';

const PATH = '/t.T/Hold';
const WINDOW = 16_384;
/** With its prefix. */
const LONG = message(new Uint8Array(99_995));

function setUp(limits: Partial<GrpcLimits> = {}, withSettings = true) {
  const calls: UnaryCall[] = [];
  const all = { streamWindowBytes: WINDOW, maxLongRequestBytesOfAll: 250_000, ...limits };
  const peer = new Peer({ [PATH]: unary((each) => void calls.push(each)) }, all, withSettings);
  /** Sends a part of the long message. */
  const send = (id: number, from: number, to: number): string[] => {
    const frames = from === 0 ? [headers(id, request(PATH))] : [];
    for (let at = from; at < to; at += WINDOW) {
      const end = Math.min(to, at + WINDOW);
      frames.push(data(id, LONG.subarray(at, end), end === LONG.length ? Flag.EndStream : 0));
    }
    return describe(peer.send(...frames));
  };
  return { peer, calls, send, begin: (id: number) => send(id, 0, WINDOW) };
}
const admitted = (id: number): string => `WindowUpdate ${id} ${LONG.length - WINDOW}`;

it('a long request gets its window when an earlier one has its response, and short ones do not wait', () => {
  const { peer, calls, send, begin } = setUp();
  expect([1, 3, 5, 7].flatMap(begin)).toEqual([admitted(1), admitted(3)]);
  peer.send(call(9, PATH));
  send(1, WINDOW, LONG.length);
  expect(calls.map((each) => each.message.length)).toEqual([1, 99_995]);
  expect(peer.taken()).toEqual([]);
  calls[1]!.respond();
  expect(describe(peer.taken()).filter((line) => line.startsWith('Window'))).toEqual([admitted(5)]);
  expect(describe(peer.send(frame(FrameType.RstStream, 0, 3, [0, 0, 0, 8])))).toEqual([admitted(7)]);
});

it('a handler that releases its request lets the next one in, and responds later', () => {
  const { peer, calls, send, begin } = setUp({ maxLongRequestBytesOfAll: 1, maxReceivedBytesOfAll: 1_000_000 });
  expect([1, 3].flatMap(begin)).toEqual([admitted(1)]);
  send(1, WINDOW, LONG.length);
  expect(peer.shared.received.isAbove(0.05)).toBe(true);
  calls[0]!.releaseRequest!();
  expect(peer.shared.received.isAbove(0.05)).toBe(false);
  expect([calls[0]!.message.length, ...describe(peer.taken())]).toEqual([0, admitted(3)]);
  calls[0]!.respond();
  expect(describe(peer.taken())).toContainEqual(expect.stringMatching(/^Data 1/));
});

it('a client that stalls, and a handler that waits for long, keep nobody waiting', () => {
  const { peer, calls, send, begin } = setUp({ maxLongRequestBytesOfAll: 1, messageMs: 5000 });
  expect([1, 3, 5].flatMap(begin)).toEqual([admitted(1)]);
  expect(describe(peer.wait(1250, 250))).toEqual([admitted(3)]);
  send(1, WINDOW, LONG.length);
  send(3, WINDOW, LONG.length);
  expect(calls).toHaveLength(2);
  // The time for a message does not run while it waits.
  expect(describe(peer.wait(10_000, 250))).toEqual([]);
  expect(describe(peer.wait(250))).toEqual([admitted(5)]);
});

it('more long requests than can wait get the status of overload, and their connection stays open', () => {
  const { peer, begin } = setUp({ maxReceivedBytesOfAll: 8 * WINDOW });
  const frames = Array.from({ length: 20 }, (_, i) => begin(2 * i + 1)).flat();
  expect(frames.filter((line) => line.startsWith('Headers'))).toHaveLength(14);
  expect(peer.shared.received.exhausted).toBe(false);
  expect(peer.events).toEqual(['opened']);
});

it('a client may use the default window until it knows the smaller one', () => {
  const { peer, calls, send } = setUp({}, false);
  peer.send(Buffer.from(PREFACE), settings());
  expect([1, 3, 5].flatMap((id) => send(id, 0, 65_535)).filter((line) => line.startsWith('Rst'))).toEqual([]);
  peer.send(frame(FrameType.Settings, Flag.Ack, 0));
  send(1, 65_535, LONG.length);
  expect(calls).toHaveLength(1);
});

it('a burst of several times the memory for requests is served whole', async () => {
  const handling = { now: 0, most: 0 };
  const handle = (each: UnaryCall): void => {
    handling.most = Math.max(handling.most, ++handling.now);
    setImmediate(() => {
      handling.now--;
      each.respond();
    });
  };
  const limits = { streamWindowBytes: WINDOW, maxLongRequestBytesOfAll: 250_000, maxReceivedBytesOfAll: 2_000_000 };
  const serving = await serve({ [PATH]: unary(handle) }, { limits, clock: new ManualClock() });
  const sessions = [1, 2, 3].map(() => connect(`http://127.0.0.1:${serving.port}`));
  await Promise.all(sessions.map((session) => once(session, 'remoteSettings')));
  const statuses = Array.from({ length: 60 }, async (_, i) => {
    const stream = sessions[i % 3]!.request({ ':method': 'POST', ':path': PATH, 'content-type': 'application/grpc' });
    stream.resume().end(LONG);
    return (await once(stream, 'trailers'))[0]['grpc-status'];
  });
  expect(await Promise.all(statuses)).toEqual(Array(60).fill('0'));
  expect(handling.most).toBeLessThanOrEqual(2);
  for (const session of sessions) session.destroy();
  await serving.close();
});
