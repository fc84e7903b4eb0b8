import { fromEtcd, MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { rpc } from '@kontiki/proto';
import { header, toRangeOptions } from '@kontiki/rules';
import { EMPTY, noopHistogram } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Waiter } from '../../../apply/waiter.js';
import type { MemberParts } from '../../../member-parts.js';
import { immediatePlans, immediateScheduler } from '../../../testing/immediate-scheduler.js';
import type { OutgoingMessage, UnaryCall, UnaryHandler } from '../../service.js';
import { kvService } from './kv.js';

const KEYS = ['a', 'aa', 'b', 'ba', 'c', '\0', '\xff'];
const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const hex = (message: Uint8Array): string => Buffer.from(message).toString('hex');

let store: MvccStore;
let member: MemberParts;
/** The waiter of the last proposal. */
let waiter: Waiter | undefined;

beforeAll(async () => {
  const clock = new ManualClock();
  store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  for (let i = 0; i < 40; i++) {
    const key = KEYS[(i * 5) % KEYS.length]!;
    if (i % 9 === 8) store.deleteRange(fromEtcd(bytes(key), EMPTY));
    else store.put(key, new Uint8Array(i * i), { lease: BigInt(i % 3) });
  }
  store.compact(5);
  member = {
    consensus: {
      clusterId: 5n,
      memberId: 2n ** 63n,
      term: () => 3,
      revision: () => store.revision,
      nowMs: () => 0,
      servesClients: true,
      admit: (reader: { read(): void }) => reader.read(),
      submit: (_operation: string, _body: Uint8Array, waits: Waiter) => {
        waiter = waits;
      },
    },
    store,
    quota: { isDiskFull: () => false, admits: () => true },
  } as unknown as MemberParts;
});
afterAll(() => store.close());

/** The encoded response of a handler, or the name of its error. */
async function answer(method: 'range' | 'put', request: unknown): Promise<Uint8Array> {
  const { handlers } = kvService(member, {
    maxTxnOps: 128,
    plans: immediatePlans(),
    scheduler: immediateScheduler(),
    rangeSeconds: () => noopHistogram,
  });
  const handle = handlers[method] as UnaryHandler<unknown, unknown>;
  const into = await new Promise<Uint8Array>((resolve, reject) => {
    const call = {
      reauthorize() {},
      respond(message: OutgoingMessage) {
        // At an offset, as in a buffer with other messages.
        const into = new Uint8Array(message.byteLength + 7).fill(0xee);
        message.writeTo(into, 4);
        resolve(into);
      },
      fail: reject,
    } as Partial<UnaryCall> as UnaryCall;
    handle(request, call);
  });
  expect([...into.subarray(0, 4), ...into.subarray(-3)]).toEqual(new Array(7).fill(0xee));
  return into.slice(4, -3);
}

const key = fc.constantFrom(...KEYS, 'unknown').map(bytes);
const revision = fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 45 }));
const filter = fc.oneof({ weight: 4, arbitrary: fc.constant(0) }, { weight: 1, arbitrary: revision });
const range: fc.Arbitrary<rpc.RangeRequest> = fc.record({
  key,
  rangeEnd: fc.oneof(fc.constant(EMPTY), key, fc.constant(Uint8Array.of(0))),
  limit: fc.nat(4),
  revision,
  sortOrder: fc.constantFrom(0, 1, 2),
  sortTarget: fc.constantFrom(0, 1, 2, 3, 4),
  serializable: fc.boolean(),
  keysOnly: fc.boolean(),
  countOnly: fc.boolean(),
  minModRevision: filter,
  maxModRevision: filter,
  minCreateRevision: filter,
  maxCreateRevision: filter,
});

describe('a response from stored bytes is equal to an encoded one', () => {
  it('for any range, including errors', () =>
    fc.assert(
      fc.property(range, async (request) => {
        const general = (): string => {
          const { kvs, more, count, revision } = store.range(
            fromEtcd(request.key, request.rangeEnd),
            toRangeOptions(request),
          );
          const response = { header: header(member.consensus, revision), kvs: [...kvs], more, count };
          return hex(rpc.RangeResponse.encode(response).finish());
        };
        let expected: string;
        try {
          expected = general();
        } catch (error) {
          await expect(answer('range', request)).rejects.toEqual(error);
          return;
        }
        expect(hex(await answer('range', request))).toBe(expected);
      }),
    ));

  it('for an operation with any fields', () =>
    fc.assert(
      fc.property(revision, fc.uint8Array(), async (revision, value) => {
        const prevKv = { key: bytes('k'), value, createRevision: 1, modRevision: 2, version: 3, lease: 4n };
        const answered = answer('put', rpc.PutRequest.create({ key: bytes('k') }));
        const fields = rpc.PutResponse.encode({ header: undefined, prevKv }).finish();
        waiter!.applied(revision, { byteLength: fields.length, writeTo: (into, at) => into.set(fields, at) });
        const response = { header: header(member.consensus, revision), prevKv };
        expect(hex(await answered)).toBe(hex(rpc.PutResponse.encode(response).finish()));
      }),
    ));
});

it('the quota applies to puts in nested transactions', () => {
  const put = { request: { $case: 'requestPut', value: { key: bytes('k') } } } as const;
  const get = { request: { $case: 'requestRange', value: { key: bytes('k') } } } as const;
  const within = (op: typeof put | typeof get, depth: number): object =>
    depth === 0 ? { failure: [op] } : { success: [{ request: { $case: 'requestTxn', value: within(op, depth - 1) } }] };
  const full = {
    ...member,
    consensus: { ...member.consensus, submit() {} },
    membership: { clusterVersion: '3.7.0' },
    autopilot: { notify() {} },
    quota: { isDiskFull: () => false, admits: () => false },
  };
  const scheduler = immediateScheduler();
  const options = {
    maxTxnOps: 128,
    plans: immediatePlans(),
    clock: new ManualClock(),
    scheduler,
    rangeSeconds: () => noopHistogram,
  };
  const { handlers } = kvService(full as unknown as MemberParts, options);
  const txn = (op: typeof put | typeof get, depth: number): unknown =>
    (handlers['txn'] as UnaryHandler<unknown, unknown>)(rpc.TxnRequest.fromPartial(within(op, depth)), {} as UnaryCall);
  for (const depth of [1, 2, 5]) {
    expect(() => txn(put, depth)).toThrow('NoSpace');
    expect(txn(get, depth)).toBe(undefined);
  }
});
