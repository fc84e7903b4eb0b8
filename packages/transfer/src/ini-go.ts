import type { Entries } from './entries.js';
import { cutComment, type Dialect, notAnOption, parseHeader, type Statement } from './ini-dialect.js';
import { TransferError } from './messages.js';

const NAME = /^(?:(["`])(.+?)\1[ \t]*|([^=:"`][^=:]*))[=:]/;

/** `gopkg.in/ini.v1` with its default options. */
export const GO: Dialect = { parse, repetition: () => 'replace', inheritsDefault: false };

function* parse(text: string, entries: Entries): Generator<Statement> {
  const lines = text.split('\n');
  let unnamed = 0;
  for (let i = 0; i < lines.length; i++) {
    const [content, line] = [lines[i]!.replace(/^[^\S\ufeff]+/, ''), i + 1];
    if (/^(?:[#;]|$)/.test(content)) continue;
    if (content[0] === '[') {
      unnamed = 0;
      yield parseHeader(content, line);
      continue;
    }
    const [head, , quoted, bare] = NAME.exec(content) ?? [];
    if (head === undefined) throw notAnOption(line);
    const name = (quoted ?? bare!).trimEnd();
    const value = readValue(content.slice(head.length).trimStart(), () => lines[++i], line, entries);
    if (value === undefined) throw new TransferError('transfer.openQuote', { line });
    yield { name: name === '-' ? `#${++unnamed}` : name, value, line };
  }
}

/** @returns `undefined` if a quote is not closed */
function readValue(
  first: string,
  nextLine: () => string | undefined,
  line: number,
  entries: Entries,
): string | undefined {
  const parts: string[] = [];
  const [quote] = /^(?:`|""")/.exec(first) ?? [];
  if (quote !== undefined) {
    for (let part: string | undefined = first.slice(quote.length); part !== undefined; part = nextLine()) {
      if (part.includes(quote)) return [...parts, part.slice(0, part.lastIndexOf(quote))].join('\n');
      parts.push(part);
    }
    return undefined;
  }
  let last = first.trim();
  for (; last.endsWith('\\'); last = nextLine()?.trim() ?? '') parts.push(last.slice(0, -1));
  if (parts.length > 0) return parts.join('') + last;
  // Ordinary quotes do not protect the comment characters.
  const value = cutComment(last, last.search(/[#;]/), line, entries);
  if (/^(?:"[^"]*|'[^']*)$/.test(value) && /\s/.test(last[value.length] ?? '')) entries.noteDoubt('cut', line);
  return /^(?:"[^"]*"|'[^']*')$/.test(value) ? value.slice(1, -1) : value;
}
