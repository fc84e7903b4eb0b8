import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { freePorts } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { RemedyRig } from '../remedy-rig.js';

const EXCEEDED = 'prefix quota exceeded';

async function startMember(rig: RemedyRig, ...flags: string[]): Promise<(line: string) => Promise<string>> {
  rig.plan('m1');
  await rig.start(['m1'], ...flags);
  return (line) => rig.ctl('m1', ...line.split(' '));
}

it("a quota survives a backup and restore, and each of doctor's remedies lets a full prefix grow again", async () => {
  await using rig = await RemedyRig.create();
  const ctl = await startMember(rig);
  await expect(ctl('quota set a/ --max-bytes much')).rejects.toThrow('expected a size');
  await expect(ctl('quota set a/ --max-keys 0')).rejects.toThrow('at least one limit');
  await ctl('quota set a/ --max-bytes 1MB');
  await rig.shell(`kontikictl backup run --once --to ${rig.directory}/backups`);
  await ctl('quota set a/ --max-keys 1');
  await ctl('put a/old x');
  await rig.shell(`kontikictl backup run --once --to ${rig.directory}/backups`);
  const { dataDirectory, peerUrl } = rig.member('m1');
  await rig.member('m1').stop();
  rmSync(dataDirectory, { recursive: true });
  const member = `--name m1 --initial-cluster m1=${peerUrl} --initial-advertise-peer-urls ${peerUrl}`;
  await rig.shell(
    `kontikictl backup restore --from ${rig.directory}/backups --at latest --data-dir ${dataDirectory} ${member}`,
  );
  await rig.start(['m1']);

  for (const [i, conditions] of [['keys-unused'], ['keys-needed']].entries()) {
    await expect(ctl(`put a/${i} x`)).rejects.toThrow(EXCEEDED);
    await rig.follow(await rig.finding('prefix-quota-nearly-full'), { conditions, values: { UNUSED_PREFIX: 'a/old' } });
    await ctl(`put a/${i} x`);
  }
  expect(await ctl('du')).toMatch(/8 B of 1.0 MB \(0%\) +2 of 2 \(100%\)/);
  const body = JSON.stringify({ key: btoa('a/json') });
  const response = await fetch(`${rig.member('m1').clientUrl}/v3/kv/put`, { method: 'POST', body });
  expect(await response.text()).toContain(EXCEEDED);
  await ctl('quota delete a/');
  await ctl('put a/2 x');
  expect(await ctl('role list')).toBe('');
});

it("a tenant can neither change quotas nor see another's, and changes are audited in a log that doctor limits", async () => {
  await using rig = await RemedyRig.create();
  const [metricsUrl, auditLog] = [`http://127.0.0.1:${await freePorts(1)}`, `${rig.directory}/audit.log`];
  const ctl = await startMember(
    rig,
    `--listen-metrics-urls=${metricsUrl}`,
    `--audit-log=${auditLog}`,
    '--bcrypt-cost=4',
  );
  for (const line of [
    ...['role add a', 'role grant-permission a --prefix readwrite mine/', 'user add a:pw', 'user grant-role a a'],
    ...['user add root:pw', 'auth enable'],
    ...['mine/', 'theirs/'].map((prefix) => `--user=root:pw quota set ${prefix} --max-keys 7 --max-writes 1`),
  ])
    await ctl(line);
  // Some of them wait, and are authorized again afterwards.
  await Promise.all([1, 2, 3, 4].map((i) => ctl(`--user=a:pw put mine/${i} x`)));
  expect(JSON.parse(await ctl('--user=a:pw quota list -w json')).quotas).toMatchObject([
    { prefix: btoa('mine/'), keys: 4 },
  ]);
  await expect(ctl('--user=a:pw quota set mine/ --max-keys 8')).rejects.toThrow('permission denied');
  const scrape = async (url: string): Promise<string> => (await fetch(`${url}/metrics`)).text();
  expect(await scrape(metricsUrl)).toMatch(/kontiki_prefix_quota_limit\{.*theirs\/.*\} 7/);
  const forClients = await scrape(rig.member('m1').clientUrl);
  expect(forClients).toContain('kontiki_prefix_quota_highest_usage_ratio 0.57');
  expect(forClients).not.toContain('theirs/');
  await rig.follow(await rig.finding('audit-log-growth', '--user=root:pw'), {});
  expect([...(await rig.findings([], '--user=root:pw')).keys()]).not.toContain('audit-log-growth');
  await rig.member('m1').stop();
  expect(readFileSync(auditLog, 'utf8')).toMatch(/Quotas\/Set.*theirs\/.*"maxKeys":7/);
});

it('an import that would exceed a quota writes nothing, and imports and restores keep to the rate', async () => {
  await using rig = await RemedyRig.create();
  const ctl = await startMember(rig);
  const file = `${rig.directory}/keys.json`;
  writeFileSync(file, JSON.stringify(Object.fromEntries(Array.from({ length: 130 }, (_, i) => [`k${i}`, 'x']))));
  await ctl('quota set a/ --max-keys 129 --max-writes 16');
  await expect(ctl(`kv import ${file} --prefix a/`)).rejects.toThrow(
    /--max-keys to at least 130.*Nothing was written/s,
  );
  expect(await ctl('get a/ --prefix')).toBe('');
  await ctl('quota set a/ --max-keys 130');
  expect(await ctl(`kv import ${file} --prefix a/ --command-timeout 5s`)).toContain('Wrote 130 keys');

  await rig.shell(`kontikictl backup run --once --to ${rig.directory}/backups`);
  await ctl('del a/k1 --prefix');
  await ctl('quota set a/ --max-writes 13');
  const restore = `kontikictl backup restore --from ${rig.directory}/backups --prefix a/ --into-cluster`;
  await rig.shell(`${restore} ${/--plan .*/.exec(await rig.shell(`${restore} --at latest`))![0]}`);
  const revisions = (await ctl('get a/k1 --prefix -w json')).match(/"mod_revision":\d+/g);
  expect(new Set(revisions).size).toBeGreaterThan(1);
});

it('a restore into the cluster makes room first, and deletes nothing if its puts cannot succeed', async () => {
  await using rig = await RemedyRig.create();
  const ctl = await startMember(rig, '--nospace-recovery=false', '--bcrypt-cost=4');
  const fill = (prefix: string, count: number, bytes: number) => {
    const file = `${rig.directory}/keys.json`;
    const entries = Array.from({ length: count }, (_, i) => [`k${i}`, 'x'.repeat(bytes)]);
    writeFileSync(file, JSON.stringify(Object.fromEntries(entries)));
    return ctl(`kv import ${file} --prefix ${prefix}`);
  };
  const restore = `backup restore --from ${rig.directory}/backups --prefix a/ --into-cluster`;
  const dryRun = async () => `${restore} ${/--plan .*/.exec(await ctl(`${restore} --at latest`))![0]}`;
  await fill('a/lost/', 100, 200);
  await ctl('put a/grown x');
  const saved = await ctl('get a/ --prefix');
  await rig.shell(`kontikictl backup run --once --to ${rig.directory}/backups`);
  await ctl('del a/lost/ --prefix');
  await ctl(`put a/grown ${'x'.repeat(15_000)}`);
  await fill('a/new/', 70, 1);
  const current = await ctl('get a/ --prefix');
  const apply = await dryRun();

  const body = JSON.stringify({ action: 'ACTIVATE', alarm: 'NOSPACE', memberID: '1' });
  await fetch(`${rig.member('m1').clientUrl}/v3/maintenance/alarm`, { method: 'POST', body });
  await expect(ctl(apply)).rejects.toThrow('space exceeded');
  expect(await ctl('get a/ --prefix')).toBe(current);
  await ctl('alarm disarm');

  await ctl('quota set a/ --max-bytes 17000');
  const refusal = /--max-bytes to at least (\d+).*Nothing was written/s;
  await expect(dryRun()).rejects.toThrow(refusal);
  const [, needed] = refusal.exec(await ctl(apply).catch(String))!;
  expect(await ctl('get a/ --prefix')).toBe(current);

  await ctl(`quota set a/ --max-bytes ${needed}`);
  await ctl(apply);
  expect(await ctl('get a/ --prefix')).toBe(saved);

  // The user may write only a/lost/, and so does not see the quota of a/.
  await ctl('del a/lost/ --prefix');
  await fill('a/lost/junk/', 70, 250);
  for (const line of [
    ...['role add a', 'role grant-permission a --prefix readwrite a/lost/', 'user add a:pw', 'user grant-role a a'],
    ...['user add root:pw', 'auth enable'],
  ])
    await ctl(line);
  const own = `--user=a:pw ${restore.replace('--prefix a/', '--prefix a/lost/')}`;
  await ctl(`${own} ${/--plan .*/.exec(await ctl(`${own} --at latest`))![0]}`);
  expect(await ctl('--user=root:pw get a/ --prefix')).toBe(saved);
});
