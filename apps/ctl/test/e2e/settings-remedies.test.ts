/** Members start with many bad settings, and get those that doctor prints. */
import { writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import type { Action, Diagnosis, Finding } from '@kontiki/diagnosis';
import { Authority, freePorts } from '@kontiki-tools/harness';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runInProcess } from '../in-process.js';
import { changedFlags } from '../remedy-operator.js';
import { PATIENCE, RemedyRig } from '../remedy-rig.js';

const ALL = ['m1', 'm2', 'm3'];
/** A member takes this form of 127.0.0.1 for a network address, although no other machine can reach it. */
const EXPOSED = '[::ffff:127.0.0.1]';
const HAS_IPV6 = Object.values(networkInterfaces()).some((all) => all?.some(({ family }) => family === 'IPv6'));

const textOf = ({ remedy }: Finding): string => remedy.map(({ text }) => text).join('\n');

/** Writes the files that the remedies name into the working directories of the members. @returns the CA's path */
async function issueCertificates(rig: RemedyRig): Promise<string> {
  const authority = await Authority.create('test');
  for (const name of ALL) {
    const { cert, key } = await authority.issue({ commonName: name, addresses: ['127.0.0.1'] });
    for (const [file, content] of Object.entries({ CERT_FILE: cert, KEY_FILE: key, CA_FILE: authority.certificate }))
      writeFileSync(`${rig.member(name).directory}/${file}`, content, { mode: 0o600 });
  }
  return `${rig.member('m1').directory}/CA_FILE`;
}

it('the advice on durability, quotas, compaction and addresses ends its findings, and keeps the history', async () => {
  await using rig = await RemedyRig.create();
  rig.plan(...ALL);
  const quota = '--quota-backend-bytes=8000000';
  rig.member('m1').launch(['--unsafe-no-fsync', '--quota-backend-bytes=7000000']);
  rig.member('m2').launch([`--advertise-client-urls=http://127.0.0.1:${await freePorts(1)}`, quota]);
  await rig.start(['m3'], '--heartbeat-interval=150', quota);
  await rig.ctl('m3', 'put', 'config', 'first');
  for (let i = 0; i < 25; i++) await rig.ctl('m3', 'put', 'config', 'x'.repeat(100_000));
  await rig.ctl('m3', 'put', 'config', 'last');

  const rules = ['unsafe-no-fsync', 'quotas-differ', 'uncompacted', 'client-url-mismatch', 'production-checklist'];
  const findings = await rig.findings(rules);
  const checklist = findings.get('production-checklist')!;
  expect(checklist.evidence.join()).toMatch(/--emergency-compaction-retention.*--heartbeat-interval/);
  const flags = [quota, '--emergency-compaction-retention=10000'];
  for (const name of ALL) {
    await rig.member(name).stop();
    await rig.start([name], ...changedFlags(flags, findings.get('uncompacted')!.remedy[0]!.action!));
  }

  const left = await rig.findings([]);
  expect(rules.filter((rule) => left.has(rule))).toEqual(['production-checklist']);
  expect(left.get('production-checklist')!.evidence).toEqual([expect.stringContaining('authentication is disabled')]);
  for (const name of ALL) {
    expect(await rig.ctl(name, 'get', 'config')).toBe('config\nlast\n');
    expect(await rig.ctl(name, 'get', 'config', '--rev=2')).toBe('config\nfirst\n');
  }
});

it.skipIf(!HAS_IPV6).for(['http', 'https'])('the remedy closes open %s peer ports', async (scheme) => {
  await using rig = await RemedyRig.create();
  const flagsOf = new Map<string, readonly string[]>();
  for (const name of ALL) {
    const { peerPort } = rig.member(name);
    flagsOf.set(name, [
      `--listen-peer-urls=${scheme}://${EXPOSED}:${peerPort}`,
      `--initial-advertise-peer-urls=${scheme}://127.0.0.1:${peerPort}`,
      `--initial-cluster=${rig.plan(...ALL).replaceAll('http', scheme)}`,
      ...(scheme === 'https' ? ['--peer-auto-tls'] : []),
    ]);
  }
  let writes = 0;
  const restart = async (names: readonly string[]): Promise<void> => {
    await Promise.all(names.map((name) => rig.member(name).stop()));
    await Promise.all(names.map((name) => rig.start([name], ...flagsOf.get(name)!)));
    for (const name of ALL) await rig.member(name).ready();
    await rig.ctl(names[0]!, 'put', `key${writes++}`, 'kept');
  };
  await restart(ALL);
  if (scheme === 'http') {
    // m3 has moved. The steps for TLS wait until its new address is stored.
    const [before, after] = [`:${rig.member('m3').peerPort}`, `:${await freePorts(1)}`];
    const moved = flagsOf.get('m3')!.map((flag) => flag.replace(before, after));
    flagsOf.set('m3', moved);
    await rig.member('m3').stop();
    rig.member('m3').launch(moved);
    const found = await rig.findings(['peer-url-mismatch', 'open-peer-port']);
    expect(textOf(found.get('open-peer-port')!)).toMatch(/^Correct the stored peer URLs first.*again$/);
    await rig.follow(found.get('peer-url-mismatch')!, { conditions: ['address-changed'] });
    await expect.poll(async () => (await rig.findings([])).has('peer-url-mismatch'), PATIENCE).toBe(false);
  }

  const change = async (action: Action): Promise<void> => {
    const names = action.member === undefined ? ALL : [action.member];
    for (const name of names) flagsOf.set(name, changedFlags(flagsOf.get(name)!, action));
    for (const group of action.kind === 'restart' ? names.map((name) => [name]) : [names]) await restart(group);
  };
  await rig.follow(await rig.finding('open-peer-port'), {
    actions: {
      'issue-certificates': () => issueCertificates(rig),
      [scheme === 'http' ? 'restart' : 'restart-together']: change,
    },
  });
  await expect.poll(async () => [...(await rig.findings([])).keys()].join(), PATIENCE).not.toContain('peer');
  for (const name of ALL) expect((await rig.ctl(name, 'get', 'key', '--prefix')).match(/kept/g)).toHaveLength(writes);
});

it.skipIf(!HAS_IPV6)('the remedies close an open client port', async () => {
  await using rig = await RemedyRig.create();
  const [member, caFile] = [rig.member('m1'), await issueCertificates(rig)];
  const flags = [
    `--listen-client-urls=http://${EXPOSED}:${member.clientPort}`,
    `--advertise-client-urls=${member.clientUrl}`,
    '--bcrypt-cost=4',
  ];
  rig.plan('m1');
  await rig.start(['m1'], ...flags);
  await rig.ctl('m1', 'put', 'config', 'kept');

  const findings = await rig.findings(['open-access', 'plaintext-clients']);
  expect(await runInProcess(['doctor', `--endpoints=${member.clientUrl}`, '--command-timeout=10s'])).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/^ {2}- Values and passwords .* See docs\S+ \[plaintext-clients\]$/m),
  });
  for (const line of [
    ...['user add root:pw', 'user add app:pw', 'role add app', 'role grant-permission app read config'],
    ...['user grant-role app app', 'auth enable'],
  ])
    await rig.ctl('m1', ...line.split(' '));
  await member.stop();
  member.launch(changedFlags(flags, findings.get('plaintext-clients')!.remedy.at(-1)!.action!));

  const secure = [`--endpoints=https://${member.endpoint}`, `--cacert=${caFile}`, '--command-timeout=30s'];
  const read = (...login: string[]) => runInProcess([...secure, ...login, 'get', 'config']);
  await expect.poll(() => read('--user=app:pw'), PATIENCE).toMatchObject({ stdout: 'config\nkept\n' });
  expect((await read()).code).toBe(1);
  await vi.waitFor(async () => {
    const { stdout } = await runInProcess([...secure, '--user=root:pw', 'doctor', '-w', 'json']);
    const rules = (JSON.parse(stdout) as Diagnosis).findings.map(({ rule }) => rule);
    expect(rules).toContain('production-checklist');
    expect(rules.join()).not.toMatch(/open-access|plaintext-clients|mismatch/);
  }, PATIENCE);
});

it('the advice on memory and on the number of voters ends its findings, and keeps the data', async () => {
  await using rig = await RemedyRig.create();
  rig.plan('m1', 'm2');
  await rig.start(['m1', 'm2'], '--memory-budget=128MiB');
  // Long keys fill the index quickly.
  let keys = 0;
  for (let refusal = ''; !refusal.includes('memory');) {
    const body = JSON.stringify({ key: btoa(String(keys).padEnd(500_000, 'k')) });
    const response = await fetch(`${rig.member('m1').clientUrl}/v3/kv/put`, { method: 'POST', body });
    refusal = await response.text();
    if (response.ok) keys++;
  }

  expect(textOf(await rig.finding('low-memory'))).toContain('more memory');
  for (const name of rig.running) {
    await rig.member(name).stop();
    await rig.start([name], '--memory-budget=512MiB');
  }
  expect(textOf(await rig.finding('even-voters'))).toBe('Add another member');
  rig.join('m3', await rig.changeMembers(`kontikictl member add m3 --peer-urls=${rig.member('m3').peerUrl}`));
  await rig.member('m3').ready();

  await rig.ctl('m1', 'put', 'new', 'key');
  expect([...(await rig.findings([])).keys()].join()).not.toMatch(/low-memory|even-voters/);
  expect(await rig.ctl('m3', 'get', '', '--prefix', '--count-only', '-w', 'fields')).toContain(`"Count" : ${keys + 1}`);
});

it('the advice on expiring and invalid certificate files ends its findings without a restart', async () => {
  await using rig = await RemedyRig.create();
  const [member, authority] = [rig.member('m1'), await Authority.create('test')];
  const save = (file: string, text: string): void =>
    writeFileSync(`${member.directory}/${file}`, text, { mode: 0o600 });
  const issue = async (commonName: string, fromMs: number, untilMs: number): Promise<void> => {
    const { cert, key } = await authority.issue({ commonName, addresses: ['127.0.0.1'], fromMs, untilMs });
    save('cert', cert);
    save('key', key);
  };
  const [url, day] = [`https://${member.endpoint}`, 86_400_000];
  const flags = [`--endpoints=${url}`, `--cacert=${member.directory}/ca`, '--command-timeout=30s'];
  const ctl = async (...args: readonly string[]): Promise<string> => (await runInProcess([...flags, ...args])).stdout;
  // While there is a problem, doctor uses half of its time. So it gets more only if an attempt was too short.
  const findingWith = (text: string): Promise<Finding> => {
    let seconds = 0;
    return vi.waitFor(async () => {
      seconds += 3;
      const report = await ctl('doctor', '-w', 'json', `--command-timeout=${seconds}s`);
      const { findings } = JSON.parse(report) as Diagnosis;
      return (
        findings.find(({ rule, evidence }) => [rule, ...evidence].join().includes(text)) ?? expect.unreachable(report)
      );
    }, PATIENCE);
  };
  save('ca', authority.certificate);
  await issue('last-year', -365 * day, day);
  rig.plan('m1');
  member.launch([
    '--cert-file=cert',
    '--key-file=key',
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
  ]);
  await expect.poll(() => ctl('put', 'config', 'kept'), PATIENCE).toBe('OK\n');

  const { remedy } = await findingWith('last-year');
  expect(await ctl(...remedy[0]!.invocation!.argv.slice(1))).toMatch(/renew/i);
  save('cert', 'an interrupted copy');
  await findingWith('certificate-files');
  await issue('this-year', -day, 365 * day);
  await expect.poll(() => ctl('doctor', '-w', 'json'), PATIENCE).not.toMatch(/certificate-files|last-year/);
  expect(await ctl('get', 'config')).toBe('config\nkept\n');
});

it('a login that is throttled is a fault, which ends when the wrong passwords stop', async () => {
  await using rig = await RemedyRig.create();
  rig.plan('m1');
  await rig.start(['m1'], '--bcrypt-cost=4');
  for (const line of ['user add root:pw', 'auth enable']) await rig.ctl('m1', ...line.split(' '));
  const { clientUrl } = rig.member('m1');
  const doctor = () => runInProcess(['doctor', `--endpoints=${clientUrl}`, '--user=root:pw']);
  let attempts = 0;
  const neighbour = setInterval(() => {
    const body = JSON.stringify({ name: 'root', password: `wrong${attempts++}` });
    // The member may have stopped before it responds.
    fetch(`${clientUrl}/v3/auth/authenticate`, { method: 'POST', body }).catch(() => undefined);
  }, 100);
  onTestFinished(() => clearInterval(neighbour));

  const stdout = expect.stringMatching(/\[login-failed\]\n.*too many requests.*stop the client that sends them/s);
  await expect.poll(doctor, PATIENCE).toMatchObject({ code: 1, stdout });
  clearInterval(neighbour);
  await expect
    .poll(async () => (await doctor()).stdout, PATIENCE)
    .toMatch(/^(?!.*login-failed).*production-checklist/s);
});
