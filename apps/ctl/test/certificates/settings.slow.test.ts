import { appendFileSync, rmSync } from 'node:fs';
import { beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { ClusterFolder } from '../../src/certificates/cluster-folder.js';
import { configuration } from '../../src/certificates/folder-files.js';
import { parseMember } from '../../src/certificates/member-address.js';
import { inheritSettings } from '../../src/certificates/shared-settings.js';
import { Workbench } from './workbench.js';

const EMERGENCY = 'emergency-compaction-retention';
let bench: Workbench;

const append = (file: string, ...lines: readonly string[]) =>
  appendFileSync(bench.at(`c/${file}`), `${lines.join('\n')}\n`);
/** Like earlier releases, this rejects a repeated key. */
const settingsOf = (name: string): unknown => parse(bench.read(`c/${name}/config.yml`), { merge: true });
const configure = () => bench.ctl('cluster configure --dir @/c');

async function newMember(address = 'm3=10.0.0.3'): Promise<{ readonly settings: unknown; readonly notes: string }> {
  const [folder, member] = [await ClusterFolder.open(bench.at('c')), parseMember(address)];
  const base = configuration(member, { members: [member], state: 'existing' });
  const { text, notes } = await inheritSettings(folder, member, { text: base, others: folder.state.members });
  return { settings: parse(text, { merge: true }), notes: notes.join('\n') };
}

beforeEach(async () => {
  bench = new Workbench();
  expect((await bench.ctl('cluster init m1=10.0.0.1 m2=10.0.0.2 --dir @/c')).stdout).toContain(
    'Emergency compaction is on',
  );
  return () => bench[Symbol.dispose]();
});

it('a new folder enables emergency compaction, which an appended line overrides', () => {
  append('m2/config.yml', `${EMERGENCY}: "500"`);
  expect(settingsOf('m1')).toHaveProperty(EMERGENCY);
  expect(settingsOf('m2')).toHaveProperty(EMERGENCY, '500');
});

it("cluster configure adds, changes and removes settings, but none of the operator's", async () => {
  bench.write('c/m2/config.yml', bench.read('c/m2/config.yml').replace(/retention: "\d+"/, 'retention: "7"'));
  append('m2/config.yml', 'quota_backend_bytes: 9');
  bench.write('c/settings.yml', bench.read('c/settings.yml').replace(/^# (?=[a-z-]+: )/gm, ''));
  append('settings.yml', `${EMERGENCY}: "500"`);
  expect((await configure()).stdout).toContain(`m2/config.yml keeps its own ${EMERGENCY}`);
  expect(settingsOf('m1')).toMatchObject({ [EMERGENCY]: '500', 'audit-log': 'm1.audit.log' });
  expect(settingsOf('m2')).toMatchObject({ [EMERGENCY]: '7', 'audit-log': 'm2.audit.log' });
  expect(settingsOf('m2')).not.toHaveProperty('quota-backend-bytes');
  expect((await configure()).stdout).not.toContain('new settings');
  bench.write('c/settings.yml', '');
  await configure();
  expect(settingsOf('m1')).not.toHaveProperty(EMERGENCY);
  expect(settingsOf('m2')).toHaveProperty(EMERGENCY, '7');
});

it.each([
  ['settings.yml', 'force-new-cluster: true', 'cannot have force-new-cluster'],
  ['settings.yml', 'read-replica: true', 'cannot have read-replica'],
  ['settings.yml', 'quota-backend-bytes: 8GiB', 'write 8589934592'],
  ['settings.yml', 'heartbeat-interval: 500', 'at least 5 times heartbeat-interval'],
  ['settings.yml', 'tls-min-version: 1.3', 'TLS1.3'],
  ['settings.yml', 'audit-log-max-bytes: 100', 'at least 1MB'],
  ['settings.yml', 'a: [', 'settings.yml cannot be used'],
  ['m2/config.yml', '{ "name": "m2" }', 'config.yml cannot be used'],
])('cluster configure changes nothing if %s is %s', async (file, text, cause) => {
  append('settings.yml', 'max-learners: 2');
  bench.write(`c/${file}`, text);
  const before = bench.contents('c');
  expect(await configure()).toMatchObject({ code: 1, stderr: expect.stringContaining(cause) });
  expect(bench.contents('c')).toEqual(before);
});

it.each([true, false])(
  'a new member gets what all others have, and the rest is named (settings.yml: %s)',
  async (hasFile) => {
    if (!hasFile) rmSync(bench.at('c/settings.yml'));
    for (const name of ['m1', 'm2']) {
      append(`${name}/config.yml`, '  crl-file: crl', `audit-log: ${name}.log`, `${EMERGENCY}: 1`, `${EMERGENCY}: 500`);
      append(`${name}/config.yml`, 'force-new-cluster: true', 'read-replica: true');
    }
    append('m2/config.yml', 'max-learners: 2');
    const { settings, notes } = await newMember();
    expect(settings).toMatchObject({ 'audit-log': 'm3.log', [EMERGENCY]: 500 });
    const omitted = ['peer-transport-security.crl-file', 'force-new-cluster', 'read-replica', 'max-learners'];
    expect(notes.match(/(?<=Not copied .*: )\S+(?=\. )/g)).toEqual(omitted);
    for (const key of omitted) expect(settings).not.toHaveProperty(key);
  },
);

it('a new member does not write to the audit log of its neighbour, and needs no complete folder', async () => {
  append('m1/config.yml', 'audit-log: audit.log');
  rmSync(bench.at('c/m2'), { recursive: true });
  expect((await newMember('m3=10.0.0.1:3379')).notes).toMatch(
    /settings of m2 yourself.*\nNot copied from m1: audit-log/,
  );
});

it("values are checked together with each member's own, also for a new member and a restore", async () => {
  append('settings.yml', 'heartbeat-interval: 500');
  append('m1/config.yml', 'election_timeout: 2500');
  const before = bench.contents('c');
  expect((await configure()).stderr).toContain('m2 would not start');
  await expect(newMember()).rejects.toThrow('m3 would not start');
  const restored = await bench.ctl('snapshot restore @/s.db --cluster-dir @/c --name m2 --data-dir @/d');
  expect(restored.stderr).toContain('m2 would not start');
  expect(bench.contents('c')).toEqual(before);
  append('settings.yml', 'election-timeout: 2500');
  expect(await configure()).toMatchObject({ code: 0 });
});

it('cluster.json may start with a byte order mark', async () => {
  bench.write('c/cluster.json', `\ufeff${bench.read('c/cluster.json')}`);
  expect(await configure()).toMatchObject({ code: 0 });
});

it('a restore leaves out read replicas, and refuses force-new-cluster', async () => {
  const restore = () => bench.ctl('snapshot restore @/s.db --cluster-dir @/c --name m2 --data-dir @/d');
  append('m2/config.yml', 'read-replica: true');
  expect((await restore()).stderr).toContain('--name must be one of m1\n');
  append('m1/config.yml', 'force-new-cluster: true');
  expect((await restore()).stderr).toContain('m1/config.yml has force-new-cluster');
});
