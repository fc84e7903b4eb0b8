import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { freePorts } from '@kontiki-tools/harness';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Member, type MemberOptions, startMember } from '../src/index.js';

const PASSWORD = 'correct horse battery';
const SOON = { timeout: 60_000 };
const WITHOUT_FLAG = { initialRootPasswordFile: '' };
const READ = { key: btoa('a'), serializable: true };
const members: Member[] = [];
let folder: string;
let file: string;
let log: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-root-'));
  file = join(folder, 'password');
  writeFileSync(file, `${PASSWORD}\n`);
  log = '';
});
afterEach(async () => {
  await Promise.all(members.splice(0).map((member) => member.stop()));
  rmSync(folder, { recursive: true, force: true });
  expect(log).not.toContain('horse');
});

async function start(options: Partial<MemberOptions> = {}): Promise<Member> {
  const write = (message: string, fields?: object): void => {
    log += `${message} ${inspect(fields, { depth: null })}\n`;
  };
  const member = await startMember({
    dataDir: join(folder, options.name ?? 'data'),
    unsafeNoFsync: true,
    bcryptCost: 4,
    initialRootPasswordFile: file,
    logger: { debug: write, info: write, warn: write, error: write },
    ...options,
  });
  members.push(member);
  return member;
}

async function clusterOf(...names: readonly string[]): Promise<readonly Partial<MemberOptions>[]> {
  const urls = (await freePorts(names.length)).map((port) => `http://127.0.0.1:${port}`);
  const initialCluster = Object.fromEntries(names.map((name, i) => [name, urls[i]!]));
  return names.map((name, i) => ({ name, initialCluster, listenPeerUrls: urls[i]! }));
}

/** Calls the JSON gateway. `message` is that of an error. */
async function call(
  member: Member,
  path: string,
  body: object,
  token?: string,
): Promise<{ readonly message?: string; readonly token?: string }> {
  const headers = token === undefined ? {} : { authorization: token };
  const response = await fetch(`${member.clientUrls[0]}/v3/${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
  return (await response.json()) as object;
}

async function logIn(member: Member, password: string = PASSWORD): Promise<string | undefined> {
  return (await call(member, 'auth/authenticate', { name: 'root', password })).token;
}

/** Reads anonymously until the member asks for a login. No read may succeed meanwhile. */
async function expectProtected(member: Member): Promise<void> {
  const messages: (string | undefined)[] = [];
  const read = async (): Promise<typeof messages> => {
    messages.push((await call(member, 'kv/range', READ)).message);
    return messages;
  };
  await expect.poll(read, SOON).toContain('etcdserver: user name is empty');
  expect(messages).not.toContain(undefined);
}

it('members that bootstrap together require a login from the first request', async () => {
  const cluster = await Promise.all((await clusterOf('a', 'b', 'c')).map(start));
  await Promise.all(cluster.map(expectProtected));
  for (const member of cluster) expect(await logIn(member)).toBeDefined();
  expect(await logIn(cluster[0]!, 'correct')).toBeUndefined();
});

it('a member of an open cluster stays closed without a quorum, and then enables authentication for all', async () => {
  const [a, b] = await clusterOf('a', 'b');
  const open = await Promise.all([a, b].map((options) => start({ ...options, ...WITHOUT_FLAG })));
  for (const member of open)
    await expect.poll(() => call(member, 'kv/range', READ), SOON).not.toHaveProperty('message');
  await Promise.all(open.map((member) => member.stop()));

  const alone = await start(a);
  await expect.poll(async () => (await fetch(`${alone.clientUrls[0]}/readyz`)).text(), SOON).toContain('enabling_auth');
  expect(await call(alone, 'kv/range', READ)).toHaveProperty('message');
  const other = await start({ ...b, ...WITHOUT_FLAG });
  await expectProtected(alone);
  await expect.poll(() => logIn(other), SOON).toBeDefined();
});

const ADD_USER = ['user/add', { name: 'root', password: 'old' }] as const;
const ADD_ROLE = ['role/add', { name: 'root' }] as const;
it.each([
  ['the user root', [ADD_USER]],
  ['user and role', [ADD_USER, ADD_ROLE]],
  ['the role granted', [ADD_USER, ADD_ROLE, ['user/grant', { user: 'root', role: 'root' }]]],
  ['a root without a password', [['user/add', { name: 'root', options: { no_password: true } }]]],
] as const)('completes the setup of a cluster that has %s', async (_, steps) => {
  const open = await start(WITHOUT_FLAG);
  await open.ready;
  for (const [path, body] of steps) expect(await call(open, `auth/${path}`, body)).not.toHaveProperty('message');
  await open.stop();
  const member = await start();
  await expectProtected(member);
  expect(await call(member, 'auth/user/list', {}, await logIn(member))).toMatchObject({ users: ['root'] });
});

it('keeps a changed password, and undoes `auth disable` only at the next start', async () => {
  const first = await start();
  await expectProtected(first);
  await call(first, 'auth/user/changepw', { name: 'root', password: 'rotated' }, await logIn(first));
  await first.stop();

  const second = await start();
  await expect.poll(() => log, SOON).toContain('changes nothing');
  await expectProtected(second);
  expect(await logIn(second)).toBeUndefined();
  await call(second, 'auth/disable', {}, await logIn(second, 'rotated'));
  expect(await call(second, 'kv/range', READ)).not.toHaveProperty('message');
  await second.stop();

  log = '';
  const third = await start();
  await expectProtected(third);
  expect(await logIn(third)).toBeDefined();
  expect(log).toContain('`auth disable`');
});

it.each([
  [undefined, 'no such file'],
  ['\n', 'is empty'],
  ['horse'.padEnd(40, 'ä'), '72 bytes'],
])('the content %j stops the start before any data is written', async (content, cause) => {
  if (content === undefined) rmSync(file);
  else writeFileSync(file, content);
  await expect(start()).rejects.toThrow(new RegExp(`^--initial-root-password-file: .*${cause}`));
  expect(existsSync(join(folder, 'data'))).toBe(false);
});
