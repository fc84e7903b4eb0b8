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
      .attempt(address, user, () =>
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
    await Promise.all([0, 1, 2].map((i) => logIn('10.0.0.1', userAt(second * 3 + i), 'wrong')));
    refusedSeconds = (await logIn('10.0.0.2', 'app', 'right')) ? 0 : refusedSeconds + 2;
    longest = Math.max(longest, refusedSeconds);
    await clock.advance(2000);
  }
  // One delay of the server.
  expect(longest).toBeLessThanOrEqual(16);
});
