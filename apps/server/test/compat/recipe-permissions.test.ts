/** Each recipe works with just the permissions that its section of the client's recipes.md names, and not with fewer. */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, createClient } from '@kontiki/client';
import * as recipes from '@kontiki/client/recipes';
import { findEtcd, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const PAGE = readFileSync(new URL('../../../../packages/client/docs/recipes.md', import.meta.url), 'utf8');
const ADDRESS = 'a:1';
const ttl = '1m';

type Use = (app: Client, name: string, root: Client) => Promise<unknown>;
type Acquire = (app: Client, name: string) => Promise<AsyncDisposable & { readonly signal: AbortSignal }>;

/** Lets a call wait, so that it needs its watch, and then ends the wait. */
async function waitFor<T>(call: Promise<T>, unblock: () => PromiseLike<unknown>): Promise<T> {
  await Promise.race([call, sleep(100)]);
  await unblock();
  return call;
}

function inTurn(first: Acquire, second: Acquire = first): Use {
  return async (app, name) => {
    const held = await first(app, name);
    await using _ = await waitFor(second(app, name), () => held[Symbol.asyncDispose]());
  };
}

/** For each section, one use for each permission that it names, in the same order. */
const USES: Readonly<Record<string, readonly Use[]>> = {
  Lock: [
    async (app, name, root) => {
      await inTurn(() => recipes.lock(app, name, { ttl }))(app, name, root);
      await recipes.withLock(app, name, () => {}, { ttl });
    },
  ],
  Election: [
    inTurn((app, name) => recipes.election(app, name).campaign('me', { ttl })),
    async (app, name, root) => {
      const leaders = recipes.election(app, name).observe();
      await Promise.all([leaders.next(), recipes.election(app, name).leader()]);
      await waitFor(leaders.next(), () => recipes.election(root, name).campaign('root', { ttl }));
    },
  ],
  "Leader's task": [(app, name) => recipes.whileLeader(app, name, () => {}, { ttl })],
  'Scheduled job': [
    (app, name) => {
      const soon = new Date(Date.now() + 200);
      const nextRun = (after: Date): Date | null => (after < soon ? soon : null);
      return recipes.schedule(app, name, { nextRun }, () => {});
    },
  ],
  'Reader-writer lock': [
    inTurn(
      (app, name) => recipes.readLock(app, name, { ttl }),
      (app, name) => recipes.writeLock(app, name, { ttl }),
    ),
  ],
  Semaphore: [inTurn((app, name) => recipes.semaphore(app, name, { ttl, permits: 1 }))],
  Barriers: [
    async (app, name) => {
      await recipes.barrier(app, name).hold();
      await recipes.barrier(app, name).release();
    },
    async (app, name, root) => {
      await recipes.barrier(root, name).hold();
      await waitFor(recipes.barrier(app, name).wait(), () => root.delete(name));
    },
    (app, name) =>
      Promise.all([1, 2].map(async () => (await recipes.doubleBarrier(app, name, { ttl, parties: 2 })).leave())),
  ],
  Queue: [
    async (app, name) => {
      const jobs = recipes.queue(app, name);
      await (await waitFor(jobs.take({ ttl }), () => jobs.put('1'))).done();
    },
    (app, name) => recipes.queue(app, name).put('1'),
  ],
  Counter: [(app, name) => recipes.counter(app, name).add(), (app, name) => recipes.counter(app, name).get()],
  'Rate limiter': [
    async (app, name, root) => {
      const limiter = recipes.rateLimiter(app, name, { limit: 2, per: ttl });
      await limiter.take();
      await limiter.take();
      await waitFor(limiter.take(), () => root.delete(name));
    },
  ],
  'Service registry': [
    async (app, name) => (await recipes.register(app, name, { address: ADDRESS }, { ttl })).close(),
    async (app, name, root) => {
      await using instances = await recipes.discover(app, name);
      await waitFor(instances.changes().next(), () => recipes.register(root, name, { address: ADDRESS }, { ttl }));
    },
  ],
  Configuration: [
    async (app, name, root) => {
      await using config = await recipes.configuration(app, name, { a: { default: 0 } });
      await waitFor(new Promise((resolve) => config.on('change', resolve)), () => root.put(`${name}/a`, '1'));
    },
    async (app, name) => (await recipes.configuration(app, name, { a: { default: 0 } })).set('a', 1),
  ],
};

const CASES = Object.entries(USES).flatMap(([section, uses]) => {
  const text = PAGE.split(`\n## ${section}\n`)[1]!.split('\n## ')[0]!.replaceAll('\n', ' ');
  const named = [...text.matchAll(/`(read|write|readwrite)` on the (key|prefix) `(<.*?)`/g)];
  return uses.map((use, i) => ({ title: `${section} ${i + 1}`, use, permission: named[i]?.slice(1) }));
});

describe.each(findEtcd() ? (['kontiki', 'etcd'] as const) : (['kontiki'] as const))('on %s', (kind) => {
  let server: ServerProcess;
  let root: Client;
  let users = 0;

  beforeAll(async () => {
    server = await ServerProcess.start({ kind, flags: ['--unsafe-no-fsync', '--bcrypt-cost=4'] });
    await using admin = createClient({ endpoints: server.endpoint, timeout: '60s' });
    await admin.auth.users.add('root', { password: 'root' });
    await admin.auth.users.grantRole('root', 'root');
    await admin.auth.enable();
    root = createClient({ endpoints: server.endpoint, timeout: '60s', auth: { username: 'root', password: 'root' } });
  });

  afterAll(async () => {
    await root?.close();
    await server?.dispose();
  });

  /** Runs `use` as a new user, who has this permission unless `access` is undefined. */
  async function runWith(access: string | undefined, scope: string, pattern: string, use: Use): Promise<void> {
    const name = `user${++users}`;
    const key = pattern.replace(/<name>|<service>/, name).replace('<address>', ADDRESS);
    await root.auth.roles.add(name);
    if (access !== undefined) {
      await root.auth.roles.grant(name, { access: access as 'read', ...(scope === 'key' ? { key } : { prefix: key }) });
    }
    await root.auth.users.add(name, { password: name });
    await root.auth.users.grantRole(name, name);
    const auth = { username: name, password: name };
    await using app = createClient({ endpoints: server.endpoint, timeout: '60s', auth });
    const retried: string[] = [];
    app.on('retry', ({ code }) => void retried.push(code));
    await use(app, name, root);
    expect(retried).not.toContain('PERMISSION_DENIED');
  }

  it.each(CASES)('$title', async ({ use, permission }) => {
    expect(permission).toBeDefined();
    const [access, scope, pattern] = permission as [string, string, string];
    await runWith(access, scope, pattern, use);
    for (const less of access === 'readwrite' ? ['read', 'write'] : [undefined]) {
      await expect(runWith(less, scope, pattern, use)).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
    }
  });
});
