import { AuthState, type AuthStore } from '@kontiki/auth';
import { expect, it } from 'vitest';
import { checkRule } from './access-rules.js';
import type { Caller } from './permissions.js';

it('an async access rule permits nothing', () => {
  // @ts-expect-error
  expect(() => checkRule(async () => {}, {} as Caller, {})).toThrow('an access rule must be synchronous');
});

it('an async store of users and roles is named', () => {
  const ignore = (): void => {};
  const others = { saveUser: ignore, removeUser: ignore, removeRole: ignore, saveState: ignore };
  // @ts-expect-error
  const store: AuthStore = { ...others, saveRole: async () => {} };
  expect(() => new AuthState(store).addRole('reader')).toThrow('AuthStore.saveRole must be synchronous');
});
