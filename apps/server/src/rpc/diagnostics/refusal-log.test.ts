import { AuthError } from '@kontiki/auth';
import { type LogFields, noopLogger } from '@kontiki/std';
import { expect, it } from 'vitest';
import { RecentWarnings } from '../../observability/recent-warnings.js';
import { logFailedLogin } from './auth-log.js';
import { RefusalLog } from './refusal-log.js';

it('reports denied requests by user, at a limited rate and without keys', () => {
  let [nowMs, lines] = [0, 0];
  const clock = { monotonic: () => nowMs };
  const warnings = new RecentWarnings(clock);
  const log = new RefusalLog(clock, {
    warn(message, fields) {
      lines++;
      warnings.record(message, fields);
    },
  });
  const deny = (user: string): void =>
    log.record(new AuthError('DENIED', 'private-key'), 'etcdserver: permission denied', 'Put', 'host:1', user);
  for (const user of ['app1', 'app1', 'app2']) deny(user);
  nowMs += 3_600_000;
  deny('app1');
  expect(warnings.list()).toMatchObject([
    { count: 2, fields: { account: 'app1', method: 'Put' } },
    { count: 1, fields: { account: 'app2' } },
  ]);
  expect(JSON.stringify(warnings.list())).not.toContain('private-key');
  for (let i = 0; i < 1000; i++) deny(`user${i}`);
  expect(lines).toBeLessThan(100);
});

it('reports the name of a failed login only if that user exists', () => {
  const warnings = new RecentWarnings({ monotonic: () => 0 });
  const logger = { ...noopLogger, warn: (message: string, fields?: LogFields) => warnings.record(message, fields) };
  const error = new AuthError('AUTHENTICATION_FAILED', 'wrong');
  logFailedLogin({ name: 'alice' }, 'host:1', error, logger, true);
  logFailedLogin({ name: 'mistyped' }, 'host:1', error, logger, false);
  expect(JSON.stringify(warnings.list())).toMatch(/^(?!.*mistyped).*alice/);
});
