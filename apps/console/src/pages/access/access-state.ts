import type { Permission } from '@kontiki/transfer';
import type { Gateway } from '../../api/gateway.js';
import { isQuotaRole } from '../../api/quotas.js';
import { readPermissions } from '../../api/rights.js';
import { type Role, type User, withHeld } from './permissions.js';

export interface AccessState {
  /** Whether users have to log in. */
  readonly isEnabled: boolean;
  readonly users: readonly User[];
  readonly roles: readonly Role[];
}

/** Reads users and roles. Only `root` may if authentication is enabled. @throws GatewayError */
export async function readAccess(gateway: Gateway): Promise<AccessState> {
  const [{ enabled = false }, { users = [] }, { roles = [] }] = await Promise.all([
    gateway.call<{ readonly enabled?: boolean }>('auth/status', {}),
    gateway.call<{ readonly users?: readonly string[] }>('auth/user/list', {}),
    gateway.call<{ readonly roles?: readonly string[] }>('auth/role/list', {}),
  ]);
  return {
    isEnabled: enabled,
    users: await Promise.all(
      users.map(async (name): Promise<User> => {
        const user = await gateway.call<{ readonly roles?: readonly string[] }>('auth/user/get', { name });
        return { name, roles: user.roles ?? [] };
      }),
    ),
    roles: await Promise.all(
      roles
        .filter((name) => !isQuotaRole(name))
        .map(async (name): Promise<Role> => ({ name, permissions: await readPermissions(gateway, name) })),
    ),
  };
}

/** A text that changes whenever the result of {@link readAccess} does. @throws GatewayError */
export async function readAccessVersion(gateway: Gateway, signal: AbortSignal): Promise<string> {
  const status = await gateway.call<{ readonly enabled?: boolean; readonly authRevision?: string }>(
    'auth/status',
    {},
    signal,
  );
  return `${status.enabled} ${status.authRevision}`;
}

/** Adds a permission to those of a role. The server replaces one for the same keys, so that is read first. */
export async function grant(gateway: Gateway, role: string, permission: Permission): Promise<void> {
  const { canRead, canWrite, key, end } = withHeld(permission, await readPermissions(gateway, role));
  const permType = canRead && canWrite ? 'READWRITE' : canWrite ? 'WRITE' : 'READ';
  const perm = { permType, key: btoa(key), range_end: btoa(end) };
  await gateway.call('auth/role/grant', { name: role, perm });
}

export async function revoke(gateway: Gateway, role: string, { key, end }: Permission): Promise<void> {
  await gateway.call('auth/role/revoke', { role, key: btoa(key), range_end: btoa(end) });
}
