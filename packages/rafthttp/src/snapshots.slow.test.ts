import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setImmediate as nextIteration } from 'node:timers/promises';
import type { SnapshotMessage } from '@kontiki/raft';
import { type Clock, type LogFields, noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { ManualClock } from '@kontiki/std/testing';
import { until } from '@kontiki-tools/harness';
import { afterEach, expect, it } from 'vitest';
import type { OutgoingSnapshot, SnapshotPort } from './context.js';
import { connected, introduce, LoopbackMember } from './testing/loopback.js';
import { Wire } from './testing/wire.js';
import type { PeerTransportOptions } from './transport.js';

const running: { stop(): Promise<void> }[] = [];
afterEach(async () => {
  await Promise.all(running.splice(0).map((one) => one.stop()));
});

async function start(id: bigint, options: Partial<PeerTransportOptions> = {}): Promise<LoopbackMember> {
  const member = await LoopbackMember.start(id, options);
  running.push(member);
  return member;
}

const sha256 = (bytes: Uint8Array): Uint8Array => new Uint8Array(createHash('sha256').update(bytes).digest());

/** Sends one file, and counts how often it is released. */
class Source implements SnapshotPort {
  released = 0;
  opened: Uint8Array[] = [];
  readonly #file: Uint8Array;
  readonly #changes: Partial<OutgoingSnapshot>;

  constructor(file: Uint8Array, changes: Partial<OutgoingSnapshot> = {}) {
    this.#file = file;
    this.#changes = changes;
  }

  async open(data: Uint8Array): Promise<OutgoingSnapshot> {
    this.opened.push(data);
    const file = this.#file;
    return {
      sizeBytes: file.length,
      sha256: () => sha256(file),
      messageData: Uint8Array.of(7, 7),
      chunks: (async function* () {
        for (let at = 0; at < file.length; at += 256 * 1024) yield file.subarray(at, at + 256 * 1024);
      })(),
      release: async () => {
        this.released++;
      },
      ...this.#changes,
    };
  }

  receive(): Promise<Uint8Array> {
    return Promise.reject(new Error('this side sends'));
  }
}

/** Accepts a file if its hash is correct. */
class Sink implements SnapshotPort {
  readonly stored: Uint8Array[] = [];
  readonly messages: SnapshotMessage[] = [];
  failures = 0;

  open(): Promise<OutgoingSnapshot> {
    return Promise.reject(new Error('this side receives'));
  }

  async receive(
    message: SnapshotMessage,
    body: AsyncIterable<Uint8Array>,
    sentHash: () => Uint8Array | undefined,
  ): Promise<Uint8Array> {
    const chunks: Uint8Array[] = [];
    try {
      for await (const chunk of body) chunks.push(chunk);
      const file = new Uint8Array(Buffer.concat(chunks));
      const hash = sentHash();
      if (hash !== undefined && Buffer.compare(sha256(file), hash) !== 0) throw new Error('wrong hash');
      this.stored.push(file);
      this.messages.push(message);
      return Uint8Array.of(this.stored.length);
    } catch (error) {
      this.failures++;
      throw error;
    }
  }
}

const message: SnapshotMessage = {
  type: 'snapshot',
  from: 1n,
  to: 2n,
  term: 2,
  snapshot: {
    meta: { index: 7, term: 2, confState: { voters: [1n, 2n], learners: [] } },
    data: Uint8Array.of(1, 2, 3),
  },
};

it('is delivered while heartbeats are sent in both directions', async () => {
  const file = new Uint8Array(randomBytes(64 * 1024 * 1024));
  const [source, sink] = [new Source(file), new Sink()];
  const one = await start(1n, { snapshots: source });
  const two = await start(2n, { snapshots: sink });
  introduce([one, two]);
  await connected([one, two]);
  one.transport.send([message]);
  let beats = 0;
  while (one.snapshots.length === 0) {
    const commit = beats++;
    one.transport.send([{ type: 'heartbeat', from: 1n, to: 2n, term: 2, commit, context: new Uint8Array(0) }]);
    two.transport.send([{ type: 'heartbeatReply', from: 2n, to: 1n, term: 2, context: new Uint8Array(0) }]);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
  for (const [member, type] of [
    [two, 'heartbeat'],
    [one, 'heartbeatReply'],
  ] as const) {
    expect(member.received.filter((each) => each.type === type).length).toBeGreaterThan(3);
  }
  expect(one.snapshots).toEqual([[2n, true]]);
  expect(Buffer.compare(sink.stored[0]!, file)).toBe(0);
  expect(source.opened).toEqual([message.snapshot.data]);
  expect(source.released).toBe(1);
  // The transmitted message has the data of the sender's store. Raft gets the data that the receiver's store returned.
  expect(sink.messages[0]!.snapshot.data).toEqual(Uint8Array.of(7, 7));
  const arrived = two.received.find(({ type }) => type === 'snapshot');
  expect(arrived).toEqual({ ...message, snapshot: { ...message.snapshot, data: Uint8Array.of(1) } });
});

async function failing(
  source: SnapshotPort,
  sink: SnapshotPort,
  options: Partial<PeerTransportOptions> = {},
  trouble: (wire: Wire) => void = () => {},
): Promise<{ one: LoopbackMember; two: LoopbackMember }> {
  const one = await start(1n, { ...options, snapshots: source });
  const two = await start(2n, { ...options, snapshots: sink });
  const wire = await Wire.start(two.url);
  running.push(wire);
  one.transport.addPeer(2n, [wire.url]);
  trouble(wire);
  one.transport.send([message]);
  await until(() => one.snapshots.length > 0);
  expect(one.snapshots).toEqual([[2n, false]]);
  expect(one.unreachable).toContain(2n);
  expect(two.received.filter(({ type }) => type === 'snapshot')).toEqual([]);
  return { one, two };
}

const file = new Uint8Array(randomBytes(3 * 1024 * 1024));

it('fails if a byte changes in transit', async () => {
  const [source, sink] = [new Source(file), new Sink()];
  let passed = 0;
  await failing(source, sink, {}, (wire) => {
    wire.alter = (chunk) => {
      passed += chunk.length;
      if (passed > 2_000_000 && passed - chunk.length <= 2_000_000) chunk[0]! ^= 1;
      return chunk;
    };
  });
  expect([source.released, sink.stored.length, sink.failures]).toEqual([1, 0, 1]);
});

it('fails if the connection is closed early', async () => {
  const [source, sink] = [new Source(file), new Sink()];
  let passed = 0;
  await failing(source, sink, {}, (wire) => {
    wire.alter = (chunk) => {
      passed += chunk.length;
      // The rest could pass in this iteration of the event loop.
      wire.frozen = passed > 2_000_000;
      if (wire.frozen) setImmediate(() => wire.cut());
      return chunk;
    };
  });
  await until(() => sink.failures === 1);
  expect([source.released, sink.stored.length]).toEqual([1, 0]);
});

it('is cancelled if the peer is silent', async () => {
  const [source, sink] = [new Source(file), new Sink()];
  let passed = 0;
  const limits = { snapshotIdleMs: 200 };
  await failing(source, sink, { limits }, (wire) => {
    wire.alter = (chunk) => {
      passed += chunk.length;
      wire.frozen = passed > 1_000_000;
      return chunk;
    };
  });
  await until(() => sink.failures === 1);
  expect([source.released, sink.stored.length]).toEqual([1, 0]);
});

it('waits while the peer may be reading what the socket has buffered, but not for ever', async () => {
  let isRequested = false;
  const peer = createServer(({ url }) => {
    isRequested ||= url === '/raft/snapshot';
  });
  await once(peer.listen(0, '127.0.0.1'), 'listening');
  running.push({ stop: async () => peer.close().closeAllConnections() });
  const chunk = new Uint8Array(64 * 1024 * 1024);
  let isRead = false;
  const chunks = (async function* (): AsyncGenerator<Uint8Array> {
    isRead = true;
    yield chunk;
  })();
  const clock = new ManualClock();
  const one = await start(1n, {
    clock,
    limits: { dialMs: 2000, writeMs: 5000 },
    snapshots: new Source(chunk, { chunks }),
  });
  one.transport.addPeer(2n, [`http://127.0.0.1:${(peer.address() as AddressInfo).port}`]);
  one.transport.send([message]);
  await until(() => isRequested && isRead);
  for (let second = 0; second < 30; second++) await clock.advance(1000).then(() => nextIteration());
  expect(one.snapshots).toEqual([]);
  await clock.advance(90_000);
  await until(() => one.snapshots.length > 0);
  expect(one.snapshots).toEqual([[2n, false]]);
});

it('is cancelled if there is no response to the complete snapshot', async () => {
  const source = new Source(new Uint8Array(10));
  const never: SnapshotPort = { ...new Sink(), open: new Sink().open, receive: () => new Promise<never>(() => {}) };
  const one = await start(1n, { snapshots: source, limits: { snapshotResponseMs: 50 } });
  const two = await start(2n, { snapshots: never });
  one.transport.addPeer(2n, [two.url]);
  one.transport.send([message]);
  await until(() => one.snapshots.length > 0);
  expect(one.snapshots).toEqual([[2n, false]]);
  // The receiver never finishes, so only its listener is closed here.
  running.splice(running.indexOf(two), 1);
  two.cut();
});

it.each([
  ['shorter', file.length + 1],
  ['longer', file.length - 1],
])('fails if it is %s than announced', async (_, sizeBytes) => {
  const [source, sink] = [new Source(file, { sizeBytes }), new Sink()];
  await failing(source, sink);
  expect([source.released, sink.stored.length]).toEqual([1, 0]);
});

it('fails if it cannot be read', async () => {
  const chunks = (async function* (): AsyncGenerator<Uint8Array> {
    yield new Uint8Array(1000);
    throw new Error('the disk broke');
  })();
  const [source, sink] = [new Source(file, { chunks }), new Sink()];
  await failing(source, sink);
  expect(source.released).toBe(1);
});

it('fails if it does not exist', async () => {
  await failing(
    { ...new Sink(), open: () => Promise.reject(new Error('gone')), receive: new Sink().receive },
    new Sink(),
  );
});

it('fails if the peer rejects it, and is not sent to the end', async () => {
  let sent = 0;
  const chunks = (async function* (): AsyncGenerator<Uint8Array> {
    for (; sent < 200; sent++) yield new Uint8Array(1024 * 1024);
  })();
  const source = new Source(new Uint8Array(200 * 1024 * 1024), { chunks });
  const picky: SnapshotPort = {
    open: () => Promise.reject(new Error('this side receives')),
    receive: () => Promise.reject(new Error('no room')),
  };
  await failing(source, picky);
  expect(sent).toBeLessThan(200);
  expect(source.released).toBe(1);
});

it('is not passed to raft if the store accepts it before its end', async () => {
  const hasty: SnapshotPort = {
    open: () => Promise.reject(new Error('this side receives')),
    receive: async () => Uint8Array.of(1),
  };
  await failing(new Source(new Uint8Array(1000)), hasty);
});

it('that the peer rejects is logged with its reason', async () => {
  const reasons: unknown[] = [];
  const logger = { ...noopLogger, warn: (_: string, fields?: LogFields) => void reasons.push(fields?.['error']) };
  const full: SnapshotPort = {
    open: () => Promise.reject(new Error('this side receives')),
    async receive(_, body) {
      for await (const _chunk of body) throw new Error('not enough disk space');
      return new Uint8Array(0);
    },
  };
  const one = await start(1n, { snapshots: new Source(new Uint8Array(64 * 1024 * 1024)), logger });
  const two = await start(2n, { snapshots: full });
  one.transport.addPeer(2n, [two.url]);
  one.transport.send([message]);
  await until(() => one.snapshots.length > 0);
  expect(reasons).toContain('status 500, failed to save KV snapshot (not enough disk space)');
});

it('that fails repeatedly is reported later each time, until one succeeds', async () => {
  const limits = { snapshotRetryMs: 1111, snapshotRetryMaxMs: 3333 };
  const delays: number[] = [];
  const clock: Clock = {
    ...systemClock,
    after(delayMs, callback) {
      if (!/^(\d)\1{3}$/.test(String(delayMs))) return systemClock.after(delayMs, callback);
      delays.push(delayMs);
      return systemClock.after(0, callback);
    },
  };
  const source = new Source(file);
  let fails = true;
  const sometimes: SnapshotPort = {
    open: (data) => (fails ? Promise.reject(new Error('gone')) : source.open(data)),
    receive: () => source.receive(),
  };
  const one = await start(1n, { limits, clock, snapshots: sometimes });
  const two = await start(2n, { snapshots: new Sink() });
  one.transport.addPeer(2n, [two.url]);
  const send = async (succeeds: boolean): Promise<void> => {
    fails = !succeeds;
    const { length } = one.snapshots;
    one.transport.send([message]);
    await until(() => one.snapshots.length > length);
    expect(one.snapshots.at(-1)).toEqual([2n, succeeds]);
  };
  for (let i = 0; i < 5; i++) await send(false);
  expect(delays).toEqual([1111, 2222, 3333, 3333]);
  await send(true);
  await send(false);
  expect(delays).toHaveLength(4);
  await send(false);
  expect(delays.at(-1)).toBe(1111);
});

it('fails if the peer accepts it before it is complete', async () => {
  const hasty = createServer((_request, response) => response.writeHead(204).end());
  hasty.listen(0, '127.0.0.1');
  await once(hasty, 'listening');
  running.push({
    stop: async () => {
      hasty.close();
      hasty.closeAllConnections();
    },
  });
  const end = new AbortController();
  const chunks = (async function* (): AsyncGenerator<Uint8Array> {
    yield new Uint8Array(1000);
    // The response arrives before the end of the body.
    await once(end.signal, 'abort');
    yield new Uint8Array(1000);
  })();
  const source = new Source(new Uint8Array(2000), { chunks });
  const one = await start(1n, { snapshots: source });
  one.transport.addPeer(2n, [`http://127.0.0.1:${(hasty.address() as AddressInfo).port}`]);
  one.transport.send([message]);
  await until(() => one.snapshots.length > 0);
  expect(one.snapshots).toEqual([[2n, false]]);
  end.abort();
});

it('to an unknown member is reported as failed', async () => {
  const one = await start(1n, { snapshots: new Source(file) });
  one.transport.send([{ ...message, to: 9n }]);
  expect(one.snapshots).toEqual([[9n, false]]);
});

it('is released when the transport stops', async () => {
  const chunks = (async function* (): AsyncGenerator<Uint8Array> {
    yield new Uint8Array(1000);
    await new Promise(() => {});
  })();
  const [source, sink] = [new Source(file, { chunks }), new Sink()];
  const one = await start(1n, { snapshots: source });
  const two = await start(2n, { snapshots: sink });
  one.transport.addPeer(2n, [two.url]);
  one.transport.send([message]);
  await until(() => two.sockets.size > 0);
  await one.transport.stop();
  await until(() => two.sockets.size === 0);
  expect([source.released, one.snapshots]).toEqual([1, []]);
});
