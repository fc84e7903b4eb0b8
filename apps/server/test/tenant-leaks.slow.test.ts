import { type DeepPartial, kontiki, type MethodDefinition, rpc } from '@kontiki/proto';
import { fromLatin1, pause } from '@kontiki/std';
import { type Machine, SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';
import { HOLDING_COSTS } from '../src/memory/holdings.js';

const AUTH = rpc.AuthDefinition.methods;
const LEASE = rpc.LeaseDefinition.methods;
const QUOTAS = kontiki.QuotasDefinition.methods;
const REFUSED = /too many leases or watches: user "a" holds/;
const prefix = fromLatin1('a/');

async function connect(machine: Machine, name?: string) {
  const channel = machine.connect();
  const metadata: Record<string, string> = {};
  const call = async <Request, Response>(
    { path, requestType, responseType }: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
  ): Promise<Response> =>
    responseType.decode(
      await channel.unary(path, requestType.encode(requestType.create(request)).finish(), { metadata }),
    );
  if (name !== undefined) metadata['token'] = (await call(AUTH.authenticate, { name, password: name })).token;
  const stream = channel.stream(rpc.WatchDefinition.methods.watch.path, { metadata });
  const next = async () => rpc.WatchResponse.decode((await stream.receive())![0]!);
  const ask = (request: DeepPartial<rpc.WatchRequest>) => {
    stream.send(rpc.WatchRequest.encode(rpc.WatchRequest.create(request)).finish());
    return next();
  };
  const keyOf = (length: number): Uint8Array => Buffer.from(`${name}/`.padEnd(length));
  return {
    ...{ call, stream, next },
    keepAlive: () => channel.stream(LEASE.leaseKeepAlive.path, { metadata }),
    grant: async () => (await call(LEASE.leaseGrant, { TTL: 3600 })).ID,
    put: () => call(rpc.KVDefinition.methods.put, { key: keyOf(0) }),
    watch: (length = 0) => ask({ requestUnion: { $case: 'createRequest', value: { key: keyOf(length) } } }),
    cancel: (watchId: bigint) => ask({ requestUnion: { $case: 'cancelRequest', value: { watchId } } }),
  };
}

async function share(cluster: SimulatedCluster, voters: number, flag: string) {
  const machines = await cluster.bootstrap(voters, [flag]);
  await pause(cluster.time.clock, 2000);
  const { call } = await connect(machines[0]);
  await call(QUOTAS.set, { quota: { prefix, maxKeys: 10 } });
  for (const name of ['root', 'a', 'b']) {
    const perm = { permType: 2 as const, key: fromLatin1(`${name}/`), rangeEnd: fromLatin1(`${name}0`) };
    await call(AUTH.userAdd, { name, password: name });
    await call(AUTH.roleAdd, { name });
    await call(AUTH.roleGrantPermission, { name, perm });
    await call(AUTH.userGrantRole, { user: name, role: name });
  }
  await call(AUTH.authEnable, {});
  return machines;
}

/** Grants leases until that fails. */
async function leak(user: { grant(): Promise<bigint> }): Promise<bigint[]> {
  const ids: bigint[] = [];
  const loop = async (): Promise<never> => {
    for (;;) ids.push(await user.grant());
  };
  await Promise.allSettled(Array.from({ length: 20 }, loop));
  return ids;
}

it('all members refuse only the user who leaks leases, until they are revoked', () =>
  SimulatedCluster.run(async (cluster) => {
    const machines = await share(cluster, 3, '--quota-backend-bytes=60000');
    const a = await connect(machines[1], 'a');
    const ids = await leak(a);
    await a.put();
    for (const machine of machines) {
      const [heavy, light] = [await connect(machine, 'a'), await connect(machine, 'b')];
      await Promise.all([light.put(), light.grant()]);
      await expect(heavy.grant()).rejects.toThrow(REFUSED);
      expect(await heavy.watch()).toMatchObject({ canceled: false });
      expect(machine.log.filter((line) => line.includes('holds too many'))).toHaveLength(1);
    }
    await Promise.all(ids.map((ID) => a.call(LEASE.leaseRevoke, { ID })));
    await Promise.all([a.grant(), a.put()]);
  }));

it('a user holds nothing after their leases and streams have ended', () =>
  SimulatedCluster.run(async (cluster) => {
    const [machine] = await share(cluster, 1, '--memory-budget=128MiB');
    const a = await connect(machine, 'a');
    const [ID, renewals] = [await a.grant(), a.keepAlive()];
    renewals.send(rpc.LeaseKeepAliveRequest.encode({ ID }).finish());
    await renewals.receive();
    a.stream.cancel();
    await a.call(LEASE.leaseRevoke, { ID });
    expect(machine.running.holdings.of('a')).toMatchObject({ leases: 0, memoryBytes: HOLDING_COSTS.stream });
    renewals.cancel();
    await pause(cluster.time.clock, 100);
    expect(machine.running.holdings.of('a')).toBeUndefined();
  }));

it('a leak is stopped again after a restart, and a larger database admits more', () =>
  SimulatedCluster.run(async (cluster) => {
    const [machine] = await share(cluster, 1, '--quota-backend-bytes=60000');
    const restart = async (...flags: string[]) => {
      await machine.stop();
      machine.flags = [...machine.flags, ...flags];
      await machine.open();
      await pause(cluster.time.clock, 5000);
      return connect(machine, 'a');
    };
    await leak(await connect(machine, 'a'));
    const { length } = await leak(await restart());
    const b = await connect(machine, 'b');
    await Promise.all([b.put(), b.grant()]);
    expect((await leak(await restart('--quota-backend-bytes=90000'))).length).toBeGreaterThan(length);
  }));

it('a member refuses only the user who leaks watches, ends none, and does so only with quotas', () =>
  SimulatedCluster.run(async (cluster) => {
    const [machine] = await share(cluster, 1, '--memory-budget=128MiB');
    const [a, b, root] = [await connect(machine, 'a'), await connect(machine, 'b'), await connect(machine, 'root')];
    const fill = async (): Promise<void> => {
      for (let i = 0; i < 60 && !(await a.watch(1e6)).canceled; i++);
      expect((await a.watch()).cancelReason).toMatch(REFUSED);
    };
    await a.watch();
    await fill();
    await expect(a.grant()).rejects.toThrow(REFUSED);
    await Promise.all([a.put(), b.put(), b.grant()]);
    expect((await a.next()).events).toHaveLength(1);
    expect(await b.watch()).toMatchObject({ canceled: false });
    for (const id of [1n, 2n]) await a.cancel(id);
    await a.grant();
    await fill();

    await root.call(QUOTAS.delete, { prefix });
    expect(await a.watch()).toMatchObject({ canceled: false });
    await a.grant();
    a.stream.cancel();
    await pause(cluster.time.clock, 100);
    expect(machine.running.holdings.of('a')).toEqual({
      user: 'a',
      leases: 1,
      watchers: 0,
      memoryBytes: HOLDING_COSTS.lease,
    });
  }));

it('more memory admits more watches of a refused user', () =>
  SimulatedCluster.run(async (cluster) => {
    const [machine] = await share(cluster, 1, '--memory-budget=128MiB');
    const admitted = async (most: number): Promise<number> => {
      const a = await connect(machine, 'a');
      let count = 0;
      while (count < most && !(await a.watch(1e6)).canceled) count++;
      return count;
    };
    const before = await admitted(60);
    expect(before).toBeLessThan(60);
    await machine.stop();
    machine.flags = [...machine.flags, '--memory-budget=256MiB'];
    await machine.open();
    await pause(cluster.time.clock, 5000);
    expect(await admitted(before + 1)).toBe(before + 1);
  }));
