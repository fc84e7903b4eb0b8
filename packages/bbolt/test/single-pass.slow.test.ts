import { equals, SeededRandom } from '@kontiki/std';
import { expect, it } from 'vitest';
import { DatabaseReader, DatabaseWriter, type PageSource } from '../src/index.js';
import { MemoryPages, type NaiveBucket, writeNaively } from '../src/testing/index.js';
import { bytesOf } from '../src/testing/naive-model.js';
import { database, write } from './support.js';

const bucketOf = (count: number, buckets: [string, NaiveBucket][] = []): NaiveBucket => ({
  records: new Map(Array.from({ length: count }, (_, i) => [`key${1000 + i}`, 'v'.repeat(50)])),
  buckets: new Map(buckets),
});

async function readBuckets(reader: DatabaseReader): Promise<void> {
  for (const name of await reader.buckets()) for await (const _ of reader.records(name));
}

it.each([
  { count: 40_000, keyBytes: 8, maxValueBytes: 100, chunk: 1000 },
  { count: 600, keyBytes: 3000, maxValueBytes: 20_000, chunk: 7 },
  { count: 40, keyBytes: 8, maxValueBytes: 900_000, chunk: 1000 },
])('reuses memory without changing a chunk that is in use: %o', async ({ count, keyBytes, maxValueBytes, chunk }) => {
  const random = new SeededRandom(count);
  const written = Array.from({ length: count }, (_, i) => {
    const value = new Uint8Array(random.int(maxValueBytes)).fill(i);
    return [bytesOf(String(i).padStart(keyBytes, '0')), value] as const;
  });
  const pages = new MemoryPages();
  const writer = new DatabaseWriter(pages);
  await writer.bucket(bytesOf('a'), [written]);
  await writer.finish();
  const offered: ArrayBufferLike[] = [];
  const source: PageSource = {
    sizeBytes: pages.sizeBytes,
    async read(position, length, into = new Uint8Array(length)) {
      offered.push(into.buffer);
      new Uint8Array(into.buffer).fill(0xee);
      into.set(await pages.read(position, length));
      return into;
    },
  };
  const reader = await DatabaseReader.open(source);
  await reader.check();
  offered.length = 0;
  let i = 0;
  for await (const records of reader.records(bytesOf('a'), { chunk, reuseMemory: true })) {
    expect(records.every(([key, value]) => equals(key, written[i]![0]) && equals(value, written[i++]![1]))).toBe(true);
  }
  expect(i).toBe(count);
  expect(new Set(offered).size).toBeLessThan(offered.length);
});

it('checks a bucket without reading it again, but only if it was read to its end', async () => {
  const pages = await write(database(new Map([['a', bucketOf(5000)]])));
  const reader = await DatabaseReader.open(pages);
  const shareReadByCheck = async (): Promise<number> => {
    pages.readBytes = 0;
    await reader.check();
    return pages.readBytes / pages.sizeBytes;
  };
  for await (const _ of reader.records(bytesOf('a'))) break;
  expect(await shareReadByCheck()).toBeGreaterThan(0.9);
  await readBuckets(reader);
  expect(await shareReadByCheck()).toBeLessThan(0.1);
});

it('finds the same damage whether or not the buckets were read before', async () => {
  const buckets = { a: bucketOf(6), b: bucketOf(20), c: bucketOf(6), nest: bucketOf(40, [['below', bucketOf(6)]]) };
  const shape = { pageSize: 1024, freelist: 'synced', freePages: 1, fanOut: 10 } as const;
  const file = writeNaively(database(new Map(Object.entries(buckets))), shape, new SeededRandom(1));
  const check = async (isReadBefore: boolean): Promise<void> => {
    const reader = await DatabaseReader.open(new MemoryPages(file));
    // The check must find this damage too.
    if (isReadBefore) await readBuckets(reader).catch(() => {});
    await reader.check();
  };
  const verdicts = new Set<unknown>();
  for (let at = 2 * 1024; at < file.length; at++) {
    const original = file[at]!;
    // Page ids are small numbers of eight bytes.
    if (original === 0 || original >= file.length / 1024 || file.subarray(at + 1, at + 8).some(Boolean)) continue;
    for (let id = 2; id < file.length / 1024; id++) {
      file[at] = id;
      const verdict = await check(false).catch(String);
      expect(await check(true).catch(String)).toBe(verdict);
      verdicts.add(verdict);
    }
    file[at] = original;
  }
  expect([...verdicts].join()).toContain('reached twice');
});
