/** Locks and elections of the server: every response is true at the revision in its header, and nobody waits for a key that is no candidate's. */
import { election, type kv } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import { Client } from '@kontiki-tools/harness';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { CandidateTurns } from '../src/rpc/services/locks/candidate-turns.js';
import { InProcess } from './in-process.js';

const bytes = (text: string): Uint8Array => Uint8Array.from(text, (character) => character.charCodeAt(0));
const NOT_LEADER = { ok: false, code: 2, details: 'election: not leader' };
const EXPIRED = { ok: false, code: 2, details: 'mutex: session is expired' };
const DELETE = 1;

let server: InProcess;
let client: Client;
let names = 0;
let name: Uint8Array;
/** A key below the name of this test. */
const below = (key: string): Uint8Array => bytes(`${toLatin1(name)}/${key}`);

beforeAll(async () => {
  server = await InProcess.start();
  client = new Client(server.endpoint);
});
beforeEach(() => {
  name = bytes(`n${names++}`);
});
afterAll(async () => {
  client?.close();
  await server?.dispose();
});

async function done<R>(reply: Promise<{ ok: true; response: R } | { ok: false; details: string }>): Promise<R> {
  const given = await reply;
  if (!given.ok) throw new Error(given.details);
  return given.response;
}

async function grant(ID: bigint): Promise<void> {
  await done(client.lease.leaseGrant({ ID, TTL: 1000 }));
}

/** Resolves when so many keys are below the name. */
async function keys(count: number): Promise<void> {
  const rangeEnd = bytes(`${toLatin1(name)}0`);
  await expect
    .poll(async () => (await done(client.kv.range({ key: below(''), rangeEnd, countOnly: true }))).count)
    .toBe(count);
}

/** What an observer of the election is told. */
function observe(): { readonly told: election.LeaderResponse[]; stop(): void } {
  const { path, requestType, responseType } = election.ElectionDefinition.methods.observe;
  const told: election.LeaderResponse[] = [];
  const stream = client.raw.duplex(path, (message) => told.push(responseType.decode(message)));
  stream.send(requestType.encode({ name }).finish());
  stream.end();
  return { told, stop: () => stream.cancel() };
}

it('an observer looks for the leader only in its turn', async () => {
  await grant(6n);
  await done(client.election.campaign({ name, lease: 6n, value: bytes('first') }));
  const turns: (() => void)[] = [];
  const run = vi
    .spyOn(CandidateTurns.prototype, 'run')
    .mockImplementation((_, enter) => new Promise<void>((resolve) => turns.push(resolve)).then(enter));
  const observer = observe();
  onTestFinished(() => run.mockRestore());
  await expect.poll(() => turns.length).toBe(1);
  await done(client.election.leader({ name }));
  expect(observer.told).toEqual([]);
  turns[0]!();
  await expect.poll(() => observer.told.length).toBe(1);
  await done(client.lease.leaseRevoke({ ID: 6n }));
  await expect.poll(() => turns.length).toBe(2);
  observer.stop();
  turns[1]!();
});

it('observers and `leader` get long values whole, and each one in its order', async () => {
  const values = [300_000, 1, 20_000, 1_000_000, 2].map((length, i) => String(i).padEnd(length, 'abc'));
  await grant(5n);
  const { leader } = await done(client.election.campaign({ name, lease: 5n, value: bytes(values[0]!) }));
  const observers = [observe(), observe()];
  const told = (): number[] => observers.map((each) => each.told.length);
  await expect.poll(told).toEqual([1, 1]);
  const stored: unknown[] = [];
  const comparable = ({ header, kv }: election.LeaderResponse) => ({ header, ...kv, value: toLatin1(kv!.value) });
  for (const [i, value] of values.entries()) {
    if (i > 0) await done(client.election.proclaim({ leader, value: bytes(value) }));
    const { header, kvs } = await done(client.kv.range({ key: leader!.key }));
    stored.push({ header, ...kvs[0], value });
    expect(comparable(await done(client.election.leader({ name })))).toEqual(stored[i]);
  }
  await expect.poll(told).toEqual([5, 5]);
  for (const observer of observers) {
    observer.stop();
    expect(observer.told.map(comparable)).toEqual(stored);
  }
});

describe('a candidate whose lease ends while it waits', () => {
  it('is told so, and does not lead when its turn would have come', async () => {
    for (const lease of [11n, 12n, 13n]) await grant(lease);
    const first = await done(client.election.campaign({ name, lease: 11n, value: bytes('x') }));
    const second = client.election.campaign({ name, lease: 12n, value: bytes('y') });
    await keys(2);
    const third = client.election.campaign({ name, lease: 13n, value: bytes('z') });
    await keys(3);
    await client.lease.leaseRevoke({ ID: 12n });
    expect(await second).toEqual(NOT_LEADER);
    await client.election.resign({ leader: first.leader! });
    const { leader, header } = await done(third);
    const { kv, header: later } = await done(client.election.leader({ name }));
    expect([leader!.key, leader!.rev, toLatin1(kv!.value)]).toEqual([kv!.key, kv!.createRevision, 'z']);
    // The revision at which it began to lead, not the one at which it entered.
    expect(header!.revision).toBe(later!.revision);
  });

  it('gets no lock', async () => {
    for (const lease of [21n, 22n]) await grant(lease);
    await done(client.lock.lock({ name, lease: 21n }));
    const second = client.lock.lock({ name, lease: 22n });
    await keys(2);
    await client.lease.leaseRevoke({ ID: 22n });
    expect(await second).toEqual(EXPIRED);
  });
});

describe('a key below the name that is no candidate', () => {
  it('holds nobody up, and does not lead', async () => {
    await grant(0x31n);
    await grant(0x32n);
    await client.kv.put({ key: below('last-run') });
    // Numbers that could be those of leases, one that lives with another lease, and the key of the first candidate itself.
    await client.kv.put({ key: below('7') });
    await client.kv.put({ key: below('8'), lease: 0x31n });
    await client.kv.put({ key: below('31') });
    const { told, stop } = observe();
    const { leader } = await done(client.election.campaign({ name, lease: 0x31n, value: bytes('x') }));
    expect((await done(client.election.leader({ name }))).kv).toMatchObject({ key: leader!.key });
    await expect.poll(() => told.length).toBe(1);
    expect(told[0]!.kv!.key).toEqual(leader!.key);
    stop();
    await client.lock.unlock({ key: leader!.key });
    expect((await done(client.lock.lock({ name, lease: 0x32n }))).key).toEqual(below('32'));
  });

  it('may have thousands beside it', async () => {
    await grant(0xfe1n);
    await grant(0xfe2n);
    for (let i = 0; i < 24; i++) {
      const success = Array.from({ length: 100 }, (_, j) => ({
        request: { $case: 'requestPut' as const, value: { key: below(`${i * 100 + j}`) } },
      }));
      await client.kv.txn({ success });
    }
    await done(client.election.campaign({ name, lease: 0xfe1n, value: bytes('x') }));
    const second = client.election.campaign({ name, lease: 0xfe2n, value: bytes('y') });
    await keys(2402);
    expect((await done(client.election.leader({ name }))).kv).toMatchObject({ lease: 0xfe1n });
    await client.lease.leaseRevoke({ ID: 0xfe1n });
    expect((await done(second)).leader).toMatchObject({ lease: 0xfe2n });
  });
});

it('a candidate is known by every form in which clients write its lease', async () => {
  await grant(-100n);
  for (const form of ['-64', 'ffffffffffffff9c', '-64-2']) {
    const { header } = await done(client.kv.put({ key: below(form), lease: -100n }));
    const { kv } = await done(client.election.leader({ name }));
    expect([toLatin1(kv!.key), kv!.createRevision]).toEqual([toLatin1(below(form)), header!.revision]);
    await client.lock.unlock({ key: kv!.key });
  }
});

describe('a leader', () => {
  it('stays one when it proclaims with another lease, or with none', async () => {
    for (const lease of [0x41n, 0x42n, 0x43n]) await grant(lease);
    const { leader } = await done(client.election.campaign({ name, lease: 0x41n, value: bytes('x') }));
    await done(client.election.proclaim({ leader: { ...leader!, lease: 0n }, value: bytes('y') }));
    expect((await done(client.election.leader({ name }))).kv).toMatchObject({ lease: 0x41n, value: bytes('y') });
    // As etcd's client resumes an election in a new session.
    await done(client.election.proclaim({ leader: { ...leader!, lease: 0x42n }, value: bytes('z') }));
    const next = client.election.campaign({ name, lease: 0x43n, value: bytes('next') });
    await keys(2);
    await client.lease.leaseRevoke({ ID: 0x41n });
    expect((await done(client.election.leader({ name }))).kv).toMatchObject({ lease: 0x42n });
    await client.lease.leaseRevoke({ ID: 0x42n });
    expect((await done(next)).leader).toMatchObject({ lease: 0x43n });
  });

  it('is observed although its past was compacted', async () => {
    await grant(0x51n);
    const { leader } = await done(client.election.campaign({ name, lease: 0x51n, value: bytes('x') }));
    const { header } = await done(client.kv.put({ key: bytes('other') }));
    await done(client.kv.compact({ revision: header!.revision, physical: true }));
    const { told, stop } = observe();
    await expect.poll(() => told.length).toBe(1);
    await done(client.election.proclaim({ leader: leader!, value: bytes('y') }));
    await expect.poll(() => told.map(({ kv }) => toLatin1(kv!.value))).toEqual(['x', 'y']);
    stop();
  });
});

/** One change of a key below the name. */
type Change = Pick<kv.Event, 'type'> & { readonly kv: kv.KeyValue };

/** Who leads at a revision: all changes up to it are made again, and the oldest key that ends with its lease is taken. */
function leaderAt(changes: readonly Change[], revision: number): kv.KeyValue | undefined {
  const alive = new Map<string, kv.KeyValue>();
  for (const { type, kv } of changes) {
    if (kv.modRevision > revision) break;
    if (type === DELETE) alive.delete(toLatin1(kv.key));
    else alive.set(toLatin1(kv.key), kv);
  }
  const candidates = [...alive].filter(([key, { lease }]) => key === toLatin1(below(lease.toString(16))));
  return candidates.map(([, kv]) => kv).sort((a, b) => a.createRevision - b.createRevision)[0];
}

const LEASES = [1n, 2n, 3n, 4n] as const;
const step = fc.record({
  what: fc.constantFrom('campaign', 'campaign', 'lock', 'revoke', 'revoke', 'resign', 'stray', 'compact', 'leader'),
  lease: fc.constantFrom(...LEASES),
  value: fc.constantFrom('x', 'y'),
  // Some steps come before others are through.
  isAwaited: fc.boolean(),
});

it('every response is true at the revision it names, in any history', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 5, maxLength: 30 }), async (steps) => {
      name = bytes(`n${names++}`);
      const changes: Change[] = [];
      const watch = client.watch(({ events }) => changes.push(...(events as Change[])));
      const rangeEnd = bytes(`${toLatin1(name)}0`);
      const { revision } = (await done(client.kv.range({ key: name }))).header!;
      const value = { key: below(''), rangeEnd, startRevision: revision + 1 };
      watch.send({ requestUnion: { $case: 'createRequest', value } });
      const observer = observe();
      for (const lease of LEASES) await client.lease.leaseGrant({ ID: lease, TTL: 1000 });

      const claims: { readonly revision: number; readonly kv: Partial<kv.KeyValue> }[] = [];
      const waiting: Promise<unknown>[] = [];
      const play = async ({ what, lease, value }: (typeof steps)[number]): Promise<void> => {
        const key = below(lease.toString(16));
        if (what === 'campaign') {
          const reply = await client.election.campaign({ name, lease, value: bytes(value) });
          if (!reply.ok) return;
          const { header, leader } = reply.response;
          claims.push({ revision: header!.revision, kv: { key: leader!.key, createRevision: leader!.rev } });
        } else if (what === 'lock') {
          const reply = await client.lock.lock({ name, lease });
          if (reply.ok) claims.push({ revision: reply.response.header!.revision, kv: { key: reply.response.key } });
        } else if (what === 'revoke') {
          await client.lease.leaseRevoke({ ID: lease });
          await client.lease.leaseGrant({ ID: lease, TTL: 1000 });
        } else if (what === 'resign') {
          const { kvs } = await done(client.kv.range({ key }));
          const rev = kvs[0]?.createRevision ?? 0;
          await client.election.resign({ leader: { name, key, rev, lease } });
        } else if (what === 'stray') await client.kv.put({ key: below(`${lease}-${value}`) });
        else if (what === 'compact') {
          const { header } = await done(client.kv.put({ key: bytes('other') }));
          await client.kv.compact({ revision: header!.revision });
        } else {
          const reply = await client.election.leader({ name });
          if (reply.ok) claims.push({ revision: reply.response.header!.revision, kv: reply.response.kv! });
          else expect(reply.details).toBe('election: no leader');
        }
      };
      for (const one of steps) {
        const played = play(one);
        waiting.push(played);
        // Who waits for its turn may wait until the end.
        if (one.isAwaited && !['campaign', 'lock'].includes(one.what)) await played;
      }
      // Whoever still waits is told that its lease has ended, or gets its turn.
      let isOver = false;
      const all = Promise.all(waiting).finally(() => {
        isOver = true;
      });
      while (!isOver) {
        for (const ID of LEASES) await client.lease.leaseRevoke({ ID });
        await Promise.race([all, new Promise((resolve) => setImmediate(resolve))]);
      }
      await all;

      const { header } = await done(client.kv.put({ key: below('end') }));
      await expect.poll(() => changes.at(-1)?.kv.modRevision).toBe(header!.revision);
      observer.stop();
      watch.cancel();
      for (const { header, kv } of observer.told) claims.push({ revision: header!.revision, kv: kv! });
      for (const { revision, kv } of claims) expect(leaderAt(changes, revision)).toMatchObject(kv);
    }),
    { numRuns: Number(process.env['ELECTION_RUNS'] ?? 15) },
  );
});
