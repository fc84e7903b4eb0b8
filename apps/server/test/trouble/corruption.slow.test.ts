import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rpc } from '@kontiki/proto';
import type { Client } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import { InProcess } from '../in-process.js';

const KEY = Buffer.from('victim');
const VALUE = Buffer.from('a value that rots');
const PATIENCE = { timeout: 30_000, interval: 100 };
const OUT_OF_SERVICE = 'etcdserver: the data of this member is corrupt; use another member';

/** A server and a connection to it. */
class Member {
  #client: Client | undefined;
  flags: readonly string[] = [];

  constructor(readonly server: InProcess) {}

  get client(): Client {
    return (this.#client ??= this.server.client());
  }

  get snap(): string {
    return join(this.server.directory, 'data/member/snap');
  }

  start(): Promise<void> {
    return this.server.startAgain(this.flags);
  }

  stop(): Promise<void> {
    this.#client?.close();
    this.#client = undefined;
    return this.server.stop();
  }

  /** @param ignoreValue  the entry needs the stored value. @returns `OK` or the error */
  async put(key: Uint8Array = Buffer.from('other'), ignoreValue = false): Promise<string> {
    const reply = await this.client.kv.put(ignoreValue ? { key, ignoreValue } : { key, value: VALUE }, {
      timeoutMs: 5000,
    });
    return reply.ok ? 'OK' : reply.details;
  }

  /** @returns the value or the error */
  async get(key: Uint8Array = KEY, serializable = false): Promise<string> {
    const reply = await this.#post('kv/range', { key: Buffer.from(key).toString('base64'), serializable });
    return typeof reply === 'string' ? reply : `${Buffer.from(rpc.RangeResponse.decode(reply).kvs[0]?.value ?? [])}`;
  }

  async status(): Promise<rpc.StatusResponse> {
    const reply = await this.#post('maintenance/status', {});
    if (typeof reply === 'string') throw new Error(reply);
    return rpc.StatusResponse.decode(reply);
  }

  /** Uses the gateway, because a corrupt member refuses gRPC connections. @returns the response or the error */
  async #post(path: string, request: object): Promise<Uint8Array | string> {
    const response = await fetch(`http://${this.server.endpoint}/v3/${path}`, {
      method: 'POST',
      headers: { accept: 'application/protobuf', 'grpc-timeout': '5S', connection: 'close' },
      body: JSON.stringify(request),
    });
    const body = Buffer.from(await response.arrayBuffer());
    return response.ok ? body : JSON.parse(`${body}`).message;
  }

  async probes(): Promise<readonly number[]> {
    return Promise.all(['/livez', '/readyz', '/health'].map(async (path) => (await this.server.get(path)).status));
  }

  /** Flips a bit of the victim's value in a complete file, which a start does not read. Twice mends it. */
  flip(): void {
    const folder = join(this.snap, 'kontiki-db');
    const path = join(
      folder,
      readdirSync(folder)
        .filter((name) => name.endsWith('.kvs'))
        .sort()[0]!,
    );
    const bytes = readFileSync(path);
    bytes[bytes.indexOf(VALUE.subarray(0, 8)) + 10]! ^= 1;
    writeFileSync(path, bytes);
  }

  /** Restarts with the victim damaged. */
  async rot(): Promise<void> {
    await expect.poll(() => this.get(), PATIENCE).toBe(`${VALUE}`);
    await this.client.maintenance.defragment({});
    await expect.poll(() => this.put(), PATIENCE).toBe('OK');
    await this.stop();
    this.flip();
    await this.start();
  }
}

let members: readonly Member[] = [];
afterEach(async () => {
  for (const member of members) await member.stop().finally(() => member.server.dispose());
});

/** Starts a cluster, and puts the victim. */
async function start(count: number, ...flags: readonly string[]): Promise<readonly [Member, Member, Member]> {
  members = await Promise.all(Array.from({ length: count }, async () => new Member(await InProcess.create())));
  const initial = members.map(({ server }, i) => `m${i}=http://127.0.0.1:${server.peerPort}`).join();
  for (const [i, member] of members.entries()) {
    member.flags = [`--name=m${i}`, `--initial-cluster=${initial}`, '--strict-reconfig-check=false', ...flags];
  }
  await Promise.all(members.map((member) => member.start()));
  await expect.poll(() => members[0]!.put(KEY), PATIENCE).toBe('OK');
  return members as [Member, Member, Member];
}

async function makeLeader(member: Member): Promise<void> {
  const targetID = (await member.status()).header!.memberId;
  const move = async (): Promise<bigint> => {
    for (const { client } of members) await client.maintenance.moveLeader({ targetID });
    return (await member.status()).leader;
  };
  await expect.poll(move, PATIENCE).toBe(targetID);
}

describe('a flipped bit on one member of three', () => {
  it('is found by the periodic check; the member leaves service until its file is mended, and the others write', async () => {
    const [healthy, , damaged] = await start(3, '--corrupt-check-time=300ms');
    await damaged.rot();
    await expect.poll(() => damaged.probes(), PATIENCE).toEqual([200, 503, 503]);
    expect((await damaged.server.get('/metrics')).body).toContain('kontiki_server_trouble{kind="corruption"} 1');
    expect(await damaged.get(Buffer.from('other'), true)).toBe(OUT_OF_SERVICE);
    await expect.poll(() => healthy.put(), PATIENCE).toBe('OK');
    expect((await healthy.status()).errors).toEqual([]);

    damaged.flip();
    await expect.poll(() => damaged.get(), PATIENCE).toBe(`${VALUE}`);
    await expect.poll(() => existsSync(join(damaged.snap, 'corrupt')), PATIENCE).toBe(false);
  });

  it('makes a leader that reads it hand over and end its watches, and is not forgotten at a restart', async () => {
    const [healthy, , damaged] = await start(3);
    await damaged.rot();
    await makeLeader(damaged);
    const watch = await fetch(`http://${damaged.server.endpoint}/v3/watch`, {
      method: 'POST',
      body: '{"create_request":{"key":"YQ=="}}',
    });
    expect(await damaged.get()).toContain('is damaged at byte');
    expect(await watch.text()).toContain(OUT_OF_SERVICE);
    const id = (await damaged.status()).header!.memberId;
    await expect.poll(async () => [0n, id].includes((await healthy.status()).leader), PATIENCE).toBe(false);

    await damaged.stop();
    await damaged.start();
    expect(await damaged.get(Buffer.from('other'))).toBe(OUT_OF_SERVICE);
  });

  it('that an entry needs ends neither the process nor the writes, and the member notices its removal', async () => {
    const [healthy, , damaged] = await start(3);
    await damaged.rot();
    await makeLeader(damaged);
    await healthy.put(KEY, true);
    await expect.poll(() => damaged.probes(), PATIENCE).toEqual([200, 503, 503]);
    await expect.poll(() => healthy.put(), PATIENCE).toBe('OK');
    const { header, leader, errors } = await damaged.status();
    expect({ leader, errors }).toEqual({ leader: 0n, errors: ['etcdserver: no leader', 'trouble:corruption'] });
    const removed = expect(damaged.server.failed).rejects.toThrow(/removed/);
    await healthy.client.cluster.memberRemove({ ID: header!.memberId });
    await removed;
  });

  it('that an entry needs lets the member start, and continue exactly there when its file is mended', async () => {
    const [healthy, , damaged] = await start(3);
    await damaged.rot();
    await damaged.stop();
    await expect.poll(() => healthy.put(), PATIENCE).toBe('OK');
    // The member applies these together.
    for (const needsVictim of [false, true, false]) await healthy.put(needsVictim ? KEY : undefined, needsVictim);
    await damaged.start();
    await expect.poll(() => damaged.get(), PATIENCE).toBe(OUT_OF_SERVICE);
    await damaged.stop();
    damaged.flip();
    await damaged.start();
    await expect.poll(() => damaged.get(), PATIENCE).toBe(`${VALUE}`);
    expect((await damaged.status()).header!.revision).toBe((await healthy.status()).header!.revision);
  });
});

describe('a flipped bit on a single member', () => {
  it('rejects the write that needs it and all later ones, serves the other keys, and starts again', async () => {
    const [member] = await start(1);
    await member.rot();
    expect(await member.put(KEY, true)).toBe('etcdserver: corrupt cluster');
    for (const isRestarted of [false, true]) {
      if (isRestarted) await member.stop().then(() => member.start());
      expect(await member.put()).toBe('etcdserver: corrupt cluster');
      expect(await member.get(Buffer.from('other'))).toBe(`${VALUE}`);
      expect(await member.probes()).toEqual([200, 503, 503]);
    }
  });

  it('is found by a snapshot, and raises the alarm, which an operator can overrule', async () => {
    const [member] = await start(1);
    await member.rot();
    const save = async (): Promise<string> =>
      (await fetch(`http://${member.server.endpoint}/v3/maintenance/snapshot`, { method: 'POST', body: '{}' })).text();
    expect(await save()).toContain('is damaged at byte');
    expect(await save()).toContain('sends no snapshot');
    await expect.poll(() => member.put(), PATIENCE).toBe('etcdserver: corrupt cluster');
    const memberID = (await member.status()).header!.memberId;
    const { DEACTIVATE } = rpc.AlarmRequest_AlarmAction;
    await member.client.maintenance.alarm({ action: DEACTIVATE, memberID, alarm: rpc.AlarmType.CORRUPT });
    expect(await member.put()).toBe('OK');
  });
});

it('a member takes note of a report that is meant for it, and ends the trouble if its data turns out sound', async () => {
  const [{ server }] = await start(1);
  const { clusterId, memberId } = (await members[0]!.status()).header!;
  const report = async (cluster: bigint, member: bigint): Promise<number> => {
    const url = `http://127.0.0.1:${server.peerPort}/members/corrupt/${member.toString(16)}/2`;
    return (await fetch(url, { method: 'POST', headers: { 'X-Etcd-Cluster-ID': cluster.toString(16) } })).status;
  };
  const troubles = (): unknown =>
    server.lines.filter(({ caller }) => caller === 'node/trouble').map(({ level }) => level);
  expect([await report(1n, memberId), await report(clusterId, 1n), troubles()]).toEqual([412, 404, []]);
  expect(await report(clusterId, memberId)).toBe(200);
  await expect.poll(troubles, PATIENCE).toEqual(['error', 'info']);
  expect(await members[0]!.put()).toBe('OK');
});
