import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Client, createClient } from '../../src/index.js';
import { lock, openSession, queue, rateLimiter, register, schedule, whileLeader } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';
import { recordWarnings } from '../support/warnings.js';

let environment: TestEnvironment;
beforeEach(() => {
  environment = new TestEnvironment();
});
afterEach(() => environment.close());

/** Each prepares a recipe, and returns a function that resolves when the recipe has done its work. */
const RECIPES: Record<string, (client: Client) => Promise<() => Promise<unknown>>> = {
  schedule: async (client) => {
    const time = new Date(environment.clock.now() + 1_000);
    const once = { nextRun: (after: Date) => (after < time ? time : null) };
    return () => new Promise((resolve, reject) => schedule(client, 'a', once, resolve).catch(reject));
  },
  whileLeader: async (client) => () => whileLeader(client, 'a', () => {}),
  register: async (client) => () => register(client, 'a', { address: 'b:1' }),
  queue: async (client) => {
    await queue(client, 'a').put('1');
    return async () => (await queue(client, 'a').take()).done();
  },
  rateLimiter: async (client) => {
    const limiter = rateLimiter(client, 'a', { limit: 1, per: '2s' });
    await limiter.take();
    const waiting = limiter.take();
    await environment.clock.advance(100);
    return () => waiting;
  },
};

describe.each(Object.keys(RECIPES))('%s', (name) => {
  it.each(['NoSpace', 'Corrupt', 'NoLeader', 'ProposalDropped', 'NotCapable', 'ContextCanceled', 'Timeout'] as const)(
    'survives and reports %s',
    async (condition) => {
      const client = environment.client();
      const run = await RECIPES[name]!(client);
      const reported: string[] = [];
      client.on('retry', ({ code }) => void reported.push(code));
      environment.etcd.faults.answer(condition, Number.POSITIVE_INFINITY, { method: 'Txn' });
      environment.clock.after(12_000, () => environment.etcd.faults.heal());
      await environment.until(run());
      expect(reported).not.toEqual([]);
    },
  );

  it('ends at a permanent error', async () => {
    const run = await RECIPES[name]!(environment.client());
    environment.etcd.faults.answer('PermissionDenied', 1, { method: 'Txn' });
    await expect(environment.until(run())).rejects.toMatchObject({ code: 'PERMISSION_DENIED' });
  });
});

it('without an observer, a lack of space is a warning', async () => {
  const warnings = recordWarnings();
  environment.etcd.faults.answer('NoSpace', 1, { method: 'Txn' });
  await environment.until((await RECIPES['schedule']!(environment.client()))());
  expect(warnings).toEqual([expect.stringContaining('NO_SPACE')]);
});

it('a lock fails without space, and leaves its session usable', async () => {
  const client = environment.client();
  const session = await openSession(client);
  environment.etcd.faults.answer('NoSpace', 1, { method: 'Txn' });
  await expect(environment.until(lock(client, 'a', { session }))).rejects.toMatchObject({ code: 'NO_SPACE' });
  await environment.until(lock(client, 'a', { session }));
  await environment.clock.advance(1_000);
  expect(await client.count({ prefix: 'a/' })).toBe(1);
});

it('a rate limiter leaves no timer that would keep the process alive', async () => {
  const { clock, etcd } = environment;
  const timers = new Set<object>();
  const after: typeof clock.after = (ms, callback) => {
    const timer = clock.after(ms, callback);
    timers.add(timer);
    return { cancel: () => void (timers.delete(timer) && timer.cancel()) };
  };
  const counting = {
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    every: clock.every.bind(clock),
    after,
  };
  await using client = createClient({ endpoints: 'memory', transport: etcd.connect, clock: counting });
  await rateLimiter(client, 'a', { limit: 1, per: '1h' }).take();
  expect(timers.size).toBe(0);
});
