import type { Key } from '@kontiki/transfer';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { KeyTree, type ListFolder, type TreeRow } from './key-tree.js';

/** Lists an array of keys. @param maxEntries  of a page */
function listOf(keys: readonly Key[], separator: string, maxEntries = Number.POSITIVE_INFINITY): ListFolder {
  const sorted = [...new Set(keys)].sort();
  return async (folder, from) => {
    const rest = sorted.filter((key) => key.startsWith(folder) && key >= from);
    const entries = new Map<Key, { readonly key: Key } | { readonly folder: Key }>();
    for (const key of rest) {
      const name = folderOf(key, separator, folder);
      if (entries.size === maxEntries && !entries.has(name ?? key))
        return { entries: [...entries.values()], next: key };
      entries.set(name ?? key, name === undefined ? { key } : { folder: name });
    }
    return { entries: [...entries.values()], next: undefined };
  };
}

/** The folder directly below another one; `undefined` if the key is an entry itself. */
function folderOf(key: Key, separator: string, prefix: Key): Key | undefined {
  // A separator at the beginning belongs to the name.
  const skipped = key.startsWith(separator, prefix.length) ? separator.length : 0;
  const at = separator === '' ? -1 : key.indexOf(separator, prefix.length + skipped);
  return at < 0 ? undefined : key.slice(0, at + separator.length);
}

async function openAll(tree: KeyTree): Promise<void> {
  await tree.open();
  for (;;) {
    const closed = tree.rows.value.find((row) => row.kind === 'more' || (row.kind === 'folder' && !row.isOpen));
    if (closed === undefined || closed.kind === 'key') return;
    if (closed.kind === 'more') await tree.loadMore(closed.prefix);
    else await tree.open(closed.prefix);
  }
}

const names = (rows: readonly TreeRow[]): readonly string[] =>
  rows.map((row) => `${' '.repeat(row.depth)}${row.kind === 'more' ? '…' : row.name}`);

/** The lines of the whole tree, from all keys at once. The names of a tree whose prefix ends within a name are whole. */
function naiveRows(keys: readonly Key[], separator: string, prefix: Key, depth = 0): readonly string[] {
  const whole = separator === '' ? prefix : prefix.split(separator).at(-1)!;
  const start = prefix.length - (depth === 0 ? whole.length : 0);
  const seen = new Set<Key>();
  return keys.flatMap((key) => {
    const folder = folderOf(key, separator, prefix);
    if (folder === undefined) return [`${' '.repeat(depth)}${key.slice(start)}`];
    if (seen.has(folder)) return [];
    seen.add(folder);
    const inner = keys.filter((each) => each.startsWith(folder));
    return [`${' '.repeat(depth)}${folder.slice(start)}`, ...naiveRows(inner, separator, folder, depth + 1)];
  });
}

describe('a tree of keys', () => {
  it('has every key once, in the folders of its name, whatever the pages are', async () => {
    const key = fc.string({ unit: fc.constantFrom('a', 'b', '/', '\xff'), minLength: 1, maxLength: 6 });
    await fc.assert(
      fc.property(
        fc.uniqueArray(key, { maxLength: 40 }),
        fc.constantFrom('/', '//', ''),
        fc.integer({ min: 1, max: 5 }),
        fc.constantFrom('', 'a', 'a/'),
        async (keys, separator, maxEntries, prefix) => {
          const tree = new KeyTree(listOf(keys, separator, maxEntries), separator, prefix);
          await openAll(tree);
          const expected = keys.filter((each) => each.startsWith(prefix)).sort();
          expect(names(tree.rows.value)).toEqual(naiveRows(expected, separator, prefix));
          await tree.reload();
          expect(names(tree.rows.value)).toEqual(naiveRows(expected, separator, prefix));
        },
      ),
    );
  });

  it('loads long folders in parts, and as much of them again', async () => {
    const keys = Array.from({ length: 500 }, (_, i) => `${1000 + i}`);
    const tree = new KeyTree(listOf(keys, '/', 200), '/');
    await tree.open();
    expect(tree.rows.value).toHaveLength(201);
    expect(tree.rows.value.at(-1)).toEqual({ kind: 'more', prefix: '', depth: 0 });
    await Promise.all([tree.loadMore(''), tree.loadMore('')]);
    expect(tree.rows.value).toHaveLength(401);
    await tree.reload();
    expect(tree.rows.value).toHaveLength(401);
  });

  it('has keys that were added to an empty one', async () => {
    const keys: Key[] = [];
    const tree = new KeyTree((folder, from) => listOf(keys, '/')(folder, from), '/');
    await tree.open();
    keys.push('a');
    await tree.reload();
    expect(names(tree.rows.value)).toEqual(['a']);
  });

  it('keeps what is opened and closed while it is read again, and shows no outdated folder', async () => {
    const keys = ['a/1', 'b/1', 'c/1'];
    const tree = new KeyTree((folder, from) => listOf(keys, '/')(folder, from), '/');
    await tree.open();
    await tree.open('a/');
    await tree.open('c/');
    tree.close('c/');
    keys.push('a/2', 'c/2');
    await Promise.all([tree.reload(), tree.open('b/')]);
    await tree.open('c/');
    expect(names(tree.rows.value)).toEqual(['a/', ' 1', ' 2', 'b/', ' 1', 'c/', ' 1', ' 2']);
  });

  it('reveals a key in closed folders', async () => {
    const tree = new KeyTree(listOf(['a/b/c', 'a/d', 'e/f', 'g'], '/'), '/');
    await tree.open();
    await tree.reveal('a/b/c');
    expect(names(tree.rows.value)).toEqual(['a/', ' b/', '  c', ' d', 'e/', 'g']);
    await tree.reveal('e/');
    expect(names(tree.rows.value)).toEqual(['a/', ' b/', '  c', ' d', 'e/', 'g']);
  });

  it('opens folders that contain only one folder together', async () => {
    const tree = new KeyTree(listOf(['/registry/pods/a', '/registry/pods/b'], '/'), '/');
    await tree.open();
    expect(names(tree.rows.value)).toEqual(['/registry/', ' pods/', '  a', '  b']);
    tree.close('/registry/');
    expect(names(tree.rows.value)).toEqual(['/registry/']);
  });
});
