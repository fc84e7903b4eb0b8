import { existsSync } from 'node:fs';
import { rpc } from '@kontiki/proto';
import type { Authority, Identity } from '../../certificates/authority.js';
import { pemOf } from '../../certificates/chain.js';
import { ADMIN, type ClusterFolder, checkNewName, shellWord } from '../../certificates/cluster-folder.js';
import { createFolder } from '../../certificates/durable-files.js';
import { clientFiles } from '../../certificates/folder-files.js';
import { loginsWith, wasIssued } from '../../certificates/issued-logins.js';
import { parseHost } from '../../certificates/member-address.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { Administrator, openFolder } from './administrator.js';
import { CONNECTION_FLAGS, lifetimeOf, refuseFlags } from './flag-values.js';
import { revocationRemedy } from './holder-files.js';
import { folderAuthority, givenAuthority } from './open-authority.js';

const { methods } = rpc.AuthDefinition;

export const issue: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const name = args[0]!;
  if (flags.isSet('ca-cert')) return issueWithoutFolder(invocation, name);
  // The administrator's certificate is what the cluster would be asked with.
  const isOffline = flags.isOn('offline') || name === ADMIN;
  if (name === ADMIN) refuseFlags(flags, ['no-login'], `${ADMIN} logs in as root`);
  if (isOffline || flags.isOn('no-login')) refuseFlags(flags, ['role'], 'no user is created');
  await using folder = await openFolder(invocation);
  folder.checkUnused(name);
  const user = name === ADMIN ? 'root' : name;
  const identity = await identityOf(invocation, await folderAuthority(invocation, folder), user);
  if (!isOffline) await prepareLogin(invocation, folder, name);
  if (!flags.isOn('no-login')) await recordLogin(invocation, folder, user);
  await folder.createFolder(name, clientFiles(identity, await folder.trustedBy('client'), folder.environment(name)));
  const use = `. ${shellWord(folder.at(name, 'env'))}`;
  host.stdout.write(`Wrote ca.crt, client.crt and client.key to ${folder.at(name)}. To use them: ${use}\n`);
};

async function issueWithoutFolder(invocation: Invocation, name: string): Promise<void> {
  refuseFlags(invocation.flags, ['dir', 'role', ...CONNECTION_FLAGS], 'with --ca-cert, only files are written');
  checkNewName(name);
  if (existsSync(name)) throw new Error(`${name} exists: move it away, or renew it with \`kontikictl cert renew\``);
  const authority = await givenAuthority(invocation);
  const { cert, key } = await identityOf(invocation, authority, name);
  await createFolder(name, { 'ca.crt': pemOf(authority.chain), 'client.crt': cert, 'client.key': key });
  invocation.host.stdout.write(`Wrote ca.crt, client.crt and client.key to ${name}.\n`);
}

/** Runs before the certificate is written, so that a kill leaves none unrecorded. */
async function recordLogin({ host }: Invocation, folder: ClusterFolder, user: string): Promise<void> {
  host.stdout.write(
    user === 'root' || wasIssued(folder.state, user)
      ? `Warning: an earlier certificate also logs in as ${user} until it expires. To revoke it, ${revocationRemedy(folder)}\n`
      : `Any earlier certificate from this CA with the name ${user} logs in as the same user.\n`,
  );
  await folder.update({ logins: await loginsWith(folder, folder.state.signer, user) });
}

function revivalError(folder: ClusterFolder, user: string): Error {
  return new Error(
    `an earlier certificate for ${user} would log in again if that user were created: ` +
      `choose another name, or first ${revocationRemedy(folder)}. ` +
      `If that certificate is safe or has expired, run \`kontikictl user add ${user} --no-password\` and repeat this command`,
  );
}

function identityOf({ flags }: Invocation, authority: Authority, name: string): Promise<Identity> {
  const hosts = flags.list('host').map(parseHost);
  return authority.issue(
    flags.isOn('no-login') ? { OU: name } : { CN: name },
    { hosts, usages: hosts.length > 0 ? ['server', 'client'] : ['client'] },
    lifetimeOf(flags),
  );
}

/** Authentication cannot be forgotten, because until it is enabled no client but the administrator gets a certificate. */
async function prepareLogin(invocation: Invocation, folder: ClusterFolder, name: string): Promise<void> {
  const { flags, host } = invocation;
  await using admin = await Administrator.connect(invocation, folder);
  if (!(await admin.isAuthEnabled())) {
    const remedy = `run \`${folder.command('cluster enable-auth')}\` first, or add --offline if that is intended`;
    throw new Error(`authentication is disabled, so ${name} could read and change everything: ${remedy}`);
  }
  if (flags.isOn('no-login')) return;
  const known = (await admin.call(methods.roleList, {})).roles;
  const unknown = flags.list('role').find((role) => role !== 'root' && !known.includes(role));
  if (unknown !== undefined) throw new Error(`there is no role ${unknown}: create it with \`kontikictl role add\``);
  if (!(await admin.users()).includes(name)) {
    if (wasIssued(folder.state, name)) throw revivalError(folder, name);
    await admin.call(methods.userAdd, { name, options: { noPassword: true } });
  }
  for (const role of flags.list('role')) await admin.call(methods.userGrantRole, { user: name, role });
  const { roles } = await admin.call(methods.userGet, { name });
  const granted =
    roles.length > 0 ? `the roles: ${roles.join(', ')}` : `no role yet: kontikictl user grant-role ${name} ROLE`;
  host.stdout.write(`The certificate logs in as ${name}, who has ${granted}\n`);
}
