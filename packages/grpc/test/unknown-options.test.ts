import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { GrpcChannel } from '../src/driver/channel.js';
import { GrpcServer } from '../src/index.js';

const clock = new ManualClock();
const channel = (more: object): unknown => new GrpcChannel({ address: '127.0.0.1:1', clock, ...more });
const unknownPath = (): never => expect.unreachable();
const server = (more: object): unknown => new GrpcServer({ methods: new Map(), unknownPath, clock, ...more });

it.each<readonly [string, () => unknown]>([
  ['tls', () => channel({ TLS: {} })],
  ['timeMs', () => channel({ keepalive: { timeMS: 1 } })],
  ['limits', () => server({ limit: {} })],
  ['maxReceiveBytes', () => server({ limits: { maxRecieveBytes: 1 } })],
])('refuses a misspelling of %s', (meant, create) => {
  expect(create).toThrow(
    expect.objectContaining({ code: 'GRPC_BAD_OPTION', message: expect.stringContaining(`"${meant}"?`) }),
  );
});

it.each([
  [{ timeout: 5 }, '"timeoutMs"?'],
  [{ headers: {} }, 'no option "headers"'],
  [5_000, 'must be an object'],
  [AbortSignal.abort(), '{ signal }'],
])('a call with the options %o fails before it connects', async (options, text) => {
  await using calls = new GrpcChannel({ address: 'unix:/nonexistent/grpc.sock', clock });
  await expect(calls.unary('/a.B/C', new Uint8Array(), options as never)).rejects.toThrow(text);
  await expect(calls.stream('/a.B/C', options as never).receive()).rejects.toThrow(text);
});
