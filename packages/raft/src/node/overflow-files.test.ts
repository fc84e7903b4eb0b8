import { noopLogger } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Entry } from '../types.js';
import { OverflowFiles } from './overflow-files.js';

const step = fc.record({
  sizes: fc.array(fc.nat(300), { minLength: 1, maxLength: 10 }),
  event: fc.constantFrom('none', 'none', 'written', 'written', 'new term', 'gap', 'failure'),
});

it('has the last entries that were added, within its limit, and leaves no file', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(step), async (steps) => {
      const fileSystem = new MemoryFileSystem();
      const files = await OverflowFiles.open({ fileSystem, directory: '/o', maxBytes: 8000, logger: noopLogger });
      const model = new Map<number, Entry>();
      let [last, term, termBefore] = [0, 1, 0];
      for (const { sizes, event } of steps) {
        if (event === 'gap') last += 5;
        const entries = sizes.map((size): Entry => {
          if (event === 'new term') term++;
          return { index: ++last, term, kind: 'normal', data: new Uint8Array(size).fill(last) };
        });
        for (const entry of entries) model.set(entry.index, entry);
        fileSystem.before = ({ kind }) => {
          if (event === 'failure' && kind === 'write') throw new Error('ENOSPC');
        };
        files.add(entries, termBefore, 0);
        termBefore = term;
        expect([files.first <= entries[0]!.index, files.last]).toEqual([true, last]);
        if (event === 'written' || event === 'failure') await new Promise(setImmediate);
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
