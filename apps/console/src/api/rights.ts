import { type Permission, Rights } from '@kontiki/transfer';
import type { Gateway } from './gateway.js';

/** Has all permissions, and those of administration. */
export const ROOT = 'root';

/** Every user may read her own roles. @throws GatewayError */
export async function readRights(gateway: Gateway, name: string): Promise<Rights> {
  const { roles = [] } = await gateway.call<{ readonly roles?: readonly string[] }>('auth/user/get', { name });
  if (roles.includes(ROOT)) return Rights.ALL;
  return new Rights((await Promise.all(roles.map((role) => readPermissions(gateway, role)))).flat());
}

interface PermissionBody {
  /** Absent: READ. */
  readonly permType?: 'WRITE' | 'READWRITE';
  readonly key?: string;
  readonly range_end?: string;
}

/** @throws GatewayError */
export async function readPermissions(gateway: Gateway, role: string): Promise<readonly Permission[]> {
  const { perm = [] } = await gateway.call<{ readonly perm?: readonly PermissionBody[] }>('auth/role/get', { role });
  return perm.map(({ permType, key = '', range_end: end = '' }) => ({
    canRead: permType !== 'WRITE',
    canWrite: permType !== undefined,
    key: atob(key),
    end: atob(end),
  }));
}
