/* Spring applies some documents of a file only for a profile or a platform, and later documents override earlier ones. */
import { fromUtf8 } from './bytes.js';
import type { Entries, Entry } from './entries.js';
import { TransferError } from './messages.js';
import type { Node } from './node.js';
import { matchesProfiles, profilesIn } from './profile-expression.js';

/** These match the results of {@link propertyOf}. */
const CONDITION = /^spring\.(?:config\.activate\.|profiles$)/;
const ON_PROFILE = /^spring\.(?:config\.activate\.onprofile|profiles)$/;
const INCLUDE = 'spring.profiles.include';
const GROUP = 'spring.profiles.group.';
const LIST_INDEX = /\[\d+\].*/s;
/** Of `spring.config.activate.on-profile`. */
const MAX_DEPTH = 4;
const MAX_NAMED_PROFILES = 30;

/** The property that a key sets. Spring ignores nesting, case, `-` and `_`, and a list is one property. */
function propertyOf(key: string): string {
  return key
    .replace(LIST_INDEX, '')
    .replaceAll('/', '.')
    .replace(/[-_]/g, '')
    .replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}

export function isCondition(key: string): boolean {
  return key.startsWith('spring') && CONDITION.test(propertyOf(key));
}

/** Whether a document of YAML has a condition. */
export function hasCondition(node: Node, path: readonly string[] = []): boolean {
  if (node.kind !== 'map') return node.kind !== 'null' && isCondition(path.join('.'));
  return (
    path.length < MAX_DEPTH &&
    node.fields.some(
      ([name, child]) => (path.length > 0 || name.startsWith('spring')) && hasCondition(child, [...path, name]),
    )
  );
}

/**
 * Adds the keys that are in effect while the given profiles are active. The conditions themselves are left out.
 * @throws TransferError if no profile is given
 */
export function mergeProfiles(documents: readonly Entries[], profiles: readonly string[], entries: Entries): void {
  checkProfiles(
    documents.flatMap(({ all }) => all),
    profiles,
    entries,
  );
  const active = activeProfiles(documents, profiles);
  const merged = new Map<string, readonly Entry[]>();
  for (const document of documents) {
    if (!applies(document, active)) {
      entries.note('transfer.note.inactive');
      continue;
    }
    entries.addNotesOf(document);
    for (const [property, own] of byProperty(document)) {
      if (CONDITION.test(property)) continue;
      // A property has the same key for every profile, also if one writes `a.b` for a nested `a/b`.
      const key = merged.get(property)?.[0]?.key;
      const keepsKey = key !== undefined && own.length === 1 && !LIST_INDEX.test(key + own[0]!.key);
      merged.set(property, keepsKey ? [{ ...own[0]!, key }] : own);
    }
  }
  for (const entry of [...merged.values()].flat()) entries.addEntry(entry);
}

function checkProfiles(all: readonly Entry[], profiles: readonly string[], entries: Entries): void {
  const named = all.flatMap((entry) => {
    const property = propertyOf(entry.key);
    if (property.startsWith(GROUP)) return [groupOf(entry), ...itemsOf(entry)];
    return ON_PROFILE.test(property) ? itemsOf(entry).flatMap(profilesIn) : [];
  });
  const known = new Set(['default', ...named]);
  const choices = [...known].slice(0, MAX_NAMED_PROFILES).join(', ');
  if (profiles.length === 0)
    throw new TransferError('transfer.profile', { line: all.find(({ key }) => isCondition(key))?.line ?? 1, choices });
  for (const name of profiles) if (!known.has(name)) entries.noteProfile(name);
}

/** The given profiles, with those that the file includes and the members of their groups. */
function activeProfiles(documents: readonly Entries[], profiles: readonly string[]): ReadonlySet<string> {
  const active = new Set(profiles);
  const groups = new Map<string, readonly string[]>();
  for (const document of documents) {
    if (!applies(document, active)) continue;
    for (const [property, own] of byProperty(document)) {
      if (property.startsWith(GROUP)) groups.set(groupOf(own[0]!), own.flatMap(itemsOf));
      if (property === INCLUDE) for (const profile of own.flatMap(itemsOf)) active.add(profile);
    }
  }
  // The loop also visits what it adds.
  for (const profile of active) for (const member of groups.get(profile) ?? []) active.add(member);
  return active;
}

/** A document for a cloud platform never applies. */
function applies({ all }: Entries, active: ReadonlySet<string>): boolean {
  const conditions = all.filter(({ key, value }) => isCondition(key) && value !== '');
  if (conditions.some(({ key }) => !ON_PROFILE.test(propertyOf(key)))) return false;
  const matches = (entry: Entry): boolean => itemsOf(entry).some((each) => matchesProfiles(each, active, entry.line));
  return conditions.length === 0 || conditions.some(matches);
}

function byProperty({ all }: Entries): ReadonlyMap<string, readonly Entry[]> {
  const properties = new Map<string, Entry[]>();
  for (const entry of all) {
    const property = propertyOf(entry.key);
    if (!properties.has(property)) properties.set(property, []);
    properties.get(property)!.push(entry);
  }
  return properties;
}

function groupOf({ key }: Entry): string {
  return fromUtf8(key.slice(GROUP.length).replace(LIST_INDEX, '')) ?? '';
}

/** The items of a list of profiles, which is JSON or separated by commas. */
function itemsOf({ value }: Entry): readonly string[] {
  return (fromUtf8(value) ?? '')
    .split(/[,"[\]]/)
    .map((item) => item.trim())
    .filter((item) => item !== '');
}
