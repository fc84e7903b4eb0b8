import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { nodeFileSystem } from './node-file-system.js';

const shared = () => new Uint8Array(new SharedArrayBuffer(100_000)).fill(7).subarray(3);
const MANY = Array.from({ length: 100 }, (_, i) => [i, 1]).flat();

async function fileOf(content: Uint8Array) {
  const directory = await mkdtemp(join(tmpdir(), 'kontiki-ranges-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, 'file'), content);
  return nodeFileSystem.open(join(directory, 'file'), 'read');
}

it('reads ranges one after another, with zeros beyond the end of the file', async () => {
  const content = randomBytes(5000);
  const padded = Buffer.concat([content, Buffer.alloc(5000)]);
  const file = await fileOf(content);
  const ranges = fc.array(fc.tuple(fc.nat(6000), fc.nat(500)), { minLength: 100, maxLength: 150 });
  const check = async (each: [number, number][]) => {
    const buffer = shared();
    expect(await file.readRanges!(buffer, each.flat())).toBe(true);
    const expected = Buffer.concat([...each.map(([at, length]) => padded.subarray(at, at + length)), Buffer.of(7)]);
    expect(expected.compare(buffer.subarray(0, expected.length))).toBe(0);
  };
  await fc.assert(fc.property(ranges, ranges, async (a, b) => void (await Promise.all([check(a), check(b)]))));
  await file.close();
});

it('completes its reads before the file is closed, and leaves failures and unshared memory to `read`', async () => {
  const file = await fileOf(randomBytes(100));
  expect(await file.readRanges!(new Uint8Array(100), MANY)).toBe(false);
  expect(await Promise.all([file.readRanges!(shared(), MANY), file.close()])).toEqual([true, undefined]);
  expect(await file.readRanges!(shared(), MANY)).toBe(false);
});
