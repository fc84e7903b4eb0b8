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

it.each<[string, ReturnType<typeof where> | undefined, unknown, isUnvalidated?: boolean]>([
  ['a converted number', millis, 5_000, true],
  ['one that equals the default of the schema', millis, 5, true],
  ['a nested one', object({ ms: millis }), { ms: 5_000 }, true],
  ['one that is no valid input', typed('string', 'undefined'), 5_000, true],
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
])('a stored field leaves the default of another: %s', async (_, field, other, isUnvalidated) => {
  const warnings = recordWarnings();
  await client.put('app/db/host', 'prod');
  const db = { schema: field && object({ host, other: field }), default: { host: '', other } };
  expect((await configuration(client, 'app', { db })).get('db')).toEqual({ host: 'prod', other });
  expect(warnings).toEqual(isUnvalidated ? [expect.stringContaining('store the setting whole')] : []);
});

it('a default that is put back after the validation causes one warning, whose remedy ends the problem', async () => {
  const warnings = recordWarnings();
  type Limits = { min: number; max: number };
  const schema = where(
    (value) => (value as Limits).min <= (value as Limits).max,
    ({ min, max }: Limits) => ({ min: min * 1_000, max: max * 1_000 }),
  );
  const settings = { retry: { schema, default: { min: 1_000, max: 5_000 } } };
  await client.put('app/retry/min', '50');
  const config = await configuration(client, 'app', settings);
  await client.put('app/retry/min', '60');
  await pass();
  expect(config.get('retry')).toEqual({ min: 60_000, max: 5_000 });
  // Equal warnings are shown once.
  const [warning, ...others] = new Set(warnings.splice(0));
  expect(others).toEqual([]);

  const [, key, below] = /store the setting whole, as JSON in the key (\S+), and delete the keys below (\S+)/.exec(
    warning!,
  )!;
  const remedy = client.txn().then((t) => [t.put(key!, '{"min":60,"max":90}'), t.delete({ prefix: below! })]);
  await remedy.commit();
  await pass();
  const restarted = await configuration(client, 'app', settings);
  expect([config.get('retry'), restarted.get('retry')]).toEqual(Array(2).fill({ min: 60_000, max: 90_000 }));
  expect(warnings).toEqual([]);
});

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

it('a default gets missing fields from the schema, or causes a warning until the setting is stored', async () => {
  const warnings = recordWarnings();
  await client.put('app/stored/host', 'prod');
  const { values } = await configuration(client, 'app', {
    completed: { schema: object({ a: millis, b: millis }), default: { a: 7 } },
    lacking: { schema: object({ host }), default: {} },
    stored: { schema: object({ host }), default: {} },
    throwing: { schema: any(BigInt), default: {} },
  });
  expect(values).toEqual({ completed: { a: 7, b: 5_000 }, lacking: {}, stored: { host: 'prod' }, throwing: {} });
  expect(warnings).toEqual([expect.stringMatching(/lacking.*lacks host/), expect.stringContaining('throwing')]);
});

it('a schema in place of a setting causes a warning, or an error if it has no default', async () => {
  const warnings = recordWarnings();
  await configuration(client, 'app', { port: { ...host, default: () => host } });
  expect(warnings).toEqual([expect.stringMatching(/app\/port is a schema.*\{ schema, default: value \}/)]);
  await expect(configuration(client, 'app', { port: host as never })).rejects.toMatchObject({
    code: 'INVALID_ARGUMENT',
    message: 'settings.port has no default: write { default: value } or { schema, default: value }',
  });
});

it('an invalid value causes one warning, which tells whether the default is used', async () => {
  const warnings = recordWarnings();
  await client.put('app/port', '54x');
  await configuration(client, 'app', { port: { default: 1 } });
  for (const value of ['54x', '54', '54x', '54x']) await client.put('app/port', value);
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
  const warnings = recordWarnings();
  const validate = () => Promise.reject(new Error('invalid URL'));
  const schema = { '~standard': { version: 1, vendor: 'test', validate } } as const;
  await client.put('app/db/url', 'x');
  await configuration(client, 'app', { db: { schema, default: {} } });
  await pass();
  expect(warnings.join()).toContain('uses its default');
});
