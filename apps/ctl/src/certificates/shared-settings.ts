/*
 * The settings that all members of a cluster folder share: those of settings.yml, and those that the operator has added
 * to every config.yml.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { type ClusterFolder, SETTINGS_FILE } from './cluster-folder.js';
import { replaceFile } from './durable-files.js';
import { hostOf, type MemberUrls } from './member-address.js';
import { SHARED_KEYS, settingsProblem } from './setting-values.js';
import { parseSettings, type Settings, unquoted, withSettings } from './settings-text.js';

/** These always differ between members. */
const IDENTITY_KEY = /^(?:name|initial-cluster.*|(?:listen|advertise|initial-advertise)-(?:client|peer)-urls)$/;
/** These would do harm on another member, so the operator is not invited to copy them. */
const PRIVATE_KEYS = ['force-new-cluster', 'read-replica', 'rejoin'];
const PLACEHOLDER = 'MEMBER';

/** The settings.yml of a new folder. */
export const DEFAULT_SETTINGS: string = `# Settings of all members. To enable one, remove its "# ". After a change, run: kontikictl cluster configure

# Kontiki only. When history is about to fill the database, all but this number of revisions may be dropped.
# "0" keeps the history, and lets writes fail instead.
emergency-compaction-retention: "10000"

# How long history is kept, for watchers that reconnect and for undo.
# Leave it off for a Kubernetes API server, which compacts by itself.
# auto-compaction-retention: "1h"

# The size limit of the database, including history. The disk needs three times this size plus 1 GiB.
# quota-backend-bytes: 2147483648

# In milliseconds. Raise both if the members are in different data centres.
# heartbeat-interval: 100
# election-timeout: 1000

# Kontiki only. Records who changed what, and deletes the oldest records beyond the size limit.
# ${PLACEHOLDER} stands for each member's name.
# audit-log: ${PLACEHOLDER}.audit.log
# audit-log-max-bytes: 1GiB
`;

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

/** @returns `undefined` for a folder without settings.yml. @throws Error if the file is invalid */
async function readSharedSettings(folder: ClusterFolder): Promise<Settings | undefined> {
  const file = folder.at(SETTINGS_FILE);
  if (!existsSync(file)) return undefined;
  const settings = await readWith(file, parseSettings);
  const others = [...settings.keys()].filter((key) => !SHARED_KEYS.includes(key));
  if (others.length === 0) return settings;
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

/** Writes settings.yml into the config.yml of these members. @returns sentences for the operator */
export async function applySettings(folder: ClusterFolder, names: readonly string[]): Promise<readonly string[]> {
  const shared = await readSharedSettings(folder);
  if (shared === undefined) return [];
  const notes: string[] = [];
  const changed = new Map<string, string>();
  for (const name of names) {
    const file = folder.at(name, 'config.yml');
    if (!existsSync(file))
      throw new Error(
        `there is no ${file}: copy it back from the member, or if that was removed, run \`${folder.command('cluster sync')}\``,
      );
    const [before, after] = await readWith(file, (text) => [text, configure(text, name, { shared })] as const);
    checkValues(folder, name, after, file);
    if (after !== before) changed.set(file, after);
    for (const [key, value] of parseSettings(after)) {
      const wanted = shared.get(key)?.replaceAll(PLACEHOLDER, name) ?? value;
      if (unquoted(wanted) === unquoted(value)) continue;
      notes.push(`${file} keeps its own ${key}: ${value}. To use ${wanted}, delete that line and repeat this command.`);
    }
  }
  for (const [file, text] of changed) await replaceFile(file, text);
  return [...[...changed.keys()].map((file) => `${file} has new settings: copy it to the member.`), ...notes];
}

/** Completes the config.yml of a new member. The notes name each setting of the others that it gets or lacks. */
export async function inheritSettings(
  folder: ClusterFolder,
  member: MemberUrls,
  { text, others }: { readonly text: string; readonly others: readonly MemberUrls[] },
): Promise<{ readonly text: string; readonly notes: readonly string[] }> {
  const shared = await readSharedSettings(folder);
  const notes: string[] = [];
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

/** @param source  where the values that are not from settings.yml come from */
function checkValues(folder: ClusterFolder, name: string, config: string, source: string): void {
  const problem = settingsProblem(config);
  if (problem === undefined) return;
  throw new Error(
    `${name} would not start: ${problem}. Correct that in ${folder.at(SETTINGS_FILE)}, ` +
      `or in ${source} if you set it there, and repeat this command`,
  );
}

/** Makes the paths of different members comparable. */
function withPlaceholder(settings: Settings, name: string): Settings {
  const pattern = new RegExp(`(?<![a-zA-Z\\d])${name.replace(/\W/g, '\\$&')}(?![a-zA-Z\\d])`, 'g');
  const isPath = (key: string): boolean => /-(?:log|dir|file)$/.test(key);
  return new Map([...settings].map(([key, value]) => [key, isPath(key) ? value.replace(pattern, PLACEHOLDER) : value]));
}

async function readWith<T>(file: string, use: (text: string) => T): Promise<T> {
  try {
    return use(await readFile(file, 'utf8'));
  } catch (cause) {
    throw new Error(`${file} cannot be used: ${(cause as Error).message}`, { cause });
  }
}
