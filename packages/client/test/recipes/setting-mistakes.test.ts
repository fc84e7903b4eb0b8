import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Client } from '../../src/index.js';
import { configuration } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';
import { recordWarnings } from '../support/warnings.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

const SETTINGS = {
  tls: { default: { on: false, ca: { file: '' }, name: undefined as unknown } },
  limits: { default: {} },
  pageSize: { default: 10 },
  port: { default: 80 },
};

it.each([
  ['tls', '{"on":"false","ca":{"file":""}}', 'on: it is no boolean'],
  ['tls', '{"on":true,"ca":{"file":1}}', 'ca.file: it is no string'],
])('%s = %s fails the start', async (key, value, reason) => {
  await client.put(`app/${key}`, value);
  await expect(configuration(client, 'app', SETTINGS)).rejects.toMatchObject({
    code: 'INVALID_VALUE',
    message: expect.stringContaining(reason),
  });
});

it('accepts what the default leaves open, and sets only whole objects', async () => {
  const stored = { tls: '{"on":true,"ca":{"file":"a"}}', 'limits/ada': '5', sort: 'asc', pageSize2: '1' };
  for (const [key, value] of Object.entries(stored)) await client.put(`app/${key}`, value);
  await using config = await configuration(client, 'app', SETTINGS);
  expect(config.values).toEqual({ tls: { on: true, ca: { file: 'a' } }, limits: { ada: 5 }, pageSize: 10, port: 80 });
  await config.set('tls', { on: true, ca: { file: 'a' }, name: 1 });
  await expect(config.set('tls', { on: true } as never)).rejects.toMatchObject({ code: 'INVALID_VALUE' });
});

it.each([
  ['tls', '{"on":false,"constructor":1}', 'tls/constructor'],
  ['tls/ca/fiel', '{', 'tls/ca/fiel'],
  ['tls/on/off', '1', 'tls/on/off'],
  ['page_size', '50', 'page_size'],
  ['prot', '50', 'prot'],
])('%s = %s is reported, and changes nothing', async (key, value, reported) => {
  const warnings = recordWarnings();
  const { values } = await configuration(client, 'app', SETTINGS);
  await client.put(`app/${key}`, value);
  expect((await configuration(client, 'app', SETTINGS)).values).toEqual(values);
  expect(warnings).toContainEqual(expect.stringContaining(`app/${reported} is ignored`));
});
