/** The calls whose transcripts are compared with etcd's, independent of the transport. */
import { type AnyMethodDefinition, election, health, lock, rpc, type ServiceDefinition } from '@kontiki/proto';
import { type Client, freePorts, ok } from '@kontiki-tools/harness';

/** Every RPC that etcd serves to clients. */
export const METHODS: readonly AnyMethodDefinition[] = [rpc, lock, election, health]
  .flatMap((module) => Object.entries(module))
  .filter(([name]) => name.endsWith('Definition'))
  .flatMap(([, service]) => Object.values((service as ServiceDefinition).methods));

/** Both servers need these flags. */
export const SERVER_FLAGS: readonly string[] = ['--bcrypt-cost=4'];

/** etcd buffers 128 responses for a watch stream, so it merges none of a burst. */
const BURST = 50;
/** Larger than a frame, an initial flow-control window and a slice of the JSON gateway. */
const LARGE = Buffer.alloc(700_000, 'v');
const UNKNOWN_ID = 404n;

/** What a transport sends for one call, and how long it reads. */
export interface Exchange {
  /** Encoded request messages. There are several only if the method has a request stream. */
  readonly requests: readonly Uint8Array[];
  /** The credentials of the call. */
  readonly token?: string;
  /**
   * Set if the server keeps the stream open: the transport reads this many messages and then cancels the call. It does
   * not end a request stream before. Otherwise it ends the request and reads until the server ends the call.
   */
  readonly responses?: number;
  /** Causes the further messages of a stream. The transport calls it once, when the first message has arrived. */
  readonly afterFirstResponse?: () => Promise<unknown>;
}

export interface Call {
  /** Unique, such as `KV/Range large`. */
  readonly name: string;
  readonly method: AnyMethodDefinition;
  /** Whether etcd answers with a status other than OK. */
  readonly fails: boolean;
  /**
   * Prepares the server, lets `send` make the call, and undoes what would affect other calls. Calls can be repeated on
   * one server in any order, but only one at a time.
   *
   * @param client  connected directly to a server with one member and {@link SERVER_FLAGS}
   */
  run<Result>(client: Client, send: (exchange: Exchange) => Promise<Result>): Promise<Result>;
}

interface Context {
  readonly client: Client;
  /** A name that no other call uses, always of the same length. */
  readonly name: string;
  /** The name as bytes. */
  readonly key: Buffer;
  /** Registers a step that runs after the call. */
  defer(undo: () => Promise<unknown>): void;
}

type Request<Method extends AnyMethodDefinition> = Parameters<Method['requestType']['fromPartial']>[0];
type Plan<Method extends AnyMethodDefinition> = Omit<Exchange, 'requests'> & { requests: readonly Request<Method>[] };
type Prepare<Result> = (context: Context) => Result | Promise<Result>;

let runs = 0;

function planned<Method extends AnyMethodDefinition>(
  method: Method,
  variant: string,
  prepare: Prepare<Plan<Method>>,
): Call {
  const { requestType, path } = method;
  return {
    name: `${path.slice(path.lastIndexOf('.') + 1)} ${variant}`,
    method,
    fails: variant.startsWith('failure'),
    async run(client, send) {
      const name = `name${String(++runs).padStart(6, '0')}`;
      const deferred: (() => Promise<unknown>)[] = [];
      try {
        const plan = await prepare({ client, name, key: Buffer.from(name), defer: (undo) => deferred.unshift(undo) });
        const requests = plan.requests.map((request) => requestType.encode(requestType.fromPartial(request)).finish());
        return await send({ ...plan, requests });
      } finally {
        for (const undo of deferred) await undo();
      }
    },
  };
}

function call<Method extends AnyMethodDefinition>(
  method: Method,
  variant: string,
  prepare: Prepare<Request<Method>> = () => ({}),
): Call {
  return planned(method, variant, async (context) => ({ requests: [await prepare(context)] }));
}

/** A call that fails because authentication is enabled and it has no token. */
function anonymous<Method extends AnyMethodDefinition>(method: Method, request: Request<Method> = {}): Call {
  return call(method, 'failure without a token', async (context) => {
    await enableAuth(context);
    return request;
  });
}

function times<Item>(length: number, create: (index: number) => Item): Item[] {
  return Array.from({ length }, (_, index) => create(index));
}

function prefixOf({ key, name }: Context): { key: Buffer; rangeEnd: Buffer } {
  return { key, rangeEnd: Buffer.from(`${name}~`) };
}

async function putKeys(context: Context, count: number, value: Buffer): Promise<{ key: Buffer; rangeEnd: Buffer }> {
  const { client, name, defer } = context;
  defer(() => client.kv.deleteRange(prefixOf(context)));
  await Promise.all(times(count, (index) => ok(client.kv.put({ key: Buffer.from(`${name}/${index}`), value }))));
  return prefixOf(context);
}

async function grantLease({ client, defer }: Context): Promise<bigint> {
  const { ID } = await ok(client.lease.leaseGrant({ TTL: 600 }));
  defer(() => client.lease.leaseRevoke({ ID }));
  return ID;
}

async function campaign(context: Context, value: Buffer = context.key): Promise<election.LeaderKey> {
  const lease = await grantLease(context);
  return (await ok(context.client.election.campaign({ name: context.key, lease, value }))).leader!;
}

async function addUser({ client, name, defer }: Context, user: string = name): Promise<string> {
  await ok(client.auth.userAdd({ name: user, password: 'secret' }));
  defer(() => client.auth.userDelete({ name: user }));
  return user;
}

async function addRole({ client, name, defer }: Context, role: string = name): Promise<string> {
  await ok(client.auth.roleAdd({ name: role }));
  defer(() => client.auth.roleDelete({ role }));
  return role;
}

/** Creates what authentication needs, and disables it after the call. */
async function addRoot(context: Context): Promise<void> {
  const { client, defer } = context;
  await ok(client.auth.userGrantRole({ user: await addUser(context, 'root'), role: await addRole(context, 'root') }));
  defer(async () => {
    const login = await client.auth.authenticate({ name: 'root', password: 'secret' });
    if (login.ok) await ok(client.auth.authDisable({}, { metadata: { token: login.response.token } }));
  });
}

async function enableAuth(context: Context): Promise<void> {
  await addRoot(context);
  await ok(context.client.auth.authEnable({}));
}

/** Returns the peer URLs for a learner that never starts, and removes it after the call. */
async function learnerUrls({ client, defer }: Context): Promise<string[]> {
  defer(async () => {
    const { members } = await ok(client.cluster.memberList({}));
    for (const { ID, isLearner } of members) if (isLearner) await ok(client.cluster.memberRemove({ ID }));
  });
  return [`http://127.0.0.1:${(await freePorts(1))[0]}`];
}

async function addLearner(context: Context): Promise<rpc.Member> {
  const peerURLs = await learnerUrls(context);
  return (await ok(context.client.cluster.memberAdd({ peerURLs, isLearner: true }))).member!;
}

function watchOf(context: Context, watchId = 0n): Request<typeof watch> {
  return { requestUnion: { $case: 'createRequest', value: { ...prefixOf(context), watchId } } };
}

const kv = rpc.KVDefinition.methods;
const { watch } = rpc.WatchDefinition.methods;
const leases = rpc.LeaseDefinition.methods;
const cluster = rpc.ClusterDefinition.methods;
const maintenance = rpc.MaintenanceDefinition.methods;
const auth = rpc.AuthDefinition.methods;
const locks = lock.LockDefinition.methods;
const elections = election.ElectionDefinition.methods;
const checks = health.HealthDefinition.methods;
const small = Buffer.from('value');

/** The RPCs that lack a succeeding or a failing call in {@link CALLS}, with the reason. */
export const NOT_CALLED: Readonly<Record<string, string>> = {
  'Cluster/MemberPromote success': 'needs a second member that runs',
  'Election/Observe failure': 'etcd ends a refused call with the status OK',
  'Health/List failure': 'no well-formed request fails',
  'Health/Watch failure': 'no well-formed request fails',
  'Lease/LeaseKeepAlive failure': 'an unknown lease gets a response',
  'Watch/Watch failure': 'a refused watch gets a response',
};

export const CALLS: readonly Call[] = [
  // First, while the database is small.
  call(maintenance.snapshot, 'success'),
  anonymous(maintenance.snapshot),
  call(maintenance.alarm, 'success'),
  anonymous(maintenance.alarm, { action: 1, alarm: 1, memberID: UNKNOWN_ID }),
  call(maintenance.status, 'success'),
  anonymous(maintenance.status),
  call(maintenance.defragment, 'success'),
  anonymous(maintenance.defragment),
  call(maintenance.hash, 'success'),
  anonymous(maintenance.hash),
  call(maintenance.hashKV, 'success'),
  call(maintenance.hashKV, 'failure', () => ({ revision: 1e9 })),
  call(maintenance.moveLeader, 'success', async ({ client }) => ({
    targetID: (await ok(client.maintenance.status({}))).leader,
  })),
  call(maintenance.moveLeader, 'failure', () => ({ targetID: UNKNOWN_ID })),
  call(maintenance.downgrade, 'success', async ({ client }) => {
    const [major, minor] = (await ok(client.maintenance.status({}))).version.split('.');
    return { version: `${major}.${Number(minor) - 1}` };
  }),
  call(maintenance.downgrade, 'failure', () => ({ version: 'none' })),

  call(kv.range, 'success', (context) => putKeys(context, 2, small)),
  call(kv.range, 'empty', ({ key }) => ({ key })),
  call(kv.range, 'large', (context) => putKeys(context, 3, LARGE)),
  call(kv.range, 'failure'),
  call(kv.rangeStream, 'success', (context) => putKeys(context, 2, small)),
  call(kv.rangeStream, 'large', (context) => putKeys(context, 3, LARGE)),
  call(kv.rangeStream, 'burst', (context) => putKeys(context, BURST, small)),
  call(kv.rangeStream, 'failure'),
  call(kv.put, 'success', ({ key }) => ({ key, value: small })),
  call(kv.put, 'large', async (context) => {
    await putKeys(context, 1, LARGE);
    return { key: Buffer.from(`${context.name}/0`), value: LARGE, prevKv: true };
  }),
  call(kv.put, 'failure', ({ key }) => ({ key, lease: UNKNOWN_ID })),
  call(kv.deleteRange, 'success', (context) => putKeys(context, 2, small)),
  call(kv.deleteRange, 'large', async (context) => ({ ...(await putKeys(context, 3, LARGE)), prevKv: true })),
  call(kv.deleteRange, 'failure'),
  call(kv.txn, 'success', ({ key }) => ({ success: [{ request: { $case: 'requestPut' as const, value: { key } } }] })),
  call(kv.txn, 'large', async (context) => ({
    success: [{ request: { $case: 'requestRange' as const, value: await putKeys(context, 3, LARGE) } }],
  })),
  call(kv.txn, 'failure', ({ key }) => ({
    success: times(2, () => ({ request: { $case: 'requestPut', value: { key } } }) as const),
  })),
  call(kv.compact, 'success', async ({ client, key }) => ({
    revision: (await ok(client.kv.put({ key }))).header!.revision,
  })),
  call(kv.compact, 'failure', () => ({ revision: 1e9 })),

  ...(
    [
      ['success', 1, small],
      ['large', 3, LARGE],
      ['burst', BURST, small],
    ] as const
  ).map(([variant, count, value]) =>
    planned(watch, variant, (context) => ({
      requests: [watchOf(context)],
      responses: 1 + count,
      afterFirstResponse: () => putKeys(context, count, value),
    })),
  ),
  planned(watch, 'burst of watchers', (context) => ({
    requests: times(BURST, (index) => watchOf(context, BigInt(index + 1))),
    responses: BURST,
  })),
  planned(watch, 'refused', async (context) => {
    await enableAuth(context);
    return { requests: [watchOf(context)], responses: 1 };
  }),

  call(leases.leaseGrant, 'success', ({ client, defer }) => {
    defer(() => client.lease.leaseRevoke({ ID: 7n }));
    return { ID: 7n, TTL: 600 };
  }),
  call(leases.leaseGrant, 'failure', async (context) => ({ ID: await grantLease(context), TTL: 600 })),
  call(leases.leaseRevoke, 'success', async (context) => ({ ID: await grantLease(context) })),
  call(leases.leaseRevoke, 'failure', () => ({ ID: UNKNOWN_ID })),
  call(leases.leaseKeepAlive, 'success', async (context) => ({ ID: await grantLease(context) })),
  call(leases.leaseKeepAlive, 'unknown lease', () => ({ ID: UNKNOWN_ID })),
  planned(leases.leaseKeepAlive, 'burst', async (context) => {
    const ID = await grantLease(context);
    return { requests: times(BURST, () => ({ ID })) };
  }),
  call(leases.leaseTimeToLive, 'success', async (context) => ({ ID: await grantLease(context) })),
  anonymous(leases.leaseTimeToLive, { ID: UNKNOWN_ID, keys: true }),
  call(leases.leaseLeases, 'success'),
  anonymous(leases.leaseLeases),

  call(locks.lock, 'success', async (context) => ({ name: context.key, lease: await grantLease(context) })),
  call(locks.lock, 'failure', ({ key }) => ({ name: key, lease: UNKNOWN_ID })),
  call(locks.unlock, 'success', ({ key }) => ({ key })),
  call(locks.unlock, 'failure'),
  call(elections.campaign, 'success', async (context) => ({ name: context.key, lease: await grantLease(context) })),
  call(elections.campaign, 'failure', ({ key }) => ({ name: key, lease: UNKNOWN_ID })),
  call(elections.proclaim, 'success', async (context) => ({ leader: await campaign(context), value: small })),
  call(elections.proclaim, 'failure'),
  call(elections.leader, 'success', async (context) => ({ name: (await campaign(context)).name })),
  call(elections.leader, 'large', async (context) => ({ name: (await campaign(context, LARGE)).name })),
  call(elections.leader, 'failure', ({ key }) => ({ name: key })),
  planned(elections.observe, 'large', async (context) => ({
    requests: [{ name: (await campaign(context, LARGE)).name }],
    responses: 1,
  })),
  planned(elections.observe, 'burst', async (context) => {
    const leader = await campaign(context);
    return {
      requests: [{ name: leader.name }],
      responses: 1 + BURST,
      afterFirstResponse: () =>
        Promise.all(times(BURST, () => ok(context.client.election.proclaim({ leader, value: small })))),
    };
  }),
  call(elections.observe, 'without a token', async (context) => {
    await enableAuth(context);
    return { name: small };
  }),
  call(elections.resign, 'success', async (context) => ({ leader: await campaign(context) })),
  call(elections.resign, 'failure'),

  call(checks.check, 'success'),
  call(checks.check, 'failure', ({ name }) => ({ service: name })),
  call(checks.list, 'success'),
  planned(checks.watch, 'success', () => ({ requests: [{}], responses: 1 })),

  call(auth.authEnable, 'success', async (context) => {
    await addRoot(context);
    return {};
  }),
  call(auth.authEnable, 'failure'),
  planned(auth.authDisable, 'success', async (context) => {
    await enableAuth(context);
    const { token } = await ok(context.client.auth.authenticate({ name: 'root', password: 'secret' }));
    return { requests: [{}], token };
  }),
  anonymous(auth.authDisable),
  call(auth.authStatus, 'success'),
  planned(auth.authStatus, 'failure', async (context) => {
    await enableAuth(context);
    return { requests: [{}], token: 'invalid' };
  }),
  call(auth.authenticate, 'success', async (context) => {
    await enableAuth(context);
    return { name: 'root', password: 'secret' };
  }),
  call(auth.authenticate, 'failure', () => ({ name: 'root', password: 'secret' })),
  call(auth.userAdd, 'success', ({ client, name, defer }) => {
    defer(() => client.auth.userDelete({ name }));
    return { name, password: 'secret' };
  }),
  call(auth.userAdd, 'failure', async (context) => ({ name: await addUser(context), password: 'secret' })),
  call(auth.userGet, 'success', async (context) => ({ name: await addUser(context) })),
  call(auth.userGet, 'failure', ({ name }) => ({ name })),
  call(auth.userList, 'success'),
  anonymous(auth.userList),
  call(auth.userDelete, 'success', async (context) => ({ name: await addUser(context) })),
  call(auth.userDelete, 'failure', ({ name }) => ({ name })),
  call(auth.userChangePassword, 'success', async (context) => ({ name: await addUser(context), password: 'other' })),
  call(auth.userChangePassword, 'failure', ({ name }) => ({ name, password: 'other' })),
  call(auth.userGrantRole, 'success', async (context) => ({
    user: await addUser(context),
    role: await addRole(context),
  })),
  call(auth.userGrantRole, 'failure', ({ name }) => ({ user: name, role: name })),
  call(auth.userRevokeRole, 'success', async (context) => {
    const [name, role] = [await addUser(context), await addRole(context)];
    await ok(context.client.auth.userGrantRole({ user: name, role }));
    return { name, role };
  }),
  call(auth.userRevokeRole, 'failure', ({ name }) => ({ name, role: name })),
  call(auth.roleAdd, 'success', ({ client, name, defer }) => {
    defer(() => client.auth.roleDelete({ role: name }));
    return { name };
  }),
  call(auth.roleAdd, 'failure'),
  call(auth.roleGet, 'success', async (context) => ({ role: await addRole(context) })),
  call(auth.roleGet, 'failure', ({ name }) => ({ role: name })),
  call(auth.roleList, 'success'),
  anonymous(auth.roleList),
  call(auth.roleDelete, 'success', async (context) => ({ role: await addRole(context) })),
  call(auth.roleDelete, 'failure', ({ name }) => ({ role: name })),
  call(auth.roleGrantPermission, 'success', async (context) => ({
    name: await addRole(context),
    perm: { key: small },
  })),
  call(auth.roleGrantPermission, 'failure', ({ name }) => ({ name, perm: { key: small } })),
  call(auth.roleRevokePermission, 'success', async (context) => {
    const role = await addRole(context);
    await ok(context.client.auth.roleGrantPermission({ name: role, perm: { key: small } }));
    return { role, key: small };
  }),
  call(auth.roleRevokePermission, 'failure', ({ name }) => ({ role: name, key: small })),

  call(cluster.memberList, 'success'),
  anonymous(cluster.memberList),
  call(cluster.memberAdd, 'success', async (context) => ({ peerURLs: await learnerUrls(context), isLearner: true })),
  call(cluster.memberAdd, 'failure', () => ({ peerURLs: ['none'] })),
  call(cluster.memberUpdate, 'success', async (context) => {
    const { ID, peerURLs } = await addLearner(context);
    return { ID, peerURLs };
  }),
  call(cluster.memberUpdate, 'failure', async (context) => ({ ID: UNKNOWN_ID, peerURLs: await learnerUrls(context) })),
  call(cluster.memberRemove, 'success', async (context) => ({ ID: (await addLearner(context)).ID })),
  call(cluster.memberRemove, 'failure', () => ({ ID: UNKNOWN_ID })),
  call(cluster.memberPromote, 'failure', () => ({ ID: UNKNOWN_ID })),
];
