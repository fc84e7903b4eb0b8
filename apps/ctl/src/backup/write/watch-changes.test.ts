import { rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Change } from './source.js';
import { joinResponses, readChanges, toChange } from './watch-changes.js';

async function* partsOf(responses: readonly rpc.WatchResponse[], partBytes: number): AsyncGenerator<Uint8Array> {
  for (const response of responses) {
    const bytes = rpc.WatchResponse.encode(response).finish();
    for (let at = 0; at < bytes.length; at += partBytes) yield bytes.subarray(at, at + partBytes);
    yield new Uint8Array(0);
  }
}

async function chunksOf(...parameters: Parameters<typeof readChanges>): Promise<(readonly Change[])[]> {
  const chunks = [];
  for await (const chunk of readChanges(...parameters)) chunks.push(chunk);
  return chunks;
}

it('yields every change, in whole revisions, wherever the responses are cut', async () => {
  const version = fc.record({ key: fc.uint8Array(), value: fc.uint8Array({ maxLength: 300, size: 'max' }) });
  const event = fc.record({ kv: version, prevKv: fc.option(version, { nil: undefined }) });
  const revisions = fc.array(fc.array(event, { minLength: 1, maxLength: 4 }), { maxLength: 3 });
  const size = fc.integer({ min: 1, max: 700 });
  await fc.assert(
    fc.property(fc.array(revisions, { maxLength: 3 }), size, size, async (all, partBytes, batchBytes) => {
      let modRevision = 1;
      const responses = all.map((each) => {
        const events = each.flatMap((changes) => {
          modRevision++;
          return changes.map(({ kv, prevKv }) => ({ kv: { ...kv, modRevision }, prevKv }));
        });
        return rpc.WatchResponse.fromPartial({ header: { clusterId: 2n ** 63n }, watchId: 2n ** 60n, events });
      });
      const chunks = await chunksOf(partsOf(responses, partBytes), batchBytes);
      expect(chunks.flat()).toEqual(responses.flatMap(({ events }) => events.map(toChange)));
      const seen = chunks.flatMap((chunk) => [...new Set(chunk.map(({ kv }) => kv.modRevision))]);
      expect(seen).toHaveLength(modRevision - 1);
    }),
  );
});

it('keeps no memory of a response, and shows that a large revision is arriving', async () => {
  const event = { kv: { key: Buffer.from('key'), modRevision: 2 }, prevKv: { value: new Uint8Array(500_000) } };
  const chunks = await chunksOf(partsOf([rpc.WatchResponse.fromPartial({ events: [event, event, event] })], 16_384));
  expect(chunks[0]).toEqual([]);
  expect(chunks.at(-1)).toHaveLength(3);
  for (const { kv } of chunks.flat()) {
    expect(kv.key.buffer.byteLength + kv.value.buffer.byteLength).toBeLessThan(500_000);
  }
});

it('fails with the reason for which the member has ended the watch', async () => {
  const ended = (fields: object) =>
    chunksOf(partsOf([rpc.WatchResponse.fromPartial({ canceled: true, ...fields })], 1));
  await expect(ended({ compactRevision: 7 })).rejects.toThrow('the cluster has compacted revision 7');
  await expect(ended({ cancelReason: 'permission denied' })).rejects.toThrow('permission denied');
});

it('yields responses that have arrived together at once, without waiting for an incomplete one', async () => {
  const responses = [2, 3, 4].map((modRevision) => rpc.WatchResponse.create({ events: [{ kv: { modRevision } }] }));
  async function* received(): AsyncGenerator<Uint8Array> {
    const parts: Uint8Array[] = [];
    for await (const part of partsOf(responses, 1)) parts.push(part);
    yield* joinResponses(parts.slice(0, -2));
    yield* joinResponses(parts.slice(-2));
  }
  const chunks = await chunksOf(received());
  expect(chunks.map((chunk) => chunk.map(({ kv }) => kv.modRevision))).toEqual([[2, 3], [4]]);
});
