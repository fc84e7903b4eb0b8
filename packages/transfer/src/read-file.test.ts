import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { encodeText, toBytes, toUtf8 } from './bytes.js';
import { MAX_FILE_BYTES, MAX_YAML_BYTES } from './limits.js';
import { INVISIBLE } from './lines.js';
import { checkFileSize, type ReadOptions, readImportFile } from './read-file.js';

async function read(file: string | Uint8Array, options?: ReadOptions): Promise<Record<string, string>> {
  const { entries } = await readImportFile(typeof file === 'string' ? encodeText(file) : file, options);
  return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
}

const CITY = { [toUtf8('app/café')]: toUtf8('5 €'), 'app/motd': 'a\nb\n' };
const base64 = (text: string): string => btoa(toUtf8(text));
const indented = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;
const HEADER = { cluster_id: 1, member_id: 2, revision: 3 };
const PAIRS = [
  ['app/café', '5 €'],
  ['app/motd', 'a\nb\n'],
] as const;

const FILES = {
  export: indented({ 'kontiki-export': 1, keys: PAIRS.map(([key, value]) => ({ key, value })) }),
  flat: indented(Object.fromEntries(PAIRS)),
  nested: indented({ app: { café: '5 €', motd: 'a\nb\n' } }),
  commented: '// Prices\n{ "app/": { /* a\n b */ "café": "5 €", "motd": "a\\nb\\n", }, } // end',
  lines: '{"app/café": "5 €"}\n{"app/motd": "a\\nb\\n"}\n',
  yaml: '# Prices\napp:\n  café: 5 €\n  motd: |\n    a\n    b\n',
  documents: '---\napp/café: "5 €"\n---\napp/motd: "a\\nb\\n"\n---\n',
  pairs: '- key: app/café\n  value: 5 €\n- key: app/motd\n  value: "a\\nb\\n"\n',
  etcd: indented({ header: HEADER, kvs: PAIRS.map(([key, value]) => ({ key: base64(key), value: base64(value) })) }),
  consul: indented(PAIRS.map(([key, value]) => ({ key, flags: 0, value: base64(value) }))),
  'HTTP API of Consul': indented(PAIRS.map(([Key, value]) => ({ LockIndex: 0, Key, Flags: 0, Value: base64(value) }))),
};

describe.each(Object.entries(FILES))('%s', (_, file) => {
  it('has the same keys in every encoding, with every line end', async () => {
    for (const text of ['\n', '\r\n', '\r'].map((end) => file.replaceAll('\n', end))) {
      const wide = (): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
      for (const bytes of [encodeText(text), encodeText(`\ufeff${text}`), wide(), wide().swap16()])
        expect(await read(bytes)).toEqual(CITY);
    }
  });
});

it('reads any names and texts as they are, from JSON and from YAML', async () => {
  const text = fc.oneof(fc.string({ unit: 'grapheme' }), fc.string(), fc.constantFrom('no', '1.10', '~', '\r\n', '<<'));
  const names = text.filter((name) => name !== '' && name !== '<<');
  await fc.assert(
    fc.property(fc.uniqueArray(fc.tuple(names, text), { selector: ([name]) => name }), async (pairs) => {
      const expected = Object.fromEntries(pairs.map((pair) => pair.map(toUtf8)));
      const map = Object.fromEntries(pairs);
      expect(await read(JSON.stringify(map), { format: 'plain' })).toEqual(expected);
      // Without quotes, an invisible character can stand for a space, and is refused.
      const defaultStringType = new RegExp(INVISIBLE).test(pairs.join()) ? 'QUOTE_DOUBLE' : 'PLAIN';
      const yaml = stringify(map, { blockQuote: false, lineWidth: 0, defaultStringType, defaultKeyType: null });
      expect(await read(yaml, { format: 'plain' })).toEqual(expected);
    }),
  );
});

it.each<[string, Record<string, string>, ReadOptions?]>([
  ['{"a": 1.10, "b": 12345678901234567890, "c": true}', { a: '1.10', b: '12345678901234567890', c: 'true' }],
  [
    'a: 1.10\nb: no\nc: 010\nd: 2024-01-02\n0x10: 1e3',
    { a: '1.10', b: 'no', c: '010', d: '2024-01-02', '0x10': '1e3' },
  ],
  ['%YAML 1.1\n---\na: no\nb: 010', { a: 'no', b: '010' }],
  ['a: [1.10, no, "1", ~, {b: c}]\nd: {}\ne:', { a: '[1.10,"no","1",null,{"b":"c"}]', d: '{}', e: '' }],
  [
    'a: [True, .5, +1, 1., 0x1F, -.5e3, !!int "7", 010]\nb: True',
    { a: '[true,0.5,1,1.0,31,-0.5e3,7,"010"]', b: 'True' },
  ],
  ['a: !!binary /w==\nb: {base64: /g==}\nc: !!str null', { a: '\xff', b: '\xfe', c: 'null' }],
  ['a: &a {x: 1, y: 2}\nb: {<<: *a, y: 3}', { 'a/x': '1', 'a/y': '2', 'b/x': '1', 'b/y': '3' }],
  ['```json\n{"a": "```"}\n```\n', { a: '```' }, { name: 'keys.json' }],
  ['\n```\na: |\n  ```\n```', { a: '```\n' }],
  ['{"kontiki-export": 1.0, "keys": []}', {}],
  ['a: 5\xa0km\nb: "c:\xa0d"', { a: '5\xc2\xa0km', b: 'c:\xc2\xa0d' }],
  ['{a: 1}', { a: '1' }, { name: 'keys.yaml' }],
  ['{"a": "1", "a": "1"}', { 'p/a': '1' }, { prefix: 'p/' }],
  [String.raw`{"\\\\host\\share": "1", "C:\\app\\x64": "2"}`, { '\\\\host\\share': '1', 'C:\\app\\x64': '2' }],
  [String.raw`{"a\\xff\\\\": "1"}`, { 'a\xff\\': '1' }, { format: 'escaped' }],
  [String.raw`{"a\\xff": "1"}`, { 'a\\xff': '1' }, { format: 'plain' }],
  ['[{"key": "a", "value": "YQ=="}]', { a: 'a' }, { format: 'consul' }],
  [JSON.stringify({ header: HEADER, kvs: [{ key: 'YQ==' }] }), { a: '' }, { format: 'etcd' }],
  [JSON.stringify({ header: HEADER }), {}],
  ['{"header": {"revision": 1}}', { 'header/revision': '1' }],
])('reads %s', async (file, expected, options) => {
  expect(await read(file, options)).toEqual(expected);
});

it('says what is stored differently from how the file has it', async () => {
  const notesOf = async (file: unknown): Promise<readonly string[]> =>
    (await readImportFile(encodeText(JSON.stringify(file)))).notes.map(({ id, count }) => `${id.slice(14)} ${count}`);
  expect(await notesOf({ a: null, b: [], c: [1], d: { base64: '' } })).toEqual(['null 1', 'json 2', 'base64 1']);
  expect(await notesOf([{ key: 'a', flags: 7, value: '' }])).toEqual(['flags 1']);
  const kvs = [{ key: 'YQ==', value: 'YQ==' }];
  expect(await notesOf({ header: HEADER, kvs, more: true })).toEqual(['partial 1']);
});

const aliases = (first: string, next: (before: string) => string, levels: number): string =>
  Array.from({ length: levels }, (_, i) => `a${i}: &a${i} ${i === 0 ? first : next(`*a${i - 1}`)}`).join('\n');

it.each<[string, string | Uint8Array, RegExp]>([
  ['Windows-1252', toBytes(`{${'\r\n'.repeat(3000)}"a": "Z\xfcrich"}`), /^line 3001: .* save it as UTF-8/],
  ['UTF-32', toBytes('\xff\xfe\0\0{\0\0\0}\0\0\0'), /^line 1: .* NUL/],
  ['UTF-16 without a byte-order mark', Buffer.from('a: 1', 'utf16le'), /^line 1: .* iconv -f UTF-16LE -t UTF-8/],
  ['nothing', ' \n# a\n', /is empty/],
  ['a missing comma', '{\n"a": 1\n"b": 2}', /^line 3, column 1: this is not valid JSON/],
  ['typographic quotes', '{"a": “b”}', /^line 1, column 7/],
  ['a single backslash', '{\n"a": "C:\\data"}', /^line 2, .* write a backslash as/],
  ['a part of a file', FILES.export.slice(0, -5), /is it complete/],
  ['invalid YAML', 'a: 1\n\tb: 2', /^line \d: this is not valid YAML/],
  ['a mistake between the fences of Markdown', '```json\n{\n"a" 1}\n```', /^line 3, column 5/],
  ['a no-break space behind a name', 'a:\n  b:\xa01\n  c: 2', /^line 2: .*no-break space/],
  ['one that makes a map a text', 'a:\n  b:\xa01', /^line 2: .*no-break space/],
  ['no-break spaces as indentation', 'a:\n\xa0\xa0b: 1', /^line 2: .*no-break space/],
  ['wide spaces as indentation', 'db:\n\u3000\u3000host: a', /^line 2: .*U\+3000/],
  ['a wide space behind a name', 'db:\n  host:\u3000a', /^line 2: .*U\+3000/],
  ['two files that were joined', '\ufeffa: 1\n\ufeffb: 2', /^line 2: .*U\+FEFF/],
  ['a number that JSON lacks', 'a: [.inf]', /^line 1: .*no number \.inf/],
  ['a version that is no number', '{"kontiki-export": "n/a"}', /expected "kontiki-export": 1/],
  ['another format', 'a=1\nb=2', /^line 1: .* env, properties/],
  ['two values for a key', 'a/b: 1\na:\n  b: 2', /^line 3: the key a\/b has another value in line 1/],
  ['an empty key', '{"": "a"}', /must not be empty/],
  ['half a character', '{"a": "\\ud83d"}', /surrogate/],
  ['invalid base64', '[{"key": "a", "flags": 0,\n"value": "?"}]', /^line 2: this is not valid base64/],
  ['an unknown tag', 'a: 1\nb: !secret x', /^line 2: the tag !secret/],
  ['an unknown alias', 'a: *.example.com', /in quotes/],
  ['a misspelled field', '[{"key": "a", "vaule": "b"}]', /the field vaule/],
  ['a later version', '{"kontiki-export": 2}', /later release/],
  ['names that may have escapes', String.raw`{"a\\xff": "1"}`, /plain or escaped/],
  ['values that may be base64', '[{"key": "a", "value": "true"}]', /text or base64/],
  ['keys without values', JSON.stringify({ header: HEADER, kvs: [{ key: 'YQ==' }] }), /--keys-only/],
  ['deep JSON', '['.repeat(30_000), /more than 100 maps and lists/],
  ['deep YAML', `a: ${'['.repeat(2000)}${']'.repeat(2000)}`, /^line 1: /],
  ['deep aliases', aliases('[1]', (before) => `[${before}]`, 200), /more than 100 maps and lists/],
  [
    'aliases that multiply',
    aliases('x'.repeat(1e6), (before) => `{a: ${before}, b: ${before}}`, 40),
    /repeat too much/,
  ],
  ['long YAML', `a: ${'x'.repeat(MAX_YAML_BYTES)}`, /convert it to JSON/],
])('refuses %s, and names the cause', async (_, file, message) => {
  await expect(read(file)).rejects.toThrow(message);
});

it('refuses a long file by its size', () => {
  checkFileSize(MAX_FILE_BYTES);
  expect(() => checkFileSize(MAX_FILE_BYTES + 1)).toThrow('split it');
});
