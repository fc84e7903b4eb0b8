import { AuthState } from '@kontiki/auth';
import { LeaseTable } from '@kontiki/lease';
import { checkKeepAlivePermission } from '@kontiki/rules/internal';
import { expect, it } from 'vitest';
import { type AuthorizerDependencies, CallAuthorization } from './authorization.js';

/** The token that is used for a call with this metadata. */
async function tokenOf(metadata: Readonly<Record<string, string>>): Promise<string | undefined> {
  const auth = new AuthState();
  auth.addUser('root', { noPassword: true });
  auth.addRole('root');
  auth.grantRole('root', 'root');
  auth.enable();
  let shown: string | undefined;
  const users = {
    identify: ({ token }: { token: string | undefined }) => {
      shown = token;
      return { user: 'root', revision: auth.revision };
    },
  };
  const node = { auth, users, store: {} } as unknown as AuthorizerDependencies;
  const showing = { metadata: (key: string) => metadata[key], identity: undefined };
  await new CallAuthorization(node, showing).admit('known', undefined);
  return shown;
}

it('accepts a token in either key, with or without `Bearer`', async () => {
  expect(await tokenOf({ token: 'a.1' })).toBe('a.1');
  expect(await tokenOf({ authorization: 'a.1' })).toBe('a.1');
  expect(await tokenOf({ authorization: 'Bearer a.1' })).toBe('a.1');
  expect(await tokenOf({ token: 'Bearer a.1', authorization: 'b.2' })).toBe('a.1');
  expect(await tokenOf({})).toBe(undefined);
});

it('decides on access to a lease only when a snapshot that is being loaded has attached its keys', async () => {
  const auth = new AuthState();
  for (const name of ['root', 'ann']) auth.addUser(name, { noPassword: true });
  auth.addRole('root');
  auth.grantRole('root', 'root');
  auth.enable();
  const leases = new LeaseTable();
  leases.grant(7n, 60, 0);
  const store: { paused: Promise<void> | undefined } = {
    paused: Promise.resolve().then(() => {
      leases.attach(7n, 'secret');
      store.paused = undefined;
    }),
  };
  const users = { identify: () => ({ user: 'ann', revision: auth.revision }) };
  const member = { auth, users, leases, store, consensus: { readBarrier: async () => {} } };
  const call = new CallAuthorization(member as unknown as AuthorizerDependencies, {
    metadata: () => 't',
    identity: undefined,
  });
  await expect(call.admit(checkKeepAlivePermission, { ID: 7n })).rejects.toMatchObject({ code: 'DENIED' });
});
