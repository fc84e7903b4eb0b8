import { expect, it } from 'vitest';
import { SeededRandom } from '../ports/random.js';
import { MemoryFileSystem } from '../testing/index.js';
import { replaceFile } from './replace-file.js';

const replace = (disk: MemoryFileSystem, text: string) =>
  replaceFile(disk, '/data/file', new TextEncoder().encode(text), '/data/file.new');
const textOf = (disk: MemoryFileSystem) => new TextDecoder().decode(disk.contents('/data/file'));

it('a power cut at any step leaves the old or the new contents, and after the end the new ones', async () => {
  const seen = new Set();
  for (let seed = 0; seed < 20; seed++) {
    for (let steps = 0, isDone = false; !isDone; steps++) {
      const disk = new MemoryFileSystem();
      await disk.makeDirectory('/data');
      await disk.syncDirectory('/');
      await replace(disk, 'old');
      let left = steps;
      let after: MemoryFileSystem | undefined;
      disk.before = () => {
        if (left-- === 0) after = disk.powerCut(new SeededRandom(seed));
      };
      await replace(disk, 'the new text').catch(() => {});
      isDone = after === undefined;
      after ??= disk.powerCut(new SeededRandom(seed));
      if (isDone) expect(textOf(after)).toBe('the new text');
      seen.add(textOf(after));
      await replace(after, 'later');
      expect(after.paths()).toEqual(['/data/file']);
    }
  }
  expect(seen).toEqual(new Set(['old', 'the new text']));
});
