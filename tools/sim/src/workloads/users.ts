import { type Client, isEtcdError } from '@kontiki/client';
import { chance, pick } from '@kontiki/sim/internal';
import { ROOT } from '../cluster/cluster.js';
import type { User } from './workload.js';

const GUEST = { username: 'guest', password: 'welcome' };
/** Has the role root at times, and no other. */
export const DEPUTY = { username: 'deputy', password: 'acting' } as const;

/** Runs before any fault. The guest may always use `open/`, at times `shared/`, and never `secret/`. */
export async function createUsers({ auth: { users, roles } }: Client): Promise<void> {
  for (const { username, password } of [ROOT, GUEST]) {
    await users.add(username, { password });
    await roles.add(username);
    await users.grantRole(username, username);
  }
  await users.add(DEPUTY.username, { password: DEPUTY.password });
  await users.grantRole(DEPUTY.username, 'root');
  await roles.grant('guest', { prefix: 'open/', access: 'readwrite' });
}

/** Switches authentication on and off, and changes what the guest may do. */
export async function administration(user: User): Promise<void> {
  const { random } = user;
  const { auth } = user.connect();
  const { users, roles } = auth;
  const access = (): 'read' | 'write' | 'readwrite' => pick(random, ['read', 'write', 'readwrite'] as const);
  const steps: readonly (() => Promise<unknown>)[] = [
    () => auth.enable(),
    () => (chance(random, 500) ? auth.disable() : auth.status()),
    () => roles.grant('guest', { prefix: 'shared/', access: access() }),
    () => roles.grant('guest', { prefix: 'shared/', access: 'readwrite' }),
    () => roles.revoke('guest', { prefix: 'shared/' }),
    () => roles.revoke('guest', { prefix: 'shared/' }),
    () =>
      users
        .revokeRole('guest', 'guest')
        .finally(() => user.think(500))
        .then(() => users.grantRole('guest', 'guest')),
    () => users.revokeRole(DEPUTY.username, 'root'),
    () => users.grantRole(DEPUTY.username, 'root'),
    () => users.setPassword('guest', GUEST.password),
    () => users.add('other', { password: 'x' }).finally(() => users.delete('other')),
    () => roles.add('other').finally(() => roles.delete('other')),
    () => Promise.all([users.list(), users.roles('guest')]),
    () => Promise.all([roles.list(), roles.permissions('guest')]),
  ];
  let isFirst = true;
  await user.repeat(1000, () => {
    const step = isFirst ? steps[0]! : pick(random, steps);
    isFirst = false;
    return step();
  });
}

/** Tries everything, with and without a login. The checks on the wire judge what it gets. */
export async function guest(user: User): Promise<void> {
  const { random, cluster } = user;
  const clients = [user.connect({ auth: GUEST }), user.connect({ auth: GUEST }), user.connect({ auth: undefined })];
  const key = (): string => pick(random, ['open/a', 'shared/a', 'shared/b', 'secret/a']);
  await user.repeat(300, async () => {
    const client = pick(random, clients);
    const steps: readonly (() => Promise<unknown>)[] = [
      () => client.get(key()),
      () => client.put(key(), user.uniqueValue(), { prevKv: chance(random, 300) }),
      () => client.delete(key(), { prevKv: chance(random, 300) }),
      () => client.count({ start: key(), ...(chance(random, 500) && { end: 'shared0' }) }),
      () =>
        client
          .txn()
          .then((op) => [op.get(key()), op.put('open/b', user.uniqueValue())])
          .commit(),
      () => {
        const inner = client.txn().then((op) => [op.put(key(), user.uniqueValue(), { prevKv: chance(random, 500) })]);
        return client
          .txn()
          .then((op) => [op.txn(inner)])
          .commit();
      },
    ];
    await pick(random, steps)().catch((error: unknown) => {
      if (isEtcdError(error, 'PERMISSION_DENIED')) cluster.world.count('branch permission denied');
      throw error;
    });
  });
}
