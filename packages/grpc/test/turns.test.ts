import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { Clock } from '@kontiki/std';
import { beforeEach, expect, it } from 'vitest';
import { Flag, FrameType, PREFACE } from '../src/frames/frame.js';
import { GrpcServer } from '../src/index.js';
import { call, frame, settings } from './raw.js';
import { unary } from './support.js';

const HELLO = Buffer.concat([PREFACE, settings(), frame(FrameType.Settings, Flag.Ack, 0)]);
/** The work of each call. */
const CALL_MS = 1;

let nowMs: number;
let answered: string[];
let iterations: (() => void)[];
let server: GrpcServer;

beforeEach(() => {
  nowMs = 0;
  answered = [];
  iterations = [];
  const timer = { cancel: () => undefined };
  const clock = {
    now: () => nowMs,
    monotonic: () => nowMs,
    after: () => timer,
    every: () => timer,
  } as unknown as Clock;
  const named = (name: string) =>
    unary((each) => {
      nowMs += CALL_MS;
      answered.push(name);
      each.respond();
    });
  server = new GrpcServer({
    clock,
    unknownPath: () => ({ code: 12, details: '' }),
    methods: new Map(['noisy', 'quiet', 'late'].map((name) => [`/${name}`, named(name)])),
    limits: { maxIterationMs: CALL_MS },
    nextIteration: (callback) => void iterations.push(callback),
  });
});

class Client {
  readonly #socket = Object.assign(new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() }), {
    setNoDelay() {},
    remoteAddress: '127.0.0.1',
    remotePort: 1,
  });
  #calls = 0;

  constructor() {
    server.accept(this.#socket as unknown as Socket);
    this.#socket.emit('data', HELLO);
  }

  call(name: string): void {
    this.#socket.emit('data', call(2 * this.#calls++ + 1, `/${name}`));
  }
}

it('a client that was idle need not wait until those that send much had their turns', () => {
  const quiet = new Client();
  const noisy = Array.from({ length: 20 }, () => new Client());
  for (const each of noisy) each.call('noisy');
  nowMs += 30;
  for (const each of noisy) each.call('noisy');
  nowMs += 30;
  answered = [];
  for (const each of noisy) each.call('noisy');
  quiet.call('quiet');
  expect(answered).toEqual(['quiet']);
  // Now it is as busy as the others.
  quiet.call('late');
  expect(answered).toEqual(['quiet']);
  while (iterations.length > 0) for (const callback of iterations.splice(0)) callback();
  expect(answered).toContain('late');
});

it('many idle clients at once take turns as well', () => {
  const clients = Array.from({ length: 100 }, () => new Client());
  nowMs += 1000;
  for (const each of clients) each.call('quiet');
  expect(answered.length).toBeGreaterThan(1);
  expect(answered.length).toBeLessThan(20);
  while (iterations.length > 0) for (const callback of iterations.splice(0)) callback();
  expect(answered).toHaveLength(100);
});
