import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { readPasswordFile } from '@kontiki/daemon/flags';
import { shellWord } from '@kontiki/diagnosis/shell';
import { rpc } from '@kontiki/proto';
import { Administrator, openFolder } from '../../administration/administrator.js';
import { lastDelivery } from '../../administration/delivery.js';
import { CONNECTION_FLAGS, lifetimeOf, refuseFlags } from '../../administration/flag-values.js';
import { folderAuthority, givenAuthority } from '../../administration/open-authority.js';
import { createPrefixRole } from '../../administration/prefix-role.js';
import type { Authority, Identity } from '../../certificates/authority.js';
import { pemOf } from '../../certificates/chain.js';
import { BROWSER_FILE, browserFiles, createSecret, PASSPHRASE_FILE } from '../../cluster-folder/browser-files.js';
import { type ClusterFolder, checkNewName } from '../../cluster-folder/cluster-folder.js';
import { clientFiles } from '../../cluster-folder/folder-files.js';
import { revocationRemedy } from '../../cluster-folder/holder-files.js';
import { loginsWith, wasIssued } from '../../cluster-folder/issued-logins.js';
import { applicationLifetimeMs, recordLifetimes } from '../../cluster-folder/lifetimes.js';
import { ADMIN } from '../../cluster-folder/names.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { openTunnel } from '../../deploy/run/tunnel.js';
import { createFolder, replaceFile } from '../../files/durable-files.js';
import { parseHost } from '../../formats/member-address.js';
import { toBytes } from '../../formats/text.js';
import { badArguments } from '../../process/exit.js';
import { canLogIn } from '../../session/password-login.js';

const { methods } = rpc.AuthDefinition;

export const issue: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const name = args[0]!;
  if (flags.isSet('ca-cert') || flags.isOn('offline')) refuseFlags(flags, ['ssh', 'ssh-user'], 'no member is asked');
  if (flags.isSet('ca-cert')) return issueWithoutFolder(invocation, name);
  // The administrator's certificate is what the cluster would be asked with.
  const isOffline = flags.isOn('offline') || name === ADMIN;
  if (name === ADMIN) refuseFlags(flags, ['no-login'], `${ADMIN} logs in as root`);
  if (isOffline || flags.isOn('no-login')) refuseFlags(flags, ['role', 'prefix'], 'no user is created');
  if (isOffline && !flags.isOn('no-login')) refuseFlags(flags, ['person'], 'no user is created');
  if (flags.isSet('prefix') && flags.text('prefix') === '')
    throw badArguments('--prefix is empty, which would grant access to all keys: give a prefix such as team-a/');
  await using folder = await openFolder(invocation);
  if (name !== ADMIN) checkNewName(name);
  // A kill just before the end leaves both files.
  if (existsSync(folder.at(name, 'password'))) await rm(pendingPasswordFile(folder, name), { force: true });
  folder.checkUnused(name);
  const user = name === ADMIN ? 'root' : name;
  const authority = await folderAuthority(invocation, folder);
  const isPerson = flags.isOn('person');
  const validMs = isPerson || name === ADMIN ? lifetimeOf(flags) : lifetimeOf(flags, applicationLifetimeMs(folder));
  const identity = await identityOf(invocation, authority, user, validMs);
  const browser = isPerson && (await browserFiles(name, { authority, validMs }));
  const password = isOffline ? undefined : await prepareLogin(invocation, folder, name);
  if (!flags.isOn('no-login')) await recordLogin(invocation, folder, user);
  else await folder.update({ withoutLogin: [...new Set([...(folder.state.withoutLogin ?? []), name])] });
  const { people = [] } = folder.state;
  if (isPerson !== people.includes(name))
    await folder.update({ people: isPerson ? [...people, name] : people.filter((each) => each !== name) });
  await recordLifetimes(folder, authority, [[name, validMs]]);
  await folder.createFolder(name, {
    ...clientFiles(identity, await folder.trustedBy('client'), folder.environment(name)),
    ...browser,
    ...(password !== undefined && { password: `${password}\n` }),
  });
  if (password !== undefined) await rm(pendingPasswordFile(folder, name));
  const use = `. ${shellWord(folder.at(name, 'env'))}`;
  host.stdout.write(`Wrote ca.crt, client.crt and client.key to ${folder.at(name)}. To use them: ${use}\n`);
  const deliveries = await Promise.all(folder.state.members.map((member) => lastDelivery(folder, member.name)));
  if (name !== ADMIN && deliveries.some((each) => each !== undefined)) {
    host.stdout.write(
      `If \`cert auto-renew\` still runs, add ${name} to its --copy program, or give it --skip ${name}.\n`,
    );
  }
  if (!browser) return;
  const login = password === undefined ? '' : ` as ${name} with the password in ${folder.at(name, 'password')}`;
  host.stdout.write(`For the console, import ca.crt and ${BROWSER_FILE} into the browser. The passphrase is in ${folder.at(name, PASSPHRASE_FILE)}
Then open ${folder.state.members[0]!.clientUrl}/console/ and log in${login}\n`);
};

async function issueWithoutFolder(invocation: Invocation, name: string): Promise<void> {
  refuseFlags(
    invocation.flags,
    ['dir', 'role', 'prefix', 'person', ...CONNECTION_FLAGS],
    'with --ca-cert, only files are written',
  );
  checkNewName(name);
  if (existsSync(name)) throw new Error(`${name} exists: move it away, or renew it with \`kontikictl cert renew\``);
  const authority = await givenAuthority(invocation);
  const { cert, key } = await identityOf(invocation, authority, name, lifetimeOf(invocation.flags));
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

function revivalError(folder: ClusterFolder, user: string, isPerson: boolean): Error {
  return new Error(
    `an earlier certificate for ${user} would log in again if that user were created: ` +
      `choose another name, or first ${revocationRemedy(folder)}. ` +
      `If that certificate is safe or has expired, run \`kontikictl user add ${user}${isPerson ? '' : ' --no-password'}\` and repeat this command`,
  );
}

function identityOf({ flags }: Invocation, authority: Authority, name: string, validMs: number): Promise<Identity> {
  const hosts = flags.list('host').map(parseHost);
  return authority.issue(
    flags.isOn('no-login') ? { OU: name } : { CN: name },
    { hosts, usages: hosts.length > 0 ? ['server', 'client'] : ['client'] },
    validMs,
  );
}

/**
 * Authentication cannot be forgotten, because until it is enabled no client but the administrator gets a certificate.
 * @returns the password of a person
 */
async function prepareLogin(invocation: Invocation, folder: ClusterFolder, name: string): Promise<string | undefined> {
  const { flags, host } = invocation;
  await using _tunnel = await openTunnel(invocation, folder);
  await using admin = await Administrator.connect(invocation, folder);
  if (!(await admin.isAuthEnabled())) {
    const remedy = `run \`${folder.command('cluster enable-auth')}\` first, or add --offline if that is intended`;
    throw new Error(`authentication is disabled, so ${name} could read and change everything: ${remedy}`);
  }
  if (flags.isOn('no-login')) return undefined;
  const known = (await admin.call(methods.roleList, {})).roles;
  const unknown = flags.list('role').find((role) => role !== 'root' && !known.includes(role));
  if (unknown !== undefined) throw new Error(`there is no role ${unknown}: create it with \`kontikictl role add\``);
  const isNew = !(await admin.users()).includes(name);
  if (isNew && wasIssued(folder.state, name)) throw revivalError(folder, name, flags.isOn('person'));
  const passwordFile = pendingPasswordFile(folder, name);
  if (flags.isOn('person') && !isNew) await checkPassword(invocation, admin, passwordFile);
  const wanted = [...flags.list('role')];
  if (flags.isSet('prefix')) {
    await createPrefixRole(admin, name, toBytes(flags.text('prefix')));
    host.stdout.write(`The role ${name} may read and write every key that begins with ${flags.text('prefix')}\n`);
    wanted.push(name);
  }
  if (flags.isOn('person') && !existsSync(passwordFile)) await replaceFile(passwordFile, `${createSecret()}\n`);
  const password = flags.isOn('person') ? await readPasswordFile(passwordFile) : undefined;
  if (isNew) {
    await admin.call(methods.userAdd, {
      name,
      password: password ?? '',
      options: { noPassword: password === undefined },
    });
  }
  for (const role of wanted) await admin.call(methods.userGrantRole, { user: name, role });
  const { roles } = await admin.call(methods.userGet, { name });
  const granted =
    roles.length > 0 ? `the roles: ${roles.join(', ')}` : `no role yet: kontikictl user grant-role ${name} ROLE`;
  host.stdout.write(`The certificate logs in as ${name}, who has ${granted}\n`);
  return password;
}

/** Holds a person's password from before the user is created until the folder is complete, so that a kill loses none. */
function pendingPasswordFile(folder: ClusterFolder, name: string): string {
  return folder.at(`.${name}.password`);
}

/** @throws Error unless the file has the password of the existing user */
async function checkPassword({ args, flags }: Invocation, admin: Administrator, file: string): Promise<void> {
  const name = args[0]!;
  const login = existsSync(file) && { name, password: await readPasswordFile(file) };
  if (login && (await canLogIn(admin.settings, login, flags.number('command-timeout')))) return;
  throw new Error(
    `the user ${name} exists, and --person replaces no password: choose another name, ` +
      `or write the user's present password to ${file} and repeat this command`,
  );
}
