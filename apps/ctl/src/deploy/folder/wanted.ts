/*
 * Reads from the cluster folder what each machine should have.
 */

import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join, posix, resolve, sep } from 'node:path';
import { decodeText } from '@kontiki/daemon/flags';
import { commonNameOf, readCertificates } from '@kontiki/daemon/tls';
import { lastDelivery } from '../../administration/delivery.js';
import type { Encryptor } from '../../backup/storage/encryption.js';
import { isSameAuthority } from '../../certificates/chain.js';
import { type ClusterFolder, type Holder, withInitialCluster } from '../../cluster-folder/cluster-folder.js';
import { readOwnCertificate } from '../../cluster-folder/holder-files.js';
import { BACKUP, DEPLOY_FILE, DEPLOYMENTS_FILE } from '../../cluster-folder/names.js';
import { configuredTexts } from '../../cluster-folder/shared-settings.js';
import { replaceFile } from '../../files/durable-files.js';
import { readEditedFile } from '../../files/edited-file.js';
import { hostOf } from '../../formats/member-address.js';
import { badArguments } from '../../process/exit.js';
import { settingOf } from '../plan/member-config.js';
import { BACKUP_HOME, BACKUP_VARIABLES, type Facts, MEMBER_HOME, type Service, type Wanted } from '../plan/model.js';
import { isOtherBackup, isOtherCluster } from '../plan/refusals.js';
import type { Situation } from '../plan/situation.js';
import {
  type BackupCommand,
  type BackupSettings,
  backupCommand,
  isBucket,
  parseDeploySettings,
  parseVariables,
  variablesText,
} from './deploy-settings.js';

/** Hidden files, editors' copies, and the instructions. */
const NOT_COPIED = /(?:^|\/)\.|~$|\.bak$|^README\.txt$/;
const MAX_FILE_BYTES = 16 * 2 ** 20;

export interface FolderContents extends Wanted {
  readonly backup?: (BackupSettings & { readonly command: BackupCommand }) | undefined;
  /** About the settings. */
  readonly notes: readonly string[];
}

/**
 * @param leaving  members that the files of the others must not list
 * @throws Error
 */
export async function readWanted(folder: ClusterFolder, leaving: readonly string[] = []): Promise<FolderContents> {
  const { members } = folder.state;
  const remaining = members.filter(({ name }) => !leaving.includes(name));
  const managed = members.filter(({ name }) => existsSync(folder.at(name)));
  const { texts, notes: ofMembers } = await configuredTexts(
    folder,
    managed.map(({ name }) => name),
  );
  const notes = [...ofMembers];
  const services: Service[] = [];
  for (const { name, clientUrl } of managed) {
    const [machine, directory, source] = [hostOf(clientUrl), `${MEMBER_HOME}/${name}`, folder.at(name)];
    const twin = services.find((each) => each.machine === machine);
    if (twin !== undefined) {
      throw new Error(
        `${twin.name} and ${name} are both on ${machine}, but a machine runs one member: start them as their README.txt says`,
      );
    }
    const isChanged = leaving.length > 0 && !leaving.includes(name);
    const config = isChanged ? withInitialCluster(texts.get(name)!, remaining) : texts.get(name)!;
    const files = await readFiles(source, directory, (file) => !NOT_COPIED.test(file));
    const dataDirectory = posix.resolve(MEMBER_HOME, settingOf(config, 'data-dir') || `${name}.etcd`);
    services.push({
      ...{ role: 'member', name, machine, directory, source, dataDirectory },
      files: files.set(`${directory}/config.yml`, Buffer.from(config)),
      storedConfig: await readEditedFile(join(source, 'config.yml')),
      renewedHash: await checkHolder(folder, folder.holder(name, 'member')),
      walDirectory: posix.resolve(MEMBER_HOME, settingOf(config, 'wal-dir') || `${dataDirectory}/member/wal`),
    });
  }
  const common = {
    ...{ ...withoutServices(folder), services, notes },
    authorities: [...(await folder.authorities()).values()].map(([ca]) => ca!),
    deployments: await readDeployments(folder),
  };
  const backup = await readBackup(folder, remaining, notes);
  if (backup === undefined) return common;
  if (members.some(({ name }) => name === BACKUP))
    throw new Error(`a member is named backup: delete ${folder.at(DEPLOY_FILE)}`);
  const client = folder.holder(backup.client, 'client');
  const [certificate] = existsSync(client.certFile) ? await readCertificates(client.certFile) : [];
  const source = folder.at(client.name);
  const files = certificate
    ? await readFiles(source, BACKUP_HOME, (file) => /^(?:ca\.crt|client\.(?:crt|key))$/.test(file))
    : new Map();
  services.push({
    ...{ role: 'backup', name: BACKUP, directory: BACKUP_HOME, source },
    machine: backupMachineOf(folder, backup),
    files: files.set(BACKUP_VARIABLES, Buffer.from(variablesText(backup.command))),
    metrics: backup.metrics,
    renewedHash: certificate && (await checkHolder(folder, client)),
    dataDirectory: isBucket(backup.to) ? undefined : backup.to,
  });
  return { ...common, backup, backupUser: certificate && commonNameOf(certificate) };
}

/**
 * The backup that the folder describes. It does not depend on the files of the members.
 *
 * @param members  those that its service connects to
 * @throws Error
 */
export async function readBackup(
  folder: ClusterFolder,
  members: Wanted['members'] = folder.state.members,
  notes: string[] = [],
): Promise<FolderContents['backup']> {
  if (!folder.has(DEPLOY_FILE)) return undefined;
  const settings = await readWith(folder.at(DEPLOY_FILE), readDeploySettings, notes);
  if (settings === undefined) return undefined;
  const storage =
    settings.variables === '' ? {} : await readWith(resolve(folder.path, settings.variables), parseVariables, notes);
  const endpoints = members.map(({ clientUrl }) => clientUrl);
  return { ...settings, command: backupCommand(settings, endpoints, storage) };
}

/** The destination for `ssh` of the backup's service. */
export function backupMachineOf(folder: ClusterFolder, { machine }: BackupSettings): string {
  const host = machine.replace(/^.*@|[[\]]/g, '');
  const member = folder.state.members.find(
    ({ name, clientUrl }) => folder.has(name) && (name === host || hostOf(clientUrl) === host),
  );
  return member === undefined ? machine : hostOf(member.clientUrl);
}

/** For a folder whose machines are not managed over SSH. */
export function withoutServices(folder: ClusterFolder): FolderContents {
  const { path, state } = folder;
  const empty = { services: [], notes: [], authorities: [], deployments: [] };
  return { ...empty, path, members: state.members, command: (words) => folder.command(words) };
}

/** If machines have no files that the folder does not know, the folder is as new as their deployments. */
export function withDeploymentsOf(wanted: FolderContents, all: readonly Facts[]): FolderContents {
  return { ...wanted, deployments: [...wanted.deployments, ...all.flatMap(({ record }) => record?.deployment ?? [])] };
}

/**
 * What the machines should have once these members have left.
 *
 * @param checked  present if its machines have passed the check for an outdated folder
 */
export async function readRemaining(
  folder: ClusterFolder,
  leaving: readonly string[],
  checked?: Situation,
): Promise<FolderContents> {
  const wanted = await readWanted(folder, leaving);
  if (checked === undefined || checked.options.overwrites) return wanted;
  const own = checked.targets.filter((target) => {
    const { name, role } = target.service;
    return !leaving.includes(name) && !(role === 'member' ? isOtherCluster : isOtherBackup)(target, checked);
  });
  return withDeploymentsOf(
    wanted,
    own.map(({ facts }) => facts),
  );
}

async function readDeploySettings(text: string, warn: (sentence: string) => void): Promise<BackupSettings | undefined> {
  const settings = parseDeploySettings(text, warn);
  if (settings !== undefined) await encryptorOf(settings);
  return settings;
}

/** For the same recipients as the backup service. @throws BackupError if one is invalid */
export async function encryptorOf({ recipients, flags }: BackupSettings): Promise<Encryptor> {
  const { ageEncryptor } = await import('../../backup/storage/age.js');
  return ageEncryptor([
    ...recipients,
    ...flags.flatMap((flag) => /^--recipient=(.*)/.exec(flag)?.[1]?.split(',') ?? []),
  ]);
}

/** A member must never get a certificate with which it cannot start. */
async function checkHolder(folder: ClusterFolder, holder: Holder): Promise<string | undefined> {
  await readOwnCertificate(folder, holder, await folder.trustedBy('member'));
  const signer = await folder.authorityChain(folder.state.signer);
  const trusted = await readCertificates(holder.caFile).catch(() => []);
  if (!trusted.some((ca) => signer.some((each) => isSameAuthority(ca, each)))) {
    const source = folder.at('ca', folder.state.signer, 'ca.crt');
    throw new Error(`${holder.caFile} is damaged, or lacks the cluster's CA: replace it with a copy of ${source}`);
  }
  return (await lastDelivery(folder, holder.name))?.sha256;
}

/** @throws Exit */
export function readPackage(path: string): Promise<Uint8Array> {
  return readFile(path).catch((cause: Error) => {
    throw badArguments(
      `--package cannot be read (${cause.message}): docs/install.md says how to get the Debian package`,
    );
  });
}

export function createDeploymentId(): string {
  return `${new Date().toISOString().slice(0, 19)}Z-${randomBytes(4).toString('hex')}`;
}

/** For the names of directories that a command sets aside. */
export function createRunId(): string {
  return createDeploymentId().replace(/[-:]/g, '');
}

/** Makes the folder know these deployments. */
export async function addDeployments(folder: ClusterFolder, ids: readonly string[]): Promise<void> {
  const known = await readDeployments(folder);
  const all = [...new Set([...known, ...ids])];
  if (all.length > known.length) await replaceFile(folder.at(DEPLOYMENTS_FILE), `${all.join('\n')}\n`);
}

async function readDeployments(folder: ClusterFolder): Promise<readonly string[]> {
  const file = folder.at(DEPLOYMENTS_FILE);
  return existsSync(file) ? readWith(file, (text) => [...new Set(text.match(/\S+/g))]) : [];
}

/** @returns the contents by their paths below `directory` */
async function readFiles(
  source: string,
  directory: string,
  isWanted: (file: string) => boolean,
): Promise<Map<string, Buffer>> {
  const files = new Map<string, Buffer>();
  for (const name of (await readdir(source, { recursive: true })).sort()) {
    const [path, file] = [join(source, name), name.replaceAll(sep, '/')];
    const status = isWanted(file) ? await stat(path) : undefined;
    if (!status?.isFile()) continue;
    if (status.size > MAX_FILE_BYTES) throw new Error(`${path} is too large for a setting or a key: move it away`);
    if (file.endsWith('.crt') && file !== 'ca.crt') await readCertificates(path);
    files.set(`${directory}/${file}`, await readFile(path));
  }
  return files;
}

/** @param notes  gets the warnings */
async function readWith<T>(
  file: string,
  parse: (text: string, warn: (sentence: string) => void) => T | Promise<T>,
  notes: string[] = [],
): Promise<T> {
  try {
    return await parse(decodeText(await readFile(file)), (sentence) =>
      notes.push(`Warning about ${file}: ${sentence}.`),
    );
  } catch (cause) {
    throw new Error(`${file} cannot be used: ${(cause as Error).message}`, { cause });
  }
}
