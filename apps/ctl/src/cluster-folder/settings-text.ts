/*
 * Reads settings from YAML, and keeps the shared ones in a member's config.yml up to date.
 *
 * They stand under YAML's merge key at the top of the file. So any line of the operator's overrides them without
 * repeating a key, which earlier releases refuse. Each line repeats its value in a comment, which reveals an edit.
 */
import { isDeepStrictEqual } from 'node:util';
import { decodeText } from '@kontiki/daemon/flags';
import { decodeConfigText } from '@kontiki/daemon/settings';
import { isAlias, isMap, isScalar, isSeq, parseDocument } from 'yaml';

const HEADING =
  '# Settings of the whole cluster. A line at the end of this file overrides them for this member.\n<<:\n';
const GENERATED_LINE = /^ {2}[a-z-]+: (.+) # settings\.yml has \1\n/gm;
/** Ends an alias that contains itself. */
const MAX_DEPTH = 8;

/** Values as YAML on one line, by their keys. A key within a block is named BLOCK.KEY. */
export type Settings = ReadonlyMap<string, string>;

/**
 * As for a member, the last value of a key counts, and keys without a value are ignored.
 *
 * @param onRepeat  is told each value that replaces an earlier one
 * @throws Error
 */
export function parseSettings(
  text: string,
  onRepeat?: (repeat: { readonly key: string; readonly line: number; readonly isSame: boolean }) => void,
): Settings {
  const decoded = decodeConfigText(text);
  const document = parseDocument(decoded, { schema: 'failsafe', uniqueKeys: false });
  const [broken] = document.errors;
  if (broken !== undefined) throw new Error(broken.message.split(':\n')[0]);
  if (document.contents !== null && !isMap(document.contents))
    throw new Error('it does not consist of keys and values');
  const settings = new Map<string, string>();
  const set = (path: readonly string[], value: string, offset = 0): void => {
    const [key, line] = [path.join('.'), decoded.slice(0, offset).split('\n').length];
    if (settings.has(key)) onRepeat?.({ key, line, isSame: unquoted(settings.get(key)!) === unquoted(value) });
    settings.set(key, value);
  };
  const read = (given: unknown, path: readonly string[], depth: number): void => {
    if (depth > MAX_DEPTH) throw new Error('it is nested too deeply');
    const node = isAlias(given) ? given.resolve(document) : given;
    if (isMap(node)) {
      const merges = node.items.filter(({ key }) => String(key) === '<<');
      const sources = merges.flatMap(({ value }) => (isSeq(value) ? value.items : [value]));
      for (const source of sources.toReversed()) read(source, path, depth + 1);
      for (const pair of node.items)
        if (!merges.includes(pair)) read(pair.value, [...path, String(pair.key)], depth + 1);
    } else if (isSeq(node)) {
      set(path, JSON.stringify(node.toJS(document)), node.range?.[0]);
    } else if (isScalar(node) && node.value) {
      set(path, node.type === 'PLAIN' ? String(node.value) : JSON.stringify(node.value), node.range?.[0]);
    }
  };
  read(document.contents, [], 0);
  return settings;
}

export function unquoted(value: string): string {
  return value.startsWith('"') ? (JSON.parse(value) as string) : value;
}

/**
 * A config.yml with these shared settings, except those that it sets itself.
 *
 * @param inherited  further settings, which from now on count as the operator's lines
 * @throws Error if the file is invalid, or has a form to which no lines can be added
 */
export function withSettings(text: string, shared: Settings, inherited: Settings = new Map()): string {
  const plain = decodeText(text);
  if (plain !== text) {
    const changed = withSettings(plain, shared, inherited);
    return changed === plain ? text : changed.replaceAll('\n', /\r\n?/.exec(text)?.[0] ?? '\n');
  }
  const rest = text.replace(GENERATED_LINE, '');
  const own = parseSettings(rest);
  const taken = new Set([...own.keys()].map(spellingOf));
  const added = [...new Map([...shared, ...inherited])].filter(([key]) => !taken.has(spellingOf(key)));
  const lines = added.map(
    ([key, value]) => `  ${key}: ${value}${inherited.has(key) ? '' : ` # settings.yml has ${value}`}\n`,
  );
  const withBlock = /^<<:\n/m.test(rest) ? rest : rest.replace(/^(?=["'\w])/m, HEADING);
  const result = withBlock
    .replace(/^<<:\n/m, (key) => key + lines.join(''))
    // etcd rejects a merge key without a value.
    .replace(/^(?:# Settings of the whole.*\n)?<<:\n(?!(?: *(?:#.*)?\n)* +[^\s#])/m, '');
  if (isDeepStrictEqual(parseSettings(result), new Map([...added, ...own]))) return result;
  throw new Error('its keys are not at the start of their lines');
}

/** A config.yml with empty lines in place of those that come from settings.yml. */
export function blankSharedLines(text: string): string {
  return decodeText(text).replace(GENERATED_LINE, '\n');
}

/** A member also accepts `max_learners`, `maxLearners` and `ETCD_MAX_LEARNERS`. */
export function spellingOf(key: string): string {
  return key.replace(/^(?:ETCD|KONTIKI)_|[-_\s]/g, '').toLowerCase();
}
