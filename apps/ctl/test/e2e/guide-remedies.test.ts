/** Remedies that the documentation gives, each followed in the state that it describes. */
import { generateKeyPairSync } from 'node:crypto';
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { freePorts } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { PATIENCE, RemedyRig } from '../remedy-rig.js';

/** The guides' function, for a shell other than bash. */
const RETRY = 'retry() { for try in $(seq 300); do "$@" && return; sleep 1; done; return 1; }\n';

/** The shell blocks of a section. */
function commandsOf(page: string, heading: string): string {
  const text = readFileSync(new URL(`../../../../docs/${page}`, import.meta.url), 'utf8');
  const [section] = text.split(`# ${heading}\n`)[1]!.split('\n#');
  return [...section!.matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block).join('');
}

/** Starts a member that must refuse its data. @returns its message, and the keys that the page it names recovers */
async function recoverRefused(rig: RemedyRig, name: string): Promise<readonly [string, string]> {
  const member = rig.member(name);
  member.launch();
  await expect.poll(() => member.pid, PATIENCE).toBeUndefined();
  const [, heading, page] = /recover the keys, follow \\?"(.*?)\\?" in docs\/(\S+\.md)/.exec(member.log())!;
  await Promise.all(rig.running.map((other) => rig.member(other).kill()));
  const [client, peer] = await freePorts(2);
  const script = commandsOf(page!, heading!).replaceAll('DATA_DIR', member.dataDirectory);
  await rig.shell(script.replace(/61379|61380/g, (port) => String(port === '61379' ? client : peer)));
  return [member.log(), readFileSync(`${rig.directory}/rescued.json`, 'utf8')];
}

it('a wiped founder is stopped by its earlier leader, and the writes that it has acknowledged can be recovered', async () => {
  await using rig = await RemedyRig.create();
  const [founder, others] = [rig.member('m1'), ['m2', 'm3']];
  rig.plan('m1');
  await rig.start(['m1'], '--strict-reconfig-check=false');
  for (const name of others) {
    rig.join(name, await rig.ctl('m1', 'member', 'add', name, `--peer-urls=${rig.member(name).peerUrl}`));
    await rig.member(name).ready();
  }
  await founder.kill();
  for (const name of others) rig.member(name).pause();
  rmSync(founder.dataDirectory, { recursive: true });
  rig.plan('m1');
  await rig.start(['m1']);
  await rig.ctl('m1', 'put', 'alone', 'acknowledged');
  await founder.kill();
  for (const name of others) rig.member(name).resume();

  const [message, keys] = await recoverRefused(rig, 'm1');
  expect(message).toContain('only in this directory');
  expect(keys).toMatch(/"alone".*"acknowledged"/);
});

it.for(['entry', 'snapshot'])('newer data can be recovered after the %s of a majority on old copies', async (proof) => {
  await using rig = await RemedyRig.create();
  const majority = ['m1', 'm2'];
  const directories = majority.map((name) => rig.member(name).dataDirectory);
  const killAll = (): Promise<unknown> => Promise.all(rig.running.map((name) => rig.member(name).kill()));
  rig.plan(...majority, 'm3');
  await rig.start([...majority, 'm3']);
  await rig.ctl('m1', 'put', 'config', 'old');
  await killAll();
  for (const directory of directories) cpSync(directory, `${directory}.copy`, { recursive: true });
  await rig.start([...majority, 'm3']);
  for (let i = 0; i < 20; i++) await rig.ctl('m3', 'put', 'config', `new${i}`);
  const termOf = async (name: string): Promise<number> =>
    Number(/"RaftTerm" : (\d+)/.exec(await rig.ctl(name, 'endpoint', 'status', '-w', 'fields'))![1]);
  const term = await termOf('m3');
  await killAll();
  for (const directory of directories) {
    rmSync(directory, { recursive: true });
    renameSync(`${directory}.copy`, directory);
  }
  const flags = proof === 'snapshot' ? ['--snapshot-count=5', '--snapshot-catchup-entries=5'] : [];
  // After a split vote, m3 would have a later term than theirs, and could be elected.
  do await killAll().then(() => rig.start(majority, ...flags));
  while ((await termOf('m1')) < term);
  if (proof === 'snapshot') {
    for (let i = 0; i < 60; i++) await rig.ctl('m1', 'put', 'other', String(i));
    await rig.ctl('m1', 'compaction', '60', '--physical');
  }

  const [message, keys] = await recoverRefused(rig, 'm3');
  expect(message).toMatch(new RegExp(`${proof}.*a majority runs on old copies`));
  expect(keys).toMatch(/"config".*"new19"/);
  expect(await rig.shell('kontikictl snapshot status rescued.db -w json')).toContain('"revision":22');
});

it('a new JWT key revokes the old tokens at every member, and keeps the users and the data', async () => {
  await using rig = await RemedyRig.create();
  const names = ['m1', 'm2', 'm3'];
  const flag = `--auth-token=jwt,sign-method=ES256,pub-key=${rig.directory}/public,priv-key=${rig.directory}/private,ttl=1h`;
  const replaceKey = (): void => {
    const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    writeFileSync(`${rig.directory}/public`, publicKey.export({ type: 'spki', format: 'pem' }));
    writeFileSync(`${rig.directory}/private`, privateKey.export({ type: 'sec1', format: 'pem' }), { mode: 0o600 });
  };
  const post = async (name: string, path: string, body: object, authorization?: string): Promise<string> => {
    const request = { method: 'POST', body: JSON.stringify(body), headers: authorization ? { authorization } : {} };
    return (await fetch(`${rig.member(name).clientUrl}/v3/${path}`, request)).text();
  };
  const logIn = async (name: string): Promise<string> =>
    JSON.parse(await post(name, 'auth/authenticate', { name: 'root', password: 'secret' })).token;
  const read = (name: string, token: string): Promise<string> => post(name, 'kv/range', { key: btoa('a') }, token);
  replaceKey();
  rig.plan(...names);
  await rig.start(names, flag);
  for (const line of ['put a kept', 'user add root:secret', 'auth enable']) await rig.ctl('m1', ...line.split(' '));
  const leaked = await logIn('m1');

  replaceKey();
  for (const name of names) {
    expect(await read(name, leaked)).toContain(btoa('kept'));
    await rig.member(name).stop();
    rig.member(name).launch([flag]);
    await expect.poll(() => logIn(name), PATIENCE).toBeDefined();
  }
  const fresh = await logIn('m1');
  for (const name of names) {
    expect(await read(name, leaked)).toContain('invalid auth token');
    expect(await post(name, 'auth/disable', {}, leaked)).toContain('invalid auth token');
    expect(await read(name, fresh)).toContain(btoa('kept'));
  }
});

it('the runbook of KontikiQuotaNearlyUsed frees the space, and keeps the current values', async () => {
  await using rig = await RemedyRig.create();
  const [quota, value] = [8_000_000, 'x'.repeat(100_000)];
  const share = async (): Promise<number> =>
    Number(/"DBSizeInUse" : (\d+)/.exec(await rig.ctl('m1', 'endpoint', 'status', '-w', 'fields'))![1]) / quota;
  rig.plan('m1');
  await rig.start(['m1'], `--quota-backend-bytes=${quota}`);
  while ((await share()) <= 0.8) await rig.ctl('m1', 'put', 'large', value);
  await rig.shell(RETRY + commandsOf('guides/disk-full.md', 'The quota is reached'));
  await expect.poll(share).toBeLessThan(0.5);
  expect(await rig.ctl('m1', 'get', 'large')).toContain(value);
});
