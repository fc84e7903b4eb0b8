import { rpc } from '@kontiki/proto';
import { EMPTY, noopHistogram } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { MemberParts } from '../../../member-parts.js';
import { immediatePlans, immediateScheduler } from '../../../testing/immediate-scheduler.js';
import type { UnaryCall, UnaryHandler } from '../../service.js';
import { kvService } from './kv.js';

/** Records the calls of the member and the result, which must be equal for both handlers. */
function world(room: number) {
  const done: unknown[] = [];
  const member = {
    consensus: {
      clusterId: 5n,
      memberId: 7n,
      submit: (operation: string, body: Uint8Array) => done.push([operation, [...body]]),
    },
    membership: { clusterVersion: '3.7.0' },
    autopilot: { notify: () => done.push('alarm') },
    quota: { isDiskFull: () => false, admits: (cost: number) => done.push(`${cost} bytes`) > 0 && cost < room },
  } as unknown as MemberParts;
  return {
    done,
    service: kvService(member, {
      maxTxnOps: 128,
      plans: immediatePlans(),
      scheduler: immediateScheduler(),
      rangeSeconds: () => noopHistogram,
    }),
  };
}

function outcome(done: unknown[], serve: () => unknown): unknown {
  try {
    serve();
  } catch (error) {
    done.push(String(error));
  }
  return done;
}

/** The first value with a probability of 90 %. */
const mostly = <T>(usual: T, other: T) => fc.nat(9).map((n) => (n > 0 ? usual : other));
const key = fc.oneof({ weight: 15, arbitrary: fc.uint8Array({ minLength: 1, maxLength: 3 }) }, fc.constant(EMPTY));
const put = fc.record({
  key,
  value: fc.uint8Array({ maxLength: 300 }),
  lease: fc.constantFrom(0n, 0n, 5n, -1n),
  prevKv: mostly(false, true),
});
const putOp = put.map((value) => ({ request: { $case: 'requestPut' as const, value } }));
const range = fc.record({ key, limit: mostly(0, 1), sortOrder: mostly(0, 9) });
const rangeOp = range.map((value) => ({ request: { $case: 'requestRange' as const, value } }));
const compare = fc.record({
  key,
  result: mostly(0, 1),
  target: mostly(2, 0),
  targetUnion: fc.nat(300).map((value) => ({ $case: 'modRevision' as const, value })),
});
/** Mostly one element, sometimes none or two. */
const few = <T>(one: fc.Arbitrary<T>) =>
  fc.oneof({ weight: 8, arbitrary: fc.tuple(one) as fc.Arbitrary<T[]> }, fc.array(one, { maxLength: 2 }));
const txn = fc.record({
  compare: few(compare),
  success: few(putOp),
  failure: few(fc.oneof({ weight: 5, arbitrary: rangeOp }, putOp)),
});
const room = fc.constantFrom(1_000_000, 400);

describe('the fast path of a write', () => {
  it.each([
    { name: 'put' as const, type: rpc.PutRequest, requests: put as fc.Arbitrary<object> },
    { name: 'txn' as const, type: rpc.TxnRequest, requests: txn as fc.Arbitrary<object> },
  ])('has the same effect as its handler: $name', async ({ name, type, requests }) => {
    let quick = 0;
    await fc.assert(
      fc.property(requests, room, (request, bytes) => {
        const message = type.encode(type.fromPartial(request as never) as never).finish();
        const call = { message } as UnaryCall;
        const { done, service } = world(bytes);
        if (!service.fastPaths[name]!.matches(message)) return;
        quick++;
        const served = outcome(done, () => service.fastPaths[name]!.handle(call));
        const general = world(bytes);
        const handle = general.service.handlers[name] as UnaryHandler<unknown, unknown>;
        expect(served).toEqual(outcome(general.done, () => handle(type.decode(message), call)));
      }),
      { numRuns: 1000 },
    );
    expect(quick).toBeGreaterThan(50);
  });
});
