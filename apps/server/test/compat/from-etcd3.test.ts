/**
 * The guide for who comes from `etcd3`: everything it puts side by side is done both ways, and comes to the same.
 */
import { readFileSync } from 'node:fs';
import { type Client, createClient, json } from '@kontiki/client';
import * as recipes from '@kontiki/client/recipes';
import { ServerProcess } from '@kontiki-tools/harness';
import * as etcd3 from 'etcd3';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { example, printed } from './examples.js';

const guide = readFileSync(new URL('../../../../packages/client/docs/from-etcd3.md', import.meta.url), 'utf8');
const section = (name: string): string => guide.split(/\n(?=## )/).find((part) => part.startsWith(`## ${name}`))!;
const lines = (name: string): readonly { theirs: string; ours: string }[] =>
  [...section(name).matchAll(/^\| `(.+?)` +\| `(.+?)` +\|/gm)].map(([, theirs, ours]) => ({
    theirs: theirs!,
    ours: ours!,
  }));
/** By topic, two programs and what each of them prints. */
const pairs = guide.split(/\n(?=## )/).flatMap((part) => {
  const output = /```text\n(.+?)```/s.exec(part)?.[1];
  if (output === undefined) return [];
  const [theirs = '', ours = ''] = [...part.matchAll(/```ts\n(.+?)```/gs)].map(([, code]) => code!);
  return [{ topic: /^## (.+)/.exec(part)![1]!, theirs, ours, output }];
});

/** What `etcd3` would have made of an answer. */
function theirWay(answer: unknown): unknown {
  if (answer instanceof Uint8Array) return Buffer.from(answer);
  if (!Array.isArray(answer) || typeof answer[0] === 'string') return answer ?? null;
  return Object.fromEntries(answer.map(({ key, value }) => [key, value]));
}

describe('the guide for who comes from etcd3', () => {
  let server: ServerProcess;
  let etcd: etcd3.Etcd3;
  let client: Client;
  const scope = (): Record<string, unknown> => ({ ...etcd3, ...recipes, createClient, json, etcd, client });
  const run = (code: string): Promise<unknown> => example(`return ${code}`)(scope());

  beforeAll(async () => {
    server = await ServerProcess.start({ kind: 'kontiki' });
    etcd = new etcd3.Etcd3({ hosts: server.clientUrl });
    client = createClient({ endpoints: server.clientUrl });
  });
  afterAll(async () => {
    etcd?.close();
    await client?.close();
    await server?.dispose();
  });
  beforeEach(begin);

  /** The same keys, users and roles each time. */
  async function begin(): Promise<void> {
    await client.delete({ prefix: '' });
    for (const user of await client.auth.users.list()) await client.auth.users.delete(user);
    for (const role of await client.auth.roles.list()) await client.auth.roles.delete(role);
    await client.auth.roles.add('guest');
    const keys = { a: '1', 'b/1': 'x', 'b/2': 'y', json: '{"port":80}', n: '5' };
    for (const [key, value] of Object.entries(keys)) await client.put(key, value);
  }

  async function state(): Promise<unknown> {
    const { kvs } = await client.list({ prefix: '' }).all();
    return {
      keys: kvs.map(({ key, value, version, lease }) => [key, value, version, lease !== undefined]),
      users: await client.auth.users.list(),
      roles: await Promise.all((await client.auth.roles.list()).map((role) => client.auth.roles.permissions(role))),
    };
  }

  it.each(lines('Reading'))('$ours reads what $theirs reads', async ({ theirs, ours }) => {
    expect(theirWay(await run(ours))).toEqual(await run(theirs));
  });

  it.each(lines('Writing'))('$ours does what $theirs does', async ({ theirs, ours }) => {
    const before = await state();
    await run(theirs);
    const after = await state();
    expect(after).not.toEqual(before);
    await begin();
    await run(ours);
    expect(await state()).toEqual(after);
  });

  it.each(pairs)('$topic: both programs print the same', async ({ theirs, ours, output }) => {
    expect(await printed(example(theirs), scope())).toBe(output);
    await begin();
    expect(await printed(example(ours), scope())).toBe(output);
  });

  it('has them all', () => {
    expect(lines('Reading').length).toBeGreaterThan(10);
    expect(lines('Writing').length).toBeGreaterThan(10);
    // Each pair is two blocks; the first two of the page only make the clients.
    expect(guide.match(/```ts/g)).toHaveLength(2 + 2 * pairs.length);
  });
});
