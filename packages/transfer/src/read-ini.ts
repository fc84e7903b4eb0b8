import { Entries, type Entry, type ReadEntry, utf8Of } from './entries.js';
import { INI_DIALECTS, type IniDialect } from './formats.js';
import type { Dialect, Option } from './ini-dialect.js';
import { GO } from './ini-go.js';
import { MYSQL } from './ini-mysql.js';
import { PHP } from './ini-php.js';
import { PYTHON, SUPERVISOR } from './ini-python.js';
import { MAX_KEYS } from './limits.js';
import { checkVisible } from './lines.js';
import { TransferError } from './messages.js';

const DEFAULT = 'DEFAULT';
const REFERENCE = /%\([\w.-]+\)\d*[sd]|\$\{/;
const DIALECTS: Readonly<Record<IniDialect, Dialect>> = {
  'ini-python': PYTHON,
  'ini-supervisor': SUPERVISOR,
  'ini-php': PHP,
  'ini-mysql': MYSQL,
  'ini-go': GO,
};

/** The options of a section, by name. */
type Section = Map<string, Option[]>;

/**
 * Reads INI. A key is `section/name`, in the case in which it is written. Names above the first section have no folder.
 *
 * @param text  with LF
 * @throws TransferError
 */
export function readIni(text: string, format: IniDialect, entries: Entries): void {
  const dialect = DIALECTS[format];
  const sections = new Map(
    [...sectionsOf(text, dialect, entries)].map(([name, section]) => [
      name,
      [...section.values()].flatMap((options) => combine(options, dialect, entries)),
    ]),
  );
  const defaults = dialect.inheritsDefault ? (sections.get(DEFAULT) ?? []) : [];
  if (defaults.length * sections.size > MAX_KEYS) throw new TransferError('transfer.keyCount', { max: MAX_KEYS });
  for (const [section, options] of sections) {
    const folder = section === '' || section.endsWith('/') ? section : `${section}/`;
    for (const option of options) entries.addEntry({ ...option, key: folder + option.key });
    if (section === '' || section === DEFAULT) continue;
    const own = new Set(options.map(({ key }) => key));
    for (const { key, value, line } of defaults) {
      if (own.has(key)) continue;
      entries.add(folder + key, value, line);
      entries.note('transfer.note.default');
    }
  }
}

/**
 * Returns a dialect for a file that is valid in several, and means the same in each of them. What only one dialect
 * accepts may be a mistake in another.
 *
 * @throws TransferError with the dialects to choose from; or, if none fits, the error of the one that read farthest
 */
export function agreedDialect(text: string): IniDialect {
  const valid: IniDialect[] = [];
  const errors: TransferError[] = [];
  let first: readonly Entry[] | undefined;
  let line: number | undefined;
  for (const dialect of INI_DIALECTS) {
    try {
      const entries = new Entries(text.length);
      readIni(text, dialect, entries);
      const sorted = entries.sorted('', '');
      first ??= sorted;
      line ??= differingLine(first, sorted);
      valid.push(dialect);
    } catch (error) {
      // An error without a line is about a limit.
      if (!(error instanceof TransferError && 'line' in error.values)) throw error;
      errors.push(error);
    }
  }
  if (valid.length > 1 && line === undefined) return valid[0]!;
  const [farthest] = errors.sort((a, b) => Number(b.values['line']) - Number(a.values['line']));
  if (valid.length === 0) throw farthest;
  throw new TransferError('transfer.ini.dialect', {
    line: line ?? farthest!.values['line']!,
    formats: valid.join(', '),
  });
}

/** @param a  sorted by key, like `b` */
function differingLine(a: readonly Entry[], b: readonly Entry[]): number | undefined {
  for (const [i, own] of a.entries()) {
    const other = b[i];
    if (other !== undefined && other.key < own.key) return other.line;
    if (other?.key !== own.key || other.value !== own.value) return own.line;
  }
  return b[a.length]?.line;
}

/** By the bytes of their names; `''` for the options above the first header. */
function sectionsOf(text: string, dialect: Dialect, entries: Entries): ReadonlyMap<string, Section> {
  let section: Section = new Map();
  const sections = new Map([['', section]]);
  for (const statement of dialect.parse(text, entries)) {
    if ('section' in statement) {
      const name = utf8Of(statement.section, statement.line);
      section = sections.get(name) ?? new Map();
      sections.set(name, section);
    } else {
      checkVisible(statement.name, statement.line);
      if (REFERENCE.test(statement.value)) entries.note('transfer.note.reference');
      if (!section.has(statement.name)) section.set(statement.name, []);
      section.get(statement.name)!.push(statement);
    }
  }
  return sections;
}

/** Combines the options of one name. Several are returned if the dialect refuses different values, as `Entries` does. */
function combine(options: readonly Option[], dialect: Dialect, entries: Entries): readonly ReadEntry[] {
  const last = options.at(-1)!;
  const key = utf8Of(last.name, last.line);
  const entryOf = ({ value, line }: Option): Entry => ({ key, value: utf8Of(value, line), line });
  const repetition = dialect.repetition(last.name);
  if (repetition === 'refuse') return options.map(entryOf);
  let start = options.length - 1;
  while (start > 0 && (repetition === 'append' || (last.isItem && options[start - 1]!.isItem))) start--;
  if (options.slice(0, start).some(({ value }) => value !== last.value)) entries.noteRepeated(key);
  if (start === options.length - 1 && !last.isItem) return [entryOf(last)];
  entries.note('transfer.note.json');
  const items = options.slice(start).map(({ value, line }) => ({ kind: 'text', text: value, line }) as const);
  const json = entryOf({ ...last, value: JSON.stringify(items.map(({ text }) => text)) });
  return [{ ...json, source: { kind: 'list', items, line: last.line } }];
}
