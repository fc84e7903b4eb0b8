import { execFile, execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { S3Client } from '@aws-sdk/client-s3';
import { type Client, createClient } from '@kontiki/client';
import { findBackupProgram, findEtcd, findKontiki, freePorts, S3Server, ServerProcess } from '@kontiki-tools/harness';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { S3Storage } from '../../src/backup/storage/s3-storage.js';
import { itIsAStorage } from '../backup/storage-conformance.js';

const program = join(import.meta.dirname, '../../bin/kontikictl.js');
const [weed, age, etcd] = [findBackupProgram('weed'), findBackupProgram('age'), findEtcd()];
const PATIENCE = { timeout: 60_000, interval: 200 };
const folder = mkdtempSync(join(tmpdir(), 'kontiki-backup-'));
afterAll(() => rmSync(folder, { recursive: true }));
const secret = await generateX25519Identity();
const recipient = `--recipient=${await identityToRecipient(secret)}`;
writeFileSync(join(folder, 'key'), secret);
writeFileSync(join(folder, 'other-key'), await generateX25519Identity());

// SeaweedFS delays uploads for about 15 seconds after its start, so it starts before the tests that do not need it.
let s3: S3Server;
beforeAll(async () => {
  if (weed !== undefined) s3 = await S3Server.start(weed);
}, 200_000);
afterAll(() => s3?.dispose());

interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** It sees nothing of the user's environment. */
function ctl(env: Readonly<Record<string, string>>, ...words: readonly string[]): Promise<Outcome> {
  return new Promise((resolve) => {
    const options = {
      cwd: folder,
      env: { HOME: folder, ETCDCTL_COMMAND_TIMEOUT: '60s', ETCDCTL_DIAL_TIMEOUT: '30s', ...env },
    };
    execFile(process.execPath, [program, ...words], options, (error, stdout, stderr) =>
      resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
    );
  });
}

async function succeeds(running: Promise<Outcome>): Promise<string> {
  const { code, stdout, stderr } = await running;
  expect(code, stderr).toBe(0);
  return stdout;
}

const fails = (text: string) => ({ code: expect.toSatisfy(Boolean), stderr: expect.stringContaining(text) });

describe.each([
  { kind: 'kontiki', isThere: findKontiki() !== undefined },
  { kind: 'etcd', isThere: etcd !== undefined },
] as const)('the backup of a member of $kind', ({ kind, isThere }) => {
  it.skipIf(!isThere)('follows keys, leases and users, and tells its newest point', async () => {
    const member = await ServerProcess.start({ kind, flags: ['--bcrypt-cost=4'] });
    const env = { ETCDCTL_ENDPOINTS: member.endpoint, ETCDCTL_USER: 'root:secret' };
    const metrics = `127.0.0.1:${(await freePorts(1))[0]}`;
    const flags = [`--to=${kind}`, `--listen-metrics=${metrics}`];
    const writer = spawn(process.execPath, [program, 'backup', 'run', ...flags], { cwd: folder, env, stdio: 'ignore' });
    const newest = async (): Promise<string | undefined> =>
      /^kontiki_backup_newest_point_revision (\d+)/m.exec(await (await fetch(`http://${metrics}/metrics`)).text())?.[1];
    let restored: ServerProcess | undefined;
    try {
      await expect.poll(newest, PATIENCE).toBe('1');
      await using client = createClient({ endpoints: member.clientUrl });
      await client.put('a', '1');
      await client.put('a', '2');
      await client.delete('a');
      const [, id] = /lease (\w+)/.exec(await succeeds(ctl(env, 'lease', 'grant', '700')))!;
      await succeeds(ctl(env, 'put', 'leased', 'x', `--lease=${id}`));
      await expect.poll(newest, PATIENCE).toBe('5');
      for (const words of ['user add root:secret', 'user grant-role root root', 'auth enable', 'put later 1']) {
        await succeeds(ctl(env, ...words.split(' ')));
      }
      await expect.poll(newest, PATIENCE).toBe('6');
      writer.kill('SIGTERM');
      expect(await once(writer, 'exit')).toEqual([0, null]);
      // One chain: what the watch has told agrees with the snapshots.
      expect(await succeeds(ctl({}, 'backup', 'list', `--from=${kind}`))).not.toContain('chain');
      const prepare = (directory: string): void => {
        const words = ['backup', 'restore', `--from=${kind}`, '--at=latest', `--data-dir=${directory}`];
        execFileSync(process.execPath, [program, ...words], { cwd: folder, stdio: 'pipe' });
      };
      restored = await ServerProcess.start({ kind, prepare });
      const endpoint = { ETCDCTL_ENDPOINTS: restored.endpoint };
      expect(await ctl(endpoint, 'get', 'later')).toMatchObject(fails('user name is empty'));
      const lease = await succeeds(ctl({ ...env, ...endpoint }, 'lease', 'timetolive', id!, '--keys'));
      expect(lease).toMatch(/TTL\(700s\).*leased/);
    } finally {
      writer.kill('SIGKILL');
      await member.dispose();
      await restored?.dispose();
    }
  });

  it.runIf(isThere && process.platform === 'linux')('does not hold the previous values of a large delete', async () => {
    const member = await ServerProcess.start({ kind });
    const metrics = `127.0.0.1:${(await freePorts(1))[0]}`;
    const words = ['backup', 'run', `--to=${kind}-delete`, `--listen-metrics=${metrics}`];
    const env = { ETCDCTL_ENDPOINTS: member.endpoint };
    const writer = spawn(process.execPath, [program, ...words], { cwd: folder, env, stdio: 'ignore' });
    const newest = async (): Promise<string | undefined> =>
      /^kontiki_backup_newest_point_revision (\d+)/m.exec(await (await fetch(`http://${metrics}/metrics`)).text())?.[1];
    const peakMegabytes = (): number =>
      Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${writer.pid}/status`, 'utf8'))![1]) / 1000;
    try {
      await expect.poll(newest, PATIENCE).toBe('1');
      await using client = createClient({ endpoints: member.clientUrl, timeout: PATIENCE.timeout });
      for (let i = 0; i < 100; i++) await client.put(`large/${i}`, new Uint8Array(1e6));
      await expect.poll(newest, PATIENCE).toBe('101');
      const before = peakMegabytes();
      await succeeds(ctl(env, 'del', '--prefix', 'large/'));
      await expect.poll(newest, PATIENCE).toBe('102');
      expect(peakMegabytes() - before).toBeLessThan(75);
    } finally {
      writer.kill('SIGKILL');
      await member.dispose();
    }
  });

  it.runIf(isThere && process.getuid?.() === 0)(
    'a run by root leaves the files to the owner of the directory',
    async () => {
      const member = await ServerProcess.start({ kind });
      try {
        const place = `${folder}/${kind}-owned`;
        mkdirSync(place);
        chownSync(place, 1000, 1000);
        await succeeds(ctl({ ETCDCTL_ENDPOINTS: member.endpoint }, 'backup', 'run', '--once', `--to=${place}`));
        expect(new Set(readdirSync(place).map((name) => statSync(`${place}/${name}`).uid))).toEqual(new Set([1000]));
      } finally {
        await member.dispose();
      }
    },
  );

  it.skipIf(!isThere)('an undo takes keys whole, and names all that was changed since its dry run', async () => {
    const member = await ServerProcess.start({ kind });
    await using client = createClient({ endpoints: member.clientUrl });
    const run = (...words: readonly string[]) => ctl({ ETCDCTL_ENDPOINTS: member.endpoint }, ...words);
    try {
      const keys = ['a', 'a,b/1', 'a,b/2', 'a,b/3', 'one', 'one-more'];
      for (const key of keys) await client.put(key, 'good');
      await succeeds(run('backup', 'run', '--once', `--to=${kind}-undo`));
      for (const key of ['a', 'a,b/1', 'one', 'one-more']) await client.delete(key);
      const undo = [
        'backup',
        'restore',
        `--from=${kind}-undo`,
        '--at=7',
        '--into-cluster',
        '--prefix=a,b/',
        '--exact-key=one',
      ];
      const plan = await succeeds(run(...undo));
      expect(plan).toMatch(/^create {2}a,b\/1 .*\ncreate {2}one .*\nFrom/);
      const apply = [...undo, /--plan \w+/.exec(plan)![0].replace(' ', '='), '--apply=11'];
      for (const other of ['--exact-key=a', '--ended-leases=grant']) {
        expect(await run(...apply, other)).toMatchObject({
          stdout: '',
          stderr: expect.stringContaining('Nothing was written'),
        });
      }
      await client.delete('a,b/2');
      expect(await run(...apply)).toMatchObject({
        code: 1,
        stdout: expect.stringContaining('meanwhile  a,b/2\n2 of 3'),
      });
      await client.delete('one');
      expect(await run(...apply)).toMatchObject({ code: 1, stdout: expect.stringContaining('meanwhile  one\n1 of 3') });
      expect(await succeeds(run('get', '', '--prefix', '--keys-only'))).toBe('a,b/1\n\na,b/3\n\n');
    } finally {
      await member.dispose();
    }
  });

  it.skipIf(!isThere)('tells a member that has kept running from one that was restarted or restored', async () => {
    const member = await ServerProcess.start({ kind });
    const run = (words: string): Promise<Outcome> => ctl({ ETCDCTL_ENDPOINTS: member.endpoint }, ...words.split(' '));
    const backUp = (): Promise<string> => succeeds(run(`backup run --once --to=${kind}-cron`));
    const restore = (at: string | number): Promise<Outcome> =>
      run(`backup restore --from=${kind}-cron --at=${at} --data-dir=${mkdtempSync(join(folder, 'restored-'))}`);
    const put = async (count: number): Promise<void> => {
      await using client = createClient({ endpoints: member.clientUrl });
      for (let i = 0; i < count; i++) await client.put('a', String(i));
    };
    try {
      await put(50);
      await backUp();
      const quiet = new Date().toISOString();
      await backUp();
      await member.stop();
      await member.startAgain();
      await put(2);
      await backUp();
      expect(await succeeds(restore(quiet))).toContain('Restored revision 51 ');
      // There have never been users, so a restore could not have changed them.
      expect(await succeeds(restore(52))).toContain('Restored revision 52 ');
      const stopped = new Date().toISOString();
      await member.stop();
      await member.startAgain();
      await backUp();
      expect(await restore(stopped)).toMatchObject(fails('may have been restored. The nearest points are revision 53'));
      await succeeds(run(`snapshot save ${kind}.db`));
      await put(1);
      const undone = new Date().toISOString();
      await member.stop();
      rmSync(member.dataDirectory, { recursive: true });
      const peer = `--initial-cluster=default=${member.peerUrl} --initial-advertise-peer-urls=${member.peerUrl}`;
      await succeeds(run(`snapshot restore ${kind}.db --bump-revision=0 --data-dir=${member.dataDirectory} ${peer}`));
      await member.startAgain();
      expect((await run(`backup run --once --to=${kind}-cron`)).stderr).toContain('the cluster has another raft log');
      expect(await restore(undone)).toMatchObject(fails('is not in the backup'));
    } finally {
      await member.dispose();
    }
  });
});

describe.skipIf(findKontiki() === undefined)('with a member', () => {
  let member: ServerProcess;
  let client: Client;
  const run = (...words: readonly string[]): Promise<Outcome> => ctl({ ETCDCTL_ENDPOINTS: member.endpoint }, ...words);
  beforeAll(async () => {
    member = await ServerProcess.start({ kind: 'kontiki', flags: ['--max-txn-ops=50'] });
    client = createClient({ endpoints: member.clientUrl });
  });
  afterAll(async () => {
    await client?.close();
    await member?.dispose();
  });

  it('an undo shows its plan, leaves later changes alone, and can be repeated', async () => {
    const [, id] = /lease (\w+)/.exec(await succeeds(run('lease', 'grant', '700')))!;
    await succeeds(run('put', 'app/leased', 'x', `--lease=${id}`));
    await Promise.all(Array.from({ length: 100 }, (_, i) => client.put(`app/${i}`, `value ${i}`)));
    await succeeds(run('backup', 'run', '--once', '--to=undo'));
    const { revision: mistake } = await client.delete({ prefix: 'app/1' });
    await client.put('app/2', 'wrong');
    await client.put('app/new', 'wrong');
    await client.put('other', 'stays');
    await succeeds(run('lease', 'revoke', id!));
    await succeeds(run('backup', 'run', '--once', '--to=undo'));
    const log = await succeeds(run('backup', 'log', '--from=undo', '--prefix=app/10'));
    expect(log).toMatch(new RegExp(`^${mistake} {2}\\S+Z/\\S+Z {2}DELETE {2}app/10\n$`));
    const undo = ['backup', 'restore', '--from=undo', `--at=${mistake - 1}`, '--prefix=app/', '--into-cluster'];
    const plan = await succeeds(run(...undo));
    expect(plan).toContain('11 to create, 1 to change, 1 to delete, 1 to skip, 88 equal');
    expect(plan).toContain('skip    app/leased  (its lease has ended)');
    expect(plan).toMatch(/^change {2}app\/2 .*\n {2}- wrong\n {2}\+ value 2\ndelete {2}app\/new\ncreate/);
    const granting = [...undo, '--ended-leases=grant'];
    const apply = [...granting, .../--plan .*/.exec(await succeeds(run(...granting)))![0].split(' ')];
    await client.put('app/11', 'meanwhile');
    for (const _ of ['first', 'repeated']) {
      const outcome = await run(...apply);
      expect(outcome).toMatchObject(fails('1 of the keys were changed after'));
      expect(outcome.stdout).toContain('changed meanwhile  app/11\n13 of 14 keys');
    }
    // The lease is back, so the key that was shown as skipped would be written.
    const earlier = /--plan .*/.exec(plan)![0].split(' ');
    expect(await run(...undo, ...earlier)).toMatchObject({
      stdout: '',
      stderr: expect.stringContaining('a lease has ended'),
    });
    expect(await succeeds(run(...undo))).toMatch(
      /^change {2}app\/11 .*\n {2}- meanwhile\n.*\n.*0 to create, 1 to change, 0 to delete, 0 to skip/,
    );
    expect(await succeeds(run('get', 'other'))).toContain('stays');
    expect(await succeeds(run('lease', 'timetolive', id!, '--keys'))).toMatch(/TTL\(700s\).*app\/leased/);
  });

  it.skipIf(age === undefined || etcd === undefined)(
    'age and gunzip open a full snapshot, and etcdutl accepts it',
    async () => {
      await succeeds(run('backup', 'run', '--once', '--to=encrypted', recipient));
      const full = readdirSync(join(folder, 'encrypted')).find((name) => name.startsWith('full'))!;
      execFileSync(age!, ['--decrypt', '--identity=key', '--output=plain.db.gz', `encrypted/${full}`], { cwd: folder });
      execFileSync('gunzip', ['plain.db.gz'], { cwd: folder });
      await succeeds(run('snapshot', 'restore', `encrypted/${full}`, '--identity-file=key', '--data-dir=from-full'));
      const status = execFileSync(join(dirname(etcd!), 'etcdutl'), ['snapshot', 'status', '-w=json', 'plain.db'], {
        cwd: folder,
      });
      expect(JSON.parse(String(status)).revision).toBe(Number(full.split('-')[1]));
      const restore = ['backup', 'restore', '--from=encrypted', '--at=latest', '--data-dir=unwritten'];
      expect(await run(...restore, '--identity-file=other-key')).toMatchObject(fails('--identity-file is for age1'));
      expect(existsSync(join(folder, 'unwritten'))).toBe(false);
    },
  );

  it('verify fails without a full snapshot', async () => {
    await succeeds(run('backup', 'run', '--once', '--to=bare', '--metrics-file=backup.prom'));
    expect(readFileSync(join(folder, 'backup.prom'), 'utf8')).toMatch(
      /^kontiki_backup_newest_point_timestamp_seconds 1/m,
    );
    for (const name of readdirSync(join(folder, 'bare')))
      if (/^(?:full|index)/.test(name)) rmSync(join(folder, 'bare', name));
    expect(await run('backup', 'verify', '--from=bare')).toMatchObject(fails('has no full snapshot'));
  });

  describe.skipIf(weed === undefined)('and a real S3 server', () => {
    const withS3 = (...words: readonly string[]): Promise<Outcome> =>
      ctl({ ...s3.env, ETCDCTL_ENDPOINTS: member.endpoint }, ...words);

    let folders = 0;
    const create = async (): Promise<S3Storage> => {
      const credentials = {
        accessKeyId: s3.env['AWS_ACCESS_KEY_ID']!,
        secretAccessKey: s3.env['AWS_SECRET_ACCESS_KEY']!,
      };
      const settings = {
        endpoint: s3.endpoint,
        forcePathStyle: true,
        region: 'us-east-1',
        defaultsMode: 'standard',
      } as const;
      const sdk = new S3Client({ ...settings, credentials, requestChecksumCalculation: 'WHEN_REQUIRED' });
      return new S3Storage(sdk, { bucket: 'backups', prefix: `storage/${++folders}/`, partBytes: 5 << 20 });
    };
    itIsAStorage(create, { manyFiles: 1003, largeBytes: 11 << 20 });

    it('backs up and restores, encrypted, while requests fail and responses are cut', async () => {
      let requests = 0;
      s3.faultOf = () => ([undefined, 500, undefined, 'cut', undefined, 503, undefined] as const)[requests++ % 7];
      for (let i = 0; i < 12; i++) await client.put(`large/${i}`, randomBytes(1_000_000));
      const place = 's3://backups/main';
      await succeeds(withS3('backup', 'run', '--once', `--to=${place}`, recipient));
      const { revision } = await client.put('later', '1');
      await succeeds(withS3('backup', 'run', '--once', `--to=${place}`, recipient));
      const restore = ['--at=latest', '--identity-file=key', '--bump-revision=0', '--data-dir=from-s3'];
      expect(await succeeds(withS3('backup', 'restore', `--from=${place}`, ...restore))).toContain(
        `revision ${revision} `,
      );
      await succeeds(withS3('snapshot', 'save', 's3://backups/one.db.age', recipient));
      await succeeds(
        withS3(
          'snapshot',
          'restore',
          's3://backups/one.db.age',
          '--identity-file=key',
          '--data-dir=one',
          '--bump-revision=0',
        ),
      );
      const [hash] = (await succeeds(run('hashkv', 'one'))).split(',');
      expect(await succeeds(run('hashkv', 'from-s3'))).toContain(`${hash},`);
      expect(await succeeds(run('endpoint', 'hashkv'))).toContain(` ${hash},`);
      s3.faultOf = () => undefined;
      const wrong = { ...s3.env, AWS_SECRET_ACCESS_KEY: 'wrong' };
      expect(await ctl(wrong, 'backup', 'list', `--from=${place}`)).toMatchObject(fails('check the credentials'));
    });
  });
});

it('no metadata service is asked for credentials or the region without the flag', async () => {
  // Every address that the library could use is this server of the test.
  const asked: string[] = [];
  const standIn = createServer(({ url }, response) => response.writeHead(404).end(String(asked.push(url!))));
  await once(standIn.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(standIn.address() as AddressInfo).port}`;
  writeFileSync(
    join(folder, 'config'),
    '[profile role]\nrole_arn = arn:aws:iam::1:role/r\ncredential_source = Ec2InstanceMetadata\n',
  );
  const env = {
    ...{ AWS_ENDPOINT_URL: url, AWS_EC2_METADATA_SERVICE_ENDPOINT: url, AWS_CONTAINER_CREDENTIALS_FULL_URI: url },
    ...{ AWS_DEFAULTS_MODE: 'auto', AWS_CONFIG_FILE: join(folder, 'config') },
  };
  const list = ['backup', 'list', '--from=s3://backups/main'];
  const outcomes = [await ctl(env, ...list), await ctl({ ...env, AWS_PROFILE: 'role' }, ...list)];
  standIn.close();
  expect(outcomes).toMatchObject([
    fails('set AWS_ACCESS_KEY_ID'),
    fails('takes its credentials from Ec2InstanceMetadata'),
  ]);
  expect(asked).toEqual([]);
});
