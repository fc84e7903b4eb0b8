import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { readPasswordFile } from '@kontiki/daemon/flags';
import { rpc } from '@kontiki/proto';
import type { Authority, Identity } from '../certificates/authority.js';
import { pemOf } from '../certificates/chain.js';
import { browserFiles, createSecret } from '../cluster-folder/browser-files.js';
import { type ClusterFolder, checkNewName } from '../cluster-folder/cluster-folder.js';
import { clientFiles } from '../cluster-folder/folder-files.js';
import { revocationRemedy } from '../cluster-folder/holder-files.js';
import { loginsWith, wasIssued } from '../cluster-folder/issued-logins.js';
import { applicationLifetimeMs, recordLifetimes } from '../cluster-folder/lifetimes.js';
import { ADMIN } from '../cluster-folder/names.js';
import { createFolder, replaceFile } from '../files/durable-files.js';
import { toBytes } from '../formats/text.js';
import { canLogIn } from '../session/password-login.js';
import type { Administrator } from './administrator.js';
import type { FolderContext } from './folder-context.js';
import { createPrefixRole } from './prefix-role.js';

const { methods } = rpc.AuthDefinition;

/** What a certificate says about its holder. */
export interface Subject {
  readonly name: string;
  /** Whether the name is that of a user, as which the certificate logs in. */
  readonly logsIn: boolean;
  /** The hosts for which it is also valid as a server's. @throws Error if one is invalid */
  hosts(): readonly string[];
}

export interface ClientRequest extends Subject {
  /** A person also gets a password, and files for a browser. */
  readonly isPerson: boolean;
  /** Whether the cluster is left alone, so that no user is created. */
  readonly isOffline: boolean;
  readonly roles: readonly string[];
  /** The user also gets a role of its own for these keys. */
  readonly prefix: string | undefined;
  /** For a login. Asked once the tunnel is open. */
  timeoutMs(): number;
}

/** Creates a client's user and its folder. @returns whether that folder has a password */
export async function issueClient(context: FolderContext, request: ClientRequest): Promise<boolean> {
  const { folder } = context;
  const { name, isPerson, isOffline } = request;
  if (name !== ADMIN) checkNewName(name);
  // A kill just before the end leaves both files.
  if (existsSync(folder.at(name, 'password'))) await rm(pendingPasswordFile(folder, name), { force: true });
  folder.checkUnused(name);
  const user = name === ADMIN ? 'root' : name;
  const authority = await context.openAuthority();
  const validMs = isPerson || name === ADMIN ? context.lifetimeMs() : context.lifetimeMs(applicationLifetimeMs(folder));
  const identity = await identityOf(request, authority, user, validMs);
  const browser = isPerson && (await browserFiles(name, { authority, validMs }));
  const password = isOffline ? undefined : await prepareLogin(context, request);
  if (request.logsIn) await recordLogin(context, user);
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
  return password !== undefined;
}

/** Writes a client's files to a folder of its name in the working directory. */
export async function issueFiles(
  subject: Subject,
  { openAuthority, lifetimeMs }: Pick<FolderContext, 'openAuthority' | 'lifetimeMs'>,
): Promise<void> {
  const { name } = subject;
  checkNewName(name);
  if (existsSync(name)) throw new Error(`${name} exists: move it away, or renew it with \`kontikictl cert renew\``);
  const authority = await openAuthority();
  const { cert, key } = await identityOf(subject, authority, name, lifetimeMs());
  await createFolder(name, { 'ca.crt': pemOf(authority.chain), 'client.crt': cert, 'client.key': key });
}

/** Runs before the certificate is written, so that a kill leaves none unrecorded. */
async function recordLogin({ folder, say }: FolderContext, user: string): Promise<void> {
  say(
    user === 'root' || wasIssued(folder.state, user)
      ? `Warning: an earlier certificate also logs in as ${user} until it expires. To revoke it, ${revocationRemedy(folder)}`
      : `Any earlier certificate from this CA with the name ${user} logs in as the same user.`,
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

function identityOf(request: Subject, authority: Authority, name: string, validMs: number): Promise<Identity> {
  const hosts = request.hosts();
  return authority.issue(
    request.logsIn ? { CN: name } : { OU: name },
    { hosts, usages: hosts.length > 0 ? ['server', 'client'] : ['client'] },
    validMs,
  );
}

/**
 * Authentication cannot be forgotten, because until it is enabled no client but the administrator gets a certificate.
 * @returns the password of a person
 */
async function prepareLogin(context: FolderContext, request: ClientRequest): Promise<string | undefined> {
  const { folder, say } = context;
  const { name } = request;
  await using _tunnel = await context.openTunnel();
  await using admin = await context.connect();
  if (!(await admin.isAuthEnabled())) {
    const remedy = `run \`${folder.command('cluster enable-auth')}\` first, or add --offline if that is intended`;
    throw new Error(`authentication is disabled, so ${name} could read and change everything: ${remedy}`);
  }
  if (!request.logsIn) return undefined;
  const known = (await admin.call(methods.roleList, {})).roles;
  const unknown = request.roles.find((role) => role !== 'root' && !known.includes(role));
  if (unknown !== undefined) throw new Error(`there is no role ${unknown}: create it with \`kontikictl role add\``);
  const isNew = !(await admin.users()).includes(name);
  if (isNew && wasIssued(folder.state, name)) throw revivalError(folder, name, request.isPerson);
  const passwordFile = pendingPasswordFile(folder, name);
  if (request.isPerson && !isNew) await checkPassword(request, admin, passwordFile);
  const wanted = [...request.roles];
  if (request.prefix !== undefined) {
    await createPrefixRole(admin, name, toBytes(request.prefix));
    say(`The role ${name} may read and write every key that begins with ${request.prefix}`);
    wanted.push(name);
  }
  if (request.isPerson && !existsSync(passwordFile)) await replaceFile(passwordFile, `${createSecret()}\n`);
  const password = request.isPerson ? await readPasswordFile(passwordFile) : undefined;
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
  say(`The certificate logs in as ${name}, who has ${granted}`);
  return password;
}

/** Holds a person's password from before the user is created until the folder is complete, so that a kill loses none. */
function pendingPasswordFile(folder: ClusterFolder, name: string): string {
  return folder.at(`.${name}.password`);
}

/** @throws Error unless the file has the password of the existing user */
async function checkPassword({ name, timeoutMs }: ClientRequest, admin: Administrator, file: string): Promise<void> {
  const login = existsSync(file) && { name, password: await readPasswordFile(file) };
  if (login && (await canLogIn(admin.settings, login, timeoutMs()))) return;
  throw new Error(
    `the user ${name} exists, and --person replaces no password: choose another name, ` +
      `or write the user's present password to ${file} and repeat this command`,
  );
}
