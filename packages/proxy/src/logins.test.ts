import { AuthError, Authenticator, type Passwords } from '@kontiki/auth';
import { errors } from '@kontiki/proto';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { Logins } from './logins.js';
import { callError } from './testing/fake-servers.js';

const { AuthFailed, RequestTooManyRequests } = errors.etcdErrors;

it.each([
  ['one user', () => 'app'],
  ['many users', (i: number) => `user${i}`],
])('a client that keeps failing as %s does not lock out the others behind the proxy', async (_, userAt) => {
  const clock = new ManualClock();
  const server = new Authenticator({
    state: { enabled: true, revision: 1, find: () => undefined },
    passwords: { verify: async (password: string) => password === 'right' } as Partial<Passwords> as Passwords,
    clock,
  });
  const logins = new Logins(clock);
  const logIn = (address: string, user: string, password: string): Promise<boolean> =>
    logins
      .attempt(address, { name: user, password }, () =>
        server.authenticate(user, password, 'the proxy').catch((error: unknown) => {
          const isWrong = error instanceof AuthError && error.code === 'AUTHENTICATION_FAILED';
          const { code, message } = isWrong ? AuthFailed : RequestTooManyRequests;
          throw callError(code, message);
        }),
      )
      .then(
        () => true,
        () => false,
      );
  let [refusedSeconds, longest] = [0, 0];
  for (let second = 0; second < 7200; second += 2) {
    await Promise.all([0, 1, 2].map((i) => logIn('10.0.0.1', userAt(second * 3 + i), `guess ${second} ${i}`)));
    refusedSeconds = (await logIn('10.0.0.2', 'app', 'right')) ? 0 : refusedSeconds + 2;
    longest = Math.max(longest, refusedSeconds);
    await clock.advance(2000);
  }
  // One delay of the server.
  expect(longest).toBeLessThanOrEqual(16);
});

it('forwards a repeated wrong password without delaying its address', async () => {
  const logins = new Logins(new ManualClock());
  const request = { name: 'app', password: 'next' };
  const refuse = (): Promise<never> => Promise.reject(callError(AuthFailed.code, AuthFailed.message));
  const attempts = Array.from({ length: 100 }, () =>
    logins.attempt('a', request, refuse).catch(({ message }) => message),
  );
  expect(new Set(await Promise.all(attempts))).toEqual(new Set([AuthFailed.message]));
  expect(await logins.attempt('a', request, async () => 'token')).toBe('token');
});

it('forwards equal logins together once the first has succeeded', async () => {
  const clock = new ManualClock();
  const logins = new Logins(clock);
  const respond: (() => void)[] = [];
  const attempts = Array.from({ length: 2000 }, () =>
    logins.attempt(
      'a',
      { name: 'app', password: 'right' },
      () => new Promise<void>((resolve) => respond.push(resolve)),
    ),
  );
  await expect.poll(() => respond.length).toBe(1);
  respond[0]!();
  await expect.poll(() => respond.length).toBe(attempts.length);
  for (const each of respond) each();
  await Promise.all(attempts);
});
