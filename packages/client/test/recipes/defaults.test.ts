import { runInNewContext } from 'node:vm';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Client } from '../../src/index.js';
import { configuration } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';
import { object, typed, where } from '../support/schemas.js';
import { recordWarnings } from '../support/warnings.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

const pass = (): Promise<void> => environment.clock.advance(20_000);
const any = (convert: (value: never) => unknown) => where(() => true, convert);
const host = typed('string');
const millis = any((seconds: number = 5) => seconds * 1_000);

it.each<[string, ReturnType<typeof where> | undefined, unknown]>([
  ['a converted number', millis, 5_000],
  ['one that equals the default of the schema', millis, 5],
  ['a nested one', object({ ms: millis }), { ms: 5_000 }],
  ['Infinity', typed('number'), Number.POSITIVE_INFINITY],
  ['a bigint', any(BigInt), 7n],
  [
    'a date',
    where(
      (value) => typeof value === 'string',
      (text: string) => new Date(text),
    ),
    new Date(0),
  ],
  ['values without a schema', undefined, { max: Number.POSITIVE_INFINITY, tags: new Set('a'), id: 1n }],
])('a stored field leaves the default of another: %s', async (_, field, other) => {
  const warnings = recordWarnings();
  await client.put('app/db/host', 'prod');
  const db = { schema: field && object({ host, other: field }), default: { host: '', other } };
  expect((await configuration(client, 'app', { db })).get('db')).toEqual({ host: 'prod', other });
  expect(warnings).toEqual([]);
});

it('a rule between fields also holds for converted fields of the default', async () => {
  type Limits = { min: number; max: number };
  const schema = where(
    (value) => (value as Limits).min <= (value as Limits).max,
    ({ min, max }: Limits) => ({ min: min * 1_000, max: max * 1_000, span: (max - min) * 1_000 }),
  );
  const settings = { retry: { schema, default: { min: 1_000, max: 5_000, span: 4_000 } } };
  await client.put('app/retry/min', '2');
  const config = await configuration(client, 'app', settings);
  await client.put('app/retry/min', '60');
  await pass();
  expect(config.get('retry')).toEqual({ min: 2_000, max: 5_000, span: 3_000 });
  await expect(configuration(client, 'app', settings)).rejects.toThrow('app/retry is invalid');
  await client.put('app/retry/max', '90');
  await pass();
  expect(config.get('retry')).toEqual({ min: 60_000, max: 90_000, span: 30_000 });
});

it.each([typed('string', 'undefined'), any((n: number) => Number(n) + 1)])(
  'fields that the schema cannot validate with the default are invalid until the setting is stored whole',
  async (other) => {
    const settings = { db: { schema: object({ host, other }), default: { host: '', other: 5_000 } } };
    await client.put('app/db/host', 'prod');
    await expect(configuration(client, 'app', settings)).rejects.toThrow('store all fields, as JSON');
    await client.put('app/db', '{"host":"prod","other":"1"}');
    expect((await configuration(client, 'app', settings)).get('db')).toMatchObject({ host: 'prod' });
  },
);

it('a field that the schema computes follows the stored ones', async () => {
  await client.put('app/db/host', 'prod');
  const schema = any((input: { host: string }) => ({ ...input, url: `//${input.host}` }));
  const config = await configuration(client, 'app', { db: { schema, default: { host: 'a', url: '//a' } } });
  expect(config.get('db')).toEqual({ host: 'prod', url: '//prod' });
});

it('a required field whose default is no input must be stored too', async () => {
  await client.put('app/db/host', 'prod');
  const schema = object({ host, wait: where((value) => typeof value === 'string', Number.parseFloat) });
  const errors: string[] = [];
  const config = await configuration(
    client,
    'app',
    { db: { schema, default: { host: '', wait: 5 } } },
    { onInvalid: ({ message }) => errors.push(message) },
  );
  await client.put('app/db/wait', '7s');
  await pass();
  expect(errors).toEqual([expect.stringMatching(/uses its default: wait.*store this field too/)]);
  expect(config.get('db')).toEqual({ host: 'prod', wait: 7 });
});

it('a default gets missing fields from the schema, and undefined is a default for every schema', async () => {
  const { values } = await configuration(client, 'app', {
    completed: { schema: object({ a: millis, b: millis }), default: { a: 7 } },
    optional: { schema: object({ host }), default: undefined },
  });
  expect(values).toEqual({ completed: { a: 7, b: 5_000 }, optional: undefined });
});

it.each<[string, ReturnType<typeof where>, unknown]>([
  ['another type', where((value) => /^\d+ kB$/.test(`${value}`), Number.parseInt), 64],
  ['an object for a text', where((value) => typeof value === 'string', URL.parse), { host: 'a' }],
  ['other fields', object({ seconds: typed('number') }), { ms: 5_000 }],
])('a default is served although it is no input of its schema: %s', async (_, schema, value) => {
  expect((await configuration(client, 'app', { a: { schema, default: value } })).get('a')).toEqual(value);
});

it('a default from another realm gets its stored fields', async () => {
  await client.put('app/db/host', 'prod');
  const config = await configuration(client, 'app', { db: { default: runInNewContext('({ host: "", port: 1 })') } });
  expect(config.get('db')).toEqual({ host: 'prod', port: 1 });
});

it('a stored object gets the missing fields that its schema requires, as they are in the default', async () => {
  await client.put('app/db', '{"host":"prod"}');
  const seconds = where(Number.isFinite, (value: number) => value * 1_000);
  const schema = object({ host, proxy: typed('string', 'undefined'), ms: seconds });
  const config = await configuration(client, 'app', { db: { schema, default: { host: '', proxy: 'a', ms: 5_000 } } });
  expect(config.get('db')).toEqual({ host: 'prod', ms: 5_000 });
});

it.each<[string, unknown]>([
  ['is a schema, not a setting', { ...host, default: () => host }],
  ['is a schema, not a setting', host],
  ['has no default', { schema: host }],
  ['has no default', 80],
  ['"settings.port.shema"', { shema: host, default: '' }],
  ['settings.port.schema must be a Standard Schema', { schema: Number, default: 1 }],
  ['settings.port.default must be a value', { default: host }],
  ['has a function as its default', { default: () => 1 }],
])('an invalid definition is refused: %s', async (message, port) => {
  await expect(configuration(client, 'app', { port: port as never })).rejects.toMatchObject({
    code: 'INVALID_ARGUMENT',
    message: expect.stringContaining(message),
  });
});

it('a later invalid value causes one warning, which tells whether the default is used', async () => {
  const warnings = recordWarnings();
  await configuration(client, 'app', { port: { default: 1 } });
  for (const value of ['54x', '54x', '54', '54x', '54x']) await client.put('app/port', value);
  await pass();
  expect(warnings).toEqual([expect.stringContaining('uses its default'), expect.stringContaining('keeps its last')]);
});

it('deleted keys do not use up the warnings of unknown ones', async () => {
  const warnings = recordWarnings();
  await configuration(client, 'app', {});
  for (let n = 1; n <= 50; n++) await client.put(`app/${n}`, '1').then(() => client.delete(`app/${n}`));
  await pass();
  expect(warnings.at(-1)).toContain('app/50 ');
});

it('a schema that returns a rejected promise does not end the process', async () => {
  const validate = () => Promise.reject(new Error('invalid URL'));
  const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const;
  await client.put('app/db/url', 'x');
  await expect(configuration(client, 'app', { db: { schema, default: {} } })).rejects.toThrow('app/db is invalid');
  await pass();
});
