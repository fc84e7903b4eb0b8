import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { AuthState } from './auth-state.js';
import { AuthError } from './errors.js';

function begun(): AuthState {
  const state = new AuthState();
  state.addUser('root', { passwordHash: '$plain$0$:r' });
  state.grantRole('root', 'root');
  state.addUser('ann', { passwordHash: '$plain$0$:a' });
  state.addRole('team');
  state.grantRole('ann', 'team');
  state.enable();
  return state;
}

it('adjacent permissions of two roles cover a range that spans both', () => {
  const state = begun();
  state.addRole('other');
  state.grantPermission('team', { type: 'read', key: 'a', rangeEnd: 'b' });
  state.grantPermission('other', { type: 'readwrite', key: 'b', rangeEnd: 'c' });
  state.grantRole('ann', 'other');
  const ann = { user: 'ann', revision: state.revision };
  state.checkPermission(ann, 'read', { start: 'a', end: 'c' });
  expect(() => state.checkPermission(ann, 'write', { start: 'a', end: 'c' })).toThrow('no write permission');
});

it('a permission that is granted again has only the new type', () => {
  const state = begun();
  state.grantPermission('team', { type: 'read', key: 'a', rangeEnd: 'b' });
  state.grantPermission('team', { type: 'readwrite', key: 'a', rangeEnd: 'c' });
  state.grantPermission('team', { type: 'read', key: 'a', rangeEnd: 'c' });
  expect(state.role('team').permissions).toEqual([
    { type: 'read', key: 'a', rangeEnd: 'b' },
    { type: 'read', key: 'a', rangeEnd: 'c' },
  ]);
});

it('after any change callers must authenticate again', () => {
  const state = begun();
  const root = { user: 'root', revision: state.revision };
  state.checkPermission(root, 'write', { start: 'a', end: null });
  state.addRole('unrelated');
  const old = expect.objectContaining({ code: 'OLD_REVISION' });
  expect(() => state.checkPermission(root, 'write', { start: 'a', end: null })).toThrow(old);
  expect(() => state.checkRevision(root)).toThrow(old);
  // Administrators are checked by their current roles, so concurrent changes by two of them do not fail.
  state.checkAdmin(root);
});

it('sorts names by their UTF-8 bytes', () => {
  const state = new AuthState();
  for (const name of ['\u{1F600}', '\uFF5E', 'z', 'ab', 'a']) state.addRole(name);
  expect(state.roles().map(({ name }) => name)).toEqual(['a', 'ab', 'z', '\uFF5E', '\u{1F600}']);
});

it('a session ends with changes of its own user only', () => {
  const state = begun();
  state.grantPermission('team', { type: 'read', key: 'a', rangeEnd: 'b' });
  const range = { start: 'a', end: 'a\0' };
  const ann = { user: 'ann', revision: state.revision };
  let told = 0;
  const off = state.onChange(() => told++);
  state.addRole('unrelated');
  state.checkSessionPermission(ann, 'read', range);
  state.changePassword('root', '$plain$0$:other');
  state.checkSessionPermission(ann, 'read', range);
  expect(told).toBe(2);
  off();
  state.revokePermission('team', { key: 'a', rangeEnd: 'b' });
  expect(told).toBe(2);
  expect(() => state.checkSessionPermission(ann, 'read', range)).toThrow(expect.objectContaining({ code: 'DENIED' }));
  state.grantRole('ann', 'root');
  state.checkSessionPermission(ann, 'read', range);
  state.changePassword('ann', '$plain$0$:other');
  const invalid = expect.objectContaining({ code: 'INVALID_TOKEN' });
  expect(() => state.checkSessionPermission(ann, 'read', range)).toThrow(invalid);
  // A new user with the same name is a different user.
  const again = { user: 'ann', revision: state.revision };
  state.checkSessionPermission(again, 'read', range);
  state.deleteUser('ann');
  state.addUser('ann', { passwordHash: '$plain$0$:a' });
  state.grantRole('ann', 'root');
  expect(() => state.checkSessionPermission(again, 'read', range)).toThrow(invalid);
});

it('restore detects changed passwords', () => {
  const [state, other] = [begun(), begun()];
  const identity = { user: 'ann', revision: state.revision };
  other.grantRole('ann', 'root');
  state.restore(other.content());
  state.checkSessionPermission(identity, 'read', { start: 'a', end: null });
  other.changePassword('ann', '$plain$0$:other');
  state.restore(other.content());
  expect(() => state.checkSessionPermission(identity, 'read', { start: 'a', end: null })).toThrow('no longer valid');
});

it('rejects credentials and names that are not text, and changes nothing', () => {
  const state = begun();
  const before = state.content();
  const wrong = { password: 'plain' } as unknown as { passwordHash: string };
  expect(() => state.addUser('bob', wrong)).toThrow('passwordHash must be a string, not undefined');
  expect(() => state.changePassword('ann', Promise.resolve('x') as never)).toThrow('must be a string, not object');
  expect(() => state.addUser(undefined as never, { noPassword: true })).toThrow('the name of a user must be a string');
  expect(() => state.addRole(undefined as never)).toThrow('the name of a role must be a string');
  expect(state.content()).toEqual(before);
});

it('users that share a role share the memory of its permissions', () => {
  const auth = new AuthState();
  const permissions = Array.from({ length: 1000 }, (_, i) => ({ type: 'read', key: `${i}/`, rangeEnd: '' }) as const);
  const users = Array.from({ length: 2000 }, (_, i) => ({
    ...{ name: `user ${i}`, passwordHash: '', noPassword: true },
    roles: ['app', `own ${i}`],
  }));
  const roles = [{ name: 'app', permissions }, ...users.map(({ roles }) => ({ name: roles[1]!, permissions: [] }))];
  auth.restore({ enabled: true, revision: 1, users, roles });
  const before = process.memoryUsage().heapUsed;
  for (const { name } of users) auth.checkPermission({ user: name, revision: 1 }, 'read', { start: '7/', end: '7/\0' });
  expect(process.memoryUsage().heapUsed - before).toBeLessThan(40e6);
});

it('a permission that was in use ends with a restored state that lacks it', () => {
  const state = begun();
  const without = state.content();
  state.grantPermission('team', { type: 'read', key: 'a', rangeEnd: 'b' });
  const read = () => state.checkPermission({ user: 'ann', revision: state.revision }, 'read', { start: 'a', end: 'b' });
  read();
  state.restore({ ...without, revision: state.revision + 1 });
  expect(read).toThrow('no read permission');
});

it('a change concerns each user whose session it alters, and no user who has nothing to do with it', () => {
  const [users, roles] = [['ann', 'bob'] as const, ['team', 'other', 'root'] as const];
  const pair = { key: 'a', rangeEnd: 'b' };
  const changes: Record<string, (state: AuthState, user: string, role: string) => void> = {
    addUser: (state, user) => state.addUser(user, { noPassword: true }),
    deleteUser: (state, user) => state.deleteUser(user),
    changePassword: (state, user) => state.changePassword(user, '$plain$0$:b'),
    grantRole: (state, user, role) => state.grantRole(user, role),
    revokeRole: (state, user, role) => state.revokeRole(user, role),
    addRole: (state, _, role) => state.addRole(role),
    deleteRole: (state, _, role) => state.deleteRole(role),
    grantPermission: (state, _, role) => state.grantPermission(role, { type: 'read', ...pair }),
    revokePermission: (state, _, role) => state.revokePermission(role, pair),
    toggle: (state) => (state.enabled ? state.disable() : state.enable()),
    restore: (state) => state.restore({ ...begun().content(), revision: state.revision + 1 }),
  };
  const outcomeOf = (action: () => void): string => {
    try {
      action();
      return 'ok';
    } catch (error) {
      if (!(error instanceof AuthError)) throw error;
      return error.code;
    }
  };
  const step = fc.tuple(fc.constantFrom(...Object.keys(changes)), fc.constantFrom(...users), fc.constantFrom(...roles));
  return fc.assert(
    fc.property(fc.array(step, { minLength: 20, maxLength: 40 }), (steps) => {
      const state = begun();
      state.addUser('bystander', { noPassword: true });
      let concerned: string[] = [];
      state.onChange((concerns) => (concerned = [...users, 'bystander'].filter(concerns)));
      for (const [name, user, role] of steps) {
        const { revision } = state;
        const session = (each: string) =>
          outcomeOf(() => state.checkSessionPermission({ user: each, revision }, 'read', { start: 'a', end: 'b' }));
        const before = users.map(session);
        concerned = [];
        if (outcomeOf(() => changes[name]!(state, user, role)) !== 'ok') continue;
        expect(concerned).toEqual(expect.arrayContaining(users.filter((each, i) => session(each) !== before[i])));
        expect(concerned.includes('bystander')).toBe(name === 'toggle' || name === 'restore');
      }
    }),
  );
});
