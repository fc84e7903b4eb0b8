/*
 * What a member's config.yml means for a deployment.
 */
import { parseSettings, spellingOf, unquoted } from '../../cluster-folder/settings-text.js';

/** Another value would make the member lose its data or its place in the cluster. */
const IDENTITY_KEYS = ['name', 'initial-advertise-peer-urls', 'data-dir', 'wal-dir'];

export interface Difference {
  readonly key: string;
  readonly before: string;
  readonly after: string;
}

/** @returns empty if it is not set. @throws Error if the file is invalid */
export function settingOf(config: string, key: string): string {
  const found = [...parseSettings(config)].findLast(([each]) => spellingOf(each) === spellingOf(key));
  return unquoted(found?.[1] ?? '');
}

export function forcesNewCluster(config: string): boolean {
  return isOn(config, 'force-new-cluster');
}

export function isReadReplica(config: string): boolean {
  return isOn(config, 'read-replica');
}

function isOn(config: string, key: string): boolean {
  return /^(?:t|true|y|yes|on|1)$/i.test(settingOf(config, key));
}

/** Whether a member without data would help to create a cluster. */
export function mayBootstrap(config: string): boolean {
  return settingOf(config, 'initial-cluster-state') !== 'existing';
}

export function withoutBootstrap(config: string): string {
  if (!mayBootstrap(config)) return config;
  const line = 'initial-cluster-state: existing';
  const replaced = config.replace(/^initial-cluster-state:.*$/gm, line);
  return mayBootstrap(replaced) ? `${config.trimEnd()}\n${line}\n` : replaced;
}

export function withForce(config: string, bumpRevision: number): string {
  return `${config.trimEnd()}\nforce-new-cluster: true\nforce-new-cluster-bump-amount: ${bumpRevision}\n`;
}

export function asVoter(config: string): string {
  return config.replace(/^read-replica:.*\r?\n?/gm, '');
}

/** Those of the members that the folder had when it wrote the file. */
export function peerUrlsIn(config: string): readonly string[] {
  const pairs = settingOf(config, 'initial-cluster').split(',');
  return pairs.map((pair) => pair.slice(pair.indexOf('=') + 1)).filter((url) => URL.canParse(url));
}

/** The settings that differ, except those that only a member without data reads. */
export function differences(before: string, after: string): readonly Difference[] {
  const [old, present] = [parseSettings(before), parseSettings(after)];
  return [...new Set([...old.keys(), ...present.keys()])]
    .filter((key) => !spellingOf(key).startsWith('initialcluster'))
    .map((key) => ({ key, before: unquoted(old.get(key) ?? ''), after: unquoted(present.get(key) ?? '') }))
    .filter((each) => each.before !== each.after);
}

export function identityChanges(before: string, after: string): readonly string[] {
  return IDENTITY_KEYS.filter((key) => settingOf(before, key) !== settingOf(after, key));
}
