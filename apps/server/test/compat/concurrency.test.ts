import { type DeepPartial, election, lock, type RequestOf, type ResponseOf } from '@kontiki/proto';
import { Client, findEtcd, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { InProcess } from '../in-process.js';

/** The same locks and elections on a real etcd and on ours: the same answers. */
const missing = findEtcd() === undefined;
if (missing) console.warn('skipped: no etcd here (tools/setup/install-etcd.sh brings one)');

const { lock: take, unlock } = lock.LockDefinition.methods;
const { campaign, proclaim, leader, observe, resign } = election.ElectionDefinition.methods;
type AnyMethod = typeof take | typeof unlock | typeof campaign | typeof proclaim | typeof leader | typeof resign;

const [ONE, TWO] = [0x1234n, 0x99n];
const bytes = (text: string): Buffer => Buffer.from(text);
const name = bytes('n');

/** One who calls a server, and notes what he hears: keys as text, revisions counted from `base`. */
class Caller {
  readonly heard: unknown[] = [];
  readonly client: Client;
  base = 0;
  #token: string | undefined;

  constructor(endpoint: string) {
    this.client = new Client(endpoint);
  }

  async ask<M extends AnyMethod>(method: M, request: DeepPartial<RequestOf<M>>): Promise<ResponseOf<M> | string> {
    const { requestType, responseType, path } = method as AnyMethod;
    const message = requestType.encode(requestType.fromPartial(request as never) as never).finish();
    const metadata = this.#token === undefined ? {} : { token: this.#token };
    const { body, code, details } = await this.client.raw.unary(path, message, { metadata });
    return body === undefined ? `${code} ${details}` : (responseType.decode(body) as ResponseOf<M>);
  }

  async note<M extends AnyMethod>(what: string, method: M, request: DeepPartial<RequestOf<M>>): Promise<void> {
    this.heard.push([what, this.normal(await this.ask(method, request))]);
  }

  normal(answer: unknown): unknown {
    return JSON.parse(
      JSON.stringify(answer, (field, value: unknown) => {
        if (field === 'header') return (value as { revision: number }).revision - this.base;
        if (/rev|revision$/i.test(field)) return (value as number) - this.base;
        if (typeof value === 'bigint') return value > 0xffffn ? 'some lease' : Number(value);
        const isBytes = (value as { type?: string } | undefined)?.type === 'Buffer' || value instanceof Uint8Array;
        return isBytes ? Buffer.from((value as { data?: number[] }).data ?? (value as Uint8Array)).toString() : value;
      }),
      (_, value: unknown) => (typeof value === 'string' ? value.replace(/\/[0-9a-f]{9,}$/, '/some lease') : value),
    );
  }

  async logIn(): Promise<void> {
    const given = await this.client.auth.authenticate({ name: 'root', password: 'x' });
    if (given.ok) this.#token = given.response.token;
  }

  async leases(): Promise<void> {
    for (const ID of [ONE, TWO]) await this.client.lease.leaseGrant({ ID, TTL: 100 });
    const { ok, ...put } = await this.client.kv.put({ key: bytes('base') });
    if (ok && 'response' in put) this.base = put.response.header!.revision;
  }

  /** Keys that candidates have. */
  async candidates(): Promise<number> {
    const found = await this.client.kv.range({ key: bytes('n/'), rangeEnd: bytes('n0') });
    return found.ok ? found.response.count : -1;
  }
}

async function locks(caller: Caller): Promise<void> {
  await caller.leases();
  await caller.note('free, without a lease', take, { name });
  const found = await caller.client.kv.range({ key: bytes('n/'), rangeEnd: bytes('n0') });
  const next = caller.ask(take, { name, lease: ONE });
  await expect.poll(() => caller.candidates()).toBe(2);
  await caller.note('let go', unlock, { key: found.ok ? found.response.kvs[0]!.key : name });
  // Noted last, because both responses are sent at the same time.
  caller.heard.push(['the next one', caller.normal(await next)]);
  await caller.note('again', take, { name, lease: ONE });
  const expired = caller.ask(take, { name, lease: TWO });
  await expect.poll(() => caller.candidates()).toBe(2);
  await caller.client.lease.leaseRevoke({ ID: TWO });
  await caller.note('let go once more', unlock, { key: bytes('n/1234') });
  // Ours says so when the lease ends, etcd when its turn comes.
  caller.heard.push(['whose lease is revoked', caller.normal(await expired)]);
  await caller.note('no such lease', take, { name, lease: 7n });
  await caller.note('no such lock', unlock, { key: bytes('other') });
  await caller.note('no key', unlock, {});
  await caller.note('no name', take, { lease: ONE });
}

async function elections(caller: Caller): Promise<void> {
  await caller.leases();
  await caller.note('nobody', leader, { name });
  const seen: unknown[] = [];
  const stream = caller.client.raw.duplex(observe.path, (message) => {
    seen.push(caller.normal(observe.responseType.decode(message)));
  });
  stream.send(observe.requestType.encode(observe.requestType.fromPartial({ name })).finish());
  stream.end();
  await caller.note('the first', campaign, { name, lease: ONE, value: bytes('a') });
  await expect.poll(() => seen.length).toBe(1);
  await caller.note('leads', leader, { name });
  await caller.note('says something else', campaign, { name, lease: ONE, value: bytes('b') });
  const own = { name, key: bytes('n/1234'), lease: ONE, rev: caller.base + 1 };
  await caller.note('and again', proclaim, { leader: own, value: bytes('c') });
  await caller.note('was another', proclaim, { leader: { ...own, rev: 1 }, value: bytes('d') });
  await caller.note('who?', proclaim, { value: bytes('d') });
  const next = caller.ask(campaign, { name, lease: TWO, value: bytes('e') });
  await expect.poll(() => caller.candidates()).toBe(2);
  await caller.note('was another', resign, { leader: { ...own, rev: 1 } });
  await caller.note('who?', resign, {});
  await caller.note('resigns', resign, { leader: own });
  const elected = await next;
  // The header of etcd's has the revision at which it became a candidate, ours that at which it leads.
  caller.heard.push(['the next one', caller.normal(typeof elected === 'string' ? elected : elected.leader)]);
  await expect.poll(() => seen.length).toBe(4);
  stream.cancel();
  caller.heard.push(seen);
}

describe.skipIf(missing)('locks and elections kept by the server', () => {
  let etcd: ServerProcess;
  let kontiki: InProcess;

  beforeAll(async () => {
    [etcd, kontiki] = await Promise.all([ServerProcess.start({ kind: 'etcd' }), InProcess.start()]);
  });
  afterAll(async () => {
    await Promise.all([etcd?.dispose(), kontiki?.dispose()]);
  });

  async function compare(play: (caller: Caller) => Promise<void>): Promise<void> {
    const callers = [new URL(etcd.clientUrl).host, kontiki.endpoint].map((endpoint) => new Caller(endpoint));
    await Promise.all(callers.map(play));
    const [wanted, got] = callers.map(({ heard }) => heard);
    expect(got).toEqual(wanted);
    for (const caller of callers) {
      for (const ID of [ONE, TWO]) await caller.client.lease.leaseRevoke({ ID });
      caller.client.close();
    }
  }

  it('answer a lock alike', () => compare(locks));
  it('answer an election alike', () => compare(elections));

  it('forget who does not wait any more', async () => {
    await compare(async (caller) => {
      await caller.leases();
      await caller.ask(take, { name, lease: ONE });
      const message = take.requestType.encode(take.requestType.fromPartial({ name, lease: TWO })).finish();
      const waiting = caller.client.raw.duplex(take.path, () => {});
      waiting.send(message);
      waiting.end();
      await expect.poll(() => caller.candidates()).toBe(2);
      waiting.cancel();
      await expect.poll(() => caller.candidates()).toBe(1);
    });
  });

  it('ask those they call whether the caller may', () =>
    compare(async (caller) => {
      const { auth } = caller.client;
      await auth.userAdd({ name: 'root', password: 'x' });
      await auth.userGrantRole({ user: 'root', role: 'root' });
      await auth.authEnable({});
      await caller.note('a stranger', take, { name, lease: ONE });
      await caller.note('a stranger', leader, { name });
      await caller.logIn();
      await caller.note('root', leader, { name });
    }));
});
