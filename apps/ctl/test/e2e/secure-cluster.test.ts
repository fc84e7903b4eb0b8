import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Diagnosis } from '@kontiki/diagnosis';
import { Client, findKontiki, freePorts, ok } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { ClusterFolder } from '../../src/cluster-folder/cluster-folder.js';
import { type Invocation, nameOf } from '../../src/command-line/command.js';
import { Flags } from '../../src/command-line/flag.js';
import { clusterCommand } from '../../src/commands/cluster/definition.js';
import { openSource } from '../../src/commands/cluster/restore-source.js';
import { readWanted } from '../../src/deploy/folder/wanted.js';
import type { SourceOptions } from '../../src/deploy/run/restored-data.js';
import { get } from '../../src/session/http.js';
import { S3Mock } from '../backup/s3-mock.js';
import { Workbench } from '../certificates/workbench.js';

const bench = new Workbench();
const PATIENCE = '--command-timeout 30s';
const AS_ADMIN = '--cacert @/c/admin/ca.crt --cert @/c/admin/client.crt --key @/c/admin/client.key';
let ports: readonly number[];
let member: ChildProcess;

const withFolder = (line: string) => bench.ctl(`${line} --dir @/c ${PATIENCE}`);
const urlOf = (i: number): string => `https://127.0.0.1:${ports[i]}`;
const asAdmin = (line: string, endpoints = urlOf(0)) => bench.ctl(`${line} --endpoints ${endpoints} ${AS_ADMIN}`);

function tlsOf(name: string): { readonly ca: string; readonly cert: string; readonly key: string } {
  const read = (file: string): string => bench.read(`c/${name}/${file}`);
  return { ca: read('ca.crt'), cert: read('client.crt'), key: read('client.key') };
}

/** Waits for a finding of doctor. @returns the arguments of the command that its remedy names */
function commandAdvisedFor(rule: string, flags: string): Promise<string> {
  let seconds = 0;
  return vi.waitFor(async () => {
    seconds += 2;
    const { stdout } = await bench.ctl(`doctor -w json --command-timeout ${seconds}s ${flags}`);
    const finding = (JSON.parse(stdout) as Diagnosis).findings.find((each) => each.rule === rule);
    const { text, invocation } = finding?.remedy.at(-1) ?? expect.unreachable(stdout);
    return invocation?.argv.slice(1).join(' ') ?? /`kontikictl (.*?)`/.exec(text)![1]!;
  }, 90_000);
}

function startMember(): void {
  member = spawnMember('m1');
}

function spawnMember(name: string): ChildProcess {
  return spawn(process.execPath, [findKontiki()!, '--config-file', `${name}/config.yml`], {
    cwd: bench.at('c'),
    stdio: 'ignore',
  });
}

beforeAll(async () => {
  ports = await freePorts(4);
  await withFolder(`cluster init m1=127.0.0.1:${ports[0]}:${ports[1]}`);
  startMember();
  expect(await withFolder('cluster enable-auth')).toMatchObject({ code: 0 });
});

afterAll(async () => {
  if (member?.kill('SIGKILL')) await once(member, 'exit');
  bench[Symbol.dispose]();
});

it('cert check and doctor name a connected client whose certificate expires', async () => {
  await withFolder('cert issue alice --role root --valid-for 2d');
  const client = new Client(`127.0.0.1:${ports[0]}`, tlsOf('alice'));
  onTestFinished(() => client.close());
  await ok(client.kv.put({ key: Uint8Array.of(97) }));
  // The folder has a new certificate, which the client has not received.
  await withFolder('cert renew alice');
  expect(await withFolder('cert check')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('connected client "alice" expires'),
  });
  const { stdout } = await asAdmin(`doctor ${PATIENCE}`);
  expect(stdout).toContain('connected client "alice"');
  expect(stdout).not.toMatch(/mismatch|endpoint-/);
  expect(stdout).toMatch(/Not checked:\n {2}- Other machines.*\n(?: {2}- Responses that came too late.*\n)?\n/);
  client.close();
  await expect.poll(() => withFolder('cert check')).toMatchObject({ code: 0 });
});

it('the metrics name no client whose certificate is far from its expiry', async () => {
  const deadline = { signal: new AbortController().signal };
  expect((await get(urlOf(0), '/metrics', tlsOf('admin'), deadline)).body).not.toContain('"root"');
});

it('the command that doctor advises for a failed handshake names the cause', async () => {
  await bench.ctl('cluster init m1=127.0.0.1 --dir @/other');
  const flags = `--endpoints ${urlOf(0)} ${AS_ADMIN.replace('@/c/', '@/other/')}`;
  const command = await commandAdvisedFor('endpoint-failed', flags);
  expect(await bench.ctl(`${command} ${flags} ${PATIENCE}`)).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/Problem: .*Kontiki CA.*\n +Remedy/),
  });
});

it('snapshot save chooses among several endpoints, of which one is down', async () => {
  expect(await asAdmin('snapshot save @/s.db', `${urlOf(2)},${urlOf(0)}`)).toMatchObject({ code: 0 });
  expect(await bench.ctl('snapshot status @/s.db')).toMatchObject({ code: 0 });
});

it("a restore uses the folder's settings, and says that it revives deleted users", async () => {
  const words = `backup run --once --to backups --endpoints ${urlOf(0)} ${AS_ADMIN} ${PATIENCE}`.replaceAll('@/', '');
  const program = join(import.meta.dirname, '../../bin/kontikictl.js');
  const backUp = () => promisify(execFile)(process.execPath, [program, ...words.split(' ')], { cwd: bench.path });
  const restore = (line: string) => bench.ctl(`${line} --cluster-dir @/c --name m1`);
  await asAdmin(`user add gone --no-password ${PATIENCE}`);
  await backUp();
  bench.write('c/settings.yml', 'max-txn-ops: 200\n');
  const { stdout } = await restore('backup restore --from @/backups --at latest --data-dir @/latest');
  expect(stdout).toContain(`are m1=${urlOf(1)}\n`);
  expect(stdout).toContain('If access was changed after that');
  expect(bench.read('c/m1/config.yml')).toContain('max-txn-ops: 200');
  await asAdmin(`user delete gone ${PATIENCE}`);
  await backUp();
  const earlier = await restore(`backup restore --from @/backups --data-dir @/earlier ${/--at \S+/.exec(stdout)![0]}`);
  expect(earlier.stdout).toMatch(/have changed since this point.*deleted users/);
  expect((await restore('snapshot restore @/s.db --data-dir @/saved')).stderr).toContain('old passwords');
});

it("cluster restore reads a bucket with the folder's variables, and not with the operator's keys", async () => {
  using bucket = await S3Mock.start();
  for (const [name, text] of Object.entries(bench.contents('backups'))) {
    if (!name.startsWith('LOCK')) bucket.objects.set(name, Buffer.from(text, 'latin1'));
  }
  const variables = {
    AWS_ACCESS_KEY_ID: 'first',
    AWS_SECRET_ACCESS_KEY: 's',
    AWS_ENDPOINT_URL: `http://127.0.0.1:${bucket.port}`,
  };
  bench.write(
    's3.env',
    Object.entries(variables)
      .map((pair) => `${pair.join('=')}\n`)
      .join(''),
  );
  await bench.ctl(
    'cluster init m1=127.0.0.1 --dir @/s3 --backup-machine m1 --backup-to s3://backups --backup-variables @/s3.env',
  );
  const environment = { ...process.env };
  onTestFinished(() => {
    for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
    Object.assign(process.env, environment);
  });
  Object.assign(process.env, { AWS_ACCESS_KEY_ID: 'mine', AWS_PROFILE: 'mine', no_proxy: '*' });

  const folder = await ClusterFolder.open(bench.at('s3'));
  const flags = new Flags(clusterCommand.commands!.find((each) => nameOf(each) === 'restore')!.flags!);
  flags.setDefault('at', 'latest');
  const options = {
    folder,
    wanted: await readWanted(folder),
    shell: undefined,
    work: bench.path,
    point: undefined,
    needsWriter: true,
  };
  await using source = await openSource({ flags } as Invocation, options as SourceOptions);
  expect(source.title).toMatch(/^revision \d+ .* in s3:\/\/backups/);
  expect(source.writer).toMatchObject({ destination: 's3://backups', isForRecipient: false });
  expect(source.writer.peerUrls).toEqual([JSON.parse(bench.read('c/cluster.json')).members[0].peerUrl]);
});

it('cluster sync prevents a second bootstrap, even if the addresses have not changed', async () => {
  expect(bench.read('c/m1/config.yml')).toContain('\ninitial-cluster-state: new\n');
  await withFolder('cluster sync');
  expect(bench.read('c/m1/config.yml')).toContain('\ninitial-cluster-state: existing\n');
});

it('member add points to cluster add, which keeps initial-cluster up to date', async () => {
  const added = await asAdmin(`member add m2 --learner --peer-urls ${urlOf(3)} ${PATIENCE}`);
  expect.soft(added.stderr).toContain('cluster add');
  bench.write('c/m1/config.yml', `${bench.read('c/m1/config.yml')}log-level: warn\n`);
  expect(await withFolder(`cluster add m2=127.0.0.1:${ports[2]}:${ports[3]}`)).toMatchObject({ code: 0 });
  expect(bench.read('c/m1/config.yml')).toContain(`m2=${urlOf(3)}"\ninitial-cluster-state: existing\n`);
  expect(bench.read('c/m2/config.yml')).toContain('log-level: warn');
  await asAdmin(`member remove ${/Member +(\w+)/.exec(added.stdout)![1]} ${PATIENCE}`);
  await withFolder(await commandAdvisedFor('endpoint-stale', `--endpoints ${urlOf(0)},${urlOf(2)} ${AS_ADMIN}`));
  expect(bench.read('c/admin/env')).toContain(`ETCDCTL_ENDPOINTS=${urlOf(0)}\n`);
  expect(bench.read('c/m1/config.yml')).not.toContain('m2=');
  expect(bench.read('c/m1/config.yml')).toContain('log-level: warn');
});

it('cluster remove needs no SSH for a folder that is not deployed, and keeps the last voter', async () => {
  await withFolder(`cluster add extra=127.0.0.1:${(await freePorts(2)).join(':')}`);
  expect((await withFolder('cluster remove extra --dry-run')).stdout).toContain('Nothing was changed');
  expect((await asAdmin(`member list ${PATIENCE}`)).stdout).toContain('unstarted');
  expect(await withFolder('cluster remove extra')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('key stays valid'),
  });
  expect((await asAdmin(`member list ${PATIENCE}`)).stdout).not.toContain('unstarted');
  expect(Object.keys(bench.contents('c')).filter((name) => name.startsWith('extra'))).toEqual([]);
  expect((await withFolder('cluster remove extra')).code).toBe(0);
  expect((await withFolder('cluster remove other')).stderr).toContain('name one of m1');
  expect((await withFolder('cluster remove m1')).stderr).toContain('last voter');
});

it("doctor's remedy renews an expired certificate, and the member serves its data again", async () => {
  expect(await asAdmin(`put config kept ${PATIENCE}`)).toMatchObject({ code: 0 });
  if (member.kill('SIGKILL')) await once(member, 'exit');
  const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() - 7_200_000);
  expect(await withFolder('cert renew m1 --valid-for 1h').finally(() => now.mockRestore())).toMatchObject({ code: 0 });
  startMember();
  const check = await commandAdvisedFor('certificate-expired', `--endpoints ${urlOf(0)} ${AS_ADMIN}`);
  const { stderr } = await withFolder(check);
  const [, renew] = /Remedy: kontikictl (.*)/.exec(stderr) ?? expect.unreachable(stderr);
  expect(await bench.ctl(renew!), stderr).toMatchObject({ code: 0 });
  await expect.poll(() => asAdmin(`get config ${PATIENCE}`)).toMatchObject({ stdout: 'config\nkept\n' });
  expect((await asAdmin(`doctor -w json ${PATIENCE}`)).stdout).not.toContain('certificate-expired');
});

it('neither doctor nor cert check gives the all-clear while a key of the old CA works', async () => {
  const lastLine = expect.stringMatching(/is not finished: .*\n$/);
  const leaked = new Client(`127.0.0.1:${ports[0]}`, tlsOf('admin'));
  onTestFinished(() => leaked.close());
  await ok(leaked.kv.put({ key: Uint8Array.of(97) }));
  for (const step of ['start', 'switch']) await withFolder(`cert replace-ca ${step}`);
  for (const line of ['doctor', 'cert check'])
    expect(await asAdmin(`${line} ${PATIENCE}`)).toMatchObject({ code: 0, stdout: lastLine });
  expect(await bench.ctl('cert check @/c')).toMatchObject({ code: 0, stdout: lastLine });
  const checked = await withFolder('cert check');
  expect(checked).toMatchObject({ code: 0, stdout: lastLine });

  const [, finish] = /Remedy: kontikictl (.*)/.exec(checked.stdout)!;
  expect(await bench.ctl(`${finish} --clients-updated --lock-out root ${PATIENCE}`)).toMatchObject({ code: 0 });
  await ok(leaked.kv.put({ key: Uint8Array.of(97) }));
  expect((await withFolder('cert check')).stdout).toMatch(/"root"\n +Remedy: restart .*\n.* is not finished: .*\n$/);
  if (member.kill('SIGKILL')) await once(member, 'exit');
  startMember();
  await expect.poll(async () => (await withFolder('cert check')).stdout).toMatch(/No problems found.\n$/);
});

it("doctor's remedy for a shared setting works through settings.yml", async () => {
  const configure = async (line: string): Promise<void> => {
    bench.write('c/settings.yml', `${bench.read('c/settings.yml')}${line}\n`);
    expect(await withFolder('cluster configure')).toMatchObject({ code: 0 });
    if (member.kill('SIGKILL')) await once(member, 'exit');
    startMember();
    await expect.poll(() => asAdmin(`put config kept ${PATIENCE}`)).toMatchObject({ code: 0 });
  };
  const advice = async (): Promise<string | undefined> => {
    const { findings } = JSON.parse((await asAdmin(`doctor -w json ${PATIENCE}`)).stdout) as Diagnosis;
    return findings.find(({ rule }) => rule === 'audit-log-growth')?.remedy[0]?.text;
  };
  await configure('audit-log: MEMBER.audit.log');
  expect((await asAdmin(`history config --limit 1 ${PATIENCE}`)).stdout).toMatch(/"kept" {2}by \w+/);
  const text = await advice();
  const [, setting] = /"(.*?)".*settings.yml instead, .*`kontikictl cluster configure`/.exec(text ?? '') ?? [];
  await configure(setting ?? expect.unreachable(text));
  expect(await advice()).toBeUndefined();
});

it("doctor's remedy for a member that has lost its data works with cluster add", async () => {
  const address = `127.0.0.1:${ports[2]}:${ports[3]}`;
  const joinAndStop = async (): Promise<void> => {
    const learner = spawnMember('m3');
    onTestFinished(() => void learner.kill('SIGKILL'));
    await expect.poll(async () => (await asAdmin(`member list ${PATIENCE}`)).stdout).toContain('started, m3');
    const second = await withFolder(`cluster add m4=127.0.0.1:${(await freePorts(2)).join(':')}`);
    expect(second.stderr).toMatch(/no further learner besides m3.*repeat this command/);
    if (learner.kill('SIGKILL')) await once(learner, 'exit');
  };
  expect(await withFolder(`cluster add m3=${address}`)).toMatchObject({ code: 0 });
  await joinAndStop();
  const remedy = await vi.waitFor(async () => {
    const { findings } = JSON.parse((await asAdmin('doctor -w json')).stdout) as Diagnosis;
    return findings.find(({ rule }) => rule === 'member-down')!.remedy;
  }, 90_000);
  const removal = remedy.find(({ invocation }) => invocation?.argv.includes('remove'))!.invocation!;
  const texts = remedy.map(({ text }) => text).join('\n');
  const [, add] = /move its subfolder away, and run `kontikictl (.*?)`/.exec(texts) ?? expect.unreachable(texts);

  for (const name of ['m3.data', 'm3']) renameSync(bench.at(`c/${name}`), bench.at(name));
  expect(await asAdmin(`${removal.argv.slice(1).join(' ')} ${PATIENCE}`)).toMatchObject({ code: 0 });
  expect(await withFolder(add!.replace('NAME=ADDRESS', `m3=${address}`))).toMatchObject({ code: 0 });
  await joinAndStop();
});
