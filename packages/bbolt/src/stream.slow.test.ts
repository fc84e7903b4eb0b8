import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Records } from './ports.js';
import { DatabaseReader } from './reader.js';
import { type Bucket, streamDatabase } from './stream.js';
import { MemoryPages } from './testing/index.js';
import { bytesOf } from './testing/naive-model.js';
import { DatabaseWriter, type WriterOptions } from './writer.js';

const record = (i: number, bytes: number): Records[number] => [
  bytesOf(String(i).padStart(8, '0')),
  new Uint8Array(bytes).fill(i + 1),
];
const bucketOf = (name: number, lengths: readonly number[]): Bucket => ({
  name: bytesOf(`bucket ${name}`),
  records: [lengths.map((bytes, i) => record(i, bytes))],
});

describe('a streamed database', () => {
  it('has the same bytes as a written file', async () => {
    const length = fc.oneof(fc.nat({ max: 400 }), fc.nat({ max: 20_000 }));
    const lengths = fc.oneof(fc.array(length, { maxLength: 5 }), fc.array(length, { maxLength: 400, size: 'max' }));
    const options = fc.constantFrom<WriterOptions[]>({}, { fillPercent: 100 }, { pageSize: 1024 }, { leafPages: 16 });
    await fc.assert(
      fc.property(fc.array(lengths, { maxLength: 4 }), options, async (all, options) => {
        const buckets = all.map((each, name) => bucketOf(name, each));
        const pages = new MemoryPages();
        const writer = new DatabaseWriter(pages, options);
        for (const { name, records } of buckets) await writer.bucket(name, records);
        await writer.finish();
        const { sizeBytes, pieces } = await streamDatabase(buckets, buckets, options);
        const read: Uint8Array[] = [];
        for await (const piece of pieces) read.push(piece.slice());
        expect(sizeBytes).toBe(pages.sizeBytes);
        expect(Buffer.concat(read).equals(pages.bytes)).toBe(true);
      }),
      { numRuns: 60 },
    );
  });

  it('has long records anywhere among short ones', async () => {
    const length = fc.oneof(
      fc.nat({ max: 3000 }),
      fc.integer({ min: 2 ** 20 - 10, max: 2 ** 20 - 6 }),
      fc.constant(2.5e6),
    );
    await fc.assert(
      fc.property(fc.array(length, { minLength: 1, maxLength: 5 }), async (lengths) => {
        const bucket = bucketOf(0, lengths);
        const { sizeBytes, pieces } = await streamDatabase([bucket], [bucket]);
        const pages = new MemoryPages();
        for await (const piece of pieces) await pages.write(piece, pages.sizeBytes);
        expect(pages.sizeBytes).toBe(sizeBytes);
        const reader = await DatabaseReader.open(pages);
        await reader.check();
        const intact: number[] = [];
        for await (const records of reader.records(bucket.name)) {
          for (const [key, value] of records) {
            const [wantedKey, wanted] = record(intact.length, value.length);
            if (Buffer.compare(key, wantedKey) === 0 && Buffer.compare(value, wanted) === 0) intact.push(value.length);
          }
        }
        expect(intact).toEqual(lengths);
      }),
      { numRuns: 25 },
    );
  });

  it('ends with an error if the records have changed', async () => {
    const { pieces } = await streamDatabase([bucketOf(0, [3000, 3000])], [bucketOf(0, [3000, 3000, 3000])]);
    const readAll = async (): Promise<void> => {
      for await (const piece of pieces) expect(piece.length).toBeGreaterThan(0);
    };
    await expect(readAll()).rejects.toThrow('have changed since they were measured');
  });

  it('passes on errors of the records, and ends their iteration when it is not read to the end', async () => {
    let open = 0;
    const opened = (then: () => void): Bucket => ({
      name: bytesOf('a'),
      records: (async function* (): AsyncGenerator<Records> {
        open++;
        try {
          for (let from = 0; from < 100; from += 10) {
            yield Array.from({ length: 10 }, (_, i) => record(from + i, 100_000));
            if (from === 50) then();
          }
        } finally {
          open--;
        }
      })(),
    });
    const breaking = (): never => {
      throw new Error('the source broke');
    };
    await expect(streamDatabase([opened(breaking)], [])).rejects.toThrow('the source broke');
    const broken = await streamDatabase([opened(() => {})], [opened(breaking)]);
    const readAll = async (): Promise<void> => {
      for await (const piece of broken.pieces) expect(piece.length).toBeGreaterThan(0);
    };
    await expect(readAll()).rejects.toThrow('the source broke');
    expect(open).toBe(0);
    const left = await streamDatabase([opened(() => {})], [opened(() => {})]);
    let seen = 0;
    for await (const _ of left.pieces) if (++seen === 3) break;
    expect(open).toBe(0);
  });
});
