/** Members in this process whose directory changes under them, and the commands that they print. */
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type LogFields, noopLogger } from '@kontiki/std';
import { freePorts, repositoryRoot } from '@kontiki-tools/harness';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type Member, type MemberOptions, startMember } from '../../src/index.js';

let folder: string;
let reasons: string[];
const members: Member[] = [];
const at = (path: string): string => join(folder, path);
const eventually = <T>(check: () => T): Promise<Awaited<T>> =>
  vi.waitFor(async (): Promise<Awaited<T>> => await check(), { timeout: 40_000, interval: 200 });

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-lost-'));
  reasons = [];
});
afterEach(async () => {
  await Promise.all(members.splice(0).map((member) => member.stop()));
  rmSync(folder, { recursive: true, force: true });
});

async function start(name: string, options: Partial<MemberOptions> = {}): Promise<Member> {
  const error = (_: string, fields?: LogFields): void => {
    if (fields?.['trouble'] === 'files_lost') reasons.push(String(fields['reason']));
  };
  const member = await startMember({
    name,
    dataDir: at(name),
    bcryptCost: 4,
    logger: { ...noopLogger, error },
    ...options,
  });
  members.push(member);
  await member.ready;
  return member;
}

async function ctl(line: string, member?: Member): Promise<string> {
  const args = [...line.split(' '), ...(member === undefined ? [] : [`--endpoints=${member.clientUrls[0]}`])];
  const { stdout, stderr } = await promisify(execFile)(join(repositoryRoot, 'bin/kontikictl'), args, { cwd: folder });
  return stdout + stderr;
}

async function printedCommands(): Promise<readonly string[]> {
  await eventually(() => expect(reasons).toHaveLength(1));
  return [...reasons[0]!.matchAll(/"kontikictl (.*?)"/g)].map(([, line]) => line!);
}

const statusOf = async (member: Member, path: string): Promise<number> =>
  (await fetch(`${member.clientUrls[0]}${path}`)).status;

it('the only member refuses writes after a deletion, and its snapshot has every key', async () => {
  const member = await start('a');
  for (const line of ['put old 1', 'defrag', 'put new 2', 'user add root:secret', 'auth enable'])
    await ctl(line, member);
  const root = '--user=root:secret';
  rmSync(at('a'), { recursive: true });
  const [save] = await printedCommands();
  await expect(ctl(`put refused 3 ${root}`, member)).rejects.toThrow('deleted or replaced');
  expect(await ctl(`get new ${root}`, member)).toBe('new\n2\n');
  expect(await Promise.all(['/health', '/readyz', '/livez'].map((path) => statusOf(member, path)))).toEqual([
    503, 503, 200,
  ]);
  await expect(ctl(`${save} --user=root:wrong`)).rejects.toThrow('authentication failed');
  await ctl(`${save} ${root}`);
  await member.stop();
  await ctl('snapshot restore rescued.db --data-dir a');
  expect(await ctl(`get a z ${root}`, await start('a'))).toBe('new\n2\nold\n1\n');
});

it('a rename is no loss, but a copy in its place is, and stays unchanged', async () => {
  const member = await start('a');
  await ctl('put key 1', member);
  rmSync(at('a/member/snap/kontiki-revisions'), { force: true });
  renameSync(at('a'), at('moved'));
  // A snapshot begins with a check.
  await ctl('snapshot save renamed.db', member);
  await ctl('put key 2', member);
  expect(reasons).toEqual([]);
  if (process.platform !== 'linux') return;
  cpSync(at('moved'), at('a'), { recursive: true, filter: (path) => !path.includes('LOCK.') });
  await printedCommands();
  const files = readdirSync(at('a'), { recursive: true });
  await member.stop();
  expect(readdirSync(at('a'), { recursive: true })).toEqual(files);
});

it('the majority serves on when its leader loses its log, and members can be rebuilt', async () => {
  const names = ['a', 'b', 'c'];
  const urls = (await freePorts(3)).map((port) => `http://127.0.0.1:${port}`);
  const initialCluster = Object.fromEntries(names.map((name, i) => [name, urls[i]!]));
  const all = await Promise.all(names.map((name, i) => start(name, { initialCluster, listenPeerUrls: urls[i]! })));
  await eventually(() => ctl('put key 1', all[0]));
  const statuses = await Promise.all(all.map(async (each) => (await ctl('endpoint status', each)).split(', ')));
  const index = statuses.findIndex((fields) => fields.includes('true'));
  const [name, lost, healthy] = [names[index]!, all[index]!, all[(index + 1) % 3]!];
  rmSync(at(`${name}/member/wal`), { recursive: true });
  const [save, rebuild] = await printedCommands();
  await eventually(() => ctl('put key 2', healthy));
  await expect(ctl('put key 3', lost)).rejects.toThrow('deleted or replaced');
  await ctl(save!);
  await lost.stop();
  renameSync(at(name), at('remains'));
  await eventually(() => ctl(rebuild!, healthy));
  const rebuilt = await start(name, { initialCluster, initialClusterState: 'existing', listenPeerUrls: urls[index]! });
  expect(await eventually(() => ctl('get key', rebuilt))).toBe('key\n2\n');

  // An embedded member that has its files rejoins by itself, at the port that the system once chose.
  await eventually(() => ctl(`member rebuild ${statuses[(index + 1) % 3]![1]}`, rebuilt));
  await eventually(() => expect(readdirSync(at(names[(index + 1) % 3]!)).join()).toContain('member.removed-'));
  expect(await eventually(() => ctl('get key', healthy))).toBe('key\n2\n');
});
