import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeyTree } from './key-tree.js';

const linesOf = (keys: readonly string[], depth = Number.POSITIVE_INFINITY): string[] => {
  const tree = new KeyTree();
  for (const key of keys) tree.add(key);
  return [...tree.lines(depth)];
};

it('branches have the number of their keys, and share a line with an only branch', () => {
  const keys = ['/reg/pods/a/1', '/reg/pods/a/2', '/reg/pods/b', '/reg/x', 'y'];
  expect(linesOf(keys)).toEqual([
    '/reg/  (4)',
    '  pods/  (3)',
    '    a/  (2)',
    '      1',
    '      2',
    '    b',
    '  x',
    'y',
  ]);
  expect(linesOf(keys, 1)).toEqual(['/reg/  (4)', 'y']);
});

it('a key that ends in a slash is not lost below its name', () => {
  expect(linesOf(['a/', 'a/b'])).toEqual(['a/  (2)', '  b']);
});

it('every key has a line, or ends at one', async () => {
  const key = fc.array(fc.constantFrom('a', 'b', '/'), { minLength: 1, maxLength: 6 }).map((parts) => parts.join(''));
  await fc.assert(
    fc.property(fc.uniqueArray(key), (keys) => {
      // The lines above a line, put before it, are the key again.
      const path: { indent: number; name: string }[] = [];
      const shown = linesOf(keys).map((line) => {
        const [, indent = '', name = ''] = /^( *)(.*?)(?: {2}\(\d+\))?$/.exec(line)!;
        while ((path.at(-1)?.indent ?? -1) >= indent.length) path.pop();
        path.push({ indent: indent.length, name });
        return path.map((each) => each.name).join('');
      });
      expect(keys.filter((each) => !shown.includes(each))).toEqual([]);
    }),
  );
});
