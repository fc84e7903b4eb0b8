import { encodeRequest } from '@kontiki/datadir';
import type { LeaseTable } from '@kontiki/lease';
import { all } from '@kontiki/mvcc';
import { kv, rpc } from '@kontiki/proto';
import type { Applied, Entry } from '@kontiki/raft';
import { measureResponse, type Request, type WholeMessage, type WriteReply } from '@kontiki/rules';
import { EMPTY } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Outcome, ServerStateMachine } from '../../src/apply/state-machine.js';
import type { Tables } from '../../src/storage/open-tables.js';
import { written } from '../../src/testing/written.js';
import { openStateMachine } from '../state-machine.js';

/**
 * The state machine is a function of the log: wherever a crash cuts off the tables, replaying the entries behind the
 * last commit leaves the same state and gives the same results.
 */
class Replica {
  /** The result of each operation, by request id. */
  readonly #told: Map<bigint, string>;
  /** How many entries of the last {@link apply} took a fast path. */
  fastEntries = 0;

  private constructor(
    readonly tables: Tables,
    readonly leases: LeaseTable,
    readonly machine: ServerStateMachine,
    told: Map<bigint, string>,
  ) {
    this.#told = told;
  }

  static async open(disk: MemoryFileSystem = new MemoryFileSystem()): Promise<Replica> {
    const told = new Map<bigint, string>();
    const { tables, leases, machine } = await openStateMachine(disk, (low, high) => ({
      applied(revision, result) {
        // The replies to other requests are compared as `apply` returns them.
        if (!('outcome' in result || 'byteLength' in result)) return;
        const fields = 'outcome' in result ? fieldsOf(tables, result) : result;
        told.set((BigInt(high) << 32n) | BigInt(low), `${revision} ${Buffer.from(written(fields)).toString('hex')}`);
      },
      failed: (error) => void told.set((BigInt(high) << 32n) | BigInt(low), `${error}`),
    }));
    return new Replica(tables, leases, machine, told);
  }

  get applied(): number {
    return this.tables.meta.applied().index;
  }

  /** @returns the results in the order of the entries. The request id of an entry is its index */
  apply(entries: readonly Entry[]): string[] {
    this.#told.clear();
    const applied = this.machine.apply(entries) as readonly Applied<Outcome>[];
    const others = new Map(applied.map(({ id, outcome }) => [id, describeOutcome(outcome)]));
    this.fastEntries = entries.length - others.size;
    return entries.map(({ index }) => this.#told.get(BigInt(index)) ?? others.get(BigInt(index))!);
  }

  /** All state that a client can observe, as one value. */
  async contents(): Promise<unknown> {
    const { store, alarms, membership } = this.tables;
    return {
      revision: store.revision,
      compacted: store.compactedRevision,
      hash: await store.hash(),
      kvs: store.range(all()).kvs.map((one) => Buffer.from(kv.KeyValue.encode(one).finish()).toString('hex')),
      leases: this.leases.list(0).map(({ id, ttlSeconds }) => [id, ttlSeconds, [...this.leases.keys(id)].sort()]),
      alarms: alarms.list(0),
      members: membership.list(),
      version: membership.clusterVersion,
    };
  }
}

/** The response without its header. */
function fieldsOf({ store }: Tables, { outcome, oldestRevision }: WriteReply): WholeMessage {
  const steps = measureResponse(outcome, {
    reader: store.planned.reader(oldestRevision),
    header: EMPTY,
    maxWholeBytes: 2 ** 30,
  });
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value as WholeMessage;
}

function describeOutcome(outcome: Outcome): string {
  const value = outcome.ok ? { ...outcome.reply, deleted: undefined } : { error: `${outcome.error}` };
  return JSON.stringify(value, (_, each) =>
    typeof each === 'bigint' ? `${each}n` : each instanceof Uint8Array ? Buffer.from(each).toString('hex') : each,
  );
}

const key = fc.constantFrom('a', 'b', 'c', 'ab').map((text) => Buffer.from(text));
const lease = fc.constantFrom(0n, 1n, 2n, -3n);
const value = fc.uint8Array({ maxLength: 5 });
const put = fc.record({ key, value, lease, prevKv: fc.boolean() });
const del = fc.record({
  key,
  rangeEnd: fc.constantFrom(Buffer.alloc(0), Buffer.from('b'), Buffer.of(0)),
  prevKv: fc.boolean(),
});
const op = fc.oneof(
  put.map((one) => ({ request: { $case: 'requestPut' as const, value: one } })),
  del.map((one) => ({ request: { $case: 'requestDeleteRange' as const, value: one } })),
  key.map((one) => ({ request: { $case: 'requestRange' as const, value: { key: one } } })),
);
const txn = fc.record({
  compare: fc.array(
    fc.record({
      key,
      target: fc.constantFrom(0, 1, 2) as fc.Arbitrary<0 | 1 | 2>,
      result: fc.constantFrom(0, 1, 2, 3) as fc.Arbitrary<0 | 1 | 2 | 3>,
      targetUnion: fc.nat(4).map((number) => ({ $case: 'version' as const, value: number })),
    }),
    { maxLength: 2 },
  ),
  success: fc.array(op, { maxLength: 3 }),
  failure: fc.array(op, { maxLength: 3 }),
});
/** A conditional put, as sent by a client that has read the key at some revision or found none. */
const update = fc
  .record({ key, revision: fc.oneof(fc.constant(0), fc.nat(12)), put })
  .map(({ key, revision, put }) => ({
    compare: [{ key, target: 2 as const, targetUnion: { $case: 'modRevision' as const, value: revision } }],
    success: [{ request: { $case: 'requestPut' as const, value: { ...put, key, prevKv: false } } }],
    failure: [{ request: { $case: 'requestRange' as const, value: { key } } }],
  }));
const operation = fc.oneof(
  { weight: 6, arbitrary: put.map((one) => ({ put: rpc.PutRequest.fromPartial(one) })) },
  { weight: 2, arbitrary: del.map((one) => ({ deleteRange: rpc.DeleteRangeRequest.fromPartial(one) })) },
  { weight: 4, arbitrary: txn.map((one) => ({ txn: rpc.TxnRequest.fromPartial(one) })) },
  { weight: 4, arbitrary: update.map((one) => ({ txn: rpc.TxnRequest.fromPartial(one) })) },
  { weight: 3, arbitrary: lease.map((ID) => ({ leaseGrant: rpc.LeaseGrantRequest.fromPartial({ ID, TTL: 60 }) })) },
  { weight: 1, arbitrary: lease.map((ID) => ({ leaseRevoke: { ID } })) },
  { weight: 1, arbitrary: fc.nat(30).map((revision) => ({ compaction: { revision, physical: false } })) },
  {
    weight: 1,
    arbitrary: fc
      .record({
        action: fc.constantFrom(1, 2) as fc.Arbitrary<1 | 2>,
        memberID: fc.constant(7n),
        alarm: fc.constant(1 as const),
      })
      .map((alarm) => ({ alarm })),
  },
  { weight: 1, arbitrary: fc.constant({ clusterVersionSet: { ver: '3.6.0' } }) },
);

const operations = fc.array(operation, { minLength: 1, maxLength: 40 });

/** @param isGeneral  whether the entries get a form that no fast path reads: with the id in the field of old releases, too */
function entryOf(request: Request, index: number, isGeneral = false): Entry {
  const ID = BigInt(index);
  const header = { username: '', authRevision: 0, ...request.header, ID };
  return { index, term: 1, kind: 'normal', data: encodeRequest({ ...request, header, ID: isGeneral ? ID : 0n }) };
}

function entriesOf(requests: readonly Request[], isGeneral = false): Entry[] {
  return requests.map((one, i) => entryOf(one, i + 1, isGeneral));
}

const USERS = ['ann', 'zoë'];
const user = fc.constantFrom(...USERS);
const rangeEnd = fc.constantFrom(Buffer.alloc(0), Buffer.from('c'), Buffer.of(0));
const grant = fc
  .record({ name: user, perm: fc.record({ permType: fc.constantFrom(0, 1, 2), key, rangeEnd }) })
  .map((one): Request => ({ authRoleGrantPermission: one }));
const authChange: fc.Arbitrary<Request> = fc.oneof(
  { weight: 4, arbitrary: grant },
  fc.record({ role: user, key, rangeEnd }).map((one) => ({ authRoleRevokePermission: one })),
  fc.record({ user, role: fc.constantFrom('root', ...USERS) }).map((one) => ({ authUserGrantRole: one })),
  fc.record({ name: user, role: user }).map((one) => ({ authUserRevokeRole: one })),
  user.map((name) => ({ authUserDelete: { name } })),
  fc.constantFrom({ authEnable: {} }, { authDisable: {} }),
);
/** A conditional put with up to three different keys. */
const guardedPut = fc
  .record({ compared: key, put, read: fc.array(key, { maxLength: 1 }) })
  .map(({ compared, put, read }) => ({
    txn: rpc.TxnRequest.fromPartial({
      compare: [{ key: compared, target: 2, targetUnion: { $case: 'modRevision', value: 0 } }],
      success: [{ request: { $case: 'requestPut', value: { ...put, prevKv: false } } }],
      failure: read.map((one) => ({ request: { $case: 'requestRange', value: { key: one } } })),
    }),
  }));
/** `age` is the number of auth revisions since the proposer was authenticated. */
const proposal = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      request: fc.oneof(operation, guardedPut),
      username: fc.oneof({ weight: 4, arbitrary: user }, fc.constantFrom('root', 'root', 'unknown', '')),
      age: fc.constantFrom(0, 0, 0, 0, 0, 1, -1),
    }),
  },
  authChange.map((request) => ({ request, username: 'root', age: 0 })),
);
const ENABLE_AUTH: readonly Request[] = [
  ...['root', ...USERS].flatMap((name) => [
    { authUserAdd: rpc.AuthUserAddRequest.fromPartial({ name, options: { noPassword: true } }) },
    { authRoleAdd: { name } },
    { authUserGrantRole: { user: name, role: name } },
  ]),
  ...[1n, 2n].map((ID) => ({ leaseGrant: { ID, TTL: 60 } })),
  { authEnable: {} },
];

const history = operations.map((requests) => entriesOf(requests));

describe('the state machine', () => {
  it('has the same state and results for any sequence of commits and crashes', async () => {
    await fc.assert(
      fc.property(
        history,
        fc.array(fc.record({ after: fc.nat(40), action: fc.constantFrom('commit', 'crash') }), { maxLength: 6 }),
        async (entries, events) => {
          const straight = await Replica.open();
          const answers = straight.apply(entries);

          let disk = new MemoryFileSystem();
          let replica = await Replica.open(disk);
          const given: string[] = [];
          let at = 0;
          for (const { after, action } of [...events].sort((a, b) => a.after - b.after)) {
            const until = Math.min(after, entries.length);
            for (; at < until; at++) given[at] = replica.apply([entries[at]!])[0]!;
            if (action === 'commit') await replica.tables.backend.commit();
            else {
              // What was not committed is gone.
              disk = disk.restart();
              replica = await Replica.open(disk);
              at = replica.applied;
            }
          }
          for (; at < entries.length; at++) given[at] = replica.apply([entries[at]!])[0]!;
          expect(given).toEqual(answers);
          expect(replica.applied).toBe(entries.length);
          expect(await replica.contents()).toEqual(await straight.contents());
        },
      ),
      { numRuns: 150 },
    );
  });

  it('has the same state and results if it waits behind copied values, and knows how far it is meanwhile', async () => {
    const copy = key.map((one) => ({ key: one, ignoreValue: true }));
    const copying = fc.oneof(
      copy.map((one) => ({ put: rpc.PutRequest.fromPartial(one) })),
      copy.map((value) => ({
        txn: rpc.TxnRequest.fromPartial({ success: [{ request: { $case: 'requestPut', value } }] }),
      })),
    );
    const tagged = fc.oneof(fc.tuple(operation, fc.constant(false)), fc.tuple(copying, fc.constant(true)));
    await fc.assert(
      fc.property(fc.array(tagged, { minLength: 1, maxLength: 30 }), async (steps) => {
        const entries = entriesOf(steps.map(([request]) => request));
        const waitedAt: number[] = [];
        const straight = await openStateMachine();
        const waiting = await openStateMachine(undefined, undefined, async () => {
          await waiting.tables.backend.commit();
          waitedAt.push(waiting.tables.meta.applied().index);
        });
        const resultsOf = async ({ machine, tables }: typeof straight): Promise<unknown> => [
          (await machine.apply(entries)).map(({ id, outcome }) => [id, outcome.ok]),
          await tables.store.hash(),
          tables.meta.applied(),
        ];
        expect(await resultsOf(waiting)).toEqual(await resultsOf(straight));
        expect(waitedAt).toEqual(steps.slice(0, -1).flatMap(([, copies], i) => (copies ? [i + 1] : [])));
      }),
    );
  });

  it('has the same state and results on the fast paths as on the general path', () =>
    fc.assert(
      fc.property(operations, async (requests) => {
        const [plain, general] = [await Replica.open(), await Replica.open()];
        expect(plain.apply(entriesOf(requests))).toEqual(general.apply(entriesOf(requests, true)));
        expect(await plain.contents()).toEqual(await general.contents());
      }),
      { numRuns: 300 },
    ));

  it('permits the same on the fast paths as on the general path, while users and roles change', async () => {
    let fastWithAuth = 0;
    const grants = fc.array(grant, { minLength: 2, maxLength: 6 });
    await fc.assert(
      fc.property(grants, fc.array(proposal, { minLength: 10, maxLength: 40 }), async (granted, proposals) => {
        const [fast, general] = [await Replica.open(), await Replica.open()];
        const { auth } = fast.tables;
        const setup = [...ENABLE_AUTH, ...granted].map((request) => ({ request, username: 'root', age: 0 }));
        for (const [i, { request, username, age }] of [...setup, ...proposals].entries()) {
          const one = { ...request, header: { ID: 0n, username, authRevision: auth.revision - age } };
          expect(fast.apply([entryOf(one, i + 1)])).toEqual(general.apply([entryOf(one, i + 1, true)]));
          if (auth.enabled) fastWithAuth += fast.fastEntries;
          expect(general.fastEntries).toBe(0);
        }
        expect(await fast.contents()).toEqual(await general.contents());
      }),
      { numRuns: 300 },
    );
    expect(fastWithAuth).toBeGreaterThan(100);
  });

  it('stores a version as an encoded KeyValue message', async () => {
    const replica = await Replica.open();
    const one = rpc.PutRequest.fromPartial({ key: Buffer.from('k'), value: Buffer.from('v'), lease: 0n });
    replica.apply([{ index: 1, term: 1, kind: 'normal', data: encodeRequest({ put: one, header: undefined }) }]);
    const { store } = replica.tables;
    const [encoded] = store.encoded.range(all()).kvs;
    expect(kv.KeyValue.decode(encoded!)).toEqual(store.range(all()).kvs[0]);
    expect(Buffer.from(kv.KeyValue.encode(store.range(all()).kvs[0]!).finish())).toEqual(Buffer.from(encoded!));
  });
});
