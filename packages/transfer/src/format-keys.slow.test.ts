import { parseEnv } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { encodeText, fromBytes, fromUtf8, toUtf8 } from './bytes.js';
import { type ExportOptions, exportKeys } from './export.js';
import { EXPORT_EXTENSIONS, EXPORT_FORMATS } from './formats.js';
import { MAX_TEXT_BYTES } from './limits.js';
import { TransferError } from './messages.js';
import { readImportFile } from './read-file.js';
import { MemoryStore } from './testing/memory-store.js';

type Pairs = readonly (readonly [string, string])[];

async function exported(pairs: Pairs, options: ExportOptions): Promise<string> {
  let text = '';
  for await (const chunk of exportKeys(new MemoryStore().put(pairs), options)) text += chunk.text;
  return text;
}

const joined = (...parts: string[]): fc.Arbitrary<string> =>
  fc.array(fc.constantFrom(...parts), { maxLength: 5 }).map((each) => toUtf8(each.join('')));
const texts = joined(...'ab1 \n\r\t#:=\'"`\\$é\ufeff\u3000\u2028\x85\uffff\0', 'no', 'null', '~', '\\n', '```');
const bytes = fc.oneof(texts, texts, fc.uint8Array({ maxLength: 5 }).map(fromBytes));
const names = joined(...'ab//. :#"é\n\u3000', 'base64', '__proto__', '<<', '\\\\', 'no', '1', 'x'.repeat(600));
const keys = { env: joined('A', 'b', '_', 'export', '__proto__', 'B1'), json: names, yaml: names, kontiki: bytes };

it.each(EXPORT_FORMATS)('whatever is exported as %s imports to the same bytes', async (format) => {
  let written = 0;
  const pair = fc.tuple(
    keys[format].map((key) => `p/${key || 'a'}`),
    bytes,
  );
  await fc.assert(
    fc.property(
      fc.uniqueArray(pair, { selector: ([key]) => key, maxLength: 4 }),
      fc.boolean(),
      async (pairs, either) => {
        const relative = either || format === 'env';
        const text = await exported(pairs, { format, prefix: 'p/', relative }).catch((error: unknown) => {
          // Only for a reason that is in the keys, not because the file could not be read back.
          const { code } = error as TransferError;
          const hasEscapes = pairs.some(([key]) => key.includes('\\'));
          const isExpected = code === 'transfer.export.key' ? hasEscapes : code !== 'transfer.export.size';
          if (!(error instanceof TransferError) || !isExpected) throw error;
        });
        if (text === undefined) return;
        written++;
        const options = { name: `keys${EXPORT_EXTENSIONS[format]}`, prefix: relative ? 'p/' : '' };
        const { entries } = await readImportFile(encodeText(text), options);
        expect(new Map(entries.map(({ key, value }) => [key, value]))).toEqual(new Map(pairs));
        if (format !== 'env') return;
        const variables = parseEnv(text) as Record<string, string>;
        for (const [key, value] of pairs)
          if (key !== 'p/__proto__') expect(variables[key.slice(2)]).toBe(fromUtf8(value));
      },
    ),
    { numRuns: 400 },
  );
  expect(written).toBeGreaterThan(40);
});

it('nests at the slashes, with texts for every reader', async () => {
  const pairs = Object.entries({
    '/app/db/port': '5432',
    '/app/db/tls': 'no',
    '/app/dir/': '',
    '/app/x/base64': 'YQ==',
  });
  const expected = { '/app': { db: { port: '5432', tls: 'no' }, 'dir/': '', 'x/base64': 'YQ==' } };
  expect(JSON.parse(await exported(pairs, { format: 'json' }))).toEqual(expected);
  expect(parse(await exported(pairs, { format: 'yaml' }), { version: '1.1' })).toEqual(expected);
});

it.each<[ExportOptions, Record<string, string>, RegExp]>([
  [{ format: 'json' }, { a: '', 'a-': '', 'a/b': '' }, /key a has a value and keys below it/],
  [{ format: 'yaml' }, { 'a\xff': '' }, /cannot hold the key a\\xff/],
  [{ format: 'json' }, { 'kontiki-export': '1' }, /cannot hold the key kontiki-export/],
  [{ format: 'json' }, { 'header/cluster_id': '1', 'header/revision': '1' }, /cannot hold the key header\/revision/],
  [{ format: 'yaml' }, { ['a/'.repeat(150)]: '' }, /cannot hold the key a\/a/],
  [{ format: 'env' }, { 'app/A': '' }, /key app\/A is no name of a variable/],
  [{ format: 'env' }, { A: '\'"' }, /the value of A/],
  [{ format: 'env' }, { A: '\n'.repeat(200_001) }, /more than an import takes/],
  [{ format: 'yaml' }, { a: 'x'.repeat(MAX_TEXT_BYTES + 1) }, /more than an import takes/],
  [{ prefix: 'a', relative: true }, { a: '' }, /nothing is left of the key a/],
])('refuses what %j cannot hold, case %#', async (options, pairs, message) => {
  await expect(exported(Object.entries(pairs), options)).rejects.toThrow(message);
});

it('names a key that would become a name with escapes, because it ends with base64', async () => {
  await expect(exported([['\\\\/base64', '']], { format: 'json' })).rejects.toMatchObject({
    code: 'transfer.export.key',
  });
});

it.each(EXPORT_FORMATS)("a relative export as %s leaves out Consul's empty key for the folder", async (format) => {
  const options = { format, prefix: 'p/', relative: true };
  const text = await exported(Object.entries({ 'p/': '', 'p/a': '1' }), options);
  const { entries } = await readImportFile(encodeText(text), { name: `keys${EXPORT_EXTENSIONS[format]}` });
  expect(entries).toMatchObject([{ key: 'a', value: '1' }]);
  await expect(exported([['p/', 'data']], options)).rejects.toThrow('nothing is left');
});
