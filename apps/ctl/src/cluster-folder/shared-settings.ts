/*
 * The settings that all members of a cluster folder share: those of settings.yml, and those that the operator has added
 * to every config.yml.
 */
import { existsSync } from 'node:fs';
import { readConfigFile } from '@kontiki/daemon/settings';
import { replaceFile } from '../files/durable-files.js';
import { readEditedFile } from '../files/edited-file.js';
import { hostOf, type MemberUrls } from '../formats/member-address.js';
import type { ClusterFolder } from './cluster-folder.js';
import { SETTINGS_FILE } from './names.js';
import { checkConfig, SHARED_KEYS, warningNote } from './setting-values.js';
import { blankSharedLines, parseSettings, type Settings, spellingOf, unquoted, withSettings } from './settings-text.js';

/** These always differ between members. */
const IDENTITY_KEY = /^(?:name|initial-cluster.*|(?:listen|advertise|initial-advertise)-(?:client|peer)-urls)$/;
/** These would do harm on another member, so the operator is not invited to copy them. */
const PRIVATE_KEYS = ['force-new-cluster', 'read-replica', 'rejoin'];
const PLACEHOLDER = 'MEMBER';

export interface InitialSettings {
  /** The subcommand of `kontikictl cluster` that applies a change. */
  readonly appliedBy: 'configure' | 'deploy';
  readonly compacts: boolean;
  readonly audits: boolean;
}

/** The settings.yml of a new folder. */
export function initialSettings({ appliedBy, compacts, audits }: InitialSettings): string {
  const [compaction, audit] = [compacts ? '' : '# ', audits ? '' : '# '];
  return `# Settings of all members. To enable one, remove its "# ". After a change, run: kontikictl cluster ${appliedBy}

# Kontiki only. When history is about to fill the database, all but this number of revisions may be dropped.
# "0" keeps the history, and lets writes fail instead.
emergency-compaction-retention: "10000"

# How long history is kept, for watchers that reconnect and for undo.
# Leave it off for a Kubernetes API server, which compacts by itself.
${compaction}auto-compaction-retention: "1h"

# Kontiki only, and only with the setting above. Older history is kept too, while all history is below this size.
# Old values of secrets are part of it.
${compaction}auto-compaction-min-bytes: 64MiB

# The size limit of the database, including history. The disk needs three times this size plus 1 GiB.
# quota-backend-bytes: 2147483648

# In milliseconds. Raise both if the members are in different data centres.
# heartbeat-interval: 100
# election-timeout: 1000

# Kontiki only. Records who changed what, and deletes the oldest records beyond the size limit.
# ${PLACEHOLDER} stands for each member's name.
${audit}audit-log: ${PLACEHOLDER}.audit.log
${audit}audit-log-max-bytes: 1GiB
`;
}

/** Lines to add to a member's config.yml. */
export interface MemberSettings {
  readonly shared: Settings;
  /** Those that all other members have in their own files. */
  readonly inherited?: Settings;
}

export function configure(text: string, name: string, { shared, inherited = new Map() }: MemberSettings): string {
  const named = (all: Settings): Settings =>
    new Map([...all].map(([key, value]) => [key, value.replaceAll(PLACEHOLDER, name)]));
  return withSettings(text, named(shared), named(inherited));
}

/** @returns no settings for a folder without settings.yml. @throws Error if the file is invalid */
async function readSharedSettings(folder: ClusterFolder): Promise<{ shared?: Settings; notes: string[] }> {
  const file = folder.at(SETTINGS_FILE);
  if (!existsSync(file)) return { notes: [] };
  const [shared, read] = await readWith(file, (text) => [parseSettings(text), readConfigFile(text, file)] as const);
  if ('problem' in read) throw new Error(read.problem);
  const others = [...shared.keys()].filter((key) => !SHARED_KEYS.includes(key));
  // Unlike a config.yml, this file may well be empty.
  const warnings = shared.size === 0 ? [] : read.warnings;
  if (others.length === 0) return { shared, notes: warnings.map((each) => warningNote(file, each)) };
  throw new Error(
    `${file} cannot have ${others.join(', ')}: move that to the config.yml of each member that needs it. ` +
      `The shared settings are ${SHARED_KEYS.join(', ')}`,
  );
}

/** What a member's config.yml sets; `undefined` if the folder lacks that file. */
export async function readMemberSettings(folder: ClusterFolder, name: string): Promise<Settings | undefined> {
  const file = folder.at(name, 'config.yml');
  return existsSync(file) ? await readWith(file, parseSettings) : undefined;
}

/**
 * The config.yml of these members with settings.yml applied, by their names, and sentences for the operator. It writes
 * nothing. Without settings.yml, the texts are those of the files.
 *
 * @throws Error if a member would not start with its text
 */
export async function configuredTexts(
  folder: ClusterFolder,
  names: readonly string[],
): Promise<{ readonly texts: ReadonlyMap<string, string>; readonly notes: readonly string[] }> {
  const { shared, notes } = await readSharedSettings(folder);
  const wantedValues = new Map([...(shared ?? [])].map(([key, value]) => [spellingOf(key), value]));
  const texts = new Map<string, string>();
  for (const name of names) {
    const file = folder.at(name, 'config.yml');
    if (!existsSync(file))
      throw new Error(
        `there is no ${file}: copy it back from the member, or if that was removed, run \`${folder.command('cluster sync')}\``,
      );
    const before = await readEditedFile(file);
    // The operator's lines are checked first, so that an error has the line number of the present file.
    const present = readConfigFile(blankSharedLines(before), file);
    if ('problem' in present)
      throw new Error(`${name} would not start: ${present.problem}. Correct that, and repeat this command`);
    const text = shared === undefined ? before : await readWith(file, (own) => configure(own, name, { shared }));
    notes.push(...checkValues(folder, name, text, file));
    texts.set(name, text);
    for (const [key, value] of shared === undefined ? [] : parseSettings(text)) {
      const wanted = wantedValues.get(spellingOf(key))?.replaceAll(PLACEHOLDER, name) ?? value;
      if (unquoted(wanted) === unquoted(value)) continue;
      notes.push(`${file} keeps its own ${key}: ${value}. To use ${wanted}, delete that line and repeat this command.`);
    }
  }
  return { texts, notes };
}

/** Writes settings.yml into the config.yml of these members. @returns sentences for the operator */
export async function applySettings(folder: ClusterFolder, names: readonly string[]): Promise<readonly string[]> {
  if (!existsSync(folder.at(SETTINGS_FILE))) return [];
  const { texts, notes } = await configuredTexts(folder, names);
  const changes: string[] = [];
  for (const [name, text] of texts) {
    const file = folder.at(name, 'config.yml');
    if (text === (await readEditedFile(file))) continue;
    await replaceFile(file, text);
    changes.push(`${file} has new settings: copy it to the member.`);
  }
  return [...changes, ...notes];
}

/** Completes the config.yml of a new member. The notes name each setting of the others that it gets or lacks. */
export async function inheritSettings(
  folder: ClusterFolder,
  member: MemberUrls,
  { text, others }: { readonly text: string; readonly others: readonly MemberUrls[] },
): Promise<{ readonly text: string; readonly notes: readonly string[] }> {
  const { shared, notes } = await readSharedSettings(folder);
  const known = new Map<string, Settings>();
  for (const { name } of others) {
    const file = folder.at(name, 'config.yml');
    await readWith(file, (present) => {
      const wanted = shared === undefined ? present : configure(present, name, { shared });
      if (wanted !== present)
        notes.push(`${file} is behind ${SETTINGS_FILE}: run \`${folder.command('cluster configure')}\`.`);
      known.set(name, withPlaceholder(parseSettings(wanted), name));
      // That must not keep a failed member from being replaced.
    }).catch(({ message }: Error) => notes.push(`Compare the settings of ${name} yourself, because ${message}.`));
  }
  const base = withPlaceholder(
    parseSettings(configure(text, member.name, { shared: shared ?? new Map() })),
    member.name,
  );
  const sharesMachine = others.some(({ peerUrl }) => hostOf(peerUrl) === hostOf(member.peerUrl));
  const inherited = new Map<string, string>();
  for (const key of new Set([...known.values()].flatMap((settings) => [...settings.keys()]))) {
    const textIn = (settings: Settings): string => unquoted(settings.get(key) ?? '');
    const differing = [...known].filter(([, settings]) => settings.has(key) && textIn(settings) !== textIn(base));
    if (differing.length === 0 || IDENTITY_KEY.test(key)) continue;
    const value = differing[0]![1].get(key)!;
    const isCommon = [...known.values()].every((settings) => textIn(settings) === unquoted(value));
    // Two members must not write to one file.
    const collides = key === 'audit-log' && sharesMachine && !value.includes(PLACEHOLDER);
    if (SHARED_KEYS.includes(key) && isCommon && !collides) inherited.set(key, value);
    else {
      const advice = PRIVATE_KEYS.includes(key)
        ? 'It is never shared'
        : `If ${member.name} needs it, add it to its config.yml`;
      notes.push(`Not copied from ${differing.map(([name]) => name).join(', ')}: ${key}. ${advice}.`);
    }
  }
  const keys = [...new Set([...(shared?.keys() ?? []), ...inherited.keys()])];
  if (keys.length > 0) notes.unshift(`${member.name} has the cluster's settings: ${keys.join(', ')}.`);
  const config = configure(text, member.name, { shared: shared ?? new Map(), inherited });
  checkValues(folder, member.name, config, "each member's config.yml");
  return { text: config, notes };
}

/**
 * @param source  where the values that are not from settings.yml come from
 * @returns the member's warnings
 */
function checkValues(folder: ClusterFolder, name: string, config: string, source: string): readonly string[] {
  const checked = checkConfig(config, folder.at(name, 'config.yml'));
  if ('notes' in checked) return checked.notes;
  throw new Error(
    `${name} would not start: ${checked.problem}. Correct that in ${folder.at(SETTINGS_FILE)}, ` +
      `or in ${source} if you set it there, and repeat this command`,
  );
}

/** Makes the paths of different members comparable. */
function withPlaceholder(settings: Settings, name: string): Settings {
  const pattern = new RegExp(`(?<![a-zA-Z\\d])${RegExp.escape(name)}(?![a-zA-Z\\d])`, 'g');
  const isPath = (key: string): boolean => /-(?:log|dir|file)$/.test(key);
  return new Map([...settings].map(([key, value]) => [key, isPath(key) ? value.replace(pattern, PLACEHOLDER) : value]));
}

async function readWith<T>(file: string, use: (text: string) => T): Promise<T> {
  const text = await readEditedFile(file);
  try {
    return use(text);
  } catch (cause) {
    throw new Error(`${file} cannot be used: ${(cause as Error).message}`, { cause });
  }
}
