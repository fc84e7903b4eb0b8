import type { Entries } from './entries.js';
import { MAX_CSV_PARTS } from './limits.js';
import { checkVisible, hasMoreThan, lineCounter } from './lines.js';
import { TransferError } from './messages.js';

const DELIMITERS = [',', ';', '\t', '|'];
/** Lines in which the header is searched, and characters of each. */
const MAX_HEADER_LINE = 20;
const MAX_HEADER_LENGTH = 10_000;

interface Header {
  readonly delimiter: string;
  readonly line: number;
  /** As in `key, value`. The spaces before each cell are then skipped. */
  readonly isPadded: boolean;
  /** As in `value ,key`. Nobody can then tell whether a space at the end of a value belongs to it. */
  readonly isAligned: boolean;
  /** In lower case. */
  readonly names: readonly string[];
  /** The columns. */
  readonly key: number;
  readonly value: number;
}

interface Cell {
  readonly text: string;
  readonly isQuoted: boolean;
}

/**
 * Reads the columns `key` and `value` of a table, with the cells that `csv` of Python finds. The header tells the delimiter.
 *
 * @param text  with LF
 * @param lineEnds  as the file has them: between quotes they belong to the value
 * @throws TransferError
 */
export async function readCsv(text: string, lineEnds: readonly string[], entries: Entries): Promise<void> {
  if (hasMoreThan(MAX_CSV_PARTS, /[",;\t|]/g, text)) throw new TransferError('transfer.parts', { max: MAX_CSV_PARTS });
  const papa = (await import('papaparse')).default;
  const top = text.split('\n', MAX_HEADER_LINE);
  const header = headerOf(top, (line, delimiter) => papa.parse<string[]>(line, { delimiter }).data[0] ?? []);
  const above = top.slice(0, header.line - 1);
  for (const line of above) if (/[^\s,;|]/.test(line) && !/^"?sep=/.test(line)) entries.note('transfer.note.title');
  for (const name of header.names.filter((_, i) => i !== header.key && i !== header.value))
    if (name !== '') entries.note('transfer.note.columns');

  const rows = text.slice(above.reduce((sum, { length }) => sum + length + 1, 0));
  const table = header.isPadded ? withoutPadding(rows, header.delimiter) : rows;
  checkVisible(table[0]!, header.line);
  const lineAt = lineCounter(table);
  let start = 0;
  papa.parse<string[]>(table, {
    delimiter: header.delimiter,
    newline: '\n',
    step: ({ data, errors, meta }) => {
      const line = above.length + lineAt(start);
      if (errors.length > 0)
        throw new TransferError(errors[0]!.code === 'MissingQuotes' ? 'transfer.openQuote' : 'transfer.csv.quote', {
          line,
        });
      const cells = cellsOf(data, table.slice(start, meta.cursor), header.delimiter, line, lineEnds);
      if (start > 0 && cells.some((cell) => cell.text.trim() !== '')) readRow(cells, header, line, entries);
      start = meta.cursor;
    },
  });
}

function headerOf(lines: readonly string[], split: (line: string, delimiter: string) => readonly string[]): Header {
  for (const [i, source] of lines.entries()) {
    for (const delimiter of source.length > MAX_HEADER_LENGTH ? [] : DELIMITERS) {
      const cells = split(withoutPadding(source, delimiter), delimiter);
      const names = cells.map((cell) => cell.trim().toLowerCase());
      const keyName = names.includes('key') ? 'key' : 'name';
      const [key, value, line] = [names.indexOf(keyName), names.indexOf('value'), i + 1];
      if (key < 0 || value < 0) continue;
      if (names.lastIndexOf(keyName) !== key || names.lastIndexOf('value') !== value)
        throw new TransferError('transfer.csv.twice', { line });
      const written = split(source, delimiter);
      const isPadded = written[key] !== cells[key] || written[value] !== cells[value];
      return { delimiter, isPadded, isAligned: cells[value]!.length !== 'value'.length, line, names, key, value };
    }
  }
  throw new TransferError('transfer.csv.header', { max: MAX_HEADER_LINE });
}

/** Removes the spaces before each cell, like `skipinitialspace` of Python. */
function withoutPadding(text: string, delimiter: string): string {
  return text.replace(new RegExp(` *((?:"[^"]*")*[^${delimiter}\\n]*.?)`, 'gs'), '$1');
}

/** Finds each cell in the source of its row. The library drops spaces behind a closing quote, which Python does not. */
function cellsOf(
  texts: readonly string[],
  source: string,
  delimiter: string,
  line: number,
  lineEnds: readonly string[],
): readonly Cell[] {
  let at = 0;
  let next = line - 1;
  return texts.map((text) => {
    const isQuoted = source[at] === '"';
    at += isQuoted ? text.replaceAll('"', '""').length + 2 : text.length;
    if (at < source.length && source[at] !== '\n' && source[at] !== delimiter)
      throw new TransferError('transfer.csv.quote', { line });
    at++;
    return { text: isQuoted ? text.replace(/\n/g, () => lineEnds[next++]!) : text, isQuoted };
  });
}

function readRow(cells: readonly Cell[], header: Header, line: number, entries: Entries): void {
  const [key, value] = [cells[header.key], cells[header.value]];
  if (key?.isQuoted === false && key.text.startsWith('#')) throw new TransferError('transfer.csv.comment', { line });
  // A cell under no name is the rest of a value that has the delimiter.
  if (key === undefined || value === undefined || cells.some(({ text }, i) => text !== '' && !header.names[i]))
    throw new TransferError('transfer.csv.cells', { line, delimiter: JSON.stringify(header.delimiter) });
  if (key.text.toLowerCase() === header.names[header.key] && value.text.toLowerCase() === 'value')
    throw new TransferError('transfer.csv.twice', { line });
  if (!key.isQuoted) checkVisible(key.text, line);
  const mayBePadding = header.isAligned && !value.isQuoted && value.text.trimEnd() !== value.text;
  if (mayBePadding || (!key.isQuoted && key.text.trim() !== key.text))
    throw new TransferError('transfer.csv.spaces', { line });
  if (!value.isQuoted && value.text.trim() !== value.text) entries.note('transfer.note.spaces');
  entries.addText(key.text, value.text, line);
}
