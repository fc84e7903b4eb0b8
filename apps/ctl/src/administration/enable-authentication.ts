import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readPasswordFile } from '@kontiki/daemon/flags';
import { commonNameOf, readCertificates } from '@kontiki/daemon/tls';
import { rpc } from '@kontiki/proto';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import { loginsWith } from '../cluster-folder/issued-logins.js';
import { ADMIN } from '../cluster-folder/names.js';
import { replaceFile } from '../files/durable-files.js';
import type { Administrator } from './administrator.js';

const { methods } = rpc.AuthDefinition;

/**
 * Each call is skipped or harmless if it was made before, so this can be repeated.
 *
 * @param backupUser  is created with the role root, unless authentication is already enabled
 * @returns a sentence for the operator
 */
export async function enableAuthentication(
  admin: Administrator,
  folder: ClusterFolder,
  backupUser?: string,
): Promise<string> {
  const passwordFile = folder.at(ADMIN, 'password');
  if (!(await admin.isAuthEnabled())) {
    if (backupUser !== undefined && !(await admin.users()).includes(backupUser)) {
      await folder.update({ logins: await loginsWith(folder, folder.state.signer, backupUser) });
      await admin.call(methods.userAdd, { name: backupUser, options: { noPassword: true } });
    }
    const users = await admin.users();
    for (const { name, kind, certFile } of await folder.holders()) {
      const user = commonNameOf((await readCertificates(certFile))[0]!);
      if (kind === 'member' || user === undefined || user === 'root' || users.includes(user)) continue;
      const remedy = `kontikictl user add ${user} --no-password && kontikictl user grant-role ${user} ROLE`;
      throw new Error(`the client ${name} has no user, and would be locked out. First, as ${ADMIN}: ${remedy}`);
    }
    if (!users.includes('root')) {
      // For the console, and as a way in if a member does not take certificates as logins.
      if (!existsSync(passwordFile)) await replaceFile(passwordFile, `${randomBytes(16).toString('hex')}\n`);
      await admin.call(methods.userAdd, { name: 'root', password: await readPasswordFile(passwordFile) });
    }
    const { roles } = await admin.call(methods.roleList, {});
    if (!roles.includes('root')) await admin.call(methods.roleAdd, { name: 'root' });
    await admin.call(methods.userGrantRole, { user: 'root', role: 'root' });
    if (backupUser !== undefined) await admin.call(methods.userGrantRole, { user: backupUser, role: 'root' });
    await admin.call(methods.authEnable, {});
  }
  // Only root may ask this.
  await admin.users();
  const password = existsSync(passwordFile) ? `, and ${passwordFile} has the password` : '';
  return `Authentication is enabled. The certificate in ${folder.at(ADMIN)} logs in as root${password}.`;
}
