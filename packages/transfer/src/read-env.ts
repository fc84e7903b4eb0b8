import type { Entries } from './entries.js';
import { invisibleError, lineCounter, trim } from './lines.js';
import { TransferError } from './messages.js';

const SPACE = /[ \t]/;
const NO_VALUE = /^[ \t]*(?:#|$)/;
const ASSIGNMENT = /^[ \t]*(?:export +)?([^\s=#"'`:\u200b\u2060]+)[ \t]*=[ \t]*/;
const VARIABLE = /\$[{(A-Za-z_]/;
const ESCAPED_STRING = /"([^"\\]*(?:\\.[^"\\]*)*)"[ \t]*(?=[#\n]|$)/sy;

/**
 * Reads `.env` as `util.parseEnv` of Node does, and refuses the lines of which that would drop a part. A value with
 * `\"`, which Node would cut short, is read as Docker Compose reads it.
 *
 * @param text  with LF
 * @throws TransferError
 */
export function readEnv(text: string, entries: Entries): void {
  const lineAt = lineCounter(text);
  const endOfLine = (from: number): number => {
    const end = text.indexOf('\n', from);
    return end < 0 ? text.length : end;
  };
  for (let at = 0, end = 0; at < text.length; at = end + 1) {
    end = endOfLine(at);
    const [content, line] = [text.slice(at, end), lineAt(at)];
    if (NO_VALUE.test(content)) continue;
    const [head, name] = ASSIGNMENT.exec(content) ?? [];
    if (head === undefined || name === undefined)
      throw (
        invisibleError(content.split('=', 1)[0]!, line) ??
        new TransferError('transfer.shape', { line, expected: 'NAME=value' })
      );
    const start = at + head.length;
    const quote = text[start];
    let value: string;
    const escaped = withEscapedQuotes(text, start);
    if (escaped !== undefined) {
      end = endOfLine(start + escaped.length + 1);
      value = escaped.replace(/\\(["\\n])/g, (_, letter: string) => (letter === 'n' ? '\n' : letter));
      entries.note('transfer.note.escapedQuotes');
      entries.checkPaths(escaped, value, line);
    } else if (quote === '"' || quote === "'" || quote === '`') {
      const close = text.indexOf(quote, start + 1);
      if (close < 0) throw new TransferError('transfer.openQuote', { line });
      end = endOfLine(close);
      if (!NO_VALUE.test(text.slice(close + 1, end)))
        throw new TransferError('transfer.env.quote', { line, last: lineAt(close) });
      value = text.slice(start + 1, close);
      if (quote === '"') value = value.replaceAll('\\n', '\n');
      entries.checkPaths(text.slice(start + 1, close), value, line);
      if (quote === '"' && value.includes('\\')) entries.note('transfer.note.backslash');
    } else {
      const hash = content.indexOf('#', head.length);
      // Node ends the value here; shells and Docker do not.
      if (hash >= 0 && !SPACE.test(content[hash - 1]!)) throw new TransferError('transfer.env.hash', { line });
      value = trim(content.slice(head.length, hash < 0 ? undefined : hash), SPACE);
      entries.noteMarks(value);
    }
    if (quote !== "'" && VARIABLE.test(value)) entries.note('transfer.note.variable');
    entries.addText(name, value, line);
  }
  entries.keepLast();
}

/** The text between the double quotes at `start`, if it contains an escaped quote. */
function withEscapedQuotes(text: string, start: number): string | undefined {
  ESCAPED_STRING.lastIndex = start;
  const [, inner = ''] = ESCAPED_STRING.exec(text) ?? [];
  // A first quote that ends its line also ends the value, as in "C:\data\".
  return inner.includes('"') && !/^[^"]*"[ \t]*(?:#[^\n]*)?\n/.test(inner) ? inner : undefined;
}
