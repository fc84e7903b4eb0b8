import { createHash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { Deferred, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  type CopyResult,
  type FileBackend,
  findCopiedParts,
  storeCopy,
  streamCopy,
  verifyFileBackend,
} from '../../adapters/file-backend.js';
import type { BackendContent } from '../../backend/backend.js';
import { rowsOf, tablesOf } from '../../backend/rows.js';
import { openMemoryBackend } from '../../testing/memory-backend.js';
import { createFrame } from '../format/frame.js';
import { encodeRecord, LIST } from './format.js';
import { FrameChecker } from './frame-checker.js';

const common = { clock: new ManualClock(), createHash: () => createHash('sha256') };

const step = fc.oneof(
  { weight: 8, arbitrary: fc.record({ kind: fc.constant('add' as const), length: fc.nat(9000) }) },
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('drop' as const), which: fc.nat() }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('row' as const), key: fc.nat(3), value: fc.nat(255) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('commit' as const, 'defragment' as const) }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;
const steps = fc.array(step, { maxLength: 50, size: 'max' });
const adds = (count: number): Step[] =>
  Array.from({ length: count }, (): Step[] => [{ kind: 'add', length: 5000 }, { kind: 'commit' }]).flat();

class Store {
  readonly disk: MemoryFileSystem = new MemoryFileSystem();
  backend!: FileBackend;
  kept: number[] = [];
  fill = 0;

  async open(segmentBytes = 40_000): Promise<this> {
    this.backend = await openMemoryBackend({ clock: common.clock, segmentBytes }, this.disk);
    return this;
  }

  async take(all: readonly Step[]): Promise<this> {
    const { backend, kept } = this;
    for (const one of all) {
      const { next } = backend.history;
      if (one.kind === 'add') {
        backend.history.add(next + 1, 0, one.length % 7 === 0, one.length).fill(next + this.fill);
        kept.push(next);
      } else if (one.kind === 'drop') {
        if (kept.length > 0) backend.history.drop(kept.splice(one.which % kept.length, 1)[0]!);
      } else if (one.kind === 'row') backend.put('lease', Uint8Array.of(one.key), Uint8Array.of(one.value));
      else await backend[one.kind]();
    }
    return this;
  }
}

async function listed(content: BackendContent): Promise<string> {
  const hash = createHash('sha256');
  for (const table of [...tablesOf(content)].sort()) {
    for await (const records of rowsOf(content, table)) {
      for (const [key, value] of records) hash.update(`${table} ${toLatin1(key)} ${value.length}=`).update(value);
    }
  }
  return hash.digest('hex');
}

interface Attempt {
  /** Changes the stream. */
  readonly fault?: (bytes: Buffer) => Buffer;
  /** Runs while the view is being taken. */
  readonly beside?: readonly Step[];
}

async function copy(from: Store, to: Store, { fault, beside = [] }: Attempt = {}): Promise<CopyResult> {
  const parts = await findCopiedParts('/db', { ...common, fileSystem: to.disk });
  const viewing = from.backend.readView();
  to.kept = [...from.kept];
  await from.take(beside);
  const { view, release } = await viewing;
  const chunks: Buffer[] = [];
  try {
    for await (const chunk of streamCopy(view, { ...common, fileSystem: from.disk, parts })) {
      chunks.push(Buffer.from(chunk));
    }
  } finally {
    release();
  }
  const bytes = fault?.(Buffer.concat(chunks)) ?? Buffer.concat(chunks);
  async function* arriving(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += 4099) yield bytes.subarray(at, at + 4099);
  }
  return storeCopy(arriving(), { fileSystem: to.disk, directory: '/db', parts });
}

const cutAt = (at: number) => (bytes: Buffer) => bytes.subarray(0, at % bytes.length);
const flipAt = (at: number) => (bytes: Buffer) => {
  bytes[at % bytes.length]! ^= 1 << (at % 8);
  return bytes;
};

it('has the content of the view after any interruptions, damage and changes of the sender, and can be written to', async () => {
  const attempt = fc.record({ sender: fc.nat(1), steps, isCut: fc.boolean(), at: fc.nat() });
  await fc.assert(
    fc.property(steps, fc.array(attempt, { maxLength: 3 }), steps, steps, async (first, failed, beside, after) => {
      // Their files have equal names and sizes, and other content.
      const senders = [await new Store().open(), await new Store().open()];
      senders[1]!.fill = 1;
      for (const sender of senders) await sender.take(first);
      const receiver = new Store();
      for (const { sender, steps, isCut, at } of failed) {
        const result = await copy(senders[sender]!, receiver, { fault: isCut ? cutAt(at) : flipAt(at), beside: steps });
        expect(result.kind).toBe('interrupted');
      }
      const sender = senders[0]!;
      const expected = await listed(sender.backend);
      expect(await copy(sender, receiver, { beside })).toMatchObject({ kind: 'complete' });
      expect((await verifyFileBackend({ fileSystem: receiver.disk, directory: '/db' })).problems).toEqual([]);
      await receiver.open(10_000);
      expect(await listed(receiver.backend)).toBe(expected);
      for (const ordinal of receiver.kept) expect(receiver.backend.history.read(ordinal)[0] ?? ordinal).toBe(ordinal);

      await receiver.take(beside);
      for (const store of [sender, receiver]) await store.take(after);
      await receiver.backend.close();
      await receiver.open();
      expect(await listed(receiver.backend)).toBe(await listed(sender.backend));
      for (const { backend } of [...senders, receiver]) await backend.close();
    }),
    { numRuns: 50 },
  );
});

it('has all versions while a commit that starts a segment is stuck at any of its operations', async () => {
  for (let passed = 0; passed < 10; passed++) {
    const sender = await (await new Store().open()).take([...adds(8), { kind: 'add', length: 30_000 }]);
    const [stuck, released] = [new Deferred<void>(), new Deferred<void>()];
    let operations = 0;
    sender.disk.before = ({ kind }) => {
      if (!['write', 'datasync', 'rename', 'syncDirectory'].includes(kind) || operations++ < passed) return undefined;
      stuck.resolve();
      return released.promise;
    };
    await Promise.race([sender.backend.commit(), stuck.promise]);
    await sender.take([{ kind: 'add', length: 100 }]);
    const receiver = new Store();
    await copy(sender, receiver);
    expect(await listed((await receiver.open()).backend)).toBe(await listed(sender.backend));
    released.resolve();
  }
});

it('continues behind the last whole frame, also with a later view', async () => {
  const [sender, receiver] = [await (await new Store().open()).take(adds(40)), new Store()];
  await copy(sender, receiver, { fault: cutAt(150_000) });
  await sender.take(adds(10));
  const result = await copy(sender, receiver);
  expect(result.kind === 'complete' && result.keptBytes).toBeGreaterThan(140_000);
});

it('does not continue files that have changed since the sender was told of them', async () => {
  const [sender, receiver] = [await (await new Store().open()).take(adds(10)), new Store()];
  await copy(sender, receiver, { fault: cutAt(30_000) });
  const parts = await findCopiedParts('/db', { ...common, fileSystem: receiver.disk });
  const chunks = streamCopy((await sender.backend.readView()).view, { ...common, fileSystem: sender.disk, parts });
  expect(await storeCopy(chunks, { fileSystem: receiver.disk, directory: '/db', parts: [] })).toEqual({
    kind: 'interrupted',
    reason: 'the sender continues 00000001.kvs behind bytes that are not here',
  });
});

it('fails at the sender if its file is damaged', async () => {
  const sender = await (await new Store().open()).take(adds(20));
  await (await sender.disk.open('/db/00000001.kvs', 'write')).write([Uint8Array.of(255)], 20_000);
  await expect(copy(sender, new Store())).rejects.toMatchObject({ code: 'CORRUPT', file: '/db/00000001.kvs' });
});

it('stores nothing but segments', async () => {
  const [sender, receiver] = [await new Store().open(), new Store()];
  const fault = (): Buffer => Buffer.from(encodeRecord(LIST, ['../00000001.kvs'], (bytes) => crc32(bytes)));
  expect(await copy(sender, receiver, { fault })).toMatchObject({ reason: 'the list of files is invalid' });
  expect(receiver.disk.paths()).toEqual([]);
});

it('has a small last segment, and its large ones are rewritten when they are half empty', async () => {
  const [sender, receiver] = [await (await new Store().open(2 ** 20)).take(adds(100)), new Store()];
  await copy(sender, receiver);
  const { backend } = await receiver.open(20_000);
  expect(backend.history.last.sizeBytes).toBeLessThan(1000);
  await receiver.take(Array.from({ length: 60 }, () => ({ kind: 'drop', which: 0 })));
  await receiver.take([{ kind: 'commit' }, ...adds(1)]);
  await expect.poll(() => backend.sizeBytes()).toBeLessThan(250_000);
});

it('without its last segment, opens only at a commit of the sender', async () => {
  const [sender, receiver] = [await new Store().open(), new Store()];
  await sender.take([{ kind: 'add', length: 100 }]);
  await copy(sender, receiver);
  await receiver.disk.remove('/db/00000002.kvs');
  const opening = openMemoryBackend({ clock: common.clock, canReplay: () => true }, receiver.disk);
  await expect(opening).rejects.toMatchObject({ code: 'CORRUPT' });
});

it('checks frames in chunks of any size', async () => {
  const bodies = fc.array(fc.uint8Array({ maxLength: 30 }), { minLength: 1, maxLength: 5 });
  await fc.assert(
    fc.property(bodies, fc.integer({ min: 1, max: 40 }), fc.option(fc.nat()), (all, chunkBytes, flipped) => {
      const frames = all.map((body) => createFrame(2, body, (bytes) => crc32(bytes)));
      const bytes = Buffer.concat(frames);
      const soundBytes = flipped === null ? bytes.length : flipped % bytes.length;
      if (flipped !== null) flipAt(flipped)(bytes);
      const checker = new FrameChecker((chunk, before = 0) => crc32(chunk, before));
      for (let at = 0; at < bytes.length && checker.add(bytes.subarray(at, at + chunkBytes));) at += chunkBytes;
      const ends = frames.map((_, i) => Buffer.concat(frames.slice(0, i + 1)).length);
      expect(checker.validBytes).toBe(ends.findLast((end) => end <= soundBytes) ?? 0);
    }),
  );
});
