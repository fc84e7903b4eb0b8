import { X509Certificate } from 'node:crypto';
import { rmSync } from 'node:fs';
import { freePorts } from '@kontiki-tools/harness';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Workbench } from './workbench.js';

const DAY_MS = 86_400_000;
const FILES = ['m1/member.crt', 'shop/client.crt', 'admin/client.crt', 'ann/client.crt'];
const OTHER_CA = '--ca-cert @/other/ca/1/ca.crt --ca-key @/other/ca/1/ca.key';
let bench: Workbench;
/** No member listens on them. */
let ports: readonly number[];

beforeEach(async () => {
  ports = await freePorts(2);
  bench = new Workbench();
  vi.useFakeTimers({ toFake: ['Date'] });
});
afterEach(() => {
  vi.useRealTimers();
  bench[Symbol.dispose]();
});

async function succeeds(line: string): Promise<string> {
  const { code, stdout, stderr } = await bench.ctl(`${line} --dir @/c`);
  expect([code, stderr]).toEqual([0, '']);
  return stdout;
}

async function setUp(flags = ''): Promise<string> {
  await bench.ctl('cluster init m1=127.0.0.1 --dir @/other');
  const stdout = await succeeds(`cluster init m1=127.0.0.1:${ports.join(':')} ${flags}`.trim());
  await succeeds('cert issue shop --offline');
  await succeeds('cert issue ann --person --no-login --offline');
  return stdout;
}

const passDays = (days: number) => vi.setSystemTime(Date.now() + days * DAY_MS);
const daysLeft = (): readonly number[] =>
  FILES.map((file) =>
    Math.round((Date.parse(new X509Certificate(bench.read(`c/${file}`)).validTo) - Date.now()) / DAY_MS),
  );

it('certificates of members and applications last as long as a new CA, and those of people for a year', async () => {
  const stdout = await setUp();
  expect(stdout).toMatch(/Safari.*--valid-for 820d/);
  expect(stdout).not.toContain('timer');
  expect(daysLeft()).toEqual([3650, 3650, 365, 365]);
  passDays(100);
  for (const line of ['cert renew', 'cert renew --new-key']) {
    await succeeds(line);
    expect(daysLeft()).toEqual([3550, 3550, 365, 365]);
  }
  await succeeds('cert renew --valid-for 820d');
  expect(daysLeft()).toEqual([820, 820, 820, 820]);
  for (const line of ['cert renew ca', 'cert renew']) await succeeds(line);
  expect(daysLeft()).toEqual([3650, 3650, 365, 365]);
});

it('a person whose files were handed over still gets a year', async () => {
  await setUp();
  for (const file of ['browser.p12', 'browser.passphrase', 'client.key']) rmSync(bench.at(`c/ann/${file}`));
  await succeeds('cert renew');
  expect(daysLeft()).toEqual([3650, 3650, 365, 365]);
});

it.each([
  ['--valid-for 820d', 820],
  [OTHER_CA, 365],
])('a folder of cluster init %s keeps the default of a year', async (flags, days) => {
  expect(await setUp(flags)).toContain(`timer, or they all expire after ${days}d`);
  expect(daysLeft()).toEqual([days, 365, days, 365]);
  await succeeds('cert renew');
  expect(daysLeft()).toEqual([365, 365, 365, 365]);
});

it('a folder of an earlier release keeps the default of a year, until cert renew --long-lived', async () => {
  await setUp();
  const { format, members, signer, trusted } = JSON.parse(bench.read('c/cluster.json'));
  expect(format).toBe(1);
  bench.write('c/cluster.json', JSON.stringify({ format, members, signer, trusted }));
  for (const other of ['m1', 'ca', '--valid-for 90d', OTHER_CA]) {
    const { code, stderr } = await bench.ctl(`cert renew --long-lived ${other} --dir @/c`);
    expect(code).not.toBe(0);
    expect(stderr).toContain('cannot be used here');
  }
  await succeeds('cert renew');
  expect(daysLeft()).toEqual([365, 365, 365, 365]);

  await succeeds('cert renew --long-lived');
  expect(daysLeft()).toEqual([3650, 3650, 365, 365]);
  passDays(100);
  await succeeds('cert renew');
  expect(daysLeft()).toEqual([3550, 3550, 365, 365]);
});

it.each([
  ['', '', 3650],
  ['', OTHER_CA, 365],
  ['--valid-for 90d', '', 365],
  [OTHER_CA, '', 365],
])('after cluster init %s and replace-ca start %s, the new CA signs for %i days', async (init, start, days) => {
  await setUp(init);
  await succeeds(`cert replace-ca start ${start}`.trim());
  // Without a running member, `switch` can only be resumed.
  bench.write('c/cluster.json', JSON.stringify({ ...JSON.parse(bench.read('c/cluster.json')), signer: 2 }));
  await succeeds('cert replace-ca switch');
  expect(daysLeft()).toEqual([days, days, 365, 365]);
});

it.each(['cluster sync --dir @/c', 'get key'])('%s names the command that renews an expired admin', async (line) => {
  await setUp();
  passDays(366);
  const [ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY] = ['ca.crt', 'client.crt', 'client.key'].map((name) =>
    bench.at(`c/admin/${name}`),
  );
  const env = { ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY, ETCDCTL_ENDPOINTS: `https://127.0.0.1:${ports[0]}` };
  const { code, stderr } = await bench.ctl(line, { env });
  const [, remedy] = /expired at .*`kontikictl (.*)`/.exec(stderr) ?? expect.unreachable(stderr);
  expect([code, remedy]).toEqual([1, 'cert renew admin --dir @/c']);
});

it('cert check warns 180 days before the CA expires, unless the CA is short-lived', async () => {
  await setUp();
  const check = async (): Promise<string> => {
    const { code, stdout } = await bench.ctl('cert check @/c/m1/member.crt @/c/m1/ca.crt');
    expect(code).toBe(0);
    return stdout;
  };
  passDays(3650 - 181);
  expect(await check()).not.toContain('Warning');
  passDays(2);
  const [, remedy] = /Warning: .*the CA .* expires at .*\n +Remedy: kontikictl (.*)/.exec(await check()) ?? [];
  await bench.ctl(remedy!.replace('CA_KEY', '@/c/ca/1/ca.key'));
  expect(await check()).not.toContain('Warning');
  await succeeds('cert renew ca --valid-for 90d');
  expect(await check()).not.toContain('Warning');
});
