import { systemClock } from '@kontiki/std/node';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { InProcess } from './in-process.js';

const HOUR_MS = 3_600_000;
let member: InProcess;

async function post(path: string, body: object, token?: string): Promise<{ token?: string; message?: string }> {
  const request = { method: 'POST', body: JSON.stringify(body), headers: token ? { authorization: token } : {} };
  return (await fetch(`http://${member.endpoint}/v3/${path}`, request)).json() as never;
}
const logIn = (name: string, password: string) => post('auth/authenticate', { name, password });

beforeAll(async () => {
  member = await InProcess.start(['--bcrypt-cost=4', '--auth-token-ttl=36000']);
  await post('auth/user/add', { name: 'root', password: 'right' });
  await post('auth/user/grant', { user: 'root', role: 'root' });
  await post('auth/enable', {});
});
afterAll(() => member.dispose());

it('a client that repeats an old password neither locks out its address nor floods the log', async () => {
  const before = member.lines.length;
  for (let i = 0; i < 100; i++) expect((await logIn('root', 'old')).message).toContain('authentication failed');
  expect(await logIn('root', 'right')).toHaveProperty('token');
  const lines = member.lines.slice(before).map(({ message }) => message);
  expect(lines.filter((line) => line === 'invalid authentication was requested')).toHaveLength(1);
  expect(lines).toContain('refused a request: the client repeats a wrong user name or password');
  expect(lines.length).toBeLessThan(20);
});

it('the log tells throttled logins from overload', async () => {
  await Promise.all(Array.from({ length: 20 }, (_, i) => logIn('guessed', `guess ${i}`)));
  expect(member.lines.map(({ message }) => message).join()).toContain('logins from its address are throttled');
});

it('a token lasts for as long as it is used, until the password changes', async () => {
  const [used, unused] = [(await logIn('root', 'right')).token, (await logIn('root', 'right')).token];
  const errorOf = async (token?: string) =>
    (await post('kv/range', { key: 'YQ==', serializable: true }, token)).message;
  const now = systemClock.monotonic.bind(systemClock);
  let hours = 0;
  // Never restored, because the member's clock must not go back.
  vi.spyOn(systemClock, 'monotonic').mockImplementation(() => now() + hours * HOUR_MS);
  for (; hours < 100; hours += 5) expect(await errorOf(used), `after ${hours} hours`).toBeUndefined();
  expect(await errorOf(unused)).toContain('invalid auth token');
  await post('auth/user/changepw', { name: 'root', password: 'new' }, used);
  expect(await errorOf(used)).toContain('invalid auth token');
});
