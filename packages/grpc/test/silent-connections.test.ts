/** Where the runtime cannot space TCP keep-alive probes, the client of a silent connection sends frames in their place. */
import { once } from 'node:events';
import { connect, Socket } from 'node:net';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it, onTestFinished } from 'vitest';
import { GrpcChannel } from '../src/client.js';
import { Flag, FrameType, PREFACE } from '../src/frames/frame.js';
import type { GrpcLimits } from '../src/limits/limits.js';
import type { StreamCall } from '../src/method.js';
import { cut, frame, headers, describe as lines, request, settings } from './raw.js';
import { serve, stream, unary } from './support.js';

const MINUTE_MS = 60_000;

/** Makes `setKeepAlive` look like that of Bun and Deno. @returns the idle times that it is called with */
function withoutSpacedProbes(): number[] {
  const { setKeepAlive } = Socket.prototype;
  const idleTimesMs: number[] = [];
  const fake = function (this: Socket, _enable?: unknown, idleMs?: number): Socket {
    if (idleMs !== undefined) idleTimesMs.push(idleMs);
    return this;
  };
  Socket.prototype.setKeepAlive = Object.defineProperty(fake, 'length', { value: 2 });
  onTestFinished(() => {
    Socket.prototype.setKeepAlive = setKeepAlive;
  });
  return idleTimesMs;
}

/** A client that answers no pings. @returns a function that lets time pass, and returns the frames meanwhile */
async function connectSilently(
  hasCall: boolean,
  limits: Partial<GrpcLimits> = {},
): Promise<(ms: number) => Promise<string[]>> {
  const clock = new ManualClock();
  const serving = await serve({ '/t.T/Watch': stream(() => {}) }, { clock, limits });
  const socket = connect(serving.port, '127.0.0.1').on('error', () => {});
  onTestFinished(async () => {
    socket.destroy();
    await serving.close();
  });
  const chunks: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => chunks.push(chunk));
  const call = hasCall ? [headers(1, request('/t.T/Watch'))] : [];
  socket.write(Buffer.concat([PREFACE, settings(), frame(FrameType.Settings, Flag.Ack, 0), ...call]));
  await once(socket, 'data');
  await expect.poll(() => serving.sockets[0]!.bytesRead, { interval: 2 }).toBe(socket.bytesWritten);
  const wait = async (ms: number): Promise<string[]> => {
    await clock.advance(ms);
    await new Promise(setImmediate);
    await expect.poll(() => socket.bytesRead, { interval: 2 }).toBe(serving.sockets[0]!.bytesWritten);
    return lines(cut(Buffer.concat(chunks.splice(0))));
  };
  await wait(0);
  return wait;
}

it('a server sends nothing to a silent client', async () => {
  const wait = await connectSilently(true);
  expect(await wait(10 * MINUTE_MS)).toEqual([]);
});

it.each<[limits: Partial<GrpcLimits>, hasCall: boolean]>([
  [{ idleMs: 5 * MINUTE_MS }, false],
  [{ keepaliveIntervalMs: 5 * MINUTE_MS }, true],
])('a server closes the connection after %o', async (limits, hasCall) => {
  const wait = await connectSilently(hasCall, limits);
  expect(await wait(4 * MINUTE_MS)).not.toContain('GoAway 0');
  expect(await wait(2 * MINUTE_MS)).toContain('GoAway 0');
});

it('a client sends a frame before each probe is due, which no limit on pings counts', async () => {
  const idleTimesMs = withoutSpacedProbes();
  const calls: StreamCall[] = [];
  const serving = await serve(
    { '/t.T/Watch': stream((call) => void calls.push(call)), '/t.T/Get': unary((call) => call.respond()) },
    { clock: new ManualClock(), limits: { minPingIntervalMs: 60 * MINUTE_MS } },
  );
  const clock = new ManualClock();
  const keepalive = { timeMs: Number.POSITIVE_INFINITY };
  const channel = new GrpcChannel({ address: `127.0.0.1:${serving.port}`, clock, keepalive });
  onTestFinished(async () => {
    await channel.close();
    await serving.close();
  });
  const watch = channel.stream('/t.T/Watch');
  await channel.unary('/t.T/Get', Buffer.from('x'));
  const socket = serving.sockets[0]!;
  const isSent = async (): Promise<boolean> => {
    const { bytesRead } = socket;
    await clock.advance(idleTimesMs[0]! - 1);
    await expect.poll(() => socket.bytesRead, { interval: 2 }).toBeGreaterThan(bytesRead);
    return !calls[0]!.cancelled;
  };
  for (let i = 0; i < 6; i++) expect(await isSent()).toBe(true);
  calls[0]!.write(Buffer.from('event'));
  expect(await watch.receive()).toHaveLength(1);
});
