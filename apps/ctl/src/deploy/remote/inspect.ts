/*
 * Reads what a machine has of one service. It changes nothing.
 */

import { metadataOfSegment } from '@kontiki/datadir';
import { parseSettings } from '../../cluster-folder/settings-text.js';
import { hostOf, portOf } from '../../formats/member-address.js';
import {
  BACKUP_VARIABLES,
  configPathOf,
  type DeployRecord,
  type Facts,
  MEMBER_HOME,
  type PackageFacts,
  type Service,
  UNITS,
  type UnitState,
} from '../plan/model.js';
import type { RemoteShell } from './remote-shell.js';
import { type Call, scriptOf } from './script.js';
import functions from './scripts/inspect.sh?raw';

export const RECORD_FORMAT = 1;
export const RECORDS = '/var/lib/kontiki-deploy';
export const MEMBER_VARIABLES = '/etc/default/kontikid';
/** The description of a Debian package is at its start. */
const PACKAGE_HEAD_BYTES = 256 * 1024;
const SEGMENT_HEAD_BYTES = 256;
const PROGRAMS = { member: 'kontikid', backup: 'kontikictl' } as const;

/** Calls by the names of their results. */
type Questions = Readonly<Record<string, Call>>;

/** @param debian  the contents of `--package` */
export async function inspect(shell: RemoteShell, service: Service, debian?: Uint8Array): Promise<Facts> {
  const { role, files, dataDirectory = '/', walDirectory = '' } = service;
  const paths = [...files.keys()];
  const readable = paths.filter(
    (path) => [configPathOf(service), BACKUP_VARIABLES].includes(path) || path.endsWith('.crt'),
  );
  const answers = await ask(shell, {
    ...Object.fromEntries(paths.map((path) => [`hash ${path}`, ['hash_of', path]])),
    ...Object.fromEntries(readable.map((path) => [`text ${path}`, ['text_of', path]])),
    // A folder without a certificate for the backup must still see whose backup the machine has.
    ca: ['text_of', `${service.directory}/ca.crt`],
    record: ['text_of', `${RECORDS}/${role}.json`],
    unit: ['unit_state', UNITS[role]],
    missing: ['missing', PROGRAMS[role]],
    device: ['device_of', dataDirectory],
    ...(role === 'backup' && service.dataDirectory !== undefined && { free: ['free_bytes', dataDirectory] }),
    ...(role === 'member' && {
      variables: ['text_of', MEMBER_VARIABLES],
      data: ['data_files', dataDirectory, walDirectory],
      segment: ['segment_head', walDirectory, SEGMENT_HEAD_BYTES],
      directories: ['data_directories', MEMBER_HOME],
    }),
  });
  const text = (name: string): string => answers.get(name)?.toString() ?? '';
  const present = paths.filter((path) => text(`hash ${path}`) !== '');
  const texts = new Map(readable.filter((path) => present.includes(path)).map((path) => [path, text(`text ${path}`)]));
  if (text('ca') !== '') texts.set(`${service.directory}/ca.crt`, text('ca'));
  // A file that no member can read has no settings. Its hash still shows that it was edited.
  if (!isValidConfig(texts.get(configPathOf(service)))) texts.delete(configPathOf(service));
  const isLoaded = !text('unit').includes('LoadState=not-found');
  return {
    ...parseUnit(text('unit')),
    hashes: new Map(present.map((path) => [path, text(`hash ${path}`).split(' ')[0]!])),
    texts,
    record: parseRecord(text('record'), `${RECORDS}/${role}.json`),
    missing: [...linesOf(text('missing')), ...(isLoaded ? [] : [`the unit ${UNITS[role]}.service`])],
    package: debian && (await inspectPackage(shell, debian)),
    configFile: [...text('variables').matchAll(/^\s*ETCD_CONFIG_FILE=["']?(.*?)["']?\s*$/gm)].at(-1)?.[1] ?? '',
    data: text('data') === '' ? undefined : (metadataOfSegment(answers.get('segment')!) ?? {}),
    dataDirectories: linesOf(text('directories')),
    device: text('device'),
    freeBytes: text('free') === '' ? undefined : Number(text('free')),
  };
}

export async function unitState(shell: RemoteShell, service: Service): Promise<UnitState> {
  return parseUnit((await shell.run(scriptOf(functions, ['unit_state', UNITS[service.role]]))).toString());
}

/** Those of the URLs to which the machine cannot connect. */
export async function closedUrls(shell: RemoteShell, urls: readonly string[]): Promise<readonly string[]> {
  const answers = await ask(
    shell,
    Object.fromEntries(urls.map((url) => [url, ['can_connect', hostOf(url), portOf(url)]])),
  );
  return urls.filter((url) => answers.get(url)!.length === 0);
}

async function inspectPackage(shell: RemoteShell, debian: Uint8Array): Promise<PackageFacts> {
  const questions = {
    name: ['package_name'],
    version: ['package_field', 'Version'],
    architecture: ['package_field', 'Architecture'],
    machineArchitecture: ['dpkg', '--print-architecture'],
    installedVersion: ['installed_field', 'Version'],
    change: ['package_change'],
    shadows: ['shadowing_programs'],
  };
  const answers = await ask(shell, questions, debian.subarray(0, PACKAGE_HEAD_BYTES));
  const texts = Object.fromEntries([...answers].map(([name, bytes]) => [name, bytes.toString().trim()]));
  return { ...texts, shadows: linesOf(texts['shadows']!) } as PackageFacts;
}

/** Asks all in one round trip. */
async function ask(shell: RemoteShell, questions: Questions, input?: Uint8Array): Promise<ReadonlyMap<string, Buffer>> {
  const calls = Object.values(questions).map((call) => ['answer', ...call]);
  const lines = (await shell.run(scriptOf(functions, ...calls), input)).toString().split('\n');
  return new Map(Object.keys(questions).map((name, i) => [name, Buffer.from(lines[i]!, 'base64')]));
}

function parseUnit(text: string): UnitState {
  const property = (name: string): string => new RegExp(`^${name}=(.*)$`, 'm').exec(text)?.[1] ?? '';
  const states: Record<string, UnitState['state']> = { active: 'active', inactive: 'stopped', failed: 'stopped' };
  const isCrashed = property('SubState').startsWith('auto-restart');
  return {
    state: isCrashed ? 'crashed' : (states[property('ActiveState')] ?? 'starting'),
    invocation: property('InvocationID'),
    isEnabled: property('UnitFileState') === 'enabled',
    status: property('StatusText'),
  };
}

function parseRecord(text: string, path: string): DeployRecord | undefined {
  if (text === '') return undefined;
  try {
    const { format, ...record } = JSON.parse(text) as DeployRecord & { readonly format: number };
    if (format === RECORD_FORMAT) return record;
    throw new Error(`it has the format ${format}`);
  } catch (cause) {
    const remedy = 'use the latest kontikictl, or delete the file if it is damaged';
    throw new Error(`${path} cannot be used (${(cause as Error).message}): ${remedy}`, { cause });
  }
}

function isValidConfig(text = ''): boolean {
  try {
    parseSettings(text);
    return true;
  } catch {
    return false;
  }
}

function linesOf(text: string): readonly string[] {
  return text.split('\n').filter((line) => line !== '');
}
