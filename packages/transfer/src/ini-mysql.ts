import type { Entries } from './entries.js';
import { cutComment, type Dialect, notAnOption, parseHeader, type Statement, trimBlanks } from './ini-dialect.js';

/** The options of the server and its tools that are given once for each value. */
const REPEATABLE = new RegExp(
  '(?:^|^loose-|\\.)(?:replicate-(?:wild-)?(?:do|ignore|rewrite)-(?:db|table)|binlog-(?:do|ignore)-db|plugin-load-add|' +
    'performance-schema-instrument|ignore-(?:db-dirs?|table|table-data|database))$',
);
const ESCAPES: Readonly<Record<string, string>> = { b: '\b', t: '\t', n: '\n', r: '\r', s: ' ' };

/** The option files of MySQL and MariaDB. */
export const MYSQL: Dialect = {
  parse,
  repetition: (name) => (REPEATABLE.test(name.replaceAll('_', '-')) ? 'append' : 'replace'),
  inheritsDefault: false,
};

function* parse(text: string, entries: Entries): Generator<Statement> {
  for (const [i, source] of text.split('\n').entries()) {
    const [content, line] = [trimBlanks(source), i + 1];
    if (/^(?:[#;]|$)/.test(content)) continue;
    if (/^!include(?:dir)?\s/.test(content)) entries.note('transfer.note.include');
    else if (content[0] === '[') yield parseHeader(content, line);
    else {
      const option = cutComment(content, commentStart(content), line, entries);
      const [, name, written] = /^([\w.-]+)[ \t]*(?:=(.*))?$/s.exec(option) ?? [];
      if (name === undefined) throw notAnOption(line);
      if (written === undefined) entries.note('transfer.note.noValue');
      const value = decode(trimBlanks(written ?? ''), entries);
      entries.checkPaths(written ?? '', value, line);
      yield { name, value, line };
    }
  }
}

/** The position of the first `#` outside quotes, or -1. */
function commentStart(content: string): number {
  let quote: string | undefined;
  for (let i = 0; i < content.length; i++) {
    const character = content[i];
    if (quote === undefined) {
      if (character === '#') return i;
      if (character === '"' || character === "'") quote = character;
    } else if (character === '\\') i++;
    else if (character === quote) quote = undefined;
  }
  return -1;
}

function decode(written: string, entries: Entries): string {
  const [, , quoted] = /^(["'])(.*)\1$/s.exec(written) ?? [];
  if (quoted === undefined) entries.noteMarks(written);
  return (quoted ?? written).replace(/\\([btnrs"'\\])/g, (_, letter: string) => ESCAPES[letter] ?? letter);
}
