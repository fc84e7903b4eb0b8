import { rpc } from '@kontiki/proto';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { LargeResponse } from '../reads/large-response.js';
import { JsonConverter } from './large-body.js';

const message = rpc.RangeResponse.encode(
  rpc.RangeResponse.fromPartial({ kvs: [{ value: new Uint8Array(300_000) }] }),
).finish();

it('responses take turns with their chunks, and one that is not read delays no other', async () => {
  const clock = new ManualClock();
  const converter = new JsonConverter({
    after: (_: number, callback: () => void) => clock.after(1, callback),
  } as never);
  const [unread, ...others] = [0, 1, 2].map(() =>
    converter.chunks('etcdserverpb.RangeResponse', LargeResponse.of(message)),
  );
  const times: number[] = [];
  void unread!.next();
  const texts = others.map(async (chunks) => {
    let text = '';
    for await (const chunk of chunks) text += times.push(clock.monotonic()) && Buffer.from(chunk).toString();
    return JSON.parse(text).kvs[0].value.length;
  });
  for (let i = 0; i < 20; i++) await clock.advance(1);
  expect(await Promise.all(texts)).toEqual([400_000, 400_000]);
  expect(new Set(times).size).toBe(times.length);
});

it('many messages of streams are spread over iterations, and a short one does not wait for the long ones', async () => {
  const clock = new ManualClock();
  const converter = new JsonConverter({
    after: (_: number, callback: () => void) => clock.after(1, callback),
  } as never);
  const timeOf = (bytes: number): Promise<number> => converter.turnFor(bytes).then(() => clock.monotonic());
  const startMs = clock.monotonic();
  const [long, short] = [Array.from({ length: 100 }, () => timeOf(16_000)), timeOf(100)];
  for (let i = 0; i < 30; i++) await clock.advance(1);
  expect(new Set(await Promise.all(long)).size).toBe(25);
  expect((await short) - startMs).toBe(1);
});

it('converts more slowly the less memory is free, and goes on without any', async () => {
  const msFor = async (freeBytes: number): Promise<number> => {
    const clock = new ManualClock();
    const startMs = clock.monotonic();
    const converter = new JsonConverter(clock, { freeBytes: () => freeBytes });
    const turns = Array.from({ length: 10 }, () => converter.turnFor(65_536).then(() => clock.monotonic() - startMs));
    for (let i = 0; i < 400; i++) await clock.advance(1);
    return turns.at(-1)!;
  };
  expect([await msFor(65_536_000), await msFor(6_553_600), await msFor(-1)]).toEqual([10, 100, 300]);
});

it('converts a string that is longer than a chunk', async () => {
  const roles = ['a', 'b'.repeat(200_000), 'c'];
  const bytes = rpc.AuthRoleListResponse.encode(rpc.AuthRoleListResponse.fromPartial({ roles })).finish();
  const converter = new JsonConverter({
    after: (_: number, callback: () => void) => setImmediate(callback),
  } as never);
  const chunks: Uint8Array[] = [];
  for await (const chunk of converter.chunks('etcdserverpb.AuthRoleListResponse', LargeResponse.of(bytes)))
    chunks.push(chunk);
  expect(JSON.parse(Buffer.concat(chunks).toString())).toEqual({ roles });
});
