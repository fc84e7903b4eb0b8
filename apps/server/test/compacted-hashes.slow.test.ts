import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { expect, it, onTestFinished } from 'vitest';
import { PeerClient } from '../src/peers/peer-client.js';
import { PeerHttpClient } from '../src/peers/peer-http-client.js';
import { ok } from './compat/stored-data.js';
import { InProcess } from './in-process.js';

async function startWithHistory(flags: readonly string[] = []) {
  const server = await InProcess.start(flags);
  const client = server.client();
  const { clusterId } = ok(await client.maintenance.status({})).header!;
  const peer = new PeerClient({
    clusterId: () => clusterId,
    http: new PeerHttpClient({ clock: systemClock }),
    logger: noopLogger,
  });
  onTestFinished(async () => {
    client.close();
    peer.close();
    await server.dispose();
  });
  for (let i = 0; i < 9; i++) await client.kv.put({ key: Uint8Array.of(1), value: Uint8Array.of(i) });
  const essence = ({ hash, compactRevision }: { hash: number; compactRevision: number }) => ({ hash, compactRevision });
  return {
    compact: async (revision: number) => ok(await client.kv.compact({ revision, physical: true })),
    forClients: async (revision: number) => essence(ok(await client.maintenance.hashKV({ revision }))),
    forPeers: async (revision: number) =>
      essence(await peer.hashKv([`http://127.0.0.1:${server.peerPort}`], revision, 30_000)),
  };
}

it('the hash of a revision stays what it was when that revision, and then a later one, is compacted', async () => {
  const { compact, forClients } = await startWithHistory();
  const before = await forClients(5);
  await compact(5);
  expect(await forClients(5)).toEqual(before);
  await compact(7);
  expect(await forClients(5)).toEqual(before);
});

it('after a compaction of the current revision, a leader gets a hash that it can compare with its current one', async () => {
  const { compact, forClients, forPeers } = await startWithHistory();
  await compact(10);
  expect(await forPeers(10)).toEqual(await forClients(0));
});

it('with CompactHashCheck a leader gets the hash of the compaction', async () => {
  const { compact, forClients, forPeers } = await startWithHistory(['--feature-gates=CompactHashCheck=true']);
  const before = await forClients(10);
  await compact(10);
  expect(await forPeers(10)).toEqual(before);
});
