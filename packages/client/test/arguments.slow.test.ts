import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as grpcJs from '../src/grpc-js/index.js';
import { type Client, createClient, EtcdError, json, leaseId, memberId, traced } from '../src/index.js';
import * as recipes from '../src/recipes/index.js';
import { memoryEtcd } from '../src/testing/index.js';
import * as web from '../src/web/index.js';
import { interceptUnary } from './support/delayed-calls.js';
import { type Argument, publicFunctions } from './support/surface.js';

/** A valid call: its object, or undefined, and its arguments. */
type Call = readonly [on: object | undefined, ...args: readonly unknown[]];

const etcd = memoryEtcd();
/** Requests that were sent. */
let requests = 0;
const transport = interceptUnary(etcd.connect, (_, send) => {
  requests++;
  return send();
});
const client: Client = createClient({ endpoints: 'memory', transport });
const id = leaseId(5n);
const member = memberId(5n);
const URLS = ['http://10.0.0.1:2380'];
const nothing = (): void => {};

/** Created once, with a running server. */
let calls: Readonly<Record<string, Call>>;
beforeAll(async () => {
  const session = await recipes.openSession(client);
  const lease = await client.lease({ ttl: '1m' });
  const replica = await client.replica({ prefix: 'a/' }, { indexes: { size: ({ value }) => value.length } });
  const watch = client.watch('a');
  const held = await recipes.lock(client, 'lock');
  const race = recipes.election(client, 'leader');
  const term = await race.campaign('me');
  const jobs = recipes.queue(client, 'jobs');
  await jobs.put('1');
  await jobs.put('2');
  const element = await jobs.take({ session });
  const party = await recipes.doubleBarrier(client, 'party', { parties: 1 });
  const gate = recipes.barrier(client, 'gate');
  const mails = recipes.rateLimiter(client, 'mails', { limit: 5, per: '1m' });
  const hits = recipes.counter(client, 'hits');
  const config = await recipes.configuration(client, 'config', { port: { default: 80 } });
  let tx: recipes.Tx | undefined;
  // It can be used only while the function runs.
  void recipes.stm(client, (each) => {
    tx = each;
    return new Promise(() => {});
  });
  const { op, when } = client;
  const { users, roles } = client.auth;
  const options = {};
  const range = { prefix: 'a/' };
  const cas = { ifModRevision: 0 };
  const mod = when.mod('a');
  const { cluster, maintenance, leases } = client;
  calls = {
    'Auth.enable': [client.auth, options],
    'Auth.disable': [client.auth, options],
    'Auth.status': [client.auth, options],
    'Roles.add': [roles, 'r', options],
    'Roles.delete': [roles, 'r', options],
    'Roles.list': [roles, options],
    'Roles.permissions': [roles, 'r', options],
    'Roles.grant': [roles, 'r', { access: 'read', prefix: 'a/' }, options],
    'Roles.revoke': [roles, 'r', range, options],
    'Users.add': [users, 'u', options],
    'Users.delete': [users, 'u', options],
    'Users.setPassword': [users, 'u', 'secret', options],
    'Users.list': [users, options],
    'Users.roles': [users, 'u', options],
    'Users.grantRole': [users, 'u', 'r', options],
    'Users.revokeRole': [users, 'u', 'r', options],
    'Cluster.members': [cluster, options],
    'Cluster.add': [cluster, URLS, options],
    'Cluster.remove': [cluster, member, options],
    'Cluster.update': [cluster, member, URLS, options],
    'Cluster.promote': [cluster, member, options],
    'Cluster.sync': [cluster, options],
    'Maintenance.status': [maintenance, options],
    'Maintenance.alarms': [maintenance, options],
    'Maintenance.disarm': [maintenance, { type: 'NOSPACE', member }, options],
    'Maintenance.defragment': [maintenance, 'memory', options],
    'Maintenance.hashKv': [maintenance, options],
    'Maintenance.snapshot': [maintenance, options],
    'Maintenance.moveLeader': [maintenance, member, options],
    'Maintenance.downgrade': [maintenance, 'validate', '3.5', options],
    'Client.compact': [client, 1, options],
    'Client.call': [client, { path: '/etcdserverpb.KV/Range', isRepeatable: true }, new Uint8Array(), options],
    'Client.drain': [client, {}],
    'Client.on': [client, 'reset', nothing],
    'Client.stream': [client, '/etcdserverpb.Watch/Watch', options],
    'Namespace.namespace': [client, 'a/', { keys: 'bytes' }],
    'Namespace.store': [client, { value: json() }],
    'Namespace.lease': [client, { ttl: '1m' }],
    'Store.get': [client, 'a', options],
    'Store.put': [client, 'a', '1', options],
    'Store.touch': [client, 'a', options],
    'Store.create': [client, 'a', '1', options],
    'Store.update': [client, 'a', '1', cas],
    'Store.delete': [client, 'a', options],
    'Store.list': [client, range],
    'Store.count': [client, range],
    'Store.watch': [client, 'a', options],
    'Store.replica': [client, range, options],
    createClient: [undefined, { endpoints: 'memory', transport }],
    leaseId: [undefined, '5'],
    memberId: [undefined, '5'],
    'Lease.status': [lease, options],
    'Lease.revoke': [lease, options],
    'Leases.list': [leases, options],
    'Leases.status': [leases, id, options],
    'Leases.revoke': [leases, id, options],
    'Leases.adopt': [leases, id, options],
    traced: [undefined, { startSpan: nothing }],
    'Comparable.eq': [mod, 5],
    'Comparable.ne': [mod, 5],
    'Comparable.gt': [mod, 5],
    'Comparable.lt': [mod, 5],
    'Conditions.exists': [when, 'a'],
    'Conditions.missing': [when, 'a'],
    'Conditions.mod': [when, 'a'],
    'Conditions.create': [when, 'a'],
    'Conditions.version': [when, 'a'],
    'Conditions.lease': [when, 'a'],
    'Conditions.value': [when, 'a'],
    'Ops.get': [op, 'a', options],
    'Ops.put': [op, 'a', '1', options],
    'Ops.touch': [op, 'a', options],
    'Ops.delete': [op, 'a', options],
    'Ops.txn': [op, client.txn()],
    'Txn.if': [client.txn(), () => []],
    'Txn.then': [client.txn(), () => []],
    'Txn.else': [client.txn(), () => []],
    'Txn.commit': [client.txn(), options],
    json: [undefined, undefined],
    'RangeCache.get': [replica, 'a'],
    'RangeCache.has': [replica, 'a'],
    'RangeCache.on': [replica, 'reset', nothing],
    'RangeCache.by': [replica, 'size', 5],
    'RangeCache.waitForRevision': [replica, 5, options],
    'Watch.on': [watch, 'status', nothing],
    'Barrier.hold': [gate, options],
    'Barrier.release': [gate, options],
    'Barrier.wait': [gate, options],
    barrier: [undefined, client, 'gate'],
    doubleBarrier: [undefined, client, 'party/2', { parties: 1 }],
    'BarrierParticipant.leave': [party, options],
    'Configuration.get': [config, 'port'],
    'Configuration.set': [config, 'port', 80, options],
    'Configuration.on': [config, 'change', nothing],
    configuration: [undefined, client, 'config', {}, options],
    'Counter.get': [hits, options],
    'Counter.add': [hits, 1, options],
    counter: [undefined, client, 'hits'],
    'Election.campaign': [race, 'me', options],
    'Election.resume': [race, session, options],
    'Election.leader': [race, options],
    'Election.observe': [race, options],
    election: [undefined, client, 'leader'],
    'Leadership.proclaim': [term, 'me'],
    grpcResolver: [undefined, client],
    lock: [undefined, client, 'lock/2', options],
    withLock: [undefined, client, 'lock/2', nothing, options],
    'QueueItem.done': [element, []],
    'Queue.put': [jobs, '1', options],
    'Queue.take': [jobs, options],
    'Queue.size': [jobs, options],
    queue: [undefined, client, 'jobs', json()],
    'RateLimiter.take': [mails, options],
    rateLimiter: [undefined, client, 'mails', { limit: 5, per: '1m' }],
    discover: [undefined, client, 'api', {}],
    register: [undefined, client, 'api', { address: 'a:1' }, options],
    readLock: [undefined, client, 'lock/3', options],
    writeLock: [undefined, client, 'lock/3', options],
    semaphore: [undefined, client, 'lock/4', { permits: 1 }],
    openSession: [undefined, client, options],
    stm: [undefined, client, nothing, options],
    'Tx.get': [tx, 'a'],
    'Tx.entry': [tx, 'a'],
    'Tx.put': [tx, 'a', '1', options],
    'Tx.delete': [tx, 'a'],
    schedule: [undefined, client, 'job', { nextRun: () => null }, nothing, options],
    whileLeader: [undefined, client, 'task', nothing, options],
    'web createClient': [undefined, { endpoints: 'http://127.0.0.1:1' }],
    'grpc-js createClient': [undefined, { endpoints: 'http://127.0.0.1:1' }],
    'Faults.refuse': [etcd.faults, 1],
    'Faults.loseRequests': [etcd.faults, 1, options],
    'Faults.loseAnswers': [etcd.faults, 1, options],
    'Faults.answer': [etcd.faults, 'NoSpace', 1, options],
    'Faults.delay': [etcd.faults, 0],
    memoryEtcd: [undefined, { clock: etcd.clock }],
  };
  void held;
});
afterAll(async () => {
  await client.close();
  await etcd.close();
});

const FUNCTIONS: Readonly<Record<string, unknown>> = {
  ...recipes,
  createClient,
  json,
  leaseId,
  memberId,
  traced,
  memoryEtcd,
  'web createClient': web.createClient,
  'grpc-js createClient': grpcJs.createClient,
};

/** Typical mistakes of JavaScript callers: the kind of a value, and the value. */
const VALUES: readonly (readonly [kind: string, value: unknown])[] = [
  ['undefined', undefined],
  ['null', null],
  ['boolean', true],
  ['number', 5],
  ['not a number', Number.NaN],
  ['negative', -1],
  ['fraction', 0.5],
  ['bigint', 5n],
  ['string', 'bogus'],
  ['symbol', Symbol('bogus')],
  ['function', () => undefined],
  ['array', []],
  ['array of nothing', [undefined]],
  ['object', {}],
  ['bytes', Uint8Array.of(1)],
];

/** Arguments that accept any number. */
const ANY_NUMBER: ReadonlySet<string> = new Set(['term']);
/** Integers that are neither counts nor revisions. */
const ANY_WHOLE_NUMBER: ReadonlySet<string> = new Set(['by']);
/** They are negative after their deadline. */
const TIME_LIMITS: ReadonlySet<string> = new Set(['timeout', 'wait']);

/** Whether the argument's type excludes the value. */
function isWrong(kind: string, { name, kinds, isOptional, options }: Argument): boolean {
  if (kinds.has('any')) return false;
  if (kind === 'undefined') return !isOptional;
  if (ANY_NUMBER.has(name) && ['not a number', 'negative', 'fraction'].includes(kind)) return false;
  if (kind === 'negative' && TIME_LIMITS.has(name)) return false;
  if (kind === 'negative') return !(kinds.has('number') && ANY_WHOLE_NUMBER.has(name));
  // Durations are numbers or text with a unit, and may be fractions.
  if (kind === 'fraction') return !(kinds.has('number') && (kinds.has('word') || name === 'ms'));
  if (kind === 'object') return !kinds.has('object') || options.some((option) => !option.isOptional);
  return !kinds.has(kind);
}

/** All calls with one invalid argument, and the name that the error must contain. */
function* mistakes(parameters: readonly Argument[], args: readonly unknown[]) {
  for (const [at, parameter] of parameters.entries()) {
    const wrong = function* (argument: Argument, valid: unknown): Generator<readonly [string, string, unknown]> {
      for (const [kind, value] of VALUES) if (isWrong(kind, argument)) yield [argument.name, kind, value];
      for (const option of argument.options) {
        const given = typeof valid === 'object' ? (valid as Record<string, unknown> | null)?.[option.name] : undefined;
        for (const [name, kind, value] of wrong(option, given)) {
          yield [name, kind, { ...(typeof valid === 'object' ? valid : {}), [option.name]: value }];
        }
      }
    };
    for (const [name, kind, value] of wrong(parameter, args[at])) {
      yield { name, kind, args: args.map((arg, index) => (index === at ? value : arg)) };
    }
  }
}

function callWith(name: string, args: readonly unknown[]): unknown {
  const [on] = calls[name]!;
  return Reflect.apply((on === undefined ? FUNCTIONS[name] : (on as never)[name.split('.')[1]!]) as never, on, args);
}

/** Type guards return false for other values and never throw. */
const EXEMPT = ['isEtcdError'];
const functions = publicFunctions().filter(({ name }) => !EXEMPT.includes(name));

describe('invalid arguments of JavaScript callers are rejected before anything is sent', () => {
  it('there is a call of every public function', () => {
    expect(functions.length).toBeGreaterThan(120);
    expect(functions.map(({ name }) => name).sort()).toEqual(Object.keys(calls).sort());
  });

  it.each(functions.map((each) => [each.name, each] as const))('%s', async (name, { parameters }) => {
    const [, ...valid] = calls[name]!;
    const accepted: string[] = [];
    for (const { name: argument, kind, args } of mistakes(parameters, valid)) {
      const before = requests;
      let error: unknown;
      try {
        const returned = callWith(name, args);
        error =
          returned instanceof Promise
            ? await returned.then(
                () => undefined,
                (reason: unknown) => reason,
              )
            : undefined;
      } catch (thrown) {
        error = thrown;
      }
      const isClear =
        error instanceof EtcdError &&
        (error.code === 'INVALID_ARGUMENT' || error.code === 'INVALID_VALUE') &&
        / must be .*, not /s.test(error.message);
      if (!isClear || requests !== before) accepted.push(`${argument}, ${kind}: ${error}`);
    }
    expect(accepted).toEqual([]);
  });
});

describe('the error reports', () => {
  const say = (call: () => unknown): Promise<string> =>
    new Promise((resolve) => resolve(call())).then(
      () => 'nothing',
      ({ message }: Error) => message,
    );
  // The client without its types.
  const js = client as unknown as Record<string, (...args: readonly unknown[]) => unknown>;
  const when = client.when as unknown as Record<string, (...args: readonly unknown[]) => Record<string, typeof say>>;
  const hint = 'store({ value: json() }) takes other values';

  it.each<readonly [string, () => unknown]>([
    [`the value for "a" must be a string or a Uint8Array, not 5: ${hint}`, () => js['put']!('a', JSON.parse('5'))],
    [`the value for "a" must be a string or a Uint8Array, not undefined: ${hint}`, () => js['put']!('a')],
    [`the value for "a" must be a string or a Uint8Array, not an array: ${hint}`, () => js['create']!('a', ['1'])],
    ['key must be a string or a Uint8Array with at least one character, not ""', () => client.get('')],
    [
      "timeout must be a duration: milliseconds, or text such as '15s' or '5m', not \"5 s\"",
      () => js['get']!('a', { timeout: '5 s' }),
    ],
    ['range must be { prefix }, or { start } with or without an end, not an object', () => js['delete']!({})],
    [
      'range must be { prefix }, or { start } with or without an end, not an object',
      () => js['delete']!({ prefix: 'a/', start: 'a/5' }),
    ],
    ['range must be { prefix }, or { start } with or without an end, not "a/"', () => js['list']!('a/')],
    ['revision must be a whole number, 0 or more, not "5"', () => when['mod']!('a')['eq']!('5' as never)],
    [
      `the value for "a" must be a string or a Uint8Array, not 5: ${hint}`,
      () => when['value']!('a')['eq']!(5 as never),
    ],
    [
      'what `then` or `else` is given must be an array, each of it a step such as t.put(key, value), not a promise. The function must not be async',
      () => client.txn().then((async () => []) as never),
    ],
    [
      'retry.attempts must be a whole number, 1 or more, or Infinity, not 0',
      () => createClient({ endpoints: 'a', retry: { attempts: 0 } }),
    ],
    [
      'auth.password must be a string, or a function that returns one, not a number',
      () => createClient({ endpoints: 'a', auth: { username: 'a', password: 12_345 as never } }),
    ],
    [
      'name must be \'port\', not "prot"',
      async () => (await recipes.configuration(client, 'c', { port: { default: 1 } })).get('prot' as never),
    ],
    [
      'index must be \'size\', not "siez"',
      async () => (await client.replica({ prefix: 'r' }, { indexes: { size: () => 1 } })).by('siez' as never, 1),
    ],
  ])('%s', async (message, call) => {
    expect(await say(call)).toBe(message);
  });

  it('that a codec returns a value that cannot be stored', async () => {
    const store = client.store({ value: { encode: (value: number) => value as never, decode: () => 0 } });
    expect(await say(() => store.put('a', { length: 5 } as never))).toContain(
      'must be a string or a Uint8Array, not an object',
    );
  });
});

describe('unknown options', () => {
  /** Objects that are no options, or have further properties in normal use. */
  const OTHERS = ['method', 'range', 'target', 'key', 'lease', 'alarm', 'codec', 'schema'];

  /** The message of the call's error. */
  const refusalOf = async (call: () => unknown): Promise<string | undefined> =>
    (async () => call())().then(
      () => undefined,
      ({ message }: Error) => message,
    );

  it('are refused by every function before anything is sent, and those of its types are not', async () => {
    const wrong: string[] = [];
    let tried = 0;
    for (const { name, parameters } of functions) {
      for (const [at, { name: parameter, options }] of parameters.entries()) {
        if (options.length === 0 || OTHERS.includes(parameter)) continue;
        const [, ...valid] = calls[name]!;
        const unknown = `unknown${tried++}`;
        // Names are checked before values, and in their order.
        const all = Object.fromEntries(options.map((option) => [option.name, null]));
        const given = { ...all, ...(valid[at] as object), [unknown]: 1 };
        const before = requests;
        const message = await refusalOf(() => callWith(name, valid.with(at, given)));
        if (!message?.includes(`${unknown}"`) || requests !== before) wrong.push(`${name}(${parameter}): ${message}`);
      }
    }
    expect(tried).toBeGreaterThan(80);
    expect(wrong).toEqual([]);
  });

  it('are not what a recipe passes on to the calls that it makes later', async () => {
    const options = { isolation: 'serializable', attempts: 3, prefetch: ['a'] } as const;
    const fresh = memoryEtcd();
    await using other = createClient({ endpoints: 'memory', transport: fresh.connect });
    expect(await refusalOf(() => recipes.stm(other, (tx) => tx.put('a', '1'), options))).toBeUndefined();
    await fresh.close();
  });

  it('are named with those that exist, and where else they do', async () => {
    expect(await refusalOf(() => createClient({ endpoints: 'a', interceptors: [] } as never))).toBe(
      'there is no option "interceptors" here: createClient of @kontiki/client/grpc-js has it',
    );
    expect(await refusalOf(() => createClient({ endpoints: 'a', retry: { atempts: 1 } } as never))).toBe(
      'there is no option "retry.atempts" here: did you mean "attempts"?',
    );
    expect(await refusalOf(() => web.createClient({ endpoints: 'a', tls: {} } as never))).toContain('"tls"');
  });
});
