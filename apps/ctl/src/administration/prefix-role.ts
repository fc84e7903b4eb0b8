import { auth, rpc } from '@kontiki/proto';
import { equals } from '@kontiki/std';
import { prefixEnd } from '../formats/prefix-end.js';
import type { Administrator } from './administrator.js';

const { methods } = rpc.AuthDefinition;

/**
 * Creates a role that may read and write one prefix, or completes an interrupted attempt.
 * @throws Error if the role exists with other permissions, or if anybody would gain access through it
 */
export async function createPrefixRole(admin: Administrator, role: string, key: Uint8Array): Promise<void> {
  const wanted: auth.Permission = { permType: auth.Permission_Type.READWRITE, key, rangeEnd: prefixEnd(key) };
  if (role === 'root') throw conflict(role);
  if ((await admin.call(methods.roleList, {})).roles.includes(role)) {
    const { perm } = await admin.call(methods.roleGet, { role });
    if (perm.length === 1 && isSame(perm[0]!, wanted)) return;
    if (perm.length > 0 || (await isGranted(admin, role))) throw conflict(role);
  } else await admin.call(methods.roleAdd, { name: role });
  await admin.call(methods.roleGrantPermission, { name: role, perm: wanted });
}

function isSame(a: auth.Permission, b: auth.Permission): boolean {
  return a.permType === b.permType && equals(a.key, b.key) && equals(a.rangeEnd, b.rangeEnd);
}

async function isGranted(admin: Administrator, role: string): Promise<boolean> {
  for (const name of await admin.users()) {
    if ((await admin.call(methods.userGet, { name })).roles.includes(role)) return true;
  }
  return false;
}

function conflict(role: string): Error {
  return new Error(
    `the role ${role} exists with other permissions, and --prefix does not change it: ` +
      `choose another name, or grant the role as it is with --role ${role} instead of --prefix`,
  );
}
