import { MvccStore, single } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { rpc } from '@kontiki/proto';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Reader } from '../../../consensus/read-barrier.js';
import type { MemberParts } from '../../../member-parts.js';
import { immediatePlans, immediateScheduler } from '../../../testing/immediate-scheduler.js';
import type { OutgoingMessage, UnaryCall, UnaryHandler } from '../../service.js';
import { kvService } from './kv.js';

const KEYS = ['a', 'deleted', '\0', '\xff', 'k'.repeat(127), 'k'.repeat(128), 'k'.repeat(16_383), 'k'.repeat(16_384)];

let store: MvccStore;

beforeAll(async () => {
  const clock = new ManualClock();
  store = await MvccStore.open({ backend: await openMemoryBackend({ clock }), clock });
  for (let i = 0; i < 30; i++) store.put(KEYS[i % KEYS.length]!, new Uint8Array(i * i), { lease: BigInt(i % 3) });
  store.deleteRange(single('deleted'));
});
afterAll(() => store.close());

const situations = fc.constantFrom('usual', 'usual', 'learner', 'no leader', 'permission lost');

/** Records all that a request causes, which must be equal for both handlers. */
function world(situation: string, message: Uint8Array) {
  const done: unknown[] = [];
  const member = {
    consensus: {
      clusterId: 5n,
      memberId: 2n ** 63n,
      term: () => 3,
      revision: () => store.revision,
      nowMs: () => 0,
      servesClients: situation !== 'learner',
      admit(reader: Reader) {
        done.push('read barrier');
        if (situation === 'no leader') reader.failed(new Error('no leader'));
        else reader.read();
      },
    },
    store,
  } as unknown as MemberParts;
  const call = {
    message,
    reauthorize() {
      if (situation === 'permission lost') throw new Error('permission denied');
    },
    respond(response: OutgoingMessage, revision: number) {
      const into = Buffer.alloc(response.byteLength + 7, 0xee);
      response.writeTo(into, 4);
      done.push(into.toString('hex'), revision, response.summary);
    },
    fail: (error: unknown) => void done.push(String(error)),
  } as Partial<UnaryCall> as UnaryCall;
  const { fastPaths, handlers } = kvService(member, {
    maxTxnOps: 128,
    plans: immediatePlans(),
    scheduler: immediateScheduler(),
    rangeSeconds: (success) => ({ observe: () => done.push(`measured: ${success}`) }),
  });
  const outcome = (serve: (call: UnaryCall) => unknown): unknown[] => {
    try {
      serve(call);
    } catch (error) {
      call.fail(error);
    }
    return done.splice(0);
  };
  return { outcome, fastPath: fastPaths['range']!, handler: handlers['range'] as UnaryHandler<unknown, unknown> };
}

const encode = (request: Partial<rpc.RangeRequest>) =>
  rpc.RangeRequest.encode(rpc.RangeRequest.create(request)).finish();
const key = fc.constantFrom(...KEYS, 'unknown', '').map((text) => Buffer.from(text, 'latin1'));
const other = fc.constantFrom(
  { rangeEnd: Uint8Array.of(0) },
  { revision: 3 },
  { sortOrder: 9 as rpc.RangeRequest_SortOrder },
  { keysOnly: true },
  { countOnly: true },
  { minModRevision: 100 },
);
const requests = fc
  .record({ key, limit: fc.constantFrom(0, 1, 127, 500, -1), serializable: fc.boolean() })
  .chain((get) =>
    fc.oneof({ weight: 3, arbitrary: fc.constant({}) }, other).map((rest) => encode({ ...get, ...rest })),
  );
/** Also with repeated and unknown fields, and cut short. */
const messages = fc.oneof(
  { weight: 3, arbitrary: requests },
  fc
    .tuple(requests, fc.array(fc.constantFrom(0, 1, 0x0a, 0x18, 0x38, 0x40, 0x80), { maxLength: 4 }))
    .map(([request, more]) => Buffer.concat([request, Buffer.from(more)])),
  fc.tuple(requests, fc.nat(3)).map(([request, cut]) => request.subarray(0, request.length - cut)),
);

it('the fast path of a get has the same effect as its handler', async () => {
  let matched = 0;
  await fc.assert(
    fc.property(messages, situations, (message, situation) => {
      const { outcome, fastPath, handler } = world(situation, message);
      if (!fastPath.matches(message)) return;
      matched++;
      expect(outcome((call) => fastPath.handle(call))).toEqual(
        outcome((call) => handler(rpc.RangeRequest.decode(message), call)),
      );
    }),
    { numRuns: 1_000 },
  );
  expect(matched).toBeGreaterThan(100);
});

it('takes the gets of etcdctl and of Kubernetes', () => {
  for (const request of [{}, { limit: 1 }, { serializable: true }]) {
    const message = encode({ key: Buffer.from('/registry/pods/default/web'), ...request });
    expect(world('usual', message).fastPath.matches(message)).toBe(true);
  }
});
