import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { InProcess } from './in-process.js';

const SOON = { timeout: 60_000 };
let server: InProcess;
let users = 0;

// biome-ignore lint/suspicious/noExplicitAny: the JSON of any method
async function post(path: string, body: object, token?: string, signal?: AbortSignal): Promise<any> {
  const headers = token === undefined ? {} : { authorization: token };
  const request = { method: 'POST', body: JSON.stringify(body), headers, signal: signal ?? null };
  return (await fetch(`http://${server.endpoint}/v3/${path}`, request)).json();
}
const logIn = async (name: string): Promise<string> => (await post('auth/authenticate', { name, password: 'a' })).token;
const asRoot = async (path: string, body: object) => post(path, body, await logIn('root'));

beforeAll(async () => {
  server = await InProcess.create();
  const key = join(server.directory, 'key');
  writeFileSync(key, 'k'.repeat(64), { mode: 0o600 });
  await server.startAgain(['--bcrypt-cost=4', `--auth-token=jwt,priv-key=${key},sign-method=HS256`]);
  await post('auth/user/add', { name: 'root', password: 'a' });
  await post('auth/user/grant', { user: 'root', role: 'root' });
  await post('auth/enable', {});
});
afterAll(() => server?.dispose());

describe.each(['lock/lock', 'election/campaign'])('a waiter of %s', (path) => {
  /** A new user and a new name, which root holds. */
  async function setUp() {
    const user = `u${++users}`;
    const range = { key: btoa(`${user}/`), range_end: btoa(`${user}0`) };
    await asRoot('auth/user/add', { name: user, password: 'a' });
    await asRoot('auth/role/add', { name: user });
    await asRoot('auth/role/grant', { name: user, perm: { permType: 'READWRITE', ...range } });
    await asRoot('auth/user/grant', { user, role: user });
    const [held, lease] = [2 * users, 2 * users + 1];
    for (const ID of [held, lease]) await asRoot('lease/grant', { ID, TTL: 1000 });
    await asRoot(path, { name: btoa(user), lease: held });
    const key = btoa(`${user}/${lease.toString(16)}`);
    return {
      user,
      key,
      wait: async (by: string, signal?: AbortSignal) =>
        post(path, { name: btoa(user), lease }, await logIn(by), signal),
      version: async () => Number((await asRoot('kv/range', { key })).kvs?.[0].version ?? 0),
      release: () => asRoot('lease/revoke', { ID: held }),
      outdateTokens: () => asRoot('auth/role/add', { name: `other than ${user}` }),
    };
  }

  it.each([
    ['auth/role/add', (user: string) => ({ name: `not ${user}` })],
    ['auth/user/changepw', (name: string) => ({ name, password: 'b' })],
    ['auth/user/revoke', (name: string) => ({ name, role: name })],
    ['auth/user/delete', (name: string) => ({ name })],
  ])('leaves no key if it fails after %s', async (change, bodyOf) => {
    const { user, wait, version, release } = await setUp();
    const waiting = wait(user);
    await expect.poll(version, SOON).toBe(1);
    await asRoot(change, bodyOf(user));
    await release();
    expect([(await waiting).code, await version()]).toEqual([2, 0]);
  });

  it('leaves no key if it gives up with an outdated token', async () => {
    const { user, wait, version, outdateTokens } = await setUp();
    const abort = new AbortController();
    wait(user, abort.signal).catch(() => {});
    await expect.poll(version, SOON).toBe(1);
    await outdateTokens();
    abort.abort();
    await expect.poll(version, SOON).toBe(0);
  });

  it('does not delete the key with which a later call wins', async () => {
    const { user, wait, version, release, outdateTokens } = await setUp();
    const first = wait(user);
    await expect.poll(version, SOON).toBe(1);
    await outdateTokens();
    const second = wait(user);
    await expect.poll(version, SOON).toBe(2);
    await release();
    expect([(await first).code, (await second).code, await version()]).toEqual([2, undefined, 2]);
  });

  it("does not delete another user's key by naming its lease", async () => {
    const { user, key, wait, version, release } = await setUp();
    await asRoot('kv/put', { key, lease: 2 * users + 1 });
    const waiting = wait(user);
    await expect.poll(version, SOON).toBe(2);
    await asRoot('auth/user/revoke', { name: user, role: user });
    await release();
    expect([(await waiting).code, await version()]).toEqual([2, 2]);
  });
});
