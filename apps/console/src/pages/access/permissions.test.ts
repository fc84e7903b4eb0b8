import { endOfPrefix, type Permission } from '@kontiki/transfer';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { covers, explainAccess, scopeOf } from './permissions.js';

const permission = (key: string, end = '', canWrite = false): Permission => ({ canRead: true, canWrite, key, end });

it('explains by which roles a user may read and write a key', () => {
  const users = [
    { name: 'ann', roles: ['reader', 'writer'] },
    { name: 'bob', roles: ['reader'] },
    { name: 'eve', roles: [] },
    { name: 'root', roles: ['root'] },
  ];
  const roles = [
    { name: 'reader', permissions: [permission('app/', 'app0')] },
    { name: 'writer', permissions: [permission('app/a', '', true), permission('log/', 'log0', true)] },
  ];
  const explained = explainAccess(users, roles, 'app/a').map((each) => [each.user, each.readRoles, each.writeRoles]);
  expect(explained).toEqual([
    ['ann', ['reader', 'writer'], ['writer']],
    ['bob', ['reader'], []],
    ['eve', [], []],
    ['root', ['root'], ['root']],
  ]);
  expect(explainAccess(users, roles, 'app/b')[0]).toMatchObject({ readRoles: ['reader'], writeRoles: [] });
});

it('describes a permission by the keys that it covers', async () => {
  const key = fc.string({ unit: fc.constantFrom('a', 'b', '\xff'), minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(key, key, (prefix, wanted) => {
      const below = permission(prefix, endOfPrefix(prefix));
      const scope = scopeOf(below);
      if (scope.kind === 'prefix') expect(covers(below, wanted)).toBe(wanted.startsWith(scope.key));
      expect(covers(permission(prefix), wanted)).toBe(wanted === prefix);
    }),
  );
  expect(scopeOf(permission('a/', 'a0'))).toEqual({ kind: 'prefix', key: 'a/' });
  expect(scopeOf(permission('\0', '\0'))).toEqual({ kind: 'prefix', key: '' });
  expect(scopeOf(permission('a', 'c'))).toEqual({ kind: 'range', key: 'a', end: 'c' });
});
