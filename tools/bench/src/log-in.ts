import { auth as permissions } from '@kontiki/proto';
import type { Client } from '@kontiki-tools/harness';
import { answered } from './key-space.js';

const PASSWORD = 'bench';

/** Enables authentication. @returns the token of a user who may use the keys of the loads only: root is not checked */
export async function logIn({ auth }: Client): Promise<string> {
  for (const name of ['root', 'bench']) {
    answered(await auth.userAdd({ name, password: PASSWORD }));
    answered(await auth.roleAdd({ name }));
    answered(await auth.userGrantRole({ user: name, role: name }));
  }
  const keys = { key: Buffer.from('bench/'), rangeEnd: Buffer.from('bench0') };
  const perm = { ...keys, permType: permissions.Permission_Type.READWRITE };
  answered(await auth.roleGrantPermission({ name: 'bench', perm }));
  answered(await auth.authEnable({}));
  return answered(await auth.authenticate({ name: 'bench', password: PASSWORD })).token;
}
