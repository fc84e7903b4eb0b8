/** Types of the client and of cluster administration. Checked by the compiler, never executed. */
import { expectTypeOf } from 'vitest';
import {
  type Access,
  type Alarm,
  type Auth,
  type AuthStatus,
  type CallEnd,
  type CallStart,
  type Client,
  type ClientOptions,
  type Cluster,
  type CompactOptions,
  type Credentials,
  createClient,
  type Duration,
  type DurationWithUnit,
  type Endpoint,
  type Grant,
  type HashKv,
  type KeepaliveOptions,
  type Lease,
  type LeaseId,
  type LeaseOptions,
  type LeaseRef,
  type LeaseStatus,
  type LeaseStatusOptions,
  type Leases,
  leaseId,
  type Maintenance,
  type Member,
  type MemberId,
  type MemberOptions,
  type MemberStatus,
  type MessageStream,
  type Metadata,
  memberId,
  type Observer,
  type RequestOptions,
  type RetryOptions,
  type Roles,
  type SnapshotOptions,
  type TlsMaterial,
  type Tracer,
  type Transport,
  traced,
  type Users,
} from '../../src/index.js';

declare const client: Client;

async function options(transport: Transport, tracer: Tracer, password: () => Promise<string>): Promise<void> {
  const retry: RetryOptions = { attempts: 3, base: '20ms', max: 500 };
  const keepalive: KeepaliveOptions = { time: '1m', timeout: '5s' };
  const auth: Credentials = { username: 'app', password, token: 'from before' };
  const count: Observer = ({ path, requestBytes }: CallStart) => {
    expectTypeOf(path).toBeString();
    expectTypeOf(requestBytes).toBeNumber();
    return (end: CallEnd) => {
      expectTypeOf(end.error?.code).toExtend<string | undefined>();
      expectTypeOf(end.endpoint).toBeString();
      expectTypeOf([end.attempts, end.durationMs, end.responseBytes]).toEqualTypeOf<number[]>();
    };
  };
  await using full = createClient({
    endpoints: ['https://10.0.0.1:2379', 'https://10.0.0.2:2379'],
    tls: async () => ({ ca: 'pem', cert: 'pem', key: 'pem' }),
    auth,
    timeout: '3s',
    retry,
    metadata: (): Metadata => ({ 'x-tenant': 'a' }),
    keepalive,
    autoSync: '5m',
    requireLeader: true,
    ordering: 'monotonic',
    observers: [count, traced(tracer)],
    transport: ({ url, address, isTls }: Endpoint) => {
      expectTypeOf(url).toBeString();
      expectTypeOf(address).toBeString();
      expectTypeOf(isTls).toBeBoolean();
      return transport;
    },
  });
  expectTypeOf(full.endpoints).toEqualTypeOf<readonly string[]>();
  expectTypeOf(full.close()).toEqualTypeOf<Promise<void>>();
  // What is put together elsewhere has a name to be declared with.
  const tls: TlsMaterial = { rejectUnauthorized: true };
  createClient({ endpoints: 'https://a', tls, clock: undefined, random: undefined } satisfies ClientOptions);

  // @ts-expect-error whom to ask?
  createClient({});
  // @ts-expect-error one order or none
  createClient({ endpoints: 'a', ordering: 'strict' });
  // @ts-expect-error a misspelt option is not ignored
  createClient({ endpoints: 'a', time: '3s' });
  // @ts-expect-error a user has a password
  createClient({ endpoints: 'a', auth: { username: 'app' } });
}

/** Time is milliseconds, or says its unit. */
function durations(): void {
  expectTypeOf<250 | '250ms' | '1.5s' | '5m' | '1h' | '7d'>().toExtend<Duration>();
  expectTypeOf<`${number}s`>().toExtend<DurationWithUnit>();
  expectTypeOf<{ ttl: number }>().not.toExtend<LeaseOptions>();
  expectTypeOf<'5 minutes'>().not.toExtend<Duration>();
  expectTypeOf<'5w'>().not.toExtend<Duration>();
  expectTypeOf<string>().not.toExtend<Duration>();
}

async function requests(signal: AbortSignal): Promise<void> {
  const limits: RequestOptions = { signal, timeout: '1s' };
  await client.get('a', limits);
  await client.put('a', 'b', limits);
  await client.compact(7, { ...limits, physical: true } satisfies CompactOptions);
  const message = new Uint8Array();
  expectTypeOf(
    await client.call({ path: '/etcdserverpb.KV/Range', isRepeatable: true }, message, limits),
  ).toEqualTypeOf<Uint8Array>();
  expectTypeOf(await client.stream('/etcdserverpb.Watch/Watch')).toEqualTypeOf<MessageStream>();
  // @ts-expect-error a revision is a number
  await client.compact('7');
}

async function users(): Promise<void> {
  const { auth } = client;
  expectTypeOf(auth).toEqualTypeOf<Auth>();
  expectTypeOf([auth.users, auth.roles] as const).toEqualTypeOf<readonly [Users, Roles]>();
  await auth.enable();
  await auth.disable();
  expectTypeOf(await auth.status()).toEqualTypeOf<AuthStatus>();
  const { enabled, revision } = await auth.status();
  expectTypeOf(enabled).toBeBoolean();
  expectTypeOf(revision).toBeNumber();

  const password: string | undefined = process.env['PASSWORD'];
  await auth.users.add('ada', { password });
  await auth.users.setPassword('ada', 'secret');
  await auth.users.grantRole('ada', 'reader');
  await auth.users.revokeRole('ada', 'reader');
  expectTypeOf(await auth.users.roles('ada')).toEqualTypeOf<readonly string[]>();
  expectTypeOf(await auth.users.list()).toEqualTypeOf<readonly string[]>();
  await auth.users.delete('ada');

  await auth.roles.add('reader');
  await auth.roles.grant('reader', { prefix: 'app/', access: 'read' });
  await auth.roles.grant('reader', { key: 'one', access: 'readwrite' });
  // @ts-expect-error to do what?
  await auth.roles.grant('reader', { prefix: 'app/' });
  // @ts-expect-error which keys?
  await auth.roles.grant('reader', { access: 'read' });
  for (const grant of await auth.roles.permissions('reader')) {
    expectTypeOf(grant).toEqualTypeOf<Grant>();
    expectTypeOf(grant.access).toEqualTypeOf<Access>();
    if ('key' in grant) expectTypeOf(grant.key).toEqualTypeOf<string | Uint8Array>();
  }
  await auth.roles.revoke('reader', { prefix: 'app/' });
  expectTypeOf(await auth.roles.list()).toEqualTypeOf<readonly string[]>();
  await auth.roles.delete('reader');
}

async function members(): Promise<void> {
  const { cluster } = client;
  expectTypeOf(cluster).toEqualTypeOf<Cluster>();
  const added = await cluster.add(['http://10.0.0.4:2380'], { isLearner: true });
  expectTypeOf(added).toEqualTypeOf<Member>();
  expectTypeOf(added.id).toEqualTypeOf<MemberId>();
  expectTypeOf([added.name, ...added.peerUrls, ...added.clientUrls]).toEqualTypeOf<string[]>();
  if (added.isLearner) await cluster.promote(added.id);
  await cluster.update(added.id, ['http://10.0.0.5:2380']);
  await cluster.remove(memberId('8e9e05c52164694d'));
  // @ts-expect-error no member has a lease's id
  await cluster.remove(leaseId('694d'));
  expectTypeOf(await cluster.members()).toEqualTypeOf<readonly Member[]>();
  await cluster.sync();
}

async function maintenance(): Promise<void> {
  const { maintenance: care } = client;
  expectTypeOf(care).toEqualTypeOf<Maintenance>();
  const first: MemberOptions = { endpoint: client.endpoints[0] };
  const status = await care.status(first);
  expectTypeOf(status).toEqualTypeOf<MemberStatus>();
  // There may be no leader, so callers must handle `undefined`.
  expectTypeOf(status.leader).toEqualTypeOf<MemberId | undefined>();
  if (status.leader !== undefined && status.id !== status.leader) await care.moveLeader(status.id);
  expectTypeOf([status.version, ...status.errors]).toEqualTypeOf<string[]>();
  expectTypeOf(status.isLearner).toBeBoolean();
  const counts = [status.revision, status.raftTerm, status.raftIndex, status.raftAppliedIndex];
  expectTypeOf([...counts, status.dbBytes, status.dbBytesInUse]).toEqualTypeOf<number[]>();

  for (const alarm of await care.alarms()) {
    expectTypeOf(alarm).toEqualTypeOf<Alarm>();
    expectTypeOf(alarm.member).toEqualTypeOf<MemberId>();
    if (alarm.type === 'NOSPACE') await care.disarm(alarm);
    else expectTypeOf(alarm.type).toEqualTypeOf<'CORRUPT'>();
  }
  // @ts-expect-error the endpoint is required
  await care.defragment();
  await care.defragment('https://10.0.0.1:2379');
  const mine = await care.hashKv({ revision: undefined });
  expectTypeOf(mine).toEqualTypeOf<HashKv>();
  const other = await care.hashKv({ revision: mine.revision, endpoint: 'https://10.0.0.2:2379' });
  expectTypeOf(mine.hash === other.hash || mine.compactRevision !== other.compactRevision).toBeBoolean();
  expectTypeOf(await care.downgrade('validate', '3.5')).toBeString();
  // @ts-expect-error there is nothing else to do about it
  await care.downgrade('start', '3.5');
  const options: SnapshotOptions = {
    endpoint: 'https://10.0.0.1:2379',
    verify: true,
    signal: AbortSignal.timeout(60_000),
    timeout: '1m',
    onProgress: ({ bytes, total }) => expectTypeOf(bytes / total).toBeNumber(),
  };
  for await (const piece of care.snapshot(options)) expectTypeOf(piece).toExtend<Uint8Array>();
}

async function leases(): Promise<void> {
  const { leases: all } = client;
  expectTypeOf(all).toEqualTypeOf<Leases>();
  for (const id of await all.list()) {
    expectTypeOf(id).toEqualTypeOf<LeaseId>();
    const { ttlMs, grantedTtlMs, keys } = await all.status(id, { keys: true });
    expectTypeOf(ttlMs / grantedTtlMs).toBeNumber();
    expectTypeOf(keys).toEqualTypeOf<readonly Uint8Array[]>();
    await all.revoke(id);
  }
  await using adopted = await all.adopt(leaseId('694d'));
  expectTypeOf(adopted.signal).toEqualTypeOf<AbortSignal>();
  expectTypeOf(adopted.ttlMs).toBeNumber();
  expectTypeOf(adopted).toEqualTypeOf<Lease>();
  expectTypeOf(await adopted.status()).toEqualTypeOf<LeaseStatus>();
  expectTypeOf(adopted.status).parameter(0).toEqualTypeOf<LeaseStatusOptions | undefined>();
  await adopted.revoke({ timeout: '1s' });
  const options: LeaseOptions = { ttl: '5s', keepAlive: false, id: leaseId(7n) };
  const own = await client.lease(options);
  // Wherever a lease is wanted its id will do, also one that only tools have seen.
  const known: readonly LeaseRef[] = [own, own.id, 0x694dn];
  for (const lease of known) expectTypeOf(typeof lease === 'bigint' ? lease : lease.id).toExtend<bigint>();
  // @ts-expect-error how long?
  await client.lease({});
}

export const promises: readonly unknown[] = [options, durations, requests, users, members, maintenance, leases];
