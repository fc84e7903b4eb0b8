/** Each test makes alerts fire, and follows their runbooks. The tests share one cluster, and run in order. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, type ClusterMember, ok, SmallDisk } from '@kontiki-tools/harness';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { findProgram } from '../../src/programs.js';
import { AlertRig, PATIENCE } from './alert-rig.js';

const prometheus = findProgram('prometheus');
const TROUBLE = 'KontikiMemberInTrouble';
const key = Buffer.from('load');
const on = ({ endpoint }: ClusterMember): string => `instance="${endpoint}"`;

describe.skipIf(prometheus === undefined || process.platform !== 'linux')('the runbook works if', () => {
  let rig: AlertRig;
  let m1: ClusterMember;
  let m2: ClusterMember;
  let m3: ClusterMember;

  beforeAll(async () => {
    rig = await AlertRig.start(prometheus!);
    [m1, m2, m3] = [rig.cluster.member('m1'), rig.cluster.member('m2'), rig.cluster.member('m3')];
  });
  afterEach(() => rig.expectAllWrites());
  afterAll(() => rig?.dispose());

  async function restartEach(...flags: readonly string[]): Promise<void> {
    for (const member of rig.cluster.members) {
      await member.stop();
      await member.process.startAgain(flags);
    }
  }

  it('members are missing from the targets', async () => {
    rig.setTargets([m1.endpoint, m2.endpoint]);
    const runbook = await rig.fires('KontikiMemberAbsent');
    rig.setTargets([]);
    expect(await rig.fires('KontikiClusterAbsent')).toEqual(runbook);
    const lines = (await rig.shell(runbook.block('member list'))).trim().split('\n');
    rig.setTargets(lines.map((line) => new URL(line.split(', ')[4]!).host));
    await rig.ends('KontikiClusterAbsent');
    await rig.ends('KontikiMemberAbsent');
  });

  it('a member is down, but has its data', async () => {
    await m3.kill();
    await rig.write(m1);
    expect((await rig.fires('KontikiMemberDown', on(m3))).text).toMatch(/its\s+data[^.]*restart/);
    await m3.process.startAgain();
    await rig.ends('KontikiMemberDown');
  });

  it('a member is cut off, and its requests fail', async () => {
    const logged = m3.process.log(1e9).length;
    for (const other of ['m1', 'm2']) rig.cluster.links.setBoth('m3', other, { refuse: true });
    const runbook = await rig.fires('KontikiPeerDisconnected', on(m3));
    await Promise.all([
      rig.fires('KontikiRequestsFail', '', () =>
        m3.client.kv.put({ key }, { metadata: { hasleader: 'true' }, timeoutMs: 500 }),
      ),
      rig.fires('KontikiNoLeader', on(m3)).then(() => rig.diagnoses('peers-disconnected', 'member-isolated')),
      rig.write(m1),
    ]);
    expect(await rig.shell(runbook.block('endpoint status'))).toMatch(new RegExp(`${m3.endpoint}.*no leader`));
    expect(m3.process.log(1e9).slice(logged)).toMatch(/"warn".*peer/);
    rig.cluster.links.heal();
    await rig.ends('KontikiPeerDisconnected');
    await rig.ends('KontikiNoLeader');
  });

  /** Lowers the limit of m1 until its next start, and connects clients until it is nearly reached. */
  async function useDescriptors(): Promise<readonly Client[]> {
    const { pid } = m1.process;
    await rig.shell(`prlimit --pid ${pid} --nofile=1024`);
    const connected: Client[] = [];
    while (readdirSync(`/proc/${pid}/fd`).length < 830) {
      const clients = Array.from({ length: 20 }, () => m1.connect());
      await Promise.all(clients.map((client) => ok(client.kv.range({ key, serializable: true }))));
      connected.push(...clients);
    }
    return connected;
  }

  it.skipIf(!findProgram('ss') || !findProgram('prlimit'))('a client leaks connections', async () => {
    const { clientPort } = m1.process;
    const leaked = await useDescriptors();
    const runbook = await rig.fires('KontikiFileDescriptors', on(m1));
    const script = runbook.block('ss ').replace('2379', String(clientPort));
    const [count, address] = (await rig.shell(script)).trim().split(/\s+/);
    expect(address).toBe('127.0.0.1');
    expect(Number(count)).toBeGreaterThanOrEqual(leaked.length);
    await rig.diagnoses('open-files');
    for (const client of leaked) client.close();
    await rig.ends('KontikiFileDescriptors');
  });

  it.skipIf(!findProgram('prlimit'))('all connections are needed, so the limit must be raised', async () => {
    const clients = await useDescriptors();
    await rig.fires('KontikiFileDescriptors', on(m1));
    expect(await rig.diagnoses('open-files')).toContain('raise the limit');
    for (const client of clients) client.close();
    // The new process inherits the higher limit of this one.
    await m1.stop();
    await m1.process.startAgain();
    const again = clients.map(() => m1.connect());
    for (const client of again) await ok(client.kv.range({ key, serializable: true }));
    await rig.clears('open-files');
    await rig.ends('KontikiFileDescriptors');
    for (const client of again) client.close();
  });

  it('a member gets too little CPU time', async () => {
    const runbook = await rig.fires('KontikiBusy', on(m2), async () => {
      m2.pause();
      await sleep(200);
      m2.resume();
    });
    await rig.shows(runbook, 'Delay of the event loop', m2, 0.1);
    await rig.ends('KontikiBusy', on(m2));
  });

  it('the disk of a member hangs, and it falls behind', async () => {
    const leader = await rig.cluster.waitHealthy();
    const member = leader === m3 ? m2 : m3;
    rig.delayWal(member, Number.POSITIVE_INFINITY);
    await rig.write(leader);
    for (let written = 0; written <= 5000;) {
      const replies = await Promise.all(Array.from({ length: 200 }, () => leader.client.kv.put({ key })));
      written += replies.filter((reply) => reply.ok).length;
    }
    const runbook = await rig.fires('KontikiMemberBehind', on(member));
    await rig.shows(runbook, 'Entries to apply', member, 5000);
    await rig.fires(TROUBLE, `${on(member)}, kind="disk_stall"`);
    await rig.diagnoses('disk-stall', 'member-lagging');
    expect((await fetch(`${member.process.clientUrl}/livez`)).status).toBe(200);
    rig.delayWal(member, 0);
    await rig.ends(TROUBLE);
    await rig.ends('KontikiMemberBehind');
  });

  it.skipIf(!SmallDisk.isPossible())('the disk of a member is full, and nothing can be deleted', async () => {
    const [data, larger] = [join(m2.process.directory, 'small'), m2.process.dataDirectory];
    const disk = SmallDisk.mount(data, 100);
    onTestFinished(() => disk.unmount());
    await m2.stop();
    await rig.shell(`mv '${larger}/member' '${data}'`);
    await m2.process.startAgain([`--data-dir=${data}`]);
    // Not `disk.fill()`, which would block the proxies in this process.
    await rig.shell(`cat /dev/zero > '${data}/filler' || true`);
    await rig.write(m1);

    const runbook = (await rig.fires(TROUBLE, `${on(m2)}, kind="low_space"`)).linkAfter('`low_space`');
    // The guide's member is m1, on another machine.
    const setup = `larger='${larger}'; ssh() { shift; eval "$*"; }; sudo() { "$@"; }; systemctl() { :; }; kontikictl() { :; }\n`;
    const run = (words: string): Promise<string> =>
      rig.shell(setup + runbook.block(words).replaceAll('/var/lib/kontiki/m1.data', data));
    await rig.shell(`mkdir -p cluster/m1 && echo 'data-dir: ${data}' > cluster/m1/config.yml`);
    expect(await run('df -h')).toContain('100%');
    await m2.stop();
    await run('cp -a');
    expect(await rig.shell('cat cluster/m1/config.yml')).toBe(`data-dir: ${larger}\n`);
    await m2.process.startAgain();
    await rig.ends(TROUBLE);
  });

  it('the data grows towards the quota', async () => {
    // For the test of elections: doctor needs 40 seconds of slow round trips. Their probes do not name their sender.
    for (const { name } of rig.cluster.members) rig.cluster.links.set('', name, { delayMs: 300 });
    const put = () => m1.client.kv.put({ key, value: Buffer.alloc(1e6) });
    const usedBytes = async (): Promise<number> => Number((await ok(m1.client.maintenance.status({}))).dbSizeInUse);
    for (let i = 0; i < 8; i++) await put();
    const runbook = await rig.fires('KontikiQuotaUsedTomorrow', on(m1), put);
    const before = await usedBytes();
    expect(await rig.shell(runbook.block('kontikictl du'))).toContain('HISTORY');
    await rig.shell(runbook.linkAfter('`HISTORY`').block('kontikictl compaction'));
    await expect.poll(usedBytes, PATIENCE).toBeLessThan(before / 2);
    await restartEach('--quota-backend-bytes=1000000000000');
    await rig.ends('KontikiQuotaUsedTomorrow');
  });

  it('a file of a member is damaged', async () => {
    const value = Buffer.from('a value that will be damaged');
    await ok(m3.client.kv.put({ key, value }));
    const database = join(m3.process.dataDirectory, 'member/snap/kontiki-db');
    const before = readdirSync(database);
    await ok(m3.client.maintenance.defragment({}));
    // Only the files that the defragmentation has written: the others are being removed.
    for (const name of readdirSync(database).filter((each) => /^\w+-.*\.kvs$/.test(each) && !before.includes(each))) {
      const path = join(database, name);
      const bytes = readFileSync(path);
      if (!bytes.includes(value)) continue;
      bytes[bytes.indexOf(value)]! ^= 1;
      writeFileSync(path, bytes, { flag: 'r+' });
    }
    const runbook = await rig.fires(TROUBLE, `${on(m3)}, kind="corruption"`, () => m3.client.maintenance.hashKV({}));
    await rig.shell(runbook.linkAfter('`corruption`').block('member rebuild'));
    await rig.ends(TROUBLE);
    const { kvs, header } = await ok(m3.client.kv.range({ key }));
    expect(Buffer.from(kvs[0]!.value)).toEqual(value);
    m3.id = header!.memberId;
  });

  it('delays of the network cause elections', async () => {
    const { cluster } = rig;
    const holdLinks = ({ name }: ClusterMember): void => {
      for (const other of cluster.members) cluster.links.setBoth(name, other.name, { cut: 'hold' });
    };
    const causeElection = async (): Promise<void> => {
      const leader = await cluster.waitHealthy();
      holdLinks(leader);
      await expect.poll(async () => ((await cluster.leader()) ?? leader).name, PATIENCE).not.toBe(leader.name);
      for (const other of cluster.members) cluster.links.setBoth(leader.name, other.name, { cut: 'no' });
    };
    // Doctor attributes up to two of them to the restarts of other members.
    for (let i = 0; i < 5; i++) await causeElection();
    const runbook = await rig.fires('KontikiLeaderChanges', '', causeElection);
    await rig.shows(runbook, 'Round trip between members', m1, 0.2);
    const timeout = /Raise `(--[\w-]+)`/.exec(runbook.text)![1];
    const report = await rig.diagnoses('frequent-elections', 'slow-network');
    expect(report).toContain(`${timeout} should be at least ten round trips`);
    const [, heartbeat] = new RegExp(`raise (--[\\w-]+) and ${timeout}`).exec(report)!;
    await restartEach(`${timeout}=10000`, `${heartbeat}=300`);

    const leader = await cluster.waitHealthy();
    holdLinks(leader);
    // Longer than any election timeout of the default settings.
    await sleep(2200);
    cluster.links.heal();
    expect((await cluster.waitHealthy()).name).toBe(leader.name);
    await rig.clears('frequent-elections');
  });

  it('the disk of a member is slow', async () => {
    const member = (await rig.cluster.waitHealthy()) === m3 ? m2 : m3;
    const { dataDirectory, directory } = member.process;
    rig.delayWal(member, 200);
    const runbook = await rig.fires('KontikiSlowDisk', on(member), () => rig.write(member));
    await rig.shows(runbook, 'fsync of the log', member, 0.1);
    // Doctor ignores a few slow writes.
    for (let i = 0; i < 20; i++) await rig.write(member);
    expect(await rig.diagnoses('slow-disk')).toContain(`Member ${member.name} has a slow disk`);
    const move = runbook.linkAfter('| fsync of the log');
    const walDirectory = join(directory, 'fast');
    const fill = (text: string): string =>
      text.replaceAll('DATA_DIR', dataDirectory).replaceAll('WAL_DIR', walDirectory);
    const flags = [fill(/--wal-dir=\w+/.exec(move.text)![0])];
    mkdirSync(walDirectory);
    await member.stop();

    // Neither the flag without the files, nor the move without the flag, may start a member that has forgotten its log.
    await expect(member.process.startAgain(flags)).rejects.toThrow('has no log');
    await rig.shell(fill(move.block('cp -a')));
    await expect(member.process.startAgain()).rejects.toThrow('ended before it served');
    // The writes after this test succeed only if they do not use the old disk.
    rig.delayWal(member, Number.POSITIVE_INFINITY);
    await member.process.startAgain(flags);
  });
});
