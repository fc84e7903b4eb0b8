import { describe, expect, it } from 'vitest';
import { encodeText, toBytes } from './bytes.js';
import type { FileFormat } from './formats.js';
import { messageText } from './messages.js';
import { type ReadOptions, readImportFile } from './read-file.js';

/* An import stores what the file means, or refuses it with a remedy that works. */

async function read(name: string, file: string, options?: ReadOptions) {
  const { entries, notes } = await readImportFile(encodeText(file), { name, ...options });
  return {
    values: Object.fromEntries(entries.map(({ key, value }) => [key, value])),
    notes: notes.map(({ id, ...values }) => messageText(id, values)),
  };
}

describe.each([
  '{"kontiki-export": 1, "keys": [{"key": "a", "value": "1"},\n{"key": "lock", "value": "", "lease": "7"}]}',
  '{"header": {"cluster_id": 1, "revision": 2}, "kvs": [{"key": "YQ==", "value": "MQ=="},\n{"key": "bG9jaw==", "lease": 7}]}',
])('a file with a leased key: %s', (file) => {
  it('is refused, also with a format', async () => {
    for (const format of [undefined, 'json'] as const)
      await expect(read('a.json', file, { format })).rejects.toMatchObject({
        code: 'transfer.leased',
        values: { line: 2, key: 'lock', count: 1 },
      });
  });

  it('is imported as the user has chosen', async () => {
    expect(await read('a.json', file, { skipsLeased: true })).toEqual({
      values: { a: '1' },
      notes: [expect.stringMatching(/left out: 1$/)],
    });
    expect(await read('a.json', file, { skipsLeased: false })).toEqual({
      values: { a: '1', lock: '' },
      notes: [expect.stringMatching(/never expire: 1$/)],
    });
  });
});

it.each<[name: string, file: string, code: string, format: FileFormat, stored: string, corrected: string]>([
  ['grafana.ini', 'a = abc#def', 'cut', 'ini-go', 'abc', 'a = `abc#def`'],
  ['grafana.ini', 'a = #fff', 'cut', 'ini-go', '', 'a = `#fff`'],
  ['grafana.ini', 'a = "b #c"', 'cut', 'ini-go', '"b', 'a = `b #c`'],
  ['my.cnf', 'a = b#c', 'cut', 'ini-mysql', 'b', 'a = "b#c"'],
  ['php.ini', 'a = b;c', 'cut', 'ini-php', 'b', 'a = "b;c"'],
  ['a.properties', 'a=C:\\temp\\new', 'path', 'properties', 'C:\temp\new', 'a=C:\\\\temp\\\\new'],
  ['a.properties', 'a=C:\\Data', 'path', 'properties', 'C:Data', 'a=C:\\\\Data'],
  ['a.properties', 'a=-f C\\:\\temp', 'path', 'properties', '-f C:\temp', 'a=-f C\\:\\\\temp'],
  ['my.cnf', 'a = C:\\data\\sql', 'path', 'ini-mysql', 'C:\\data ql', 'a = C:\\\\data\\\\sql'],
  ['.env', 'a="C:\\data\\new"', 'path', 'env', 'C:\\data\new', "a='C:\\data\\new'"],
  ['a.toml', 'a = "C:\\temp"', 'path', 'toml', 'C:\temp', 'a = "C:\\\\temp"'],
  ['-', '{"a": "C:\\temp"}', 'path', 'json', 'C:\temp', '{"a": "C:\\\\temp"}'],
  ['-', 'a: "C:\\apps"', 'path', 'yaml', 'C:\x07pps', 'a: "C:\\\\apps"'],
])('refuses %s with %j until it is corrected or has a format', async (name, file, code, format, stored, corrected) => {
  const values = { line: 2, format };
  await expect(read(name, `\n${file}`)).rejects.toMatchObject({ code: `transfer.${code}`, values });
  expect((await read(name, file, { format })).values).toEqual({ a: stored });
  await read(name, corrected);
});

it.each([
  ['a.json', '{"kontiki-export": 1, "keys": [{"key": "a", "value": "C:\\temp"}]}', 'C:\temp'],
  ['a.json', '{"a": "b:\\n  c: 1"}', 'b:\n  c: 1'],
  ['a.csv', 'key,value\na,"C:\nd"', 'C:\nd'],
  ['a.properties', 'a:\\tb', '\tb'],
  ['.env', 'a="C:\\data"', 'C:\\data'],
  ['my.cnf', 'a = C:\\data # b', 'C:\\data'],
])('finds no damaged path in %s: %j', async (name, file, a) => {
  expect((await read(name, file)).values).toEqual({ a });
});

it('refuses properties that are not Unicode, also with a format', async () => {
  const gbk = toBytes('a=1\nb=\xd6\xd0\xce\xc4');
  for (const format of [undefined, 'properties'] as const)
    await expect(readImportFile(gbk, { name: 'a.properties', format })).rejects.toThrow(/^line 2: .*save it as UTF-8/);
});

describe('several documents', () => {
  it('override earlier ones in YAML', async () => {
    expect(await read('a.yml', 'a: {b: 80, c-d: 1}\n---\na: {b: 81, cd: 2}')).toEqual({
      values: { 'a/b': '81', 'a/c-d': '1', 'a/cd': '2' },
      notes: [expect.stringMatching(/last value: 1 \(a\/b\)$/)],
    });
  });

  it.each([
    ['a.yml', 'a: 1\n---\nb: 1\nb: 2'],
    ['a.jsonl', '{"a": 1}\n{"a": 2}'],
    ['a.yml', 'apiVersion: v1\nkind: Service\n---\napiVersion: v1\nkind: Pod'],
  ])('are refused if one value does not replace the other in %s: %j', async (name, file) => {
    await expect(read(name, file)).rejects.toThrow('has another value');
  });

  it('apply to a profile that the file does not name', async () => {
    const file = "spring.config.activate.on-profile: '!docs'\ndocs: false\n---\nport: 80";
    expect(await read('a.yml', file, { profile: 'prod' })).toEqual({
      values: { docs: 'false', port: '80' },
      notes: [expect.stringMatching(/: 1 \(prod\)$/)],
    });
  });

  it('are not refused for a value of another profile', async () => {
    const file = 'a=1\n#---\nspring.config.activate.on-profile=windows\na=C:\\temp';
    expect((await read('a.properties', file, { profile: 'default' })).values).toEqual({ a: '1' });
    await expect(read('a.properties', file, { profile: 'windows' })).rejects.toThrow(/^line 4: /);
  });
});

it('reads CSV with spaces after the names in its header', async () => {
  expect((await read('a.csv', 'key ,value \na,1\nb,"2 "')).values).toEqual({ a: '1', b: '2 ' });
  await expect(read('a.csv', 'key ,value \na,1\nb,2 ')).rejects.toThrow(/^line 3: .*spaces/);
});
