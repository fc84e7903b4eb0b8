import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import type { EndpointUrl } from '@kontiki/daemon/flags';
import { concat, noopCounter } from '@kontiki/std';
import { expect, it } from 'vitest';
import { type Dialer, type OnRead, peerUrls, plainDialer, UrlPicker } from './dial.js';
import { StreamReader } from './stream-reader.js';
import { type TestContext, testContext } from './testing/context.js';
import { MessageDecoder, MessageEncoder } from './wire/message-stream.js';

/** A connection that the test controls. */
class FakeSocket extends EventEmitter {
  readonly url: EndpointUrl;
  readonly #onRead: OnRead;
  connecting = true;
  destroyed = false;
  sent = '';

  constructor(url: EndpointUrl, onRead: OnRead) {
    super();
    this.url = url;
    this.#onRead = onRead;
  }

  connect(): void {
    this.connecting = false;
    this.emit('connect');
  }

  setNoDelay(): void {}

  write(text: string): void {
    this.sent += text;
  }

  answer(status: number): void {
    this.receive(Buffer.from(`HTTP/1.1 ${status} Text\r\nX-Etcd-Cluster-ID: c1\r\n\r\n`));
  }

  receive(bytes: Uint8Array): void {
    this.#onRead(bytes.length, bytes);
  }

  destroy(): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.emit('close');
  }
}

function setUp(urls: readonly string[] = ['http://a:1', 'http://b:2'], limits = {}) {
  const base = testContext(limits);
  const sockets: FakeSocket[] = [];
  const dialer: Dialer = {
    ...plainDialer,
    connect(url, onRead) {
      const socket = new FakeSocket(url, onRead);
      sockets.push(socket);
      return socket as unknown as Socket;
    },
  };
  const context: TestContext = { ...base, dialer };
  const news: string[] = [];
  const reader = new StreamReader(
    {
      kind: 'message',
      peer: 2n,
      picker: new UrlPicker(peerUrls(urls)),
      traffic: {
        sentBytes: noopCounter,
        receivedBytes: noopCounter,
        sentFailures: noopCounter,
        receivedFailures: noopCounter,
      },
      createDecoder: () => new MessageDecoder(1000),
      onUp: () => news.push('up'),
      onDown: (reason, silent) => news.push(silent ? `silent: ${reason}` : reason),
    },
    context,
  );
  return { reader, sockets, news, context, clock: context.clock };
}

it('sockets the stream with the id of this member', () => {
  const { reader, sockets } = setUp();
  reader.wake();
  const [socket] = sockets as [FakeSocket];
  expect(socket.sent).toBe('');
  socket.connect();
  expect([socket.url.text, socket.sent.split('\r\n')]).toEqual([
    'http://a:1',
    [
      'GET /raft/stream/message/1 HTTP/1.1',
      'Host: a:1',
      'X-Server-From: 1',
      'X-Server-Version: 3.6.14',
      'X-Min-Cluster-Version: 3.0.0',
      'X-Etcd-Cluster-ID: c1',
      'X-PeerURLs: http://127.0.0.1:2380',
      'X-Kontiki-Proposal-Term: 1',
      'X-Kontiki-Raft-Features: direct-reads',
      'X-Raft-To: 2',
      'Connection: close',
      '',
      '',
    ],
  ]);
});

it('repeats the request at every URL with increasing delays, and immediately after a wake', async () => {
  const { reader, sockets, clock } = setUp();
  reader.wake();
  const askedMs: number[] = [];
  for (let i = 0; i < 8; i++) {
    askedMs.push(clock.monotonic());
    sockets.at(-1)!.emit('error', new Error('refused'));
    while (sockets.length === askedMs.length) await clock.advance(1);
  }
  const pausesMs = askedMs.slice(1).map((ms, i) => ms - askedMs[i]!);
  pausesMs.forEach((ms, i) => {
    const longest = Math.min(100 * 2 ** i, 1000);
    expect(ms).toBeGreaterThanOrEqual(longest / 2);
    expect(ms).toBeLessThanOrEqual(longest);
  });
  expect(sockets.map(({ url }) => url.text.at(-3))).toEqual(['a', 'b', 'a', 'b', 'a', 'b', 'a', 'b', 'a']);
  sockets.at(-1)!.emit('error', new Error('refused'));
  await clock.advance(100);
  expect(sockets.length).toBe(9);
  reader.wake();
  expect(sockets.length).toBe(10);
  // There is only one request at a time.
  reader.wake();
  expect(sockets.length).toBe(10);
  reader.stop();
  expect([sockets.at(-1)!.destroyed, clock.pending]).toEqual([true, 0]);
});

it('limits the rate of sockets if the streams of a peer fail immediately', async () => {
  const { reader, sockets, clock } = setUp();
  reader.wake();
  for (let ms = 0; ms < 1000; ms++) {
    const socket = sockets.at(-1)!;
    if (!socket.destroyed) {
      socket.connect();
      socket.answer(200);
      socket.emit('end');
    }
    // The peer reacts by requesting its own stream.
    reader.wake();
    await clock.advance(1);
  }
  expect(sockets.length).toBeLessThanOrEqual(11);
  expect(sockets.length).toBeGreaterThan(5);
  reader.stop();
  expect(clock.pending).toBe(0);
});

it('has a timeout for the connection and for the response', async () => {
  const { reader, sockets, news, clock } = setUp(['http://a:1'], { dialMs: 2000, readMs: 5000 });
  reader.wake();
  await clock.advance(2000);
  expect([sockets[0]!.destroyed, news]).toEqual([true, ['the connection timed out']]);
  await clock.advance(100);
  sockets[1]!.connect();
  await clock.advance(4999);
  expect(sockets[1]!.destroyed).toBe(false);
  await clock.advance(1);
  expect([sockets[1]!.destroyed, news[1]]).toEqual([true, 'silent: read timeout']);
  reader.stop();
});

it('reads until the timeout', async () => {
  const { reader, sockets, news, clock, context } = setUp(['http://a:1'], { readMs: 5000 });
  reader.wake();
  const [socket] = sockets as [FakeSocket];
  socket.connect();
  socket.answer(200);
  const encoder = new MessageEncoder();
  for (let i = 0; i < 4; i++) {
    await clock.advance(4000);
    socket.receive(encoder.linkHeartbeat());
  }
  socket.receive(concat(encoder.encode({ type: 'timeoutNow', from: 2n, to: 1n, term: 3 })));
  expect([news, context.received.length]).toEqual([['up'], 1]);
  await clock.advance(5000);
  expect([news, socket.destroyed]).toEqual([['up', 'silent: read timeout'], true]);
  // Late bytes of a closed stream are ignored.
  socket.receive(concat(encoder.encode({ type: 'timeoutNow', from: 2n, to: 1n, term: 3 })));
  expect(context.received.length).toBe(1);
  reader.stop();
});

it.each([
  [404, 'error sender not found', 'status 404, error sender not found'],
  [412, 'cluster ID mismatch\n', 'cluster ID mismatch: the peer is in cluster c1'],
  [410, 'removed member\n', 'this member was removed'],
])('treats %i as an error and tries again', async (status, body, reason) => {
  const { reader, sockets, news, clock } = setUp();
  reader.wake();
  const [socket] = sockets as [FakeSocket];
  socket.connect();
  socket.answer(status);
  socket.receive(Buffer.from(body));
  socket.emit('end');
  expect(news).toEqual([reason]);
  await clock.advance(100);
  expect(sockets.length).toBe(2);
  reader.stop();
  expect(clock.pending).toBe(0);
});

it('waits for a URL if there is none', async () => {
  const { reader, sockets, clock } = setUp([]);
  reader.wake();
  await clock.advance(5000);
  expect(sockets).toEqual([]);
  reader.stop();
  expect(clock.pending).toBe(0);
});
