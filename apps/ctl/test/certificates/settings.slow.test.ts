import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { readConfigFile } from '@kontiki/daemon/settings';
import { beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { ClusterFolder } from '../../src/cluster-folder/cluster-folder.js';
import { configuration } from '../../src/cluster-folder/folder-files.js';
import { configuredTexts, inheritSettings } from '../../src/cluster-folder/shared-settings.js';
import { parseMember } from '../../src/formats/member-address.js';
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
  ['settings.yml', 'heartbeat-interval: 500', '5 times as --heartbeat-interval'],
  ['settings.yml', 'tls-min-version: 1.3', 'TLS1.3'],
  ['settings.yml', 'audit-log-max-bytes: 100', 'at least 1MB'],
  ['settings.yml', 'memory-budget: 64MiB', 'at least 128MiB'],
  ['settings.yml', 'max-lerners: 2', 'did you mean max-learners?'],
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

it('a key that settings.yml repeats is named with its lines, and the last value counts', async () => {
  const lines = ['auto-compaction-retention: "72h"', 'max-learners: 2', 'auto-compaction-retention: "1h"'];
  bench.write('c/settings.yml', lines.join('\n'));
  const named = /repeated.*auto-compaction-retention.*used: \S+settings.yml:3.*ignored: \S+settings.yml:1/;
  expect(await configure()).toMatchObject({ code: 0, stdout: expect.stringMatching(named) });
  expect(settingsOf('m1')).toHaveProperty('auto-compaction-retention', '1h');
  expect((await newMember()).notes).toMatch(named);
  bench.write('c/settings.yml', lines.slice(0, 2).join('\n'));
  expect((await configure()).stdout).not.toContain('repeated');
  expect(settingsOf('m1')).toHaveProperty('auto-compaction-retention', '72h');
});

it('settings that are appended below their commented lines need no remark', async () => {
  append('settings.yml', 'auto-compaction-retention: "1h"', 'audit-log: MEMBER.audit.log', 'audit-log-max-bytes: 1GiB');
  append('settings.yml', 'memory-budget: 2GiB');
  expect((await configure()).stdout).toMatch(/^(?:.* has new settings.*\n){2}Each config.yml is up to date.*\n$/);
  expect(settingsOf('m2')).toMatchObject({ 'audit-log': 'm2.audit.log', 'memory-budget': '2GiB' });
});

it.each<[string, (text: string) => string | Buffer]>([
  ['CR', (text) => text.replaceAll('\n', '\r')],
  ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['a byte order mark before a key', (text) => `\ufeff${text.replace(/^(?:#.*\n|\n)+/, '')}`],
  ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['no-break spaces', (text) => text.replace(/^( *[a-z-]+:) (?!.* # settings)/gm, '$1\u00a0')],
])('files that were saved with %s lose nothing', async (_form, save) => {
  bench.write('c/settings.yml', `${EMERGENCY}: "7"\nmax-learners: 2\n`);
  for (const file of ['c/settings.yml', 'c/m2/config.yml']) writeFileSync(bench.at(file), save(bench.read(file)));
  expect(await configure()).toMatchObject({ code: 0, stdout: expect.not.stringContaining('keeps its own') });
  const folder = await ClusterFolder.open(bench.at('c'));
  await folder.setMembers(folder.state.members);
  const read = readConfigFile(readFileSync(bench.at('c/m2/config.yml')), 'config.yml');
  const values = 'problem' in read ? read : Object.fromEntries([...read.settings].map(([k, { value }]) => [k, value]));
  expect(values).toMatchObject({ name: 'm2', [EMERGENCY]: 7, 'max-learners': 2, 'initial-cluster-state': 'existing' });
  expect((await configure()).stdout).not.toContain('new settings');
});

it('settings.yml in another encoding is refused until it is saved as UTF-8', async () => {
  writeFileSync(bench.at('c/settings.yml'), '# für alle\nmax-learners: 2\n', 'latin1');
  expect((await configure()).stderr).toContain('settings.yml is neither UTF-8 nor UTF-16 (line 1): save it as UTF-8');
  writeFileSync(bench.at('c/settings.yml'), '# für alle\nmax-learners: 2\n');
  expect(await configure()).toMatchObject({ code: 0 });
});

it('a misspelled key in a config.yml is refused, and an unknown one is named, as by the member', async () => {
  append('settings.yml', 'max-learners: 2');
  append('m2/config.yml', 'auto-compaction-retension: 2h');
  const before = bench.contents('c');
  const line = bench.read('c/m2/config.yml').trimEnd().split('\n').length;
  expect((await configure()).stderr).toContain(
    `m2/config.yml:${line}: unknown key "auto-compaction-retension" (did you mean auto-compaction-retention?)`,
  );
  expect(bench.contents('c')).toEqual(before);
  bench.write('c/m2/config.yml', `${bench.read('c/m2/config.yml').replace('retension', 'retention')}owner: payments\n`);
  expect(await configure()).toMatchObject({ code: 0, stdout: expect.stringMatching(/unknown key.*owner/) });
});

it("a member's own line is named also if it spells the key in another way", async () => {
  append('m2/config.yml', 'emergency_compaction_retention: 5');
  expect((await configure()).stdout).toContain('keeps its own emergency_compaction_retention: 5');
});

it('configuredTexts writes nothing, and checks the files also without settings.yml', async () => {
  const textsOf = async () => (await configuredTexts(await ClusterFolder.open(bench.at('c')), ['m1', 'm2'])).texts;
  append('settings.yml', 'max-learners: 2');
  const before = bench.contents('c');
  expect((await textsOf()).get('m2')).toContain('max-learners: 2');
  expect(bench.contents('c')).toEqual(before);
  rmSync(bench.at('c/settings.yml'));
  expect(Object.fromEntries(await textsOf())).toEqual({ m1: before['m1/config.yml'], m2: before['m2/config.yml'] });
  append('m2/config.yml', 'memory-budget: 1MiB');
  await expect(textsOf()).rejects.toThrow('m2 would not start');
});
