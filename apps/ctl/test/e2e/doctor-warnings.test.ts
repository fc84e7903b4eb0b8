/** Faults that no rule of doctor knows, and that the members tell it. */
import { writeFileSync } from 'node:fs';
import { Authority, type CertificateOptions } from '@kontiki-tools/harness';
import { expect, it, vi } from 'vitest';
import { runInProcess } from '../in-process.js';
import { PATIENCE, RemedyRig } from '../remedy-rig.js';

const NAMES = ['m1', 'm2'];

it('shows renewed peer certificates, token keys and limits that do not fit', { timeout: 300_000 }, async () => {
  await using rig = await RemedyRig.create();
  const authority = await Authority.create('test');
  const save = (name: string, file: string, text: string): void =>
    writeFileSync(`${rig.member(name).directory}/${file}`, text, { mode: 0o600 });
  const renew = async (name: string, options: CertificateOptions = {}): Promise<void> => {
    const { cert, key } = await authority.issue({ commonName: name, addresses: ['127.0.0.1'], ...options });
    save(name, 'pair', `${cert}\n${key}`);
  };
  const peerUrl = (name: string): string => rig.member(name).peerUrl.replace('http', 'https');
  const launch = (name: string, secret: string, ...flags: readonly string[]): void => {
    save(name, 'jwt', secret);
    rig
      .member(name)
      .launch([
        ...['--peer-cert-file=pair', '--peer-key-file=pair', '--peer-trusted-ca-file=ca', '--peer-client-cert-auth'],
        ...[`--listen-peer-urls=${peerUrl(name)}`, `--initial-advertise-peer-urls=${peerUrl(name)}`],
        `--initial-cluster=${NAMES.map((each) => `${each}=${peerUrl(each)}`).join()}`,
        ...['--auth-token=jwt,sign-method=HS256,priv-key=jwt', '--bcrypt-cost=4', ...flags],
      ]);
  };
  const shows = (...patterns: readonly RegExp[]): Promise<void> => {
    let seconds = 0;
    return vi.waitFor(async () => {
      seconds += 2;
      const endpoints = `--endpoints=${rig.running.map((name) => rig.member(name).clientUrl).join()}`;
      const { stdout } = await runInProcess(['doctor', endpoints, '--user=root:pw', `--command-timeout=${seconds}s`]);
      for (const pattern of patterns) expect(stdout).toMatch(pattern);
    }, PATIENCE);
  };
  for (const name of NAMES) {
    save(name, 'ca', authority.certificate);
    await renew(name);
  }
  launch('m1', 'one');
  launch('m2', 'two', '--max-request-bytes=1000', '--log-level=error');
  for (const name of NAMES) await rig.member(name).ready();
  await expect(rig.ctl('m2', 'put', 'a', 'x'.repeat(2000))).rejects.toThrow('too large');
  for (const line of ['user add root:pw', 'user add app:pw', 'auth enable']) await rig.ctl('m1', ...line.split(' '));
  await shows(
    /UNRESOLVED: a peer has another JWT/,
    /max-request-bytes: \d+ on m1; 1000 on m2/,
    /exceeds max-request-bytes/,
  );

  await renew('m1', { usages: ['server'] });
  await shows(/UNRESOLVED: new connections to a peer fail/, /incompatible key usage/, /^(?!.*No problems found)/s);

  await renew('m1');
  await rig.member('m2').kill();
  const reportFor = async (login: string): Promise<string> => {
    const headers = { authorization: `Basic ${btoa(login)}` };
    return (await fetch(`${rig.member('m1').clientUrl}/self-report`, { headers })).text();
  };
  await expect.poll(() => reportFor('root:pw'), PATIENCE).toContain('"warnings"');
  for (const login of ['app:pw', 'root:wrong']) expect(await reportFor(login)).not.toContain('"warnings"');
  await expect.poll(() => reportFor('root:pw'), PATIENCE).toContain('ECONNREFUSED');
  // Without a quorum, the text leaves out the warnings that are only symptoms.
  await shows(/leaderless/, /The other warnings.*--write-out json/);

  launch('m2', 'one');
  await expect.poll(() => rig.ctl('m2', '--user=root:pw', 'put', 'a', '1'), PATIENCE).toBe('OK\n');
  await shows(/^(?!.*(?:UNRESOLVED|ECONNREFUSED|rejected connection|Settings that differ|The warnings))/s, /follower/);
});
