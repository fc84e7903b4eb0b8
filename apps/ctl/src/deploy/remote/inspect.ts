/*
 * Reads what a machine has of one service. It changes nothing.
 */
import { metadataOfSegment } from '@kontiki/datadir';
import { shellWord } from '@kontiki/diagnosis/shell';
import { parseSettings } from '../../cluster-folder/settings-text.js';
import {
  configPathOf,
  type DeployRecord,
  type Facts,
  MEMBER_HOME,
  type PackageFacts,
  type Service,
  UNITS,
  type UnitState,
} from '../plan/model.js';
import type { RemoteShell } from './ssh.js';

export const RECORD_FORMAT = 1;
export const RECORDS = '/var/lib/kontiki-deploy';
export const MEMBER_VARIABLES = '/etc/default/kontikid';
/** The description of a Debian package is at its start. */
const PACKAGE_HEAD_BYTES = 256 * 1024;
const SEGMENT_HEAD_BYTES = 256;
const PROGRAMS = { member: 'kontikid', backup: 'kontikictl' } as const;

/** Scripts by the names of their results. */
type Questions = Readonly<Record<string, string>>;

/** @param debian  the contents of `--package` */
export async function inspect(shell: RemoteShell, service: Service, debian?: Uint8Array): Promise<Facts> {
  const { role, files, dataDirectory = '/', walDirectory } = service;
  const paths = [...files.keys()];
  const readable = paths.filter((path) => path === configPathOf(service) || path.endsWith('.crt'));
  const ifPresent = (command: string, path: string): string =>
    `[ ! -e ${shellWord(path)} ] || ${command} < ${shellWord(path)}`;
  const [data, wal] = [dataDirectory, walDirectory ?? ''].map(shellWord);
  const answers = await ask(shell, {
    ...Object.fromEntries(paths.map((path) => [`hash ${path}`, ifPresent('sha256sum', path)])),
    ...Object.fromEntries(readable.map((path) => [`text ${path}`, ifPresent('cat', path)])),
    record: ifPresent('cat', `${RECORDS}/${role}.json`),
    unit: showUnit(service),
    missing: `command -v ${PROGRAMS[role]} > /dev/null || echo 'the program ${PROGRAMS[role]}'
      id kontiki > /dev/null 2>&1 || echo 'the user kontiki'`,
    device: `d=${data}; until [ -e "$d" ]; do d=$(dirname "$d"); done; stat -L -c %d "$d"`,
    ...(role === 'member' && {
      variables: ifPresent('cat', MEMBER_VARIABLES),
      data: `printf %s ${wal}/*.wal ${data}/member/snap/kontiki-db* ${data}/member/snap/d[b]`,
      // The last one: a conversion from etcd leaves a placeholder, and the member deletes old segments.
      segment: `for f in ${wal}/*.wal ${wal}/*.kontiki.wal; do last=$f; done
        [ -z "\${last:-}" ] || head -c ${SEGMENT_HEAD_BYTES} "$last"`,
      directories: `for d in ${MEMBER_HOME}/{,*/}member/sna[p]; do echo "\${d%/member/snap}"; done`,
    }),
  });
  const text = (name: string): string => answers.get(name)?.toString() ?? '';
  const present = paths.filter((path) => text(`hash ${path}`) !== '');
  const texts = new Map(readable.filter((path) => present.includes(path)).map((path) => [path, text(`text ${path}`)]));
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
  };
}

export async function unitState(shell: RemoteShell, service: Service): Promise<UnitState> {
  return parseUnit((await shell.run(showUnit(service))).toString());
}

async function inspectPackage(shell: RemoteShell, debian: Uint8Array): Promise<PackageFacts> {
  const field = (name: string): string => `dpkg-deb --field "$WORK/input" ${name}`;
  const installed = `dpkg-query --show --showformat '\${Version}' kontiki 2> /dev/null || true`;
  const questions = {
    name: `command -v dpkg-deb > /dev/null || { echo 'it has no dpkg, so install the programs yourself, and leave out --package' >&2; exit 1; }
      ${field('Package')} || { echo '--package must name the file kontiki_….deb of a release' >&2; exit 1; }`,
    version: field('Version'),
    architecture: field('Architecture'),
    machineArchitecture: 'dpkg --print-architecture',
    installedVersion: installed,
    // Two builds can have one version, so the checksums of the files decide.
    change: `if dpkg --compare-versions "$(${field('Version')})" lt "$(${installed})"; then echo downgrade
      elif [ "$(dpkg-query --show --showformat '\${db:Status-Status}' kontiki 2> /dev/null)" = installed ] &&
        [ "$(dpkg-query --control-show kontiki md5sums)" = "$(dpkg-deb --info "$WORK/input" md5sums)" ]; then echo none
      else echo install; fi`,
    shadows:
      'for f in /usr/local/bin/kontiki{[d],ct[l]}; do [ "$f" -ef "/usr/bin/$(basename "$f")" ] || echo "$f"; done',
  };
  const answers = await ask(shell, questions, debian.subarray(0, PACKAGE_HEAD_BYTES));
  const texts = Object.fromEntries([...answers].map(([name, bytes]) => [name, bytes.toString().trim()]));
  return { ...texts, shadows: linesOf(texts['shadows']!) } as PackageFacts;
}

/** Asks all in one round trip. */
async function ask(shell: RemoteShell, questions: Questions, input?: Uint8Array): Promise<ReadonlyMap<string, Buffer>> {
  const scripts = Object.values(questions).map((script) => `{ ${script}\n} | base64 -w 0; echo`);
  const lines = (await shell.run(['shopt -s nullglob', ...scripts].join('\n'), input)).toString().split('\n');
  return new Map(Object.keys(questions).map((name, i) => [name, Buffer.from(lines[i]!, 'base64')]));
}

function showUnit({ role }: Service): string {
  return `systemctl show --property LoadState,ActiveState,SubState,InvocationID ${UNITS[role]}`;
}

function parseUnit(text: string): UnitState {
  const property = (name: string): string => new RegExp(`^${name}=(.*)$`, 'm').exec(text)?.[1] ?? '';
  const states: Record<string, UnitState['state']> = { active: 'active', inactive: 'stopped', failed: 'stopped' };
  const isCrashed = property('SubState').startsWith('auto-restart');
  return {
    state: isCrashed ? 'crashed' : (states[property('ActiveState')] ?? 'starting'),
    invocation: property('InvocationID'),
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
