import { afterEach, expect, it, vi } from 'vitest';
import { TestEnvironment } from '../../../test/support/environment.js';
import { object, typed, where, withoutPaths } from '../../../test/support/schemas.js';
import { configuration } from '../index.js';

afterEach(() => vi.restoreAllMocks());

async function load(stored: Readonly<Record<string, string>>, defaults: Readonly<Record<string, unknown>>) {
  const warnings: string[] = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((message) => void warnings.push(String(message)));
  const environment = new TestEnvironment();
  const client = environment.client();
  for (const [key, value] of Object.entries(stored)) await client.put(`db/${key}`, value);
  const settings = Object.fromEntries(Object.entries(defaults).map(([name, value]) => [name, { default: value }]));
  const config = await configuration(client, 'db', settings);
  return { config, client, environment, warnings, [Symbol.asyncDispose]: () => client.close() };
}

it('reads the bare texts that an import or the console stores', async () => {
  const texts = { host: 'db.prod', version: '1.10', address: '[::1]:80', empty: '', any: 'text' };
  await using loaded = await load(
    { ...texts, quoted: '"a"', port: '6432' },
    { host: '', version: '', address: '', empty: 'x', any: undefined, quoted: '', port: 1 },
  );
  expect(loaded.config.values).toEqual({ ...texts, quoted: 'a', port: 6432 });
  expect(loaded.warnings).toEqual([]);
});

it('assembles an object from the keys of its fields, and follows them', async () => {
  const tls = { on: false, ca: { file: '' }, version: '1.2' };
  await using loaded = await load({ 'tls/': '', 'tls/on': 'true', 'tls/ca/file': '7' }, { tls });
  const { config, client, environment, warnings } = loaded;
  expect(config.get('tls')).toEqual({ on: true, ca: { file: '7' }, version: '1.2' });
  await client.delete('db/tls/on');
  await environment.clock.advance(0);
  await client.put('db/tls/__proto__/polluted', '1');
  await environment.clock.advance(0);
  expect(config.get('tls')).toMatchObject({ on: false, ca: { file: '7' } });
  expect(['polluted' in (config.get('tls') as object), tls.ca.file]).toEqual([false, '']);
  expect(warnings.splice(0)).toEqual([expect.stringContaining('db/tls/__proto__/polluted is ignored')]);
  const whole = { ...tls, on: true };
  await config.set('tls', whole);
  await environment.clock.advance(0);
  expect([config.get('tls'), warnings]).toEqual([whole, []]);
  await client.put('db/tls/on', 'false');
  expect((await configuration(client, 'db', { tls: { default: tls } })).get('tls')).toEqual(whole);
  expect(warnings).toEqual([expect.stringContaining('db/tls/on is ignored: delete it')]);
});

it('reads empty fields, as an import stores null, and names a field that is invalid JSON', async () => {
  const main = { host: 'localhost', ca: null, note: undefined };
  await using loaded = await load({ 'main/host': 'prod', 'main/ca': '', 'main/note': '' }, { main });
  expect(loaded.config.get('main')).toEqual({ host: 'prod', ca: null, note: '' });
  await loaded.client.put('db/main/ca', '{"file":');
  const onInvalid = vi.fn();
  await configuration(loaded.client, 'db', { main: { default: main } }, { onInvalid });
  expect(onInvalid.mock.calls[0]![0].message).toMatch(/ca: it is not valid JSON/);
});

it('warns of each value that it does not use, without showing it', async () => {
  await using loaded = await load({ hots: 'secret' }, { port: 1, any: null });
  await loaded.client.put('db/port', 'secret');
  await loaded.client.put('db/any', '{"secret":');
  await loaded.environment.clock.advance(0);
  expect(loaded.config.values).toEqual({ port: 1, any: null });
  expect(loaded.warnings.map((text) => text.split(' ')[0]).sort()).toEqual(['db/any', 'db/hots', 'db/port']);
  expect(loaded.warnings.join()).not.toContain('secret');
});

it('a final slash makes another name', async () => {
  await using loaded = await load({ port: '2', '/port': '3' }, { port: 1 });
  const other = await configuration(loaded.client, 'db/', { port: { default: 1 } });
  expect([loaded.config.get('port'), other.get('port')]).toEqual([2, 3]);
});

it('does not start with an invalid value, unless onInvalid is given', async () => {
  await using loaded = await load({ isOn: 'False' }, {});
  const settings = { isOn: { default: true } };
  await expect(configuration(loaded.client, 'db', settings)).rejects.toMatchObject({
    code: 'INVALID_VALUE',
    message: expect.stringContaining('db/isOn is invalid: it is no boolean'),
  });
  const onInvalid = vi.fn();
  const config = await configuration(loaded.client, 'db', settings, { onInvalid });
  expect([config.get('isOn'), onInvalid.mock.calls.length]).toEqual([true, 1]);
  await config.set('isOn', false);
  expect((await configuration(loaded.client, 'db', settings)).get('isOn')).toBe(false);
});

const OPTIONAL = typed('string', 'undefined');
const MIXED = object({ pin: OPTIONAL, port: typed('number'), tag: OPTIONAL });
const IMPORTED = { '/pin': '1.10', '/port': '5', '/tag': 'true' };
const DECODED = { pin: '1.10', port: 5, tag: 'true' };
const COERCED = where(() => true, Boolean);
const INVALID = Symbol('invalid');

it.each([
  ['optional strings beside a number', MIXED, { port: 1 }, IMPORTED, DECODED],
  ['fields that its errors do not name', withoutPaths(MIXED), { port: 1 }, IMPORTED, DECODED],
  ['the fields of an optional object', MIXED, undefined, IMPORTED, DECODED],
  ['strings that look like JSON', MIXED, { port: 1 }, { '/pin': '[1]', '/tag': '' }, { pin: '[1]', port: 1, tag: '' }],
  ['a string that looks like a huge number', typed('string', 'null'), null, { '': '1e999' }, '1e999'],
  ['null in place of a number', object({ a: typed('number', 'null') }), { a: 1 }, { '/a': 'null' }, { a: null }],
  ['a word in place of a number', typed('number', 'string'), 1, { '': 'auto' }, 'auto'],
  ['a string that it parses', where((value) => typeof value === 'string', Number.parseFloat), 1, { '': '5s' }, 5],
  ['an imported null', object({ a: typed('number', 'null') }), { a: 1 }, { '/a': '' }, { a: null }],
  ['all digits of a large integer', where(() => true, BigInt), 0n, { '': '1234567890123456789' }, 1234567890123456789n],
  ['a version as it was written', where(() => true, String), '', { '': '1.10' }, '1.10'],
  ['no number from an empty text', where(() => true, Number), 1, { '': '' }, INVALID],
  ['no boolean from a misspelled word', COERCED, false, { '': 'False' }, INVALID],
  ['no such field either', object({ on: COERCED }), { on: false }, { '/on': 'False' }, INVALID],
  ['no string from null', typed('string'), '', { '': 'null' }, INVALID],
  ['no object with one wrong field', MIXED, { port: 1 }, { ...IMPORTED, '/port': '5x' }, INVALID],
])('a schema reads %s', async (_, schema, like, stored, expected) => {
  await using client = new TestEnvironment().client();
  for (const [path, text] of Object.entries(stored)) await client.put(`app/a${path}`, text);
  const onInvalid = vi.fn();
  const config = await configuration(client, 'app', { a: { schema, default: like } }, { onInvalid });
  expect([config.get('a'), onInvalid.mock.calls.length]).toEqual(expected === INVALID ? [like, 1] : [expected, 0]);
});

it('follows values that JSON does not have, beside a key that is not text', async () => {
  const environment = new TestEnvironment();
  await using client = environment.client();
  const schema = where(Array.isArray, (ids: string[]) => new Set(ids.map(BigInt)));
  const config = await configuration(client, 'a', { ids: { schema, default: new Set() } });
  const seen: unknown[] = [];
  config.on('change', () => seen.push(config.get('ids')));
  await client.namespace('a/', { keys: 'bytes' }).put(Uint8Array.of(0xff), '');
  for (const id of [1, 1, 2]) await client.put('a/ids', `["${id}"]`);
  await environment.clock.advance(0);
  expect(seen).toEqual([new Set([1n]), new Set([2n])]);
});
