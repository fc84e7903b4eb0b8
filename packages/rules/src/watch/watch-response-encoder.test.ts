import type { Event } from '@kontiki/mvcc';
import { kv as mvccpb, rpc } from '@kontiki/proto';
import { concat } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { HeaderField, header } from '../header.js';
import { toWatchId } from './watch-id-table.js';
import { EventsResponse, WatchResponseEncoder, watchIdField } from './watch-response-encoder.js';

const source = { clusterId: 7n, memberId: 9n, revision: () => 30, term: () => 4 };
const bytes = new WatchResponseEncoder(new HeaderField(source));

const keyValue = fc
  .record({ key: fc.uint8Array({ maxLength: 40 }), value: fc.uint8Array({ maxLength: 200 }), version: fc.nat(1000) })
  .map((fields) => mvccpb.KeyValue.fromPartial(fields));
const event: fc.Arbitrary<Event> = fc
  .record({ type: fc.constantFrom('put' as const, 'delete' as const), kv: keyValue, prevKv: fc.option(keyValue) })
  .map(({ type, kv, prevKv }) => ({
    type,
    kv,
    encodedKv: mvccpb.KeyValue.encode(kv).finish(),
    ...(prevKv !== null && { prevKv, encodedPrevKv: mvccpb.KeyValue.encode(prevKv).finish() }),
  }));
const events = fc.array(event, { minLength: 1, maxLength: 20 });
const id = fc.oneof(fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }), fc.bigInt({ min: -2n, max: 2000n }));

const general = (watchId: bigint, revision: number, all: readonly Event[], fragment = false): rpc.WatchResponse =>
  rpc.WatchResponse.fromPartial({
    header: header(source, revision),
    watchId,
    fragment,
    events: all.map(({ type, kv, prevKv }) => ({
      type: type === 'put' ? 0 : 1,
      kv: kv as mvccpb.KeyValue,
      prevKv: prevKv as mvccpb.KeyValue | undefined,
    })),
  });
const encodeGeneral = (response: rpc.WatchResponse): number[] => [...rpc.WatchResponse.encode(response).finish()];

it('a response is identical to the generated encoding', () =>
  fc.assert(
    fc.property(id, fc.nat({ max: 2 ** 40 }), events, (watchId, revision, all) => {
      const expected = encodeGeneral(general(watchId, revision, all));
      // As encoded for the first watcher, and for the others.
      for (let i = 0; i < 3; i++) {
        const response = bytes.whole(watchIdField(toWatchId(watchId)), revision, all);
        expect([...(response instanceof EventsResponse ? response.encode() : concat(response.parts))]).toEqual(
          expected,
        );
      }
    }),
  ));

it('fragments contain all events in order, respect the size limit, and are marked except for the last', () =>
  fc.assert(
    fc.property(events, fc.integer({ min: 100, max: 2000 }), (all, maxBytes) => {
      const fragments = [...bytes.fragments(watchIdField(3), 5, all, maxBytes)].map((response) => {
        const [encoded, count] = [response.encode(), response.events.length];
        const decoded = rpc.WatchResponse.decode(encoded);
        expect(decoded.events).toHaveLength(count);
        // Except for the two bytes that mark a fragment, which etcd does not count.
        if (count > 1) expect(encoded.length).toBeLessThan(maxBytes + 2);
        return decoded;
      });
      expect(fragments.map(({ fragment }) => fragment)).toEqual(fragments.map((_, i) => i < fragments.length - 1));
      const joined = { ...fragments[0]!, fragment: false, events: fragments.flatMap((one) => one.events) };
      expect(encodeGeneral(joined)).toEqual(encodeGeneral(general(3n, 5, all)));
      // A fragment ends only if the next event did not fit.
      for (let i = 0; i + 1 < fragments.length; i++) {
        const next = {
          ...fragments[i]!,
          fragment: false,
          events: [...fragments[i]!.events, fragments[i + 1]!.events[0]!],
        };
        expect(encodeGeneral(next).length).toBeGreaterThanOrEqual(maxBytes);
      }
    }),
  ));

it('a long batch is encoded once for all but its first watcher, also if other batches come in between', async () => {
  const batches = await fc.sample(fc.array(event, { minLength: 4 }), { numRuns: 2 });
  const respond = () => batches.map((batch) => bytes.whole(watchIdField(1), 5, batch));
  const fields = () => respond().map((response) => ('parts' in response ? response.parts.at(-1) : undefined));
  expect(fields()).toEqual([undefined, undefined]);
  const [second, third] = [fields(), fields()];
  expect(second.map((one, i) => one !== undefined && one === third[i])).toEqual([true, true]);
});

it('watchers share long values, also if each has a batch of its own', () => {
  const entry = (length: number) =>
    mvccpb.KeyValue.fromPartial({ key: Uint8Array.of(1), value: new Uint8Array(length) });
  const eventOf = (type: Event['type'], kv: mvccpb.KeyValue, prevKv?: mvccpb.KeyValue): Event => ({
    ...{ type, kv, encodedKv: mvccpb.KeyValue.encode(kv).finish().slice() },
    ...(prevKv && { prevKv, encodedPrevKv: mvccpb.KeyValue.encode(prevKv).finish().slice() }),
  });
  const all = [eventOf('put', entry(50_000)), eventOf('put', entry(5)), eventOf('delete', entry(0), entry(60_000))];
  const response = bytes.whole(watchIdField(3), 5, all);
  const parts = response instanceof EventsResponse ? [] : response.parts;
  expect([parts.includes(all[0]!.encodedKv), parts.includes(all[2]!.encodedPrevKv!)]).toEqual([true, true]);
  expect(Buffer.from(concat(parts)).equals(rpc.WatchResponse.encode(general(3n, 5, all)).finish())).toBe(true);
});
