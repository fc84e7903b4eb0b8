/** Types of the recipes. Checked by the compiler, never executed. */
import { expectTypeOf } from 'vitest';
import {
  type Client,
  type Condition,
  type EtcdError,
  json,
  type KeyValue,
  type Lease,
  leaseId,
  type RangeCache,
  type RequestOptions,
  type StandardSchema,
} from '../../src/index.js';
import {
  type AcquireOptions,
  type Barrier,
  type BarrierParticipant,
  barrier,
  type Configuration,
  type ConfigurationOptions,
  type Counter,
  configuration,
  counter,
  type DoubleBarrierOptions,
  discover,
  doubleBarrier,
  type Election,
  election,
  type GrpcResolver,
  type GrpcResolverConstructor,
  type GrpcResolverListener,
  grpcResolver,
  type HeldKey,
  type Instance,
  type Isolation,
  type Leadership,
  type Lock,
  lock,
  type Occurrence,
  openSession,
  type PutElementOptions,
  type Queue,
  type QueueItem,
  queue,
  type RateLimit,
  type RateLimiter,
  type RegisterOptions,
  type Registration,
  rateLimiter,
  readLock,
  register,
  type ScheduleOptions,
  type SemaphoreOptions,
  type Session,
  type SessionOptions,
  type SessionOrTtl,
  type Setting,
  type Settings,
  type StmOptions,
  schedule,
  semaphore,
  stm,
  type Timetable,
  type Tx,
  type Values,
  type WaitOptions,
  type WhileLeaderOptions,
  whileLeader,
  withLock,
  writeLock,
} from '../../src/recipes/index.js';

declare const client: Client;

async function holding(): Promise<void> {
  await using session = await openSession(client, { ttl: '5s' });
  await using held = await lock(client.namespace('a/'), 'b', { session, wait: '3s', signal: session.signal });
  expectTypeOf(held).toEqualTypeOf<Lock>();
  expectTypeOf(held.fencingToken).toBeNumber();
  // @ts-expect-error a session has its ttl
  await lock(client, 'b', { session, ttl: '5s' });
  // @ts-expect-error names are text
  await lock(client, new Uint8Array(1));
  expectTypeOf(await withLock(client, 'a', () => 1)).toBeNumber();
  expectTypeOf(await withLock(client, 'a', async () => 'a', { ttl: '5s' })).toBeString();
  expectTypeOf(await election(client, 'a').campaign('me')).toEqualTypeOf<Leadership>();
}

/** Whatever is held tells the same of itself, and can be given up by the word that fits it. */
async function held(hold: Lock | Leadership | BarrierParticipant): Promise<void> {
  expectTypeOf(hold).toExtend<HeldKey>();
  expectTypeOf(hold.key).toBeString();
  expectTypeOf(hold.signal).toEqualTypeOf<AbortSignal>();
  expectTypeOf(hold.isHeld).toBeBoolean();
  expectTypeOf(hold.guard).toEqualTypeOf<Condition>();
  client.txn().if(() => [hold.guard]);
  if ('release' in hold) await hold.release();
}

async function sessions(lease: Lease): Promise<void> {
  const options: SessionOptions = { ttl: '10s', timeout: '1s' };
  const session = await openSession(client, options);
  expectTypeOf(session).toEqualTypeOf<Session>();
  expectTypeOf(session.lease).toEqualTypeOf<Lease>();
  await session.close();
  // Of a process that was restarted.
  await openSession(client, lease);
  await openSession(client, await client.leases.adopt(leaseId('694d')));
  expectTypeOf<{ session: Session }>().toExtend<SessionOrTtl>();
  expectTypeOf<{ session: Session; ttl: '5s' }>().not.toExtend<SessionOrTtl>();
  expectTypeOf<AcquireOptions>().toExtend<WaitOptions>();
}

async function elections(session: Session): Promise<void> {
  const race = election(client, 'workers');
  expectTypeOf(race).toEqualTypeOf<Election>();
  expectTypeOf(race.name).toBeString();
  const term = await race.resume(session);
  // @ts-expect-error it may lead no more
  await term.proclaim('still here');
  await term?.proclaim('still here');
  await term?.resign();
  // There may be no leader, so callers must handle `undefined`.
  expectTypeOf(await race.leader()).toEqualTypeOf<KeyValue | undefined>();
  for await (const leader of race.observe({ signal: session.signal })) {
    expectTypeOf(leader).toEqualTypeOf<KeyValue | undefined>();
  }
  const options: WhileLeaderOptions = { value: 'me', ttl: '5s', signal: session.signal };
  const done = await whileLeader(
    client,
    'cleaner',
    async (signal, leadership) => {
      expectTypeOf(signal).toEqualTypeOf<AbortSignal>();
      expectTypeOf(leadership).toEqualTypeOf<Leadership>();
      return 7;
    },
    options,
  );
  expectTypeOf(done).toBeNumber();
}

async function meetings(): Promise<void> {
  const migration = barrier(client, 'migration');
  expectTypeOf(migration).toEqualTypeOf<Barrier>();
  await using lease = await client.lease({ ttl: '5s' });
  await migration.hold({ lease });
  await migration.release();
  await migration.wait({ wait: '1m' });
  expectTypeOf(migration.name).toBeString();
  const two: DoubleBarrierOptions = { parties: 2, wait: '5s' };
  const party = await doubleBarrier(client, 'round/1', two);
  expectTypeOf(party).toEqualTypeOf<BarrierParticipant>();
  await party.leave({ wait: '5s' });
  // @ts-expect-error with how many?
  await doubleBarrier(client, 'round/1', {});

  const permits: SemaphoreOptions = { permits: 3, wait: 0 };
  const all = [semaphore(client, 'a', permits), readLock(client, 'a'), writeLock(client, 'a', { ttl: '5s' })];
  expectTypeOf(await Promise.all(all)).toEqualTypeOf<Lock[]>();
}

async function counting(): Promise<void> {
  const orders = counter(client, 'orders');
  expectTypeOf(orders).toEqualTypeOf<Counter>();
  expectTypeOf(orders.name).toBeString();
  expectTypeOf([await orders.get(), await orders.add(), await orders.add(-5)]).toEqualTypeOf<number[]>();
  const few: RateLimit = { limit: 5, per: '1m' };
  const mails = rateLimiter(client, 'mails', few);
  expectTypeOf(mails).toEqualTypeOf<RateLimiter>();
  expectTypeOf(mails.name).toBeString();
  expectTypeOf(await mails.take({ wait: 0 })).toBeVoid();
  // @ts-expect-error in which time?
  rateLimiter(client, 'mails', { limit: 5 });
}

async function services(): Promise<void> {
  const instance: Instance = { address: '10.0.0.1:80', metadata: { zone: 'eu' } };
  const options: RegisterOptions = { ttl: '10s', every: '2s', check: () => fetch('http://10.0.0.1/health') };
  const listed = await register(client, 'users', instance, options);
  expectTypeOf(listed).toEqualTypeOf<Registration>();
  expectTypeOf(listed.isListed).toBeBoolean();
  await listed.close();
  const users = await discover(client, 'users');
  expectTypeOf(users).toEqualTypeOf<RangeCache<Instance>>();
  expectTypeOf((await discover(client, 'users', { recover: true })).isCurrent).toBeBoolean();
  await client.replica({ prefix: '' }, { recover: true });
  for (const { value } of users.values()) {
    expectTypeOf(value.address).toBeString();
    // Somebody else has written it.
    expectTypeOf(value.metadata).toBeUnknown();
  }

  const Resolver = grpcResolver(client);
  expectTypeOf(Resolver).toEqualTypeOf<GrpcResolverConstructor>();
  expectTypeOf(Resolver.getDefaultAuthority({ path: 'users' })).toBeString();
  const listener: GrpcResolverListener = ({ value }) => value.every(({ addresses }) => addresses.length > 0);
  const resolver: GrpcResolver = new Resolver({ path: 'users' }, listener, {});
  resolver.updateResolution();
  resolver.destroy();
}

async function transactions(): Promise<void> {
  const balances = client.namespace('a/').store({ value: json<number>() });
  const sum = await stm(balances, async (tx) => {
    expectTypeOf(await tx.get('a')).toEqualTypeOf<number | undefined>();
    // @ts-expect-error a balance is a number
    tx.put('a', '1');
    return ((await tx.get('a')) ?? 0) + 1;
  });
  expectTypeOf(sum).toBeNumber();
  expectTypeOf(await stm(client, (tx) => tx.get('a'))).toEqualTypeOf<string | undefined>();
  await stm(client, async (tx) => {
    expectTypeOf(tx).toEqualTypeOf<Tx<string, string | Uint8Array>>();
    expectTypeOf((await tx.entry('a'))?.modRevision).toEqualTypeOf<number | undefined>();
    tx.delete('a');
    tx.put('a', 'b', { lease: 7n });
  });
  const isolation: Isolation = 'read-committed';
  const options: StmOptions = { isolation, prefetch: ['a', 'b'], attempts: 3 };
  await stm(client, () => 0, options);
  // @ts-expect-error no such level
  await stm(client, () => 0, { isolation: 'snapshot' });
}

async function queues(): Promise<void> {
  const jobs = queue(client, 'jobs', json<{ n: number }>());
  expectTypeOf(jobs).toEqualTypeOf<Queue<{ n: number }>>();
  expectTypeOf(jobs.name).toBeString();
  const later: PutElementOptions = { priority: 9 };
  await jobs.put({ n: 1 }, later);
  // @ts-expect-error that is no job
  await jobs.put('1');
  expectTypeOf(await jobs.size()).toBeNumber();
  const job = await jobs.take({ wait: '5s' });
  expectTypeOf(job).toEqualTypeOf<QueueItem<{ n: number }>>();
  expectTypeOf(job.value.n / job.fencingToken).toBeNumber();
  expectTypeOf(job.isHeld).toBeBoolean();
  expectTypeOf([job.signal, job.guard] as const).toEqualTypeOf<readonly [AbortSignal, Condition]>();
  await job.done([client.op.put('sum', '7')]);
  expectTypeOf(await queue(client, 'a').take()).toEqualTypeOf<QueueItem<string>>();
}

async function settings(schema: StandardSchema<unknown, 'on' | 'off'>): Promise<void> {
  const light: Setting<'on' | 'off'> = { schema, default: 'off' };
  const all = { port: { default: 80 }, light } satisfies Settings;
  const options: ConfigurationOptions = {
    signal: AbortSignal.timeout(5_000),
    onInvalid: (error) => expectTypeOf(error).toEqualTypeOf<EtcdError>(),
    timeout: '1s',
  };
  const config = await configuration(client, 'a', all, options);
  expectTypeOf(config).toEqualTypeOf<Configuration<typeof all>>();
  expectTypeOf(config.values).toEqualTypeOf<Values<typeof all>>();
  expectTypeOf(config.get('port')).toEqualTypeOf<number>();
  expectTypeOf(config.get('light')).toEqualTypeOf<'on' | 'off'>();
  config.on('change', (name) => expectTypeOf(name).toEqualTypeOf<'port' | 'light'>());
  config.on('reset', () => undefined);
  await config.set('light', 'on', { timeout: '1s' } satisfies RequestOptions);
  // @ts-expect-error there is no such setting
  config.get('door');
  // @ts-expect-error a port is a number
  await config.set('port', '80');
  // @ts-expect-error the schema knows no third state
  await config.set('light', 'dim');
  await config.close();
}

async function settingsWithSchemas(schema: <In, Out = In>() => StandardSchema<In, Out>): Promise<void> {
  const config = await configuration(client, 'a', {
    level: { schema: schema<'info' | 'debug'>(), default: 'info' },
    hosts: { schema: schema<string[]>(), default: [] },
    limit: { schema: schema<number | null>(), default: 1 },
    name: { schema: schema<string>(), default: undefined },
    db: { schema: schema<{ mode: 'a' | 'b'; pin?: string }>(), default: { mode: 'a' } },
    delay: { schema: schema<string, number>(), default: 5 },
    untyped: { schema: schema<unknown>(), default: 5 },
  });
  expectTypeOf(config.values).toEqualTypeOf<{
    readonly level: 'info' | 'debug';
    readonly hosts: string[];
    readonly limit: number | null;
    readonly name: string | undefined;
    readonly db: { mode: 'a' | 'b'; pin?: string };
    readonly delay: number;
    readonly untyped: number;
  }>();
  expectTypeOf(config.isCurrent).toBeBoolean();
  await config.set('limit', null);
  await config.set('delay', '5s');
  // @ts-expect-error the schema has no such level
  await config.set('level', 'loud');
}

async function schedules(): Promise<void> {
  const timetable: Timetable = { nextRun: (after) => new Date(after.getTime() + 1) };
  const options: ScheduleOptions = { maxDelay: '1h', signal: AbortSignal.timeout(5_000) };
  const task = (occurrence: Occurrence): void => {
    expectTypeOf(occurrence.time).toEqualTypeOf<Date>();
    expectTypeOf(occurrence.signal).toEqualTypeOf<AbortSignal>();
    expectTypeOf(occurrence.fencingToken).toBeNumber();
    expectTypeOf(occurrence.guard).toEqualTypeOf<Condition>();
  };
  await schedule(client, 'a', timetable, task, options);
  // @ts-expect-error a timetable is synchronous
  await schedule(client, 'a', { nextRun: async () => null }, task);
}

export const promises: readonly unknown[] = [
  schedules,
  holding,
  held,
  sessions,
  elections,
  meetings,
  counting,
  services,
  transactions,
  queues,
  settingsWithSchemas,
  settings,
];
