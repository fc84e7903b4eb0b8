import { type Entries, utf8Of } from './entries.js';
import { MAX_KEYS } from './limits.js';
import { checkVisible, trim } from './lines.js';
import { TransferError } from './messages.js';

/** What Python takes for white space. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are among it.
const SPACE = /[^\S\ufeff]|[\x1c-\x1f\x85]/;
const DEFAULT = 'DEFAULT';

interface Option {
  readonly name: string;
  readonly lines: string[];
  readonly line: number;
  readonly indent: number;
}

/**
 * Reads INI as `configparser` of Python does without interpolation, but keeps the case of names and allows names above the
 * first section. A key is `section/name`. Each section inherits from `[DEFAULT]`.
 *
 * @param text  with LF
 * @throws TransferError
 */
export function readIni(text: string, entries: Entries): void {
  const sections = new Map(
    [...sectionsOf(text)].map(([name, all]) => [name, all.map((each) => pairOf(each, entries))]),
  );
  const defaults = sections.get(DEFAULT) ?? [];
  if (defaults.length * sections.size > MAX_KEYS) throw new TransferError('transfer.keyCount', { max: MAX_KEYS });
  for (const [section, pairs] of sections) {
    const folder = section === '' || section.endsWith('/') ? section : `${section}/`;
    for (const [name, value, line] of pairs) entries.add(folder + name, value, line);
    if (section === '' || section === DEFAULT) continue;
    const own = new Set(pairs.map(([name]) => name));
    for (const [name, value, line] of defaults) {
      if (own.has(name)) continue;
      entries.add(folder + name, value, line);
      entries.note('transfer.note.default');
    }
  }
}

function pairOf({ name, lines, line }: Option, entries: Entries): readonly [name: string, value: string, line: number] {
  while (lines.at(-1) === '') lines.pop();
  const value = lines.join('\n');
  if (lines.length > 1) entries.note('transfer.note.continued');
  entries.noteMarks(value);
  return [utf8Of(name, line), utf8Of(value, line), line];
}

/** The options by the bytes of their section; `''` for those above the first one. */
function sectionsOf(text: string): ReadonlyMap<string, readonly Option[]> {
  let options: Option[] = [];
  const sections = new Map([['', options]]);
  let last: Option | undefined;
  for (const [i, source] of text.split('\n').entries()) {
    const [content, line] = [trim(source, SPACE), i + 1];
    if (content === '') last?.lines.push('');
    if (content === '' || content[0] === '#' || content[0] === ';') continue;
    const indent = source.indexOf(content[0]!);
    if (last !== undefined && indent > last.indent) {
      last.lines.push(content);
      continue;
    }
    checkVisible(content[0]!, line);
    if (content[0] === '[') {
      // Python would take a bracket in a comment for the end of the name, and drop any other text behind it.
      const [, name] = /^\[([^\]]+)\][ \t]*(?:[#;][^\]]*)?$/.exec(content) ?? [];
      if (name === undefined) throw new TransferError('transfer.shape', { line, expected: '[section]' });
      const section = utf8Of(name, line);
      options = sections.get(section) ?? [];
      sections.set(section, options);
      last = undefined;
      continue;
    }
    const separator = content.search(/[=:]/);
    if (separator <= 0) throw new TransferError('transfer.shape', { line, expected: 'name = value' });
    const [name, value] = [trim(content.slice(0, separator), SPACE), trim(content.slice(separator + 1), SPACE)];
    checkVisible(name, line);
    last = { name, lines: [value], line, indent };
    options.push(last);
  }
  return sections;
}
