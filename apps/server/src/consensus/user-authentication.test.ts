import { AuthState, type Passwords } from '@kontiki/auth';
import { BcryptPasswords, SimpleTokens } from '@kontiki/auth/node';
import { PlainPasswords } from '@kontiki/auth/testing';
import type { Condition } from '@kontiki/rules';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { ServerError } from '../errors.js';
import { UserAuthentication } from './user-authentication.js';

/** @param failures  of the first proposals */
async function createUsers(
  failures: Condition[],
  passwords: Passwords = new PlainPasswords(),
): Promise<UserAuthentication> {
  const clock = new ManualClock();
  const auth = new AuthState();
  const user = { name: 'ann', passwordHash: await passwords.hash('secret'), noPassword: false, roles: [] };
  auth.restore({ enabled: true, revision: 2, users: [user], roles: [] });
  const tokens = new SimpleTokens({ clock });
  const applied = { value: 7 };
  return new UserAuthentication({
    auth,
    passwords,
    tokens,
    jwt: undefined,
    clock,
    applied,
    readBarrier: async () => {},
    propose: async ({ authenticate }) => {
      const failure = failures.shift();
      if (failure !== undefined) throw new ServerError(failure);
      if (authenticate === undefined) return { header: undefined };
      tokens.issue(authenticate.name, authenticate.simpleToken, ++applied.value);
      return { token: `${authenticate.simpleToken}.${applied.value}` } as never;
    },
  });
}

/** Logs in while the proposals of tokens fail one after the other. @returns the user of the token */
async function loginDuring(...failures: Condition[]): Promise<string> {
  const users = await createUsers(failures);
  const { token } = await users.login({ name: 'ann', password: 'secret' }, '127.0.0.1');
  return (await users.identify({ token, commonName: undefined }))!.user;
}

it('a login succeeds although the leader changes', async () => {
  expect(await loginDuring('TimeoutDueToLeaderFail')).toBe('ann');
  await expect(loginDuring('ProposalDropped')).rejects.toMatchObject({ condition: 'ProposalDropped' });
  const twice: Condition[] = ['TimeoutDueToLeaderFail', 'TimeoutDueToLeaderFail'];
  await expect(loginDuring(...twice)).rejects.toMatchObject({ condition: 'TimeoutDueToLeaderFail' });
});

it('thousands of clients at one address can log in at once', async () => {
  const users = await createUsers([]);
  const logins = Array.from({ length: 2000 }, () => users.login({ name: 'ann', password: 'secret' }, '127.0.0.1'));
  expect(new Set((await Promise.all(logins)).map(({ token }) => token)).size).toBe(logins.length);
});

it('sets more passwords at once than the hasher queues, beside a login, and stops hashing when it is closed', async () => {
  const users = await createUsers([], new BcryptPasswords({ cost: 4, maxWaiting: 20 }));
  const request = { authUserChangePassword: { name: 'bob', password: 'new', hashedPassword: '' } };
  const change = (): Promise<unknown>[] => Array.from({ length: 40 }, () => users.manage(request, undefined));
  await Promise.all([...change(), users.login({ name: 'ann', password: 'secret' }, '127.0.0.1')]);
  const late = Promise.allSettled(change());
  await users.close();
  expect((await late).at(-1)).toMatchObject({ reason: { condition: 'Stopped' } });
});
