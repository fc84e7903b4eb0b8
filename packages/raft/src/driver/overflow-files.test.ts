import { noopLogger } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Entry } from '../types.js';
import { OverflowFiles, type OverflowFilesOptions } from './overflow-files.js';

const open = (fileSystem: MemoryFileSystem, options: Partial<OverflowFilesOptions> = {}): Promise<OverflowFiles> =>
  OverflowFiles.open({ fileSystem, directory: '/o', maxBytes: () => 8000, logger: noopLogger, ...options });
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const entryAt = (index: number): Entry => ({ index, term: 1, kind: 'normal', data: new Uint8Array(95) });

const step = fc.record({
  sizes: fc.array(fc.nat(300), { minLength: 1, maxLength: 10 }),
  event: fc.constantFrom('none', 'none', 'written', 'written', 'new term', 'gap', 'failure', 'release'),
});

it('has the last entries that were added, within its limit, and leaves no file', async () => {
  await fc.assert(
    fc.property(fc.array(step), async (steps) => {
      const fileSystem = new MemoryFileSystem();
      const files = await open(fileSystem, { syncBytes: 100 });
      const model = new Map<number, Entry>();
      let [last, term, termBefore] = [0, 1, 0];
      for (const { sizes, event } of steps) {
        if (event === 'gap') last += 5;
        const entries = sizes.map((size): Entry => {
          if (event === 'new term') term++;
          return {
            index: ++last,
            term,
            kind: size % 7 === 0 ? 'changeV2' : 'normal',
            data: new Uint8Array(size).fill(last),
          };
        });
        for (const entry of entries) model.set(entry.index, entry);
        fileSystem.before = ({ kind }) => {
          if (event === 'failure' && kind === 'write') throw new Error('ENOSPC');
        };
        files.add(entries, termBefore, 0);
        termBefore = term;
        expect([files.first <= entries[0]!.index, files.last]).toEqual([true, last]);
        if (event === 'written' || event === 'failure') await new Promise(setImmediate);
        if (event === 'release') {
          files.release(last);
          expect(files.first).toBeLessThanOrEqual(last);
        }
        let bytes = 0;
        for (let at = files.first; at <= files.last; at++) {
          expect([files.entries(at, at + 1, 0), files.term(at)]).toEqual([[model.get(at)], model.get(at)!.term]);
          bytes += model.get(at)!.data.length;
        }
        expect(bytes).toBeLessThanOrEqual(8000);
        if (model.has(files.first - 1)) expect(files.term(files.first - 1)).toBe(model.get(files.first - 1)!.term);
      }
      await files.close();
      expect(await fileSystem.list('/o')).toEqual([]);
    }),
    { numRuns: 20 },
  );
});

it('takes at most half of the free space beyond the reserve', async () => {
  const fileSystem = new MemoryFileSystem();
  fileSystem.capacityBytes = 6000;
  const files = await open(fileSystem, { reserveBytes: 2000 });
  let leastBytes = fileSystem.capacityBytes;
  for (let index = 1; index < 100; index++) {
    files.add([entryAt(index)], 1, 0);
    await settle();
    leastBytes = Math.min(leastBytes, await fileSystem.availableBytes('/o'));
  }
  expect(leastBytes).toBeGreaterThanOrEqual(4000);
  expect(leastBytes).toBeLessThan(5000);
});

it('removes its files when the limit falls', async () => {
  const fileSystem = new MemoryFileSystem();
  let maxBytes = 8000;
  const files = await open(fileSystem, { maxBytes: () => maxBytes });
  files.add([entryAt(1)], 1, 1);
  await settle();
  expect(await fileSystem.list('/o')).toEqual(['1']);
  maxBytes = 0;
  files.release(1);
  await settle();
  expect(await fileSystem.list('/o')).toEqual([]);
});

it.each([
  ['gives entries up if a write hangs', 'write', false],
  ['keeps entries if only an fsync hangs', 'datasync', true],
])('%s', async (_title, hanging, isKept) => {
  const fileSystem = new MemoryFileSystem();
  const files = await open(fileSystem, { maxUnwrittenBytes: 500, syncBytes: 1 });
  fileSystem.before = ({ kind }) => (kind === hanging ? new Promise(() => {}) : undefined);
  for (let index = 1; index <= 20; index++) {
    files.add([entryAt(index)], 1, 0);
    await settle();
  }
  expect(files.last + 1 - files.first).toBe(isKept ? 20 : 0);
});

it('returns no entry whose bytes have changed', async () => {
  const fileSystem = new MemoryFileSystem();
  const files = await open(fileSystem);
  files.add([entryAt(1)], 1, 1);
  await settle();
  await (await fileSystem.open('/o/1', 'write')).write([Uint8Array.of(1)], 50);
  expect(() => files.entries(1, 2, 0)).toThrow('cannot read /o/1');
});
