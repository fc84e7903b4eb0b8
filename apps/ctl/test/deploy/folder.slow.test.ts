import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { freePorts } from '@kontiki-tools/harness';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ageDecryptor, generateKey } from '../../src/backup/storage/age.js';
import { ClusterFolder } from '../../src/cluster-folder/cluster-folder.js';
import { dropMember } from '../../src/deploy/folder/drop-member.js';
import { readWanted } from '../../src/deploy/folder/wanted.js';
import { settingOf } from '../../src/deploy/plan/member-config.js';
import { BACKUP_VARIABLES, configOf } from '../../src/deploy/plan/model.js';
import { recordTunnel, type Site } from '../../src/deploy/run/site.js';
import { Workbench } from '../certificates/workbench.js';

let bench: Workbench;
beforeEach(() => {
  bench = new Workbench();
});
afterEach(() => {
  vi.unstubAllEnvs();
  bench[Symbol.dispose]();
});

const init = (flags: string) =>
  bench.ctl(`cluster init --dir @/cluster m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3 ${flags}`.trim());
const wanted = async () => readWanted(await ClusterFolder.open(bench.at('cluster')));
const variables = async () => (await wanted()).services.at(-1)!.files.get(BACKUP_VARIABLES)!.toString();

it.each([
  ['', '', ''],
  ['--backup-machine 10.0.0.9', '1h', 'm1.audit.log'],
  ['--backup-machine 10.0.0.9 --no-compaction', '', 'm1.audit.log'],
])('init "%s" sets the compaction "%s" and the audit log "%s"', async (flags, retention, log) => {
  await init(flags);
  const config = configOf((await wanted()).services[0]!);
  expect(['auto-compaction-retention', 'audit-log'].map((key) => settingOf(config, key))).toEqual([retention, log]);
  expect(settingOf(config, 'auto-compaction-min-bytes')).toBe(retention && '64MiB');
});

it('generates a key once, hides the folder from git, and sends no secret of the operator to a machine', async () => {
  expect((await init('--backup-machine m2')).stdout).toMatch(/backup.key .* move it to a safe place/);
  const key = bench.read('cluster/backup.key');
  expect((await init('--backup-machine m2')).code).toBe(1);
  expect(bench.read('cluster/backup.key')).toBe(key);
  expect(bench.read('cluster/.gitignore')).toMatch(/^\*$/m);
  expect(await variables()).toContain(`--recipient=${(await ageDecryptor('', key)).recipients[0]}`);
  const { services } = await wanted();
  expect(services.at(-1)!.machine).toBe('10.0.0.2');
  const sent = services.flatMap(({ files }) => [...files.values()]).join();
  for (const file of ['backup.key', 'ca/1/ca.key', 'admin/client.key']) {
    expect(sent).not.toContain(bench.read(`cluster/${file}`).split('\n')[1]);
  }
});

it("uses the instance role or the named file for a bucket, never this machine's variables", async () => {
  vi.stubEnv('AWS_ACCESS_KEY_ID', 'of-the-laptop');
  const { recipient } = await generateKey();
  await init(`--backup-machine m1 --backup-to s3://bucket/main --backup-recipient ${recipient}`);
  expect(bench.contents('cluster')).not.toHaveProperty(['backup.key']);
  expect(await variables()).toContain('--s3-metadata-service');
  expect(await variables()).not.toContain('AWS_');
  bench.write('cluster/s3.env', '\ufeff# keys\r\nexport AWS_ACCESS_KEY_ID="id"\r\naws_secret_access_key = a$b\r\n');
  bench.write('cluster/deploy.yml', bench.read('cluster/deploy.yml').replace(/# For s3.*\n# /, ''));
  expect(await variables()).toContain('AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY="a\\$b"\n');
  expect(await variables()).not.toContain('--s3-metadata-service');
});

it.each([
  ['--backup-to /srv/backup', /belongs to --backup-machine/],
  ['--backup-machine=-oProxyCommand=x', /neither a host name/],
  ['--backup-machine m1 --backup-to backups', /absolute path/],
  ['--backup-machine m1 --backup-to /srv/../etc/backup', /cannot write below \/etc/],
  ['--backup-machine m1 --backup-to /var/lib/kontiki/backup', /cannot write below/],
  ['--backup-machine m1 --backup-to s3://', /nor s3:\/\/bucket/],
  ['--backup-machine m1 --backup-recipient AGE-SECRET-KEY-1', /is a secret key/],
])('init refuses %s, and writes nothing', async (flags, reason) => {
  expect(await init(flags)).toMatchObject({ code: 128, stderr: expect.stringMatching(reason) });
  expect(bench.contents('.')).toEqual({});
});

it.each(['cluster sync', 'cert check', 'cert issue shop'])('%s names --ssh if it reaches no member', async (line) => {
  const [client, peer] = await freePorts(2);
  await bench.ctl(`cluster init --dir @/cluster m1=127.0.0.1:${client}:${peer}`);
  const { code, stdout, stderr } = await bench.ctl(`${line} --dir @/cluster --command-timeout 300ms`);
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining('add --ssh')]);
});

it('records that the members are reached only through SSH, until they are reached directly', async () => {
  const [client, peer] = await freePorts(2);
  await bench.ctl(`cluster init --dir @/cluster m1=127.0.0.1:${client}:${peer}`);
  const record = async () => {
    const folder = await ClusterFolder.open(bench.at('cluster'));
    const site = { folder, sshUser: 'ann', limits: { dialTimeoutMs: 30_000 }, host: { stdout: { write() {} } } };
    await recordTunnel(site as unknown as Site);
    return JSON.parse(bench.read('cluster/cluster.json')).ssh;
  };
  expect(await record()).toEqual({ user: 'ann' });
  const server = createServer((socket) => socket.resume()).listen(client, '127.0.0.1');
  await once(server, 'listening');
  expect(await record().finally(() => server.close())).toBeUndefined();
});

it('deploy names a misspelled key, and an expired administrator, before it connects', async () => {
  await init('--backup-machine m1');
  vi.stubEnv('PATH', '');
  const text = bench.read('cluster/deploy.yml');
  bench.write('cluster/deploy.yml', `${text}backup-flags: [--keep-weekley=8]\n`);
  expect((await bench.ctl('cluster deploy --dir @/cluster')).stderr).toContain('unknown flag: --keep-weekley');
  bench.write('cluster/deploy.yml', text.replace('keep: 7d', 'keep: 7m'));
  expect((await bench.ctl('cluster deploy --dir @/cluster')).stderr).toContain('at least 1h');
  expect((await bench.ctl('cluster deploy --package a.deb b.deb')).stderr).toContain('--package takes one file');
  bench.write('cluster/deploy.yml', 'backup-machin: m1\n');
  expect((await bench.ctl('cluster deploy --dir @/cluster')).stderr).toContain('cannot have backup-machin:');
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 400 * 86_400_000 });
  const { stderr } = await bench.ctl('cluster deploy --dir @/cluster').finally(() => vi.useRealTimers());
  expect(stderr).toContain('cert renew admin');
});

it.each([
  ['backup-recipient: age1wrong', /is not a public key/],
  ['backup-recipient: AGE-SECRET-KEY-1HIDDEN', /line \d+ has a secret key/],
  ['backup-to: s3://my bucket/main', /nor s3:\/\/bucket/],
  ['backup-keep: 2w', /days or hours, as in 14d/],
  ['backup-metrics: 10.0.0.9:99999', /must be an address/],
  ['backup-flags: [--keep-weekly=0]', /must be at least 1/],
  ['backup-flags: [--s3-endpoint=https://storage.test]', /is a path/],
])('deploy refuses %s before it connects', async (line, cause) => {
  await init('--backup-machine m1');
  vi.stubEnv('PATH', '');
  const others = bench.read('cluster/deploy.yml').replace(new RegExp(`^${line.split(' ')[0]}.*`, 'm'), '');
  bench.write('cluster/deploy.yml', `${others}${line}\n`);
  const ran = await bench.ctl('cluster deploy --dir @/cluster');
  expect(ran).toEqual({ code: 1, stdout: '', stderr: expect.stringMatching(cause) });
  expect(ran.stderr).not.toContain('HIDDEN');
});

it.each(['m2', 'backup'])('deploy refuses an empty CA file of %s, and names the file to copy', async (name) => {
  await init('--backup-machine m1');
  bench.write(`cluster/${name}/ca.crt`, '');
  const [, source] = /replace it with a copy of (.*)/.exec(await wanted().then(String, String))!;
  copyFileSync(source!, bench.at(`cluster/${name}/ca.crt`));
  await expect(wanted()).resolves.toBeDefined();
});

it("writes the targets for Prometheus when the members change, unless the file is the operator's", async () => {
  const targets = () =>
    bench
      .read('cluster/prometheus.yml')
      .match(/(?<=targets: ).*/g)!
      .map((list) => JSON.parse(list));
  await init('--backup-machine m2');
  expect(targets()).toEqual([['10.0.0.1:2379', '10.0.0.2:2379', '10.0.0.3:2379'], ['127.0.0.1:2382']]);
  bench.write('cluster/deploy.yml', bench.read('cluster/deploy.yml').replace('127.0.0.1', '0.0.0.0'));
  const folder = await ClusterFolder.open(bench.at('cluster'));
  const added = { name: 'm4', clientUrl: 'https://[fd00::4]:2379', peerUrl: 'https://[fd00::4]:2380' };
  await folder.setMembers([folder.state.members[1]!, added]);
  expect(targets()).toEqual([['10.0.0.2:2379', '[fd00::4]:2379'], ['10.0.0.2:2382']]);
  bench.write('cluster/prometheus.yml', 'own');
  await folder.setMembers([added]);
  expect(bench.read('cluster/prometheus.yml')).toBe('own');
});

it("keeps the operator's Alertmanager and rule files when the targets for Prometheus change", async () => {
  await init('--backup-machine m2');
  const alerting = 'alerting:\n  alertmanagers: [{ static_configs: [{ targets: [alerts:9093] }] }]\n';
  const edited = bench.read('cluster/prometheus.yml').replace(', backup-rules.yml', '') + alerting;
  bench.write('cluster/prometheus.yml', edited);
  const folder = await ClusterFolder.open(bench.at('cluster'));
  await folder.setMembers(folder.state.members.slice(1));
  expect(bench.read('cluster/prometheus.yml')).toBe(edited.replace('"10.0.0.1:2379",', ''));
});

it.each(['m2', 'ann@m2'])(
  'the backup stays on the machine of a dropped member that it names as %s',
  async (machine) => {
    await init(`--backup-machine ${machine}`);
    bench.write('cluster/deploy.yml', bench.read('cluster/deploy.yml').replaceAll('\n', '\r\n'));
    const sentences = await dropMember(await ClusterFolder.open(bench.at('cluster')), 'm2', 'ID');
    expect(sentences.join()).toMatch(/backup-machine: "10.0.0.2".*key stays valid/);
    expect((await wanted()).services.map((each) => each.machine)).toEqual(['10.0.0.1', '10.0.0.3', '10.0.0.2']);
    expect(await variables()).not.toContain('10.0.0.2');
    expect(Object.keys(bench.contents('cluster.removed'))).toEqual(
      expect.arrayContaining(['.gitignore', 'm2-ID/member.key']),
    );
  },
);
