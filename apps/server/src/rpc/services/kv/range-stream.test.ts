import { AuthState } from '@kontiki/auth';
import { fromEtcd, MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { rpc } from '@kontiki/proto';
import { type EncodedParts, HeaderField, header, toRangeOptions } from '@kontiki/rules';
import { concat, EMPTY } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { beforeEach, expect, it } from 'vitest';
import type { MemberParts } from '../../../member-parts.js';
import { CompactionHolds } from '../../../reads/compaction-holds.js';
import { immediateScheduler } from '../../../testing/immediate-scheduler.js';
import type { StreamCall } from '../../service.js';
import { streamRange } from './range-stream.js';

const KEYS = 30;
const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const name = (n: number): Uint8Array => bytes(`k${String(n).padStart(2, '0')}`);

/** The clock of the streams alone. */
let clock: ManualClock;
let store: MvccStore;
let member: MemberParts;

beforeEach(async () => {
  clock = new ManualClock();
  const storeClock = new ManualClock();
  store = await MvccStore.open({ backend: await openMemoryBackend({ clock: storeClock }), clock: storeClock });
  for (let i = 0; i < 2 * KEYS; i++) store.put(`k${String((i * 7) % KEYS).padStart(2, '0')}`, new Uint8Array(i));
  store.deleteRange(fromEtcd(name(3), name(5)));
  member = {
    consensus: {
      clusterId: 5n,
      memberId: 6n,
      term: () => 3,
      revision: () => store.revision,
      readBarrier: () => Promise.resolve(),
      servesClients: true,
    },
    store,
    auth: new AuthState(),
  } as unknown as MemberParts;
});

/** A client that reads one response at a time. `onPart` is called before it reads the next. */
async function ask(
  request: Partial<rpc.RangeRequest>,
  maxBytes = 100,
  onPart: () => void | Promise<void> = () => {},
  isBlocked = false,
): Promise<rpc.RangeResponse[]> {
  const parts: rpc.RangeResponse[] = [];
  const stream = {
    cancelled: false,
    write(response: EncodedParts) {
      parts.push(rpc.RangeStreamResponse.decode(concat(response.parts)).rangeResponse!);
      return false;
    },
    drained: async () => onPart(),
    admission: { mustStill() {} },
  } as unknown as StreamCall<rpc.RangeRequest, rpc.RangeStreamResponse>;
  const scheduler = immediateScheduler();
  const plans = { holds: new CompactionHolds({ clock, isMemberBlocked: () => isBlocked }) };
  const options = { member, headers: new HeaderField(member.consensus), scheduler, plans };
  await streamRange(options, rpc.RangeRequest.fromPartial(request), stream, maxBytes);
  expect(clock.pending).toBe(0);
  return parts;
}

function merged(parts: readonly rpc.RangeResponse[]): rpc.RangeResponse {
  for (const { header, more, count } of parts.slice(0, -1))
    expect([header, more, count]).toEqual([undefined, false, 0]);
  return { ...parts.at(-1)!, kvs: parts.flatMap(({ kvs }) => kvs) };
}

function whole(request: rpc.RangeRequest): rpc.RangeResponse {
  const { kvs, more, count, revision } = store.range(fromEtcd(request.key, request.rangeEnd), toRangeOptions(request));
  return { header: header(member.consensus, revision), kvs: [...kvs], more, count };
}

const key = fc.nat(KEYS).map(name);
const request: fc.Arbitrary<rpc.RangeRequest> = fc
  .record({
    key,
    rangeEnd: fc.oneof(fc.constant(EMPTY), key, fc.constant(Uint8Array.of(0))),
    limit: fc.oneof(fc.constant(0), fc.nat(KEYS)),
    revision: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 2 * KEYS })),
    sortOrder: fc.constantFrom(0, 1),
    serializable: fc.boolean(),
    keysOnly: fc.boolean(),
    countOnly: fc.boolean(),
  })
  .map((query) => rpc.RangeRequest.fromPartial(query));

it('is equal to the response of Range when merged, for any size of the parts', () =>
  fc.assert(
    fc.property(request, fc.integer({ min: 1, max: 500 }), async (query, maxBytes) => {
      const answer = rpc.RangeResponse.encode(merged(await ask(query, maxBytes))).finish();
      expect(Buffer.from(answer)).toEqual(Buffer.from(rpc.RangeResponse.encode(whole(query)).finish()));
    }),
  ));

it('shows one revision during concurrent writes, and has at most one part in memory', async () => {
  const all = rpc.RangeRequest.fromPartial({ key: bytes('k'), rangeEnd: bytes('l') });
  const before = whole(all);
  let writes = 0;
  const parts = await ask(all, 100, () => {
    store.deleteRange(fromEtcd(name(KEYS - 1 - writes), EMPTY));
    store.put(`k${KEYS + writes++}`, EMPTY);
  });
  expect(writes).toBeGreaterThan(5);
  expect(merged(parts)).toEqual(before);
  const sizes = parts.map(({ kvs }) => kvs.slice(0, -1).reduce((sum, { value }) => sum + value.length, 0));
  expect(Math.max(...sizes)).toBeLessThan(100);
});

it('shows that revision although it is compacted meanwhile, and delays the compaction until the end', async () => {
  const all = rpc.RangeRequest.fromPartial({ key: bytes('k'), rangeEnd: bytes('l') });
  const before = whole(all);
  const compactions: Promise<void>[] = [];
  const parts = await ask(all, 100, () => {
    store.deleteRange(fromEtcd(bytes('k'), bytes('l')));
    store.put('k00', EMPTY);
    compactions.push(store.compact(store.revision).done);
  });
  expect(merged(parts)).toEqual(before);
  expect(compactions.length).toBeGreaterThan(5);
  await Promise.all(compactions);
});

it('ends if its revision is compacted because the client is too slow', async () => {
  let compacted: Promise<void> | undefined;
  const query = ask({ key: bytes('k'), rangeEnd: bytes('l') }, 100, async () => {
    store.put('k00', EMPTY);
    compacted = store.compact(store.revision).done;
    await clock.advance(31_000);
    // The compaction does not wait for the client.
    await compacted;
  });
  await expect(query).rejects.toMatchObject({ condition: 'Compacted' });
});

it('ends without waiting for its client if it blocks the member', async () => {
  const neverRead = async (): Promise<void> => {
    store.put('k00', EMPTY);
    store.compact(store.revision);
    await clock.advance(10_000);
    await new Promise(() => {});
  };
  await expect(ask({ key: bytes('k'), rangeEnd: bytes('l') }, 100, neverRead, true)).rejects.toMatchObject({
    code: 14,
  });
});

it('a sort target without an order gives what a range gives', async () => {
  const requests = fc.record({
    sortTarget: fc.constantFrom(1, 2, 3, 4),
    limit: fc.nat(KEYS + 1),
    keysOnly: fc.boolean(),
    countOnly: fc.boolean(),
  });
  await fc.assert(
    fc.property(requests, fc.constantFrom(1, 100, 10_000), async (options, maxBytes) => {
      const request = rpc.RangeRequest.fromPartial({ key: bytes('k'), rangeEnd: bytes('l'), ...options });
      expect(merged(await ask(request, maxBytes))).toEqual(whole(request));
    }),
  );
});

it('a compaction does not wait for the slow client of a sorted range', async () => {
  const query = ask({ key: bytes('k'), rangeEnd: bytes('l'), sortTarget: 3 }, 100, async () => {
    store.put('k00', EMPTY);
    const { done } = store.compact(store.revision);
    await clock.advance(31_000);
    await done;
  });
  await expect(query).rejects.toMatchObject({ condition: 'Compacted' });
});

it('rejects requests that need all keys in memory', async () => {
  const query = { key: bytes('k'), rangeEnd: bytes('l') };
  await expect(ask({ ...query, sortOrder: 2 })).rejects.toMatchObject({ condition: 'RangeStreamSorted' });
  await expect(ask({ ...query, sortTarget: 3, sortOrder: 1 }, 10_000)).rejects.toMatchObject({
    condition: 'RangeStreamSorted',
  });
  await expect(ask({ ...query, minModRevision: 1 })).rejects.toMatchObject({ condition: 'RangeStreamFiltered' });
  await expect(ask({ key: EMPTY })).rejects.toMatchObject({ condition: 'EmptyKey' });
});
