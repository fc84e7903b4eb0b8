import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeText, toUtf8 } from './bytes.js';
import { type ReadOptions, readImportFile } from './read-file.js';

async function read(file: string, options?: ReadOptions): Promise<Record<string, string>> {
  const { entries } = await readImportFile(encodeText(file), options);
  return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
}

const name = fc.constantFrom('a', 'b', 'é', 'node', '0');
const text = fc.constantFrom('', 'x', '5 €', '[1]', '{}');

describe('a dump of the v2 API', () => {
  interface Tree {
    readonly ttl: boolean;
    readonly content: string | Readonly<Record<string, Tree>>;
  }
  const { tree } = fc.letrec<{ tree: Tree }>((tie) => ({
    tree: fc.record({
      ttl: fc.nat(5).map((each) => each === 0),
      content: fc.oneof({ maxDepth: 3 }, text, fc.dictionary(name, tie('tree'), { maxKeys: 3 })),
    }),
  }));
  const nodeOf = (key: string, { ttl, content }: Tree): object => {
    const nodes = Object.entries(content).map(
      ([name, child]) => typeof child !== 'string' && nodeOf(`${key}/${name}`, child),
    );
    return {
      key,
      ...(typeof content === 'string' ? { value: content } : { dir: true, ...(nodes.length > 0 && { nodes }) }),
      ...(ttl && { expiration: '2030-01-01T00:00:00Z', ttl: 5 }),
      modifiedIndex: 4,
      createdIndex: 4,
    };
  };
  const keysOf = (key: string, { ttl, content }: Tree, skipsLeased: boolean): [string, string][] => {
    if (ttl && skipsLeased) return [];
    if (typeof content === 'string') return [[toUtf8(key), toUtf8(content)]];
    return Object.entries(content).flatMap(([name, child]) => keysOf(`${key}/${name}`, child, skipsLeased));
  };
  const dump = (node: object): string => JSON.stringify({ action: 'get', node });

  it('gives its keys, of which those with a TTL or in a folder with one count as leased', () =>
    fc.assert(
      fc.asyncProperty(tree, fc.boolean(), async (app, skipsLeased) => {
        const full = { ttl: false, content: { key: { ttl: false, content: 'x' } } };
        const file = dump({ dir: true, nodes: [nodeOf('/app', app), nodeOf('/full', full)] });
        const expected = Object.fromEntries([...keysOf('/app', app, skipsLeased), ['/full/key', 'x']]);
        expect(await read(file, { skipsLeased })).toEqual(expected);
      }),
    ));

  it('can have a single key', async () => {
    expect(await read(dump(nodeOf('/_a', { ttl: false, content: 'x' })))).toEqual({ '/_a': 'x' });
  });

  it('is refused if it may lack the keys of its folders, until the format is named', async () => {
    const file = dump(
      nodeOf('/app', { ttl: false, content: { a: { ttl: false, content: {} }, b: { ttl: false, content: 'x' } } }),
    );
    await expect(read(file)).rejects.toThrow(/recursive=true.*format etcd-v2/);
    expect(await read(file, { format: 'etcd-v2' })).toEqual({ '/app/b': 'x' });
  });

  it('is refused if it is an error, until the format is named', async () => {
    const file = '{"errorCode":100,"message":"Key not found","cause":"/a","index":7}';
    await expect(read(file)).rejects.toThrow('format plain');
    expect(await read(file, { format: 'plain' })).toMatchObject({ errorCode: '100' });
  });

  it('is not mistaken for settings with the same names', async () => {
    expect(await read('action: get\nnode: {name: a}')).toEqual({ action: 'get', 'node/name': 'a' });
  });
});

describe('numbered lists', () => {
  const numbered = (file: string, options?: ReadOptions) => read(file, { ...options, numbersLists: true });
  const { value } = fc.letrec<{ value: unknown }>((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      text,
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(name, tie('value'), { maxKeys: 3 }),
    ),
  }));
  const keysOf = (key: string, value: unknown): [string, string][] => {
    if (typeof value === 'string') return [[toUtf8(key), toUtf8(value)]];
    if (JSON.stringify(value) === '{}') return [[toUtf8(key), 'true']];
    return Object.entries(value as object).flatMap(([name, child]) => keysOf(`${key}/${name}`, child));
  };

  it('give each item a key, at any depth', () =>
    fc.assert(
      fc.asyncProperty(value, async (app) => {
        expect(await numbered(JSON.stringify({ app }))).toEqual(Object.fromEntries(keysOf('app', app)));
      }),
    ));

  it.each([
    ['a.yaml', 'a: [1.10, 010]'],
    ['a.toml', 'a = ["1.10", "010"]'],
    ['php.ini', 'a[] = 1.10\na[] = 010'],
    ['pairs.yaml', '- {key: a, value: [1.10, 010]}'],
    ['documents.yaml', 'a: [x, y, z]\n---\na: [1.10, 010]'],
  ])('keep the text of the items in %s', async (name, file) => {
    expect(await numbered(file, { name })).toEqual({ 'a/0': '1.10', 'a/1': '010' });
  });

  it('are replaced as a whole by those of a profile', async () => {
    const file = 'a: [x, y]\n---\nspring.config.activate.on-profile: [prod]\na: [z]';
    expect(await numbered(file, { profile: 'prod' })).toEqual({ 'a/0': 'z' });
  });

  it('report what has no items, and refuse an item that the file also names', async () => {
    const { notes } = await readImportFile(encodeText('a: []\nb: {}\nc: [x]'), { numbersLists: true });
    expect(notes.map(({ id }) => id)).toEqual(['transfer.note.emptyList', 'transfer.note.emptyMap']);
    await expect(numbered('a: [x]\na/0: y')).rejects.toMatchObject({ code: 'transfer.duplicate' });
  });
});
