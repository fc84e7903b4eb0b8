import { describe, expect, it } from 'vitest';
import { encodeText, fromUtf8, toBytes } from './bytes.js';
import { type ReadOptions, readImportFile } from './read-file.js';

/* The formats beside JSON and YAML, by example. `test/reference-readers.slow.test.ts` compares them with their own readers. */

async function read(name: string, file: string | Uint8Array, options?: ReadOptions): Promise<readonly unknown[]> {
  const { entries } = await readImportFile(typeof file === 'string' ? encodeText(file) : file, { name, ...options });
  return entries.map(({ key, value }) => `${fromUtf8(key)} → ${fromUtf8(value)}`);
}

describe.each([
  ['.env', '# Prices\nexport café="5 €" # each\n\nempty=\n__proto__=a\n'],
  ['a.properties', '! Prices\ncaf\\u00e9 : 5 \\\n   €\n\nempty\n__proto__=a\n'],
  ['a.toml', '# Prices\n"café" = """\n5 €"""\n\nempty = \'\'\n__proto__ = "a"\n'],
  ['a.ini', '; Prices\ncafé = 5 €\n\nempty:\n__proto__ = a\n'],
  ['a.csv', 'key,value\ncafé,"5 €"\n\nempty,\n__proto__,a\n'],
  ['a.CSV', 'sep=;\nPrices;;\n;;\nValue;Note;Key\n5 €;"a;b";café\n;;empty\na;;__proto__\n;;\n'],
  ['a.tsv', '"name"\t"value"\ncafé\t5 €\nempty\t""\n__proto__\ta'],
])('%s', (name, file) => {
  it('has the same keys in every encoding, with every line end', async () => {
    for (const text of ['\n', '\r\n', '\r'].map((end) => file.replaceAll('\n', end))) {
      const wide = (): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
      for (const bytes of [encodeText(text), encodeText(`\ufeff${text}`), wide(), wide().swap16()])
        expect(await read(name, bytes)).toEqual(['__proto__ → a', 'café → 5 €', 'empty → ']);
    }
  });
});

it.each<[string, string | Uint8Array, readonly string[], ReadOptions?]>([
  ['app.properties', 'password: abc #1\nname: M\\u00fcller', ['name → Müller', 'password → abc #1']],
  ['app.properties', 'a: b #1', ['a → b #1'], { format: 'plain' }],
  ['app.env', 'GREETING="Hello: world"', ['GREETING → Hello: world']],
  ['dir/.env.local', 'A="1\\n2"\nB=\'3\n4\'\nA="1\n2"', ['A → 1\n2', 'B → 3\n4']],
  ['.env', '\tA\t=\t1\t\n \n  # b\nC= \nD=2\n#E=3', ['A → 1', 'C → ', 'D → 2']],
  ['a.toml', 'a = """b\\\n """"', ['a → b"']],
  ['.env.yaml', 'a: b #1', ['a → b']],
  ['prod.env', '{"kontiki-export": 1, "keys": [{"key": "a", "value": "b"}]}', ['a → b']],
  ['a.yaml', 'a="b"', ['a → "b"'], { format: 'ini-python' }],
  ['-', 'a: 1\nb: c', ['a → 1', 'b → c']],
  ['-', 'a:\n  b: c # d', ['a/b → c']],
  ['-', 'a: b # c', ['a → b'], { format: 'yaml' }],
  ['a.toml', 'a = 9_223_372_036_854_775_807\nb = +1.10\nc = 0xff', ['a → 9223372036854775807', 'b → 1.10', 'c → 255']],
  ['a.toml', 'a = 1979-05-27 07:32:00.999999-07:00\nb = -inf', ['a → 1979-05-27 07:32:00.999999-07:00', 'b → -inf']],
  ['a.toml', '[a.b]\nc = [1.0, "x"]\n[[d]]\n__proto__ = 1\n[[d]]', ['a/b/c → [1.0,"x"]', 'd → [{"__proto__":1},{}]']],
  ['tox.ini', '[DEFAULT]\nA=1\n[b]\nc=2\n 3\n[d]\nA=4', ['DEFAULT/A → 1', 'b/A → 1', 'b/c → 2\n3', 'd/A → 4']],
  ['a.csv', 'key,value\r\na,"1\n2\r\n""3"""\r\n', ['a → 1\n2\r\n"3"']],
  ['a.json', '{"staging": {"a": 1}}', ['prod/a → 1'], { stripPrefix: 'staging/', prefix: 'prod/' }],
])('reads %s: %j', async (name, file, expected, options) => {
  expect(await read(name, file, options)).toEqual(expected);
});

it.each<[string, string | Uint8Array, RegExp, ReadOptions?]>([
  ['-', '# a\nA="b"', /^line 2: .*: env, properties, toml, ini; choose/],
  ['-', 'A="Hello: world"', /env, properties, toml, ini, yaml;/],
  ['a.conf', '[a]\nb = 1', /^line 1: .*: toml, ini;/],
  ['a.txt', 'a: 1\npassword: abc #1', /^line 2: .*: yaml, properties;/],
  ['-', 'export A=1', /choose the format env/],
  ['-', 'key;value\na;1', /choose the format csv/],
  ['.env', 'A=1\nPASSWORD=abc#1', /^line 2: .*in quotes/],
  ['.env', 'A=1\nB="a"b"', /^line 2: .*backslash/],
  ['.env', 'A="1\nB=2', /^line 1: a quote is not closed/],
  ['.env', 'A="1\nB="2"', /^line 1: .* in line 2/],
  ['.env', 'A=1\nB: 2', /^line 2: expected NAME=value/],
  ['.env', 'A=1\n\ufeffB=2', /^line 2: .*U\+FEFF/],
  ['.env', toBytes('A=1\nB=M\xfcller'), /^line 2: .*save it as UTF-8/],
  ['a.properties', toBytes('a=1\nb=5 \x80'), /^line 2: .*save it as UTF-8/],
  ['a.properties', toBytes('a=\xc3\xbc\nb=\xfc'), /^line 2: .*save it as UTF-8/],
  ['a.properties', 'a=1\\\n  C:\\users', /^line 2: \\u needs/],
  ['a.properties', 'a=1\n\ufeff# b', /^line 2: .*U\+FEFF/],
  ['a.yaml', 'a: 1\n---\nspring:\n  config.activate:\n    on-profile: dev\nb: 2', /^line 5: .*Spring/],
  ['a.yaml', 'a: 1\n---\nspring.profiles: [dev]\nb: 2', /^line 3: .*Spring/],
  ['a.properties', 'a=1\n#---\nspring.config.activate.on-profile=dev\nb=2', /^line 3: .*Spring/],
  ['a.properties', 'a=\\ud83d', /^line 1: .*surrogate/],
  ['a.toml', 'a = 1\na = 2', /^line 2: this is not valid TOML/],
  ['a.toml', 'a = 1\nb = 2023-02-30', /^line 2: .*invalid date/],
  ['a.toml', 'a.b = 1\n\n"a/b" = 2', /^line 3: .*in line 1/],
  ['a.toml', '[a]\n\u3000b = 1', /^line 2: .*U\+3000/],
  ['a.toml', 'a = [nan]', /no number nan/],
  ['a.ini', '[a]\nskip-networking', /^line 2: .*: ini-mysql$/],
  ['a.ini', '[a]\nsome words', /^line 2: expected name = value/],
  ['a.ini', '[a] b = 1', /^line 1: expected \[section\]/],
  ['tox.ini', '[a]\nb=1\n[a]\nb=2', /^line 4: .*in line 2/],
  ['a.csv', 'a,1\nb,2', /put the header key,value/],
  ['a.csv', 'key,value\na,"1\n2"\nb,1,5', /^line 4: .*with "," in quotes/],
  ['a.csv', 'key,value\na', /^line 2: the cells/],
  ['a.csv', 'key,value\na,"1\nb,2', /^line 2: a quote is not closed/],
  ['a.csv', 'key,value\na,"1" \nb,2', /^line 2: text follows/],
  ['a.csv', 'key,value\n# a,b', /^line 2: CSV has no comments/],
  ['a.csv', 'key,value\na,1\nkey,value', /^line 3: the header/],
  ['a.csv', 'key,value\n,1', /^line 2: a key must not be empty/, { prefix: 'p/' }],
  ['a.yaml', 'a/b: 1\nc: 2', /^line 2: the key c does not begin with a\//, { stripPrefix: 'a/' }],
])('refuses %s: %j', async (name, file, message, options) => {
  await expect(read(name, file, options)).rejects.toThrow(message);
});

it.each<[string, string | Uint8Array, string]>([
  ['.env', 'A=$B\nC="\\t"\nD=\'$E\'', 'variable 1, backslash 1'],
  ['a.properties', 'a="b"\nb=c\\data\nc=1 \nd=1 # e', 'quotes 1, dropped 1, spaces 1, comment 1'],
  ['a.properties', '#---\na=b\\temp\\new\n!---\nb=C:\\\\temp\n#----\nc=1', 'control 1, documents 1'],
  ['tox.ini', '[DEFAULT]\na=1 ; b\n[c]\nd=1\n e=2', 'comment 1, continued 1, default 1'],
  ['a.csv', 'Title\nkey,value,note\na, 1,b', 'title 1, columns 1, spaces 1'],
])('says what may surprise in %s', async (name, file, expected) => {
  const { notes } = await readImportFile(typeof file === 'string' ? encodeText(file) : file, { name });
  expect(notes.map(({ id, count }) => `${id.slice(14)} ${count}`).join(', ')).toBe(expected);
});

it('tells the folder of all keys', async () => {
  const { commonPrefix } = await readImportFile(encodeText('a/bc/d: 1\na/bd: 2\na/b: 3'), { prefix: 'p/' });
  expect(commonPrefix).toBe('a/');
});
