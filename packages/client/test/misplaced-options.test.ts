import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Client } from '../src/index.js';
import * as recipes from '../src/recipes/index.js';
import { TestEnvironment } from './support/environment.js';
import { recordWarnings } from './support/warnings.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

/** Calls a method as JavaScript allows. */
function call<On extends object>(on: On, method: keyof On, ...args: readonly unknown[]): unknown {
  return (on[method] as (...args: readonly unknown[]) => unknown)(...args);
}

const range = { prefix: 'a/' };

it.each<[string, string, () => unknown]>([
  ['list', 'limit', () => call(client, 'list', range, { limit: 1 })],
  ['count', 'revision', () => call(client, 'count', range, { revision: 1 })],
  ['all', 'timeout', () => call(client.list(range), 'all', { timeout: '1s' })],
  ['pages', 'pageSize', () => call(client.list(range), 'pages', { pageSize: 1 })],
  ['txn', 'timeout', () => void call(client, 'txn', { timeout: '1s' })],
  ['lease', 'keepAlive', () => call(client, 'lease', { ttl: '5s' }, { keepAlive: false })],
  ['watch', 'from', () => call(client, 'watch', { ...range, from: 1 })],
  ['delete', 'prevKv', () => call(client, 'delete', { start: 'a', end: 'b', prevKv: true })],
  ['replica', 'as', () => call(client, 'replica', { ...range, as: 'json' })],
  ['op.get', 'limit', () => call(client.op, 'get', { ...range, limit: 1 })],
  ['op.delete', 'prevKv', () => call(client.op, 'delete', { ...range, prevKv: true })],
  ['lock', 'signal', () => call(recipes, 'lock', client, 'a', new AbortController().signal)],
  ['barrier', 'wait', () => call(recipes, 'barrier', client, 'a', { wait: 0 })],
  ['doubleBarrier', 'ttl', () => call(recipes, 'doubleBarrier', client, 'a', { parties: 1 }, { ttl: '5s' })],
  ['election', 'session', () => call(recipes, 'election', client, 'a', { session: undefined })],
  ['counter', 'start', () => call(recipes, 'counter', client, 'a', { start: 1 })],
  ['queue', 'priority', () => call(recipes, 'queue', client, 'a', undefined, { priority: 1 })],
  ['semaphore', 'value', () => call(recipes, 'semaphore', client, 'a', { permits: 1 }, { value: '' })],
])('%s warns of the option %s in the wrong argument', async (_, option, run) => {
  const warnings = recordWarnings();
  await run();
  expect(warnings).toEqual([expect.stringMatching(`^KONTIKI_UNKNOWN_OPTION.*"${option}"`)]);
});

it('a replica is complete in spite of a limit in its range', async () => {
  recordWarnings();
  for (const key of ['a/1', 'a/2']) await client.put(key, '');
  expect(await call(client, 'replica', { ...range, limit: 1 })).toMatchObject({ size: 2 });
});

it('options in their place, and the further arguments of map, cause no warning', async () => {
  const warnings = recordWarnings();
  await client.list({ ...range, limit: 1 }).all();
  await Promise.all([{ start: 'a', serializable: true }].map(client.count, client));
  await client.auth.roles.add('app');
  await client.auth.roles.grant('app', { ...range, access: 'read' });
  expect(warnings).toEqual([]);
});
