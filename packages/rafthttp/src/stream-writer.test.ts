import type { Message } from '@kontiki/raft';
import { concat, noopCounter } from '@kontiki/std';
import { expect, it } from 'vitest';
import { StreamWriter } from './stream-writer.js';
import { FakeResponse, type TestContext, testContext } from './testing/context.js';
import { MessageDecoder, MessageEncoder } from './wire/message-stream.js';

const heartbeat = (commit: number): Message => ({
  type: 'heartbeat',
  from: 1n,
  to: 2n,
  term: 1,
  commit,
  context: new Uint8Array(0),
});
const large = (bytes: number): Message => ({
  type: 'propose',
  from: 1n,
  to: 2n,
  term: 0,
  entries: [{ kind: 'normal', data: new Uint8Array(bytes) }],
});

function writer(context: TestContext): { writer: StreamWriter<Message>; downs: string[] } {
  const downs: string[] = [];
  const traffic = {
    sentBytes: noopCounter,
    receivedBytes: noopCounter,
    sentFailures: noopCounter,
    receivedFailures: noopCounter,
  };
  const created = new StreamWriter<Message>(
    {
      kind: 'message',
      peer: 2n,
      traffic,
      createEncoder: () => new MessageEncoder(),
      onUp: () => {},
      onDown: (reason) => downs.push(reason),
    },
    context,
  );
  return { writer: created, downs };
}

function read(response: FakeResponse): (Message | undefined)[] {
  const found: (Message | undefined)[] = [];
  new MessageDecoder(2 ** 30).push(concat(response.written), (message) => found.push(message));
  return found;
}

it('writes the messages before a flush together', () => {
  const { writer: one } = writer(testContext());
  const response = new FakeResponse();
  one.attach(response);
  for (let i = 0; i < 100; i++) expect(one.send(heartbeat(i))).toBe(true);
  expect(response.written).toEqual([]);
  one.flush();
  expect(response.written.length).toBe(1);
  expect(read(response)).toEqual(Array.from({ length: 100 }, (_, i) => heartbeat(i)));
});

it('writes a large message in chunks, as the socket accepts them', () => {
  const { writer: one } = writer(testContext());
  const response = new FakeResponse();
  one.attach(response);
  response.full = true;
  one.send(large(200_000));
  one.send(heartbeat(1));
  one.flush();
  for (let pieces = 1; pieces <= 4; pieces++) {
    expect(response.written.length).toBe(pieces);
    response.emit('drain');
  }
  expect(Math.max(...response.written.map(({ length }) => length))).toBe(64 * 1024);
  expect(read(response).map((message) => message?.type)).toEqual(['propose', 'heartbeat']);
});

it('rejects messages above the limits for number and size', () => {
  const { writer: one } = writer(testContext({ streamMessages: 5, streamBytes: 10_000 }));
  expect(one.send(heartbeat(0))).toBe(false);
  const response = new FakeResponse();
  response.full = true;
  one.attach(response);
  // The first one is written, and the socket is full.
  one.send(heartbeat(0));
  one.flush();
  expect(Array.from({ length: 7 }, (_, i) => one.send(heartbeat(i)))).toEqual([
    ...[true, true, true, true, true],
    ...[false, false],
  ]);
  response.full = false;
  response.emit('drain');
  expect([one.send(large(9_000)), one.send(large(9_000)), one.send(heartbeat(1))]).toEqual([true, false, true]);
  one.flush();
  // A message above the limit is accepted if it is the only one.
  expect([one.send(large(90_000)), one.send(heartbeat(1))]).toEqual([true, false]);
});

it('sends heartbeats only while there are no messages', async () => {
  const context = testContext({ readMs: 3000 });
  const { writer: one } = writer(context);
  const response = new FakeResponse();
  one.attach(response);
  await context.clock.advance(1000);
  expect(response.written).toEqual([new MessageEncoder().linkHeartbeat()]);
  for (let i = 0; i < 4; i++) {
    one.send(heartbeat(i));
    one.flush();
    await context.clock.advance(1000);
  }
  expect(response.written.length).toBe(5);
  await context.clock.advance(2000);
  expect(response.written.length).toBe(7);
});

it('closes a connection that accepts no bytes, but not a slow one', async () => {
  const context = testContext({ writeMs: 1000 });
  const { writer: one, downs } = writer(context);
  const response = new FakeResponse();
  response.full = true;
  one.attach(response);
  one.send(large(1_000_000));
  one.flush();
  for (let i = 0; i < 10; i++) {
    await context.clock.advance(900);
    response.emit('drain');
  }
  expect(downs).toEqual([]);
  await context.clock.advance(1000);
  expect(downs).toEqual(['write timeout']);
  expect([response.destroyed, one.isUp, context.unreachable]).toEqual([true, false, [2n]]);
  expect(context.clock.pending).toBe(0);
});

it('drops the messages of a closed connection', () => {
  const context = testContext();
  const { writer: one, downs } = writer(context);
  const older = new FakeResponse();
  older.full = true;
  one.attach(older);
  one.send(heartbeat(1));
  one.flush();
  one.send(heartbeat(2));
  const newer = new FakeResponse();
  one.attach(newer);
  one.flush();
  one.send(heartbeat(3));
  one.flush();
  expect([read(older), read(newer), older.destroyed]).toEqual([[heartbeat(1)], [heartbeat(3)], true]);
  expect([downs, context.unreachable]).toEqual([['replaced by a newer connection'], [2n]]);
  // Events of the previous connection are ignored.
  older.emit('drain');
  older.emit('close');
  expect(one.isUp).toBe(true);
  one.detach('stopped');
  expect(context.clock.pending).toBe(0);
});

it('delivers waiting messages before it stops', async () => {
  const context = testContext();
  const { writer: one } = writer(context);
  const response = new FakeResponse();
  one.attach(response);
  one.send(heartbeat(1));
  one.stop();
  expect([read(response), response.destroyed, one.isUp]).toEqual([[heartbeat(1)], false, false]);
  await new Promise(setImmediate);
  expect(response.destroyed).toBe(true);
  expect([context.clock.pending, context.unreachable]).toEqual([0, []]);
});
