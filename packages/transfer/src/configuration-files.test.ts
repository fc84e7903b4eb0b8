import { describe, expect, it } from 'vitest';
import { encodeText } from './bytes.js';
import { messageText } from './messages.js';
import { type ReadOptions, readImportFile } from './read-file.js';

async function read(name: string, file: string, options?: ReadOptions): Promise<Record<string, string>> {
  const { entries } = await readImportFile(encodeText(file), { name, ...options });
  return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
}

const folders = JSON.stringify(['a/', 'a/b/', 'a/b/c'].map((key) => ({ key, flags: 0, value: '' })));

it.each<[string, string, Record<string, string>, ReadOptions?]>([
  ['php.ini', '[P]\na = "x;\\"y" ; c\nb = E_ALL & ~E_NOTICE ; c', { 'P/a': 'x;"y', 'P/b': 'E_ALL & ~E_NOTICE' }],
  [
    'php.ini-production',
    'extension=a\nextension=b\nc[]=1\nd["e"]=On',
    { extension: '["a","b"]', c: '["1"]', 'd/e': 'On' },
  ],
  ['.user.ini', 'a = "C:\\x\\"\nb = "1\n2" c\nc = \'\\n\'', { a: 'C:\\x\\', b: '1\n2c', c: '\\n' }],
  ['my.cnf', '!includedir /a\n[m]\nquick\nb = "x#\\sy" # c', { 'm/quick': '', 'm/b': 'x# y' }],
  ['50-server.cnf', '[m]\nbinlog_do_db=a\nbinlog_do_db=b', { 'm/binlog_do_db': '["a","b"]' }, { format: 'ini' }],
  ['supervisord.conf', '[program:a]\nb = x;y "z" ; c\n  w', { 'program:a/b': 'x;y "z"\nw' }],
  [
    'app.ini',
    'a = `#1`\nb = """1\n2"""\nc = "x" ; y\nd = 1\\\n 2',
    { a: '#1', b: '1\n2', c: 'x', d: '12' },
    { format: 'ini-go' },
  ],
  ['php.ini', 'a = "b" ; c', { a: '"b" ; c' }, { format: 'ini-python' }],
  ['app.ini', '[a]\nb = true\nc = http://d/?e=f', { 'a/b': 'true', 'a/c': 'http://d/?e=f' }],
  ['.env', 'A="{\\"b\\": \\"\\\\n\\"}"\nB="C:\\x\\"\nC="5\\" #1"', { A: '{"b": "\\n"}', B: 'C:\\x\\', C: '5" #1' }],
  ['a.csv', 'key, value\na, 1\nb, " 2, ""3"",\n 4"', { a: '1', b: ' 2, "3",\n 4' }],
  ['a.csv', '"value"; "key"\n1; a', { a: '1' }],
  ['consul.json', folders, { c: '' }, { stripPrefix: 'a/b/' }],
])('reads %s: %j', async (name, file, expected, options) => {
  expect(await read(name, file, options)).toEqual(expected);
});

it.each(['b = "1"', 'b = 1 ; c', 'b = `1`', 'b = x#y'])('names the dialects that disagree about %s', async (line) => {
  await expect(read('app.ini', `[a]\n${line}`)).rejects.toThrow(/^line 2: .*ini-python, .*ini-go/);
});

it.each(['.env', 'a.properties', 'a.ini', 'php.ini'])('takes the last value in %s, and names the key', async (name) => {
  const { entries, notes } = await readImportFile(encodeText('a=1\nb=1\nb=1\na=2'), { name });
  expect(entries.map(({ value }) => value)).toEqual(['2', '1']);
  expect(notes.map(({ id, ...values }) => messageText(id, values))).toEqual([
    expect.stringMatching(/last.*: 1 \(a\)$/),
  ]);
});

it.each([
  ['a.ini', 'a = %(b)s/c', 'reference'],
  ['my.cnf', '!include other.cnf', 'include'],
])('warns about %s: %j', async (name, file, id) => {
  expect((await readImportFile(encodeText(file), { name })).notes).toEqual([{ id: `transfer.note.${id}`, count: 1 }]);
});

describe('a file with Spring profiles', () => {
  const on = (expression: string): string => `---\nspring.config.activate.on-profile: ${expression}\n`;
  const yaml = `db: { max-size: 1 }\n${on('[prod, test]')}db.maxSize: 2\n${on('prod & !(eu | us)')}b: 3\n---\nspring.profiles: eu\nc: 4`;

  it.each([
    ['default', { 'db/max-size': '1' }],
    ['prod', { 'db/max-size': '2', b: '3' }],
    ['prod, eu', { 'db/max-size': '2', c: '4' }],
  ])('has the values of %s', async (profile, expected) => {
    expect(await read('a.yml', yaml, { profile })).toEqual(expected);
  });

  it('follows groups and includes', async () => {
    const file = `spring.profiles: { include: eu, group: { live: [prod] } }\n${yaml}`;
    expect(await read('a.yml', file, { profile: 'live' })).toMatchObject({ 'db/max-size': '2', c: '4' });
  });

  it('replaces a list as a whole', async () => {
    const file = 'a[0]=1\na[1]=2\n#---\nspring.config.activate.on-profile=dev\na[0]=3';
    expect(await read('a.properties', file, { profile: 'dev' })).toEqual({ 'a[0]': '3' });
  });

  it('is refused without a profile', async () => {
    await expect(read('a.yml', yaml)).rejects.toThrow('default, prod, test, eu, us');
    await expect(read('.env', 'A=1', { profile: 'prod' })).rejects.toThrow('no profiles');
    await expect(read('a.yml', on('a & b | c'), { profile: 'a' })).rejects.toThrow('line 2');
  });
});
