import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import {
  Client,
  findEarlierKontiki,
  findEtcdOf,
  freePorts,
  ok,
  type ServerOptions,
  ServerProcess,
} from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { runEtcdctl } from './etcdctl.js';

const TTL = 3600;
/** A lease gets its countdown after 310 s. Real processes have no faster clock, so all scenarios wait together. */
const IDLE_SECONDS = 320;
const CURRENT: ServerOptions = { kind: 'kontiki' };
const earlier = findEarlierKontiki('0.6.0');
const etcds = (['3.5', '3.6', '3.7'] as const).map((version) => findEtcdOf(version));

/** Members whose programs can be replaced, with the leases 1 and 2. The first member leads while these become idle. */
class IdleLeases implements AsyncDisposable {
  readonly #root = mkdtempSync(join(tmpdir(), 'kontiki-countdowns-'));
  readonly #servers: ServerProcess[] = [];
  #ports: readonly number[] = [];

  async start(programs: readonly ServerOptions[]): Promise<void> {
    this.#ports = await freePorts(2 * programs.length);
    for (const [i, program] of programs.entries())
      this.#create(i, program, mkdtempSync(join(this.#root, 'm'))).launch();
    await Promise.all(this.#servers.map((server) => server.ready()));
    await this.lead(0);
    for (const ID of [1n, 2n]) await this.#call(0, ({ lease }) => ok(lease.leaseGrant({ ID, TTL })));
    await setTimeout(IDLE_SECONDS * 1000);
  }

  async replace(i: number, program: ServerOptions): Promise<void> {
    await this.#servers[i]!.stop();
    await this.#create(i, program, this.#servers[i]!.directory).startAgain();
  }

  async lead(i: number): Promise<void> {
    const endpoints = this.#servers.map(({ endpoint }) => endpoint);
    const leads = async (): Promise<boolean> => {
      const { header, leader } = await this.#call(i, ({ maintenance }) => ok(maintenance.status({})));
      if (leader !== header!.memberId) await runEtcdctl(endpoints, ['move-leader', header!.memberId.toString(16)]);
      return leader === header!.memberId;
    };
    await expect.poll(leads, { interval: 500 }).toBe(true);
  }

  async renew(i: number, id: number): Promise<void> {
    const { stdout } = await runEtcdctl([this.#servers[i]!.endpoint], ['lease', 'keep-alive', '--once', `${id}`]);
    expect(stdout).toContain(`TTL(${TTL})`);
  }

  /** Makes a member the leader. @returns for each lease whether it goes on from where it was */
  async continuedUnder(i: number): Promise<readonly boolean[]> {
    await this.lead(i);
    await this.#call(i, ({ kv }) => ok(kv.put({ key: Uint8Array.of(1) })));
    const timeOf = (ID: bigint) => this.#call(i, ({ lease }) => ok(lease.leaseTimeToLive({ ID })));
    return (await Promise.all([1n, 2n].map(timeOf))).map((lease) => lease.TTL < TTL - 300);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.dispose()));
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 5 });
  }

  #create(i: number, program: ServerOptions, directory: string): ServerProcess {
    const peer = (at: number): string => `http://127.0.0.1:${this.#ports[2 * at + 1]}`;
    this.#servers[i] = ServerProcess.ofMember({
      ...program,
      flags: ['--election-timeout=5000', '--heartbeat-interval=500'],
      member: {
        name: `m${i}`,
        clientPort: this.#ports[2 * i]!,
        peerPort: this.#ports[2 * i + 1]!,
        advertisedPeerUrl: peer(i),
        initialCluster: () => Array.from({ length: this.#ports.length / 2 }, (_, at) => `m${at}=${peer(at)}`).join(),
        initialClusterState: () => 'new',
        directory,
      },
    });
    return this.#servers[i];
  }

  async #call<T>(i: number, call: (client: Client) => Promise<T>): Promise<T> {
    const client = new Client(this.#servers[i]!.endpoint);
    return call(client).finally(() => client.close());
  }
}

async function besideAnotherLeader(other: ServerOptions): Promise<void> {
  await using cluster = new IdleLeases();
  await cluster.start([CURRENT, CURRENT, other]);
  expect(await cluster.continuedUnder(1)).toEqual([true, true]);
  await cluster.renew(2, 2);
  expect(await cluster.continuedUnder(0)).toEqual([true, false]);
  expect(await cluster.continuedUnder(2)).toEqual([false, false]);
  await cluster.renew(2, 1);
  expect(await cluster.continuedUnder(0)).toEqual([false, false]);
}

async function rolledBackWithinOneTerm(old: ServerOptions): Promise<void> {
  await using cluster = new IdleLeases();
  await cluster.start([CURRENT, CURRENT, CURRENT]);
  await cluster.replace(1, CURRENT);
  expect(await cluster.continuedUnder(1)).toEqual([true, true]);
  await cluster.replace(2, old);
  await cluster.renew(2, 1);
  await cluster.replace(2, CURRENT);
  expect(await cluster.continuedUnder(2)).toEqual([false, false]);
  await cluster.renew(2, 2);
  expect(await cluster.continuedUnder(0)).toEqual([false, false]);
}

it.skipIf(earlier === undefined || etcds.includes(undefined))(
  'countdowns pass etcd and 0.6.0 without effect, and end where one of them may have hidden a renewal',
  async () => {
    const old: ServerOptions = { kind: 'kontiki', kontiki: earlier! };
    const others = [old, ...etcds.map((etcd): ServerOptions => ({ kind: 'etcd', etcd: etcd! }))];
    const results = await Promise.allSettled([...others.map(besideAnotherLeader), rolledBackWithinOneTerm(old)]);
    expect(results.map((each) => (each.status === 'rejected' ? each.reason : 'passed'))).toEqual(
      Array(5).fill('passed'),
    );
  },
);
