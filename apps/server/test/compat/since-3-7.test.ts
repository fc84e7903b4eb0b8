import { health, rpc } from '@kontiki/proto';
import { Client, findEtcd, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { InProcess } from '../in-process.js';

/** What etcd 3.7 added for clients, asked of a real one and of ours. An older etcd does not have it. */
const etcdPath = findEtcd();
const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const KEYS = 300;
const ALL = { key: bytes('k'), rangeEnd: bytes('l') };
const UNIMPLEMENTED = 12;

let etcd: ServerProcess;
let kontiki: InProcess;
let clients: readonly Client[] = [];
let isOld = false;

/** The parts of a streamed range, merged, with how it ended; of a header only the revision. */
async function streamed(client: Client, request: Partial<rpc.RangeRequest>): Promise<unknown> {
  const parts: rpc.RangeResponse[] = [];
  const { path } = rpc.KVDefinition.methods.rangeStream;
  const stream = client.raw.duplex(path, (part) => parts.push(rpc.RangeStreamResponse.decode(part).rangeResponse!));
  stream.send(rpc.RangeRequest.encode(rpc.RangeRequest.fromPartial(request)).finish());
  stream.end();
  const { code, details } = await stream.ended;
  const last = parts.pop();
  for (const { header, more, count } of parts) expect([header, more, count]).toEqual([undefined, false, 0]);
  const kvs = [...parts, ...(last === undefined ? [] : [last])].flatMap((part) => part.kvs);
  return { code, details, kvs, revision: last?.header?.revision, more: last?.more, count: last?.count };
}

describe.skipIf(etcdPath === undefined)('since etcd 3.7', () => {
  beforeAll(async () => {
    [etcd, kontiki] = await Promise.all([ServerProcess.start({ kind: 'etcd' }), InProcess.start()]);
    clients = [new Client(new URL(etcd.clientUrl).host), kontiki.client()];
    for (const { kv } of clients) {
      for (let i = 0; i < KEYS; i++) await kv.put({ key: bytes(`k${(i * 7) % KEYS}`), value: new Uint8Array(i * 20) });
      await kv.deleteRange({ key: bytes('k1'), rangeEnd: bytes('k12') });
      await kv.compact({ revision: 100 });
    }
    const { code } = (await streamed(clients[0]!, ALL)) as { code: number };
    isOld = code === UNIMPLEMENTED;
  });
  afterAll(async () => {
    for (const client of clients) client.close();
    await Promise.all([etcd?.dispose(), kontiki?.dispose()]);
  });

  it.for<[string, Partial<rpc.RangeRequest>]>([
    ['everything', ALL],
    ['one key', { key: bytes('k2') }],
    ['a limit', { ...ALL, limit: 77 }],
    ['a limit that is just met', { ...ALL, limit: 1000 }],
    ['keys alone', { ...ALL, keysOnly: true }],
    ['the count alone', { ...ALL, countOnly: true, limit: 3 }],
    ['the past', { ...ALL, revision: 200 }],
    ['the order there is', { ...ALL, sortOrder: 1, serializable: true }],
    ['nothing', { key: bytes('l'), rangeEnd: bytes('k') }],
    ['no key', {}],
    ['another order', { ...ALL, sortOrder: 2 }],
    // Ten keys at most: etcd's answer has keys twice, or not at all, beyond that.
    ['a sort target without an order', { key: bytes('k21'), rangeEnd: bytes('k219'), sortTarget: 2 }],
    ['a sort target with an order', { ...ALL, sortTarget: 2, sortOrder: 1 }],
    ['an unknown order', { ...ALL, sortOrder: 7 as never }],
    ['a filter', { ...ALL, minModRevision: 5 }],
    ['a revision that is compacted', { ...ALL, revision: 50 }],
    ['a revision to come', { ...ALL, revision: 5000 }],
  ])('a streamed range of %s is answered alike', async ([, request], { skip }) => {
    if (isOld) skip();
    const [wanted, got] = await Promise.all(clients.map((client) => streamed(client, request)));
    expect(got).toEqual(wanted);
  });

  it('the health of all services is told alike', async ({ skip }) => {
    if (isOld) skip();
    const { path, responseType } = health.HealthDefinition.methods.list;
    const [wanted, got] = await Promise.all(clients.map(({ raw }) => raw.unary(path, new Uint8Array(0))));
    expect(responseType.decode(got!.body!)).toEqual(responseType.decode(wanted!.body!));
  });

  it('who has not logged in hears whether there is anything to log in to', async ({ skip }) => {
    if (isOld) skip();
    const heard = await Promise.all(
      clients.map(async ({ auth }) => {
        await auth.userAdd({ name: 'root', password: 'x' });
        await auth.userGrantRole({ user: 'root', role: 'root' });
        await auth.authEnable({});
        const asked = await auth.authStatus({});
        const withVoidToken = await auth.authStatus({}, { metadata: { token: 'void.1' } });
        return [asked.ok && { ...asked.response, header: undefined }, withVoidToken];
      }),
    );
    expect(heard[1]).toEqual(heard[0]);
  });
});
