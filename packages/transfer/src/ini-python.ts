import type { Entries } from './entries.js';
import { cutComment, type Dialect, notAnOption, parseHeader, type Statement } from './ini-dialect.js';
import { checkVisible, trim } from './lines.js';

/** What Python takes for white space. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are among it.
const SPACE = /[^\S\ufeff]|[\x1c-\x1f\x85]/;

/** `configparser` without interpolation. */
export const PYTHON: Dialect = {
  parse: (text, entries) => parse(text, entries, false),
  repetition: () => 'refuse',
  inheritsDefault: true,
};

/** `configparser` as Supervisor configures it. */
export const SUPERVISOR: Dialect = {
  parse: (text, entries) => parse(text, entries, true),
  repetition: () => 'replace',
  inheritsDefault: true,
};

function* parse(text: string, entries: Entries, hasInlineComments: boolean): Generator<Statement> {
  let open: { name: string; lines: string[]; line: number; indent: number } | undefined;
  function* close(): Generator<Statement> {
    if (open === undefined) return;
    const { name, lines, line } = open;
    open = undefined;
    while (lines.at(-1) === '') lines.pop();
    if (lines.length > 1) entries.note('transfer.note.continued');
    const value = lines.join('\n');
    entries.noteMarks(value);
    yield { name, value, line };
  }
  for (const [i, source] of text.split('\n').entries()) {
    const [whole, line] = [trim(source, SPACE), i + 1];
    if (whole === '') open?.lines.push('');
    if (whole === '' || whole[0] === '#' || whole[0] === ';') continue;
    const content = hasInlineComments
      ? trim(cutComment(whole, whole.search(/(?<=\s)[#;]/), line, entries), SPACE)
      : whole;
    const indent = source.indexOf(content[0]!);
    if (open !== undefined && indent > open.indent) {
      open.lines.push(content);
      continue;
    }
    yield* close();
    checkVisible(content[0]!, line);
    if (content[0] === '[') {
      yield parseHeader(content, line);
      continue;
    }
    const separator = content.search(/[=:]/);
    if (separator <= 0) throw notAnOption(line);
    const [name, value] = [trim(content.slice(0, separator), SPACE), trim(content.slice(separator + 1), SPACE)];
    open = { name, lines: [value], line, indent };
  }
  yield* close();
}
