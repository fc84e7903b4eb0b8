import { rpc } from '@kontiki/proto';
import type { Client } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { InProcess } from './in-process.js';

const KEYS = 1000;
const KEYS_PER_TXN = 100;
const NOISY_CLIENTS = 10;
const REQUESTS = 10;
const PUTS = 100;
const RENEWALS = 5;

let server: InProcess;
const clients: Client[] = [];

beforeAll(async () => {
  server = await InProcess.start(['--unsafe-no-fsync']);
  const { kv } = connect();
  for (let first = 0; first < KEYS; first += KEYS_PER_TXN) {
    const success = Array.from({ length: KEYS_PER_TXN }, (_, i) => ({
      request: { $case: 'requestPut' as const, value: { key: Buffer.from(`key ${first + i}`) } },
    }));
    expect(await kv.txn({ success })).toMatchObject({ ok: true });
  }
});

afterAll(async () => {
  for (const client of clients) client.close();
  await server.dispose();
});

/** A client with a connection of its own. */
function connect(): Client {
  const client = server.client();
  clients.push(client);
  return client;
}

/** Reads all keys, and responds with none of them. */
const EXPENSIVE = rpc.RangeRequest.fromPartial({
  key: Buffer.from('key '),
  rangeEnd: Buffer.from('key!'),
  minModRevision: 1_000_000,
});

it('a client that lists a few keys does not wait for those that have requested very much', async () => {
  const [quiet, ...noisy] = Array.from({ length: 1 + NOISY_CLIENTS }, connect) as [Client, ...Client[]];
  const few = { key: Buffer.from('key 1'), rangeEnd: Buffer.from('key 10') };
  await Promise.all([quiet, ...noisy].map(({ kv }) => kv.range(few)));
  let answered = 0;
  const flood = noisy.flatMap(({ kv }) =>
    Array.from({ length: REQUESTS }, () => kv.range(EXPENSIVE).then(() => answered++)),
  );
  await Promise.race(flood);
  expect(await quiet.kv.range(few)).toMatchObject({ ok: true });
  expect(answered).toBeLessThan((NOISY_CLIENTS * REQUESTS) / 2);
  await Promise.all(flood);
});

it('leases survive a flood: renewals do not wait until its puts are applied', async () => {
  const [owner, ...noisy] = Array.from({ length: 1 + NOISY_CLIENTS }, connect) as [Client, ...Client[]];
  const granted = await owner.lease.leaseGrant({ TTL: 60 });
  if (!granted.ok) throw new Error(granted.details);
  const { ID, header } = granted.response;
  await Promise.all(noisy.map(({ kv }) => kv.range({ key: Buffer.from('key') })));

  let confirmed: (renewal: rpc.LeaseKeepAliveResponse) => void;
  const renewals = owner.raw.duplex('/etcdserverpb.Lease/LeaseKeepAlive', (bytes) =>
    confirmed(rpc.LeaseKeepAliveResponse.decode(bytes)),
  );
  const renew = () =>
    new Promise<rpc.LeaseKeepAliveResponse>((resolve) => {
      confirmed = resolve;
      renewals.send(rpc.LeaseKeepAliveRequest.encode({ ID }).finish());
    });
  await renew();

  const value = Buffer.alloc(10_000);
  const flood = noisy.flatMap(({ kv }, client) =>
    Array.from({ length: PUTS }, () => kv.put({ key: Buffer.from(`noisy ${client}`), value })),
  );
  for (let i = 0; i < RENEWALS; i++) {
    const renewal = await renew();
    expect(renewal.TTL).toBe(60);
    expect(renewal.header!.revision - header!.revision).toBeLessThan(flood.length / 2);
  }
  for (const put of await Promise.all(flood)) expect(put).toMatchObject({ ok: true });
  renewals.cancel();
});
