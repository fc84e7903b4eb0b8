import type { Client, RangeCache } from '@kontiki/client';
import * as recipes from '@kontiki/client/recipes';
import { expect } from 'vitest';
import { type EventName, NEWS } from './stage.js';

export interface Context {
  /** The subject's own client. */
  readonly app: Client;
  readonly root: Client;
  /** Its key, or the name above its keys. */
  readonly name: string;
  readonly endpoint: string;
  /** Records an error that the application has received. */
  fail(error: unknown): void;
  /** A callback of the application, which may hang. */
  callback(): Promise<void> | undefined;
  /** Starts a command of kontikictl. @returns a function that returns its output so far */
  command(...words: string[]): () => string;
}

/** Shows after the event whether a subject still does its work. */
export interface Probe {
  /** A change that the subject must react to. */
  change?(): Promise<unknown>;
  /** Uses the same name from another process, and stops. */
  rival?(): Promise<unknown>;
  works(): boolean | Promise<boolean>;
}

type Start = (context: Context) => Promise<Probe>;

const ttl = '30s';
const NEVER: readonly EventName[] = [];
const REFUSED: readonly EventName[] = ['password', 'role', 'user'];
const LEASE_LOST: readonly EventName[] = [...REFUSED, 'restore', 'cut', 'block'];
const KEY_LOST: readonly EventName[] = [...LEASE_LOST, 'deletion'];
/** A restored cluster still has the lease, and nothing else depends on the history. */
const NOT_RENEWED: readonly EventName[] = [...REFUSED, 'cut', 'block'];
const EVENTS_LOST: readonly EventName[] = [...REFUSED, 'restore', 'compaction', 'proxy'];

/** Each subject ends with an error at the listed events, and works after all others. */
export const SUBJECTS: Readonly<Record<string, readonly [endsAt: readonly EventName[], start: Start]>> = {
  configuration: [NEVER, configuration],
  grpcResolver: [NEVER, grpcResolver],
  register: [NEVER, register],
  'discover without recover': [REFUSED, caching(({ app, name }) => recipes.discover(app, name, { recover: false }))],
  discover: [NEVER, caching(({ app, name }) => recipes.discover(app, name))],
  replica: [NEVER, caching(({ app, name }) => app.replica({ prefix: `${name}/` }))],
  watch: [EVENTS_LOST, reading(({ app, name }) => app.watch({ prefix: `${name}/` }))],
  'election, observing': [REFUSED, reading(({ app, name }) => recipes.election(app, name).observe())],
  'election, leading': [KEY_LOST, holding(({ app, name }) => recipes.election(app, name).campaign('', { ttl }))],
  'election, waiting': [KEY_LOST, queued(({ app, name }) => recipes.election(app, name).campaign('', { ttl }))],
  'lock, held': [KEY_LOST, holding(({ app, name }) => recipes.lock(app, name, { ttl }))],
  withLock: [KEY_LOST, queued(({ app, name }) => recipes.withLock(app, name, async () => {}, { ttl }))],
  'withLock, running': [
    KEY_LOST,
    running(({ app, name }, body) => recipes.withLock(app, name, ({ signal }) => body(signal), { ttl })),
  ],
  'whileLeader, running': [KEY_LOST, running(({ app, name }, task) => recipes.whileLeader(app, name, task, { ttl }))],
  'semaphore, held': [KEY_LOST, holding(({ app, name }) => recipes.semaphore(app, name, { ttl, permits: 1 }))],
  readLock: [KEY_LOST, queued(({ app, name }) => recipes.readLock(app, name, { ttl }), '/write')],
  writeLock: [KEY_LOST, queued(({ app, name }) => recipes.writeLock(app, name, { ttl }), '/read')],
  semaphore: [KEY_LOST, queued(({ app, name }) => recipes.semaphore(app, name, { ttl, permits: 1 }))],
  openSession: [NOT_RENEWED, async (context) => ({ works: (await holding(session)(context)).works })],
  whileLeader: [REFUSED, queued(({ app, name }) => recipes.whileLeader(app, name, () => {}, { ttl }))],
  barrier: [[...REFUSED, 'restore'], blocked(({ app, name }) => recipes.barrier(app, name).wait())],
  doubleBarrier: [KEY_LOST, doubleBarrier],
  rateLimiter: [
    [...REFUSED, 'restore'],
    blocked(({ app, name }) => recipes.rateLimiter(app, name, { limit: 1, per: '1h' }).take()),
  ],
  queue: [LEASE_LOST, queue],
  'queue, taken': [KEY_LOST, takenItem],
  schedule: [REFUSED, schedule],
  counter: [NEVER, calling(({ app, name }) => recipes.counter(app, name).add())],
  stm: [NEVER, calling(({ app, name }) => recipes.stm(app, async (tx) => tx.put(name, `${await tx.get(name)}+`)))],
  'kontikictl lock, held': [KEY_LOST, commandHolding('lock', '--ttl=30')],
  'kontikictl lock, waiting': [KEY_LOST, commandQueued('lock', '--ttl=30')],
  'kontikictl elect, leading': [KEY_LOST, commandHolding('elect', 'me')],
  'kontikictl elect, waiting': [KEY_LOST, commandQueued('elect', 'me')],
  'kontikictl elect --listen': [REFUSED, commandReading('elect', '--listen')],
  'kontikictl watch': [EVENTS_LOST, commandReading('watch', '--prefix')],
  'kontikictl lease keep-alive': [NOT_RENEWED, keepAlive],
  'kontikictl make-mirror': [EVENTS_LOST, makeMirror],
};

async function configuration({ app, root, name, callback }: Context): Promise<Probe> {
  const settings = { a: { default: '' }, b: { default: '' } };
  await root.put(`${name}/b`, 'stored');
  const config = await recipes.configuration(app, name, settings);
  config.on('change', callback);
  return {
    rival: async () => {
      await using other = await recipes.configuration(root, name, settings);
      await other.set('b', 'rival');
    },
    change: () => root.put(`${name}/a`, NEWS),
    works: async () => {
      const b = (await root.get(`${name}/b`))?.value.replaceAll('"', '') ?? '';
      return config.get('a') === NEWS && config.get('b') === b && config.isCurrent;
    },
  };
}

async function grpcResolver({ app, root, name }: Context): Promise<Probe> {
  let isResolved = false;
  new (recipes.grpcResolver(app))({ path: name }, ({ value }) => (isResolved = value.length > 0), {});
  return { change: () => recipes.register(root, name, { address: NEWS }), works: () => isResolved };
}

async function register(context: Context): Promise<Probe> {
  const { app, root, name, callback } = context;
  const registration = await recipes.register(app, name, { address: NEWS }, { ttl, check: callback });
  return {
    rival: async () => (await recipes.register(root, name, { address: NEWS })).close(),
    works: async () => {
      // A check that hangs counts as failed.
      const isHealthy = callback() === undefined;
      const wasRight = registration.isListed === isHealthy && (await hasKey(context)) === isHealthy;
      await registration.close();
      return wasRight && !(await hasKey(context));
    },
  };
}

async function session({ app, name }: Context): Promise<recipes.Session> {
  const opened = await recipes.openSession(app, { ttl });
  await app.put(`${name}/a`, '', { lease: opened.lease });
  return opened;
}

async function doubleBarrier(context: Context): Promise<Probe> {
  const arrived = recipes.doubleBarrier(context.app, context.name, { ttl, parties: 2 });
  return { change: () => addCandidate(context), works: hasResolved(context, arrived) };
}

async function queue(context: Context): Promise<Probe> {
  const { app, root, name } = context;
  const taken = recipes.queue(app, name).take({ ttl });
  return { change: () => recipes.queue(root, name).put(NEWS), works: hasResolved(context, taken) };
}

async function takenItem({ app, root, name, fail }: Context): Promise<Probe> {
  const jobs = recipes.queue(root, name);
  await jobs.put(NEWS);
  const item = await recipes.queue(app, name).take({ ttl });
  item.signal.addEventListener('abort', () => fail(item.signal.reason));
  return {
    rival: () => expect(jobs.take({ wait: '1s' })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' }),
    works: () => item.done().then(async () => (await jobs.size()) === 0),
  };
}

/** Two instances, of which one may hang. */
async function schedule({ app, root, name, fail, callback }: Context): Promise<Probe> {
  const times: number[] = [];
  let before = 0;
  const timetable = { nextRun: (after: Date) => new Date((Math.floor(+after / 10_000) + 1) * 10_000) };
  const run = ({ time }: recipes.Occurrence): number => times.push(+time);
  recipes.schedule(app, name, timetable, (occurrence) => run(occurrence) && callback()).catch(fail);
  recipes.schedule(app, name, timetable, run).catch(fail);
  return {
    rival: () => {
      const endMs = root.connection.calls.options.clock.now() + 20_000;
      return recipes.schedule(
        root,
        name,
        { nextRun: (after) => (+after < endMs ? timetable.nextRun(after) : null) },
        run,
      );
    },
    change: async () => (before = times.length),
    works: () => times.length > before && new Set(times).size === times.length,
  };
}

async function keepAlive(context: Context): Promise<Probe> {
  const lease = await context.root.lease({ ttl, keepAlive: false });
  await context.root.put(`${context.name}/a`, '', { lease });
  context.command('lease', 'keep-alive', lease.id.toString(16));
  return { works: () => hasKey(context) };
}

async function makeMirror({ root, name, endpoint, command }: Context): Promise<Probe> {
  command('make-mirror', endpoint, `--prefix=${name}/`, '--dest-prefix=mirror/', '--dest-user=root:root');
  return { change: () => root.put(`${name}/a`, NEWS), works: async () => (await root.get('mirror/a')) !== undefined };
}

function caching(open: (context: Context) => Promise<Pick<RangeCache, 'signal' | 'size' | 'isCurrent'>>): Start {
  return async (context) => {
    const cache = await open(context);
    cache.signal.addEventListener('abort', () => context.fail(cache.signal.reason));
    const change = () => recipes.register(context.root, context.name, { address: NEWS });
    return { change, works: () => cache.isCurrent && cache.size === 1 };
  };
}

function reading(open: (context: Context) => AsyncIterable<unknown>): Start {
  return async (context) => {
    let last: unknown;
    const read = async (): Promise<void> => {
      for await (const item of open(context)) last = item;
    };
    read().catch(context.fail);
    return { change: () => addCandidate(context), works: () => last !== undefined };
  };
}

function holding(acquire: (context: Context) => Promise<{ readonly signal: AbortSignal }>): Start {
  return async (context) => {
    const { signal } = await acquire(context);
    signal.addEventListener('abort', () => context.fail(signal.reason));
    return { rival: () => failToLock(context), works: () => hasKey(context) };
  };
}

/** Holds its key for a callback that never ends. */
function running(
  run: (context: Context, callback: (signal: AbortSignal) => Promise<never>) => Promise<unknown>,
): Start {
  return holding(
    (context) => new Promise((resolve) => void run(context, (signal) => new Promise(() => resolve({ signal })))),
  );
}

async function failToLock({ root, name }: Context): Promise<void> {
  await expect(recipes.lock(root, name, { wait: '1s' })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
}

/** Waits behind another candidate. */
function queued(acquire: (context: Context) => Promise<unknown>, kind = ''): Start {
  return async (context) => {
    const key = await addCandidate(context, kind);
    const rival = () => failToLock(context);
    return { rival, change: () => context.root.delete(key), works: hasResolved(context, acquire(context)) };
  };
}

/** Waits until its key is deleted. */
function blocked(wait: (context: Context) => Promise<unknown>): Start {
  return async (context) => {
    await context.root.put(context.name, '1');
    return { change: () => context.root.delete(context.name), works: hasResolved(context, wait(context)) };
  };
}

/** Has no background work, and is called before and after the event. */
function calling(call: (context: Context) => Promise<unknown>): Start {
  return async (context) => {
    await call(context);
    const works = async (): Promise<boolean> => (await context.root.get(context.name))?.version === 2;
    return { change: () => call(context).catch(context.fail), works };
  };
}

function commandHolding(command: string, argument: string): Start {
  return async (context) => {
    const output = context.command(command, context.name, argument);
    return { rival: () => failToLock(context), works: () => output().includes(context.name) && hasKey(context) };
  };
}

function commandQueued(command: string, argument: string): Start {
  return async (context) => {
    const key = await addCandidate(context);
    const output = context.command(command, context.name, argument);
    return { change: () => context.root.delete(key), works: () => output().includes(context.name) };
  };
}

function commandReading(command: string, flag: string): Start {
  return async (context) => {
    const output = context.command(command, context.name, flag);
    return { change: () => addCandidate(context), works: () => output().includes(NEWS) };
  };
}

/** @returns the key of a candidate that outlasts the test */
async function addCandidate({ root, name }: Context, kind = ''): Promise<string> {
  const lease = await root.lease({ ttl: '1h', keepAlive: false });
  const key = `${name}${kind}/${lease.id.toString(16)}`;
  await root.put(key, NEWS, { lease });
  return key;
}

async function hasKey({ root, name }: Context): Promise<boolean> {
  return (await root.count({ prefix: `${name}/` })) === 1;
}

function hasResolved({ fail }: Context, promise: Promise<unknown>): () => boolean {
  let isResolved = false;
  promise.then(() => (isResolved = true), fail);
  return () => isResolved;
}
