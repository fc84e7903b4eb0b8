import type { Entries } from './entries.js';
import { cutComment, type Dialect, notAnOption, parseHeader, type Statement, trimBlanks } from './ini-dialect.js';
import { lineCounter } from './lines.js';
import { TransferError } from './messages.js';

/** `name =`, `name[] =` or `name[index] =`. */
const NAME = /^([^=;["]+)(?:\[([^\]]*)\][ \t]*)?=/;
/** A part of a value: in double quotes, in single quotes, or bare. `\"` at the end of a line closes, as in `"C:\"`. */
const PART = /"([^"\\]*(?:\\(?:(?="(?:\n|$))|(?!"(?:\n|$)).)[^"\\]*)*)"|'([^']*)'|[^"';\n]+/sy;

/** PHP's quotes, comments and arrays. Constants, expressions and words such as `On` are not evaluated. */
export const PHP: Dialect = {
  parse,
  repetition: (name) => (/^(?:zend_)?extension$/i.test(name) ? 'append' : 'replace'),
  inheritsDefault: false,
};

function* parse(text: string, entries: Entries): Generator<Statement> {
  const lineAt = lineCounter(text);
  for (let at = 0; at < text.length; at = endOfLine(text, at) + 1) {
    const [source, line] = [text.slice(at, endOfLine(text, at)), lineAt(at)];
    const content = trimBlanks(source);
    // To current PHP, # begins a name that no setting has.
    if (/^(?:[#;]|$)/.test(content)) continue;
    if (content[0] === '[') {
      yield parseHeader(content, line);
      continue;
    }
    const [head, written = '', index] = NAME.exec(source) ?? [];
    const name = trimBlanks(written);
    if (head === undefined || name === '') throw notAnOption(line);
    const { value, end } = readValue(text, at + head.length, line, entries);
    at = end;
    const field = index && trimBlanks(index).replace(/^(["'])(.*)\1$/, '$2');
    yield { name: field ? `${name}/${field}` : name, value, line, isItem: field === '' };
  }
}

function endOfLine(text: string, from: number): number {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end;
}

/** Joins the parts of a value. Blanks at its ends and next to double quotes do not belong to it. */
function readValue(text: string, start: number, line: number, entries: Entries): { value: string; end: number } {
  let [value, end] = ['', start];
  while (end < text.length && text[end] !== '\n' && text[end] !== ';') {
    PART.lastIndex = end;
    const [part, double, single] = PART.exec(text) ?? [];
    if (part === undefined) throw new TransferError('transfer.openQuote', { line });
    entries.budget.spend();
    const [before, after] = [text[end - 1], text[end + part.length]];
    if (double !== undefined) value += double.replace(/\\(["\\$])/g, '$1');
    else if (single !== undefined) value += single;
    else {
      const rest = before === "'" ? part : part.replace(/^[ \t]+/, '');
      const word = cutComment(rest, after === ';' ? rest.length : -1, line, entries);
      entries.noteMarks(word);
      value += after === "'" ? rest : rest.slice(0, rest.indexOf(word) + word.length);
    }
    end += part.length;
  }
  return { value, end };
}
