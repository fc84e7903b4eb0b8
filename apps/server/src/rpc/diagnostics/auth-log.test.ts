import { AuthError } from '@kontiki/auth';
import { type LogFields, noopLogger } from '@kontiki/std';
import { beforeEach, expect, it } from 'vitest';
import { logFailedLogin, logManagement } from './auth-log.js';

let lines: (readonly [string, LogFields | undefined])[];
const write = (message: string, fields?: LogFields): void => void lines.push([message, fields]);
const logger = { ...noopLogger, info: write, warn: write };
beforeEach(() => {
  lines = [];
});

it('names user and address of a failed login, and logs no other errors', () => {
  const error = new AuthError('AUTHENTICATION_FAILED', 'wrong');
  logFailedLogin({ name: 'root'.repeat(1000) }, '127.0.0.1:5', error, logger);
  logFailedLogin({ name: 'root' }, '127.0.0.1:5', new AuthError('NOT_ENABLED', 'off'), logger);
  logFailedLogin({ name: 'root' }, '127.0.0.1:5', new Error('no leader'), logger);
  expect(lines).toEqual([
    ['invalid authentication was requested', { user: 'root'.repeat(25), 'remote-addr': '127.0.0.1:5', error }],
  ]);
});

it('has the messages of etcd for changes of users and roles, and no passwords', () => {
  const by = { user: 'admin', revision: 1 };
  const key = Buffer.from('a');
  const rangeEnd = Buffer.from('b');
  const user = { name: 'u', password: 'SECRET', hashedPassword: 'SECRET' };
  const requests = [
    { authUserAdd: { ...user, options: undefined } },
    { authUserChangePassword: user },
    { authUserGrantRole: { user: 'u', role: 'r' } },
    { authUserRevokeRole: { name: 'u', role: 'r' } },
    { authUserDelete: { name: 'u' } },
    { authRoleAdd: { name: 'r' } },
    { authRoleGrantPermission: { name: 'r', perm: { permType: 2, key, rangeEnd } } },
    { authRoleRevokePermission: { role: 'r', key, rangeEnd } },
    { authRoleDelete: { role: 'r' } },
    { authUserList: {} },
  ] as const;
  for (const request of requests) logManagement(request, by, logger);
  const u = { 'user-name': 'u', 'requested-by': 'admin' };
  const r = { 'role-name': 'r', 'requested-by': 'admin' };
  expect(lines).toEqual([
    ['added a user', u],
    ['changed a password of a user', u],
    ['granted a role to a user', { ...u, 'added-role-name': 'r' }],
    ['revoked a role from a user', { ...u, 'revoked-role-name': 'r' }],
    ['deleted a user', u],
    ['created a role', r],
    ['granted/updated a permission to a user', { ...r, 'permission-name': 'READWRITE', key, 'range-end': rangeEnd }],
    ['revoked a permission on range', { ...r, key, 'range-end': rangeEnd }],
    ['deleted a role', r],
  ]);
});
