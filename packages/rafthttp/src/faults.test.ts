import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import type { Clock, Timer } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import { freePorts, until } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { connected, introduce, LoopbackMember } from './testing/loopback.js';
import { Wire } from './testing/wire.js';
import { append, commits, heartbeat, propose, WiredMembers } from './testing/wired-members.js';

const members = new WiredMembers();
afterEach(() => members.stop());

it('keeps the order of a stream', async () => {
  const { one, two } = await members.startPair();
  for (let turn = 0; turn < 50; turn++) {
    one.transport.send(Array.from({ length: 20 }, (_, i) => heartbeat(turn * 20 + i)));
    one.transport.send([append(turn, 3000)]);
    if (turn % 7 === 0) await new Promise(setImmediate);
  }
  await until(() => two.received.length === 1050);
  expect(commits(two)).toEqual(Array.from({ length: 1000 }, (_, i) => i));
  const indexes = two.received.flatMap((message) => (message.type === 'append' ? [message.prevIndex] : []));
  expect(indexes).toEqual(Array.from({ length: 50 }, (_, i) => i));
});

it('reconnects after every failure, and sends no proposal twice', async () => {
  const { one, two, toOne, toTwo } = await members.startPair({ limits: { retryMs: 5, retryMaxMs: 10 } });
  let sent = 0;
  for (let round = 0; round < 12; round++) {
    for (let i = 0; i < 40; i++) {
      one.transport.send([propose(sent++)]);
      if (i === 20) (round % 2 === 0 ? toOne : toTwo).cut();
      if (i % 9 === 0) await new Promise(setImmediate);
    }
    await new Promise((resolve) => setTimeout(resolve, round % 3 === 0 ? 20 : 1));
  }
  await connected([one, two]);
  one.transport.send([heartbeat(7)]);
  await until(() => commits(two).includes(7));
  const ids = two.received.flatMap((message) =>
    message.type === 'propose' ? message.entries.map(({ data }) => data[0]! * 256 + data[1]!) : [],
  );
  expect(ids.length).toBeGreaterThan(0);
  expect(ids.length).toBe(new Set(ids).size);
});

it('detects a peer that is silent, and reconnects when it returns', async () => {
  const { one, two, toOne, toTwo } = await members.startPair({
    limits: { dialMs: 200, readMs: 120, retryMs: 5, retryMaxMs: 10 },
  });
  toOne.frozen = true;
  toTwo.frozen = true;
  await until(() => one.transport.activeSince(2n) === undefined && two.transport.activeSince(1n) === undefined);
  // Messages sent now are lost, which is reported once the outgoing stream has ended too.
  await until(() => {
    one.transport.send([heartbeat(1)]);
    return one.unreachable.length > 0;
  });
  toOne.frozen = false;
  toTwo.frozen = false;
  // Bytes that are still in transit are lost.
  toOne.cut();
  toTwo.cut();
  await connected([one, two]);
  // With so short a read timeout a stream may end again, and lose a message.
  await until(() => {
    one.transport.send([heartbeat(2)]);
    return commits(two).includes(2);
  });
});

it('reports once that the process of a peer has ended, but not a failure of the network', async () => {
  const one = await members.start(1n);
  const [port] = await freePorts(1);
  const two = await LoopbackMember.start(2n, {}, port);
  one.transport.addPeer(2n, [two.url]);
  two.transport.addPeer(1n, [one.url]);
  await connected([one, two]);
  two.cut();
  one.cut();
  await until(() => one.transport.activeSince(2n) === undefined);
  await connected([one, two]);
  expect(one.gone).toEqual([]);
  await two.stop();
  await until(() => one.gone.length > 0);
  // Further attempts fail as they do behind a proxy, where they can be counted.
  let attempts = 0;
  const proxy = createServer(({ url, socket }) => {
    if (url!.includes('/stream/message/')) attempts++;
    socket.destroy();
  }).listen(port, '127.0.0.1');
  await until(() => attempts >= 3);
  proxy.closeAllConnections();
  await once(proxy.close(), 'close');
  const again = await LoopbackMember.start(2n, {}, port);
  members.add(again);
  again.transport.addPeer(1n, [one.url]);
  await connected([one, again]);
  expect(one.gone).toEqual([2n]);
});

it('keeps an idle stream alive', async () => {
  const clock = new ManualClock();
  const wiring = members.startPair({ clock, limits: { readMs: 6000, retryMs: 1, retryMaxMs: 1 } });
  let stands = false;
  const settled = (): void => void (stands = true);
  wiring.then(settled, settled);
  for (; !stands; await clock.advance(1)) await new Promise((resolve) => setTimeout(resolve, 1));
  const { one, two } = await wiring;
  const sentBytes = (member: LoopbackMember): number =>
    [...member.sockets].reduce((sum, { bytesWritten }) => sum + bytesWritten, 0);
  const since = [one.transport.activeSince(2n), two.transport.activeSince(1n)];
  for (let third = 0; third < 12; third++) {
    const before = [sentBytes(one), sentBytes(two)] as const;
    await clock.advance(2000);
    await until(() => sentBytes(one) > before[0] && sentBytes(two) > before[1], 'a sign of life');
  }
  expect([one.transport.activeSince(2n), two.transport.activeSince(1n)]).toEqual(since);
  expect([one.received, two.received]).toEqual([[], []]);
});

describe('a peer that does not read', () => {
  const GOOD = {
    'X-Server-From': '2',
    'X-Server-Version': '3.5.30',
    'X-Min-Cluster-Version': '3.0.0',
    'X-Etcd-Cluster-ID': 'c1',
    'X-Raft-To': '1',
  };

  /** Requests a stream as member 2 and never reads it. */
  async function deaf(member: LoopbackMember, kind: 'message' | 'msgapp'): Promise<() => Promise<void>> {
    const { port } = new URL(member.url);
    const socket = connect(Number(port), '127.0.0.1');
    await once(socket, 'connect');
    socket.pause();
    const lines = Object.entries({ Host: 'x', ...GOOD }).map(([name, value]) => `${name}: ${value}\r\n`);
    socket.write(`GET /raft/stream/${kind}/2 HTTP/1.1\r\n${lines.join('')}\r\n`);
    const gone = new Promise<void>((resolve) => {
      socket.once('close', () => resolve());
      socket.on('error', () => {});
    });
    members.add({
      stop: async () => {
        socket.destroy();
      },
    });
    return () => {
      socket.resume();
      return gone;
    };
  }

  it('has a bounded queue, is reported, and is disconnected after the timeout', async () => {
    const one = await members.start(1n, { limits: { writeMs: 200, streamMessages: 50, streamBytes: 2 ** 20 } });
    one.transport.addPeer(2n, ['http://127.0.0.1:1']);
    const gone = await deaf(one, 'msgapp');
    await until(() => [...one.sockets].some(({ bytesWritten }) => bytesWritten > 0), 'the head of the stream');
    const before = process.memoryUsage().arrayBuffers;
    const data = append(0, 512 * 1024);
    for (let i = 0; i < 400; i++) {
      one.transport.send([data]);
      if (i % 10 === 0) await new Promise(setImmediate);
    }
    expect(one.unreachable.length).toBeGreaterThan(300);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(32 * 2 ** 20);
    await until(() => one.sockets.size === 0, 'the end of the connection');
    await gone();
  });

  it('on one stream does not delay the other', async () => {
    const one = await members.start(1n);
    const two = await members.start(2n);
    introduce([one, two]);
    await connected([one, two]);
    await deaf(one, 'msgapp');
    await until(() => one.sockets.size >= 3);
    for (let i = 0; i < 100; i++) one.transport.send([append(i, 100_000), heartbeat(i)]);
    await until(() => commits(two).length === 100);
  });
});

it('replaces a stream by a newer one of the same type', async () => {
  const one = await members.start(1n);
  one.transport.addPeer(2n, ['http://127.0.0.1:1']);
  const open = async (): Promise<{ ended: () => boolean; bytes: () => number }> => {
    const sent = request(`${one.url}/raft/stream/message/2`, {
      agent: false,
      headers: {
        'X-Server-Version': '3.5.30',
        'X-Min-Cluster-Version': '3.0.0',
        'X-Etcd-Cluster-ID': 'c1',
        'X-Raft-To': '1',
      },
    });
    sent.on('error', () => {});
    sent.end();
    const [response] = await once(sent, 'response');
    let [bytes, ended] = [0, false];
    response.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
    });
    response.on('error', () => {});
    response.once('close', () => {
      ended = true;
    });
    members.add({ stop: async () => void sent.destroy() });
    return { ended: () => ended, bytes: () => bytes };
  };
  const older = await open();
  const newer = await open();
  await until(older.ended);
  one.transport.send([heartbeat(1)]);
  await until(() => newer.bytes() > 0);
  expect([older.bytes(), newer.ended()]).toEqual([0, false]);
});

it('closes a stream with an invalid frame, and requests it again', async () => {
  let requests = 0;
  const rogue = createServer((_request, response) => {
    requests++;
    response.writeHead(200, { 'X-Etcd-Cluster-ID': 'c1', 'X-Server-Version': '3.6.14' });
    response.write(Buffer.alloc(64, requests));
  });
  rogue.listen(0, '127.0.0.1');
  await once(rogue, 'listening');
  members.add({
    stop: async () => {
      rogue.close();
      rogue.closeAllConnections();
    },
  });
  const one = await members.start(1n, { limits: { retryMs: 5, retryMaxMs: 10 } });
  one.transport.addPeer(2n, [`http://127.0.0.1:${(rogue.address() as AddressInfo).port}`]);
  await until(() => requests > 6);
  expect(one.received).toEqual([]);
});

it('tries the next URL if one does not respond', async () => {
  const one = await members.start(1n, { limits: { retryMs: 5, retryMaxMs: 10 } });
  const two = await members.start(2n, { limits: { retryMs: 5, retryMaxMs: 10 } });
  one.transport.addPeer(2n, ['http://127.0.0.1:1', 'nonsense', two.url]);
  two.transport.addPeer(1n, [one.url]);
  await connected([one, two]);
});

it('reconnects immediately to a peer that connects to this member', async () => {
  const [port] = await freePorts(1);
  const two = await members.start(2n, {}, port);
  await two.stop();
  const one = await members.start(1n, { limits: { retryMs: 600_000, retryMaxMs: 600_000 } });
  one.transport.addPeer(2n, [two.url]);
  one.transport.send([heartbeat(1)]);
  // The peer is down, and the streams have detected it.
  await until(() => one.unreachable.length > 0);
  await new Promise((resolve) => setTimeout(resolve, 50));
  const again = await members.start(2n, {}, port);
  again.transport.addPeer(1n, [one.url]);
  await connected([one, again]);
});

it('limits the queue of a peer without streams', async () => {
  const two = await members.start(2n);
  const wire = await Wire.start(two.url);
  members.add(wire);
  wire.frozen = true;
  const one = await members.start(1n, { limits: { pipelineMessages: 10 } });
  one.transport.addPeer(2n, [wire.url]);
  one.transport.send(Array.from({ length: 100 }, (_, i) => heartbeat(i)));
  // Two requests are in flight.
  expect(one.unreachable.length).toBe(88);
  const large = Array.from({ length: 5 }, (_, i) => append(i, 6 * 2 ** 20));
  one.transport.send(large);
  // One request is in flight, and two messages can wait.
  expect(one.unreachable.length).toBe(90);
});

it('connects to the new URL of a peer', async () => {
  const one = await members.start(1n);
  const two = await members.start(2n);
  two.transport.addPeer(1n, [one.url]);
  one.transport.addPeer(2n, ['http://127.0.0.1:1']);
  one.transport.addPeer(2n, [two.url]);
  await connected([one, two]);
});

it('leaves no timer and no connection behind', async () => {
  const timers = new Set<object>();
  let startedTimers = 0;
  const counted = (start: (callback: () => void) => Timer, once: boolean, callback: () => void): Timer => {
    const key = {};
    timers.add(key);
    startedTimers++;
    const timer = start(() => {
      if (once) timers.delete(key);
      callback();
    });
    return {
      cancel: () => {
        timers.delete(key);
        timer.cancel();
      },
    };
  };
  const clock: Clock = {
    now: () => systemClock.now(),
    monotonic: () => systemClock.monotonic(),
    after: (delayMs, callback) => counted((run) => systemClock.after(delayMs, run), true, callback),
    every: (periodMs, callback) => counted((run) => systemClock.every(periodMs, run), false, callback),
  };
  const { one, two, toOne, toTwo } = await members.startPair({ clock, limits: { readMs: 50 } });
  one.transport.addPeer(3n, ['http://127.0.0.1:1']);
  one.transport.send([append(0, 100_000), heartbeat(1), { ...heartbeat(2), to: 3n }]);
  // Probes are in flight, too.
  await new Promise((resolve) => setTimeout(resolve, 100));
  await Promise.all([one.transport.stop(), two.transport.stop()]);
  await until(() => toOne.connections === 0 && toTwo.connections === 0);
  expect(timers.size).toBe(0);
  const startedBefore = startedTimers;
  one.transport.send([heartbeat(3)]);
  one.transport.addPeer(4n, ['http://127.0.0.1:1']);
  // Every attempt to connect starts a timer, at the latest when queued messages are flushed.
  await new Promise(setImmediate);
  await new Promise(setImmediate);
  expect([startedTimers - startedBefore, timers.size, toTwo.connections]).toEqual([0, 0, 0]);
  await one.transport.stop();
});
