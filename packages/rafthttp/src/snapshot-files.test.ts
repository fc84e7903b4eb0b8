import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { SnapshotMessage } from '@kontiki/raft';
import { until } from '@kontiki-tools/harness';
import { afterEach, expect, it } from 'vitest';
import type { SnapshotFilesPort, SnapshotPort } from './context.js';
import { LoopbackMember, plainSnapshots } from './testing/loopback.js';
import type { FilePart, FilesOffer } from './wire/files-offer.js';

const running: { stop(): Promise<void> }[] = [];
afterEach(async () => {
  await Promise.all(running.splice(0).map((one) => one.stop()));
});

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);
const OFFER: FilesOffer = { format: 3, sizeBytes: 5_000_000_000 };
const message: SnapshotMessage = {
  type: 'snapshot',
  from: 1n,
  to: 2n,
  term: 2,
  snapshot: { meta: { index: 7, term: 2, confState: { voters: [1n, 2n], learners: [] } }, data: bytesOf('etcd') },
};

/** In both formats, raft gets what was sent. The files say how many parts the sender was told of. */
class Port implements SnapshotPort {
  readonly open: SnapshotPort['open'] = plainSnapshots.open;
  readonly receive: SnapshotPort['receive'] = plainSnapshots.receive;
  readonly offers: FilesOffer[] = [];
  answer: () => Promise<readonly FilePart[] | undefined> = async () => [];
  isHeld = false;
  files?: SnapshotFilesPort = {
    open: () => {
      this.isHeld = true;
      return {
        offer: OFFER,
        messageData: new Uint8Array(0),
        async *chunks(parts) {
          yield bytesOf(`files without ${parts.length}`);
        },
        release: async () => {
          this.isHeld = false;
        },
      };
    },
    accept: (offer) => {
      this.offers.push(offer);
      return this.answer();
    },
    receive: (sent, body) => plainSnapshots.receive(sent, body, () => undefined),
  };
}

async function start(id: bigint, snapshots: SnapshotPort): Promise<LoopbackMember> {
  const member = await LoopbackMember.start(id, { snapshots, limits: { snapshotRetryMs: 1 } });
  running.push(member);
  return member;
}

async function pair(): Promise<{ sink: Port; one: LoopbackMember; two: LoopbackMember; send(): Promise<string> }> {
  const [source, sink] = [new Port(), new Port()];
  const [one, two] = [await start(1n, source), await start(2n, sink)];
  one.transport.addPeer(2n, [two.url]);
  const send = async (): Promise<string> => {
    one.transport.send([message]);
    await until(() => one.snapshots.length > 0);
    expect(source.isHeld).toBe(false);
    const arrived = two.received.pop() as SnapshotMessage | undefined;
    expect(one.snapshots.pop()).toEqual([2n, arrived !== undefined]);
    return arrived === undefined ? 'failed' : new TextDecoder().decode(arrived.snapshot.data);
  };
  return { sink, one, two, send };
}

it('sends the files without the parts that the receiver has', async () => {
  const { sink, send } = await pair();
  sink.answer = async () => Array.from({ length: 5000 }, (_, i) => ({ name: `${i}`, bytes: i, hash: 'a'.repeat(64) }));
  expect(await send()).toBe('files without 5000');
  expect(sink.offers).toEqual([OFFER]);
});

it("asks before every attempt, and sends etcd's format to a receiver that declines or knows no files", async () => {
  const { sink, send } = await pair();
  expect(await send()).toBe('files without 0');
  sink.answer = async () => undefined;
  expect(await send()).toBe('etcd');
  delete sink.files;
  expect(await send()).toBe('etcd');
});

it('fails if the receiver is downgraded after it has accepted', async () => {
  const { sink, send } = await pair();
  sink.answer = async () => {
    delete sink.files;
    return [];
  };
  expect(await send()).toBe('failed');
  expect(await send()).toBe('etcd');
});

it('does not take a failure of the receiver for an answer', async () => {
  const { sink, send } = await pair();
  sink.answer = () => Promise.reject(new Error('the disk has failed'));
  expect(await send()).toBe('failed');
});

it('takes no offer of a removed member, and none for another member', async () => {
  const { sink, one, two, send } = await pair();
  one.transport.addPeer(3n, [two.url]);
  one.transport.send([{ ...message, to: 3n }]);
  await until(() => one.snapshots.length > 0);
  expect(one.snapshots.pop()).toEqual([3n, false]);
  two.removed.add(1n);
  expect(await send()).toBe('failed');
  expect(one.removals).toBeGreaterThan(0);
  expect(sink.offers).toEqual([]);
});

it.each([200, 403, 404])("sends etcd's format through a proxy that answers unknown paths with %i", async (status) => {
  const proxy = createServer((request, response) => {
    request.resume().once('end', () => response.writeHead(request.url === '/raft/snapshot' ? 204 : status).end());
  }).listen(0, '127.0.0.1');
  await once(proxy, 'listening');
  running.push({ stop: async () => void proxy.close().closeAllConnections() });
  const one = await start(1n, new Port());
  one.transport.addPeer(2n, [`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`]);
  one.transport.send([message]);
  await until(() => one.snapshots.length > 0);
  expect(one.snapshots).toEqual([[2n, true]]);
});
