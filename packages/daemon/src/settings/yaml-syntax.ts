import type { Document, LineCounter, Scalar, YAMLParseError } from 'yaml';

/** A syntax error of a YAML file, with the line to correct. */
export interface SyntaxProblem {
  readonly line: number;
  /** Cause and remedy, in the words of people who edit the file, not those of the grammar. */
  readonly text: string;
}

const PAIR = 'expected "key: value", with a space behind the colon';

/** @param error  the first one of the document */
export function syntaxProblem(error: YAMLParseError, document: Document.Parsed, lines: LineCounter): SyntaxProblem {
  const [text = ''] = error.message.split('\n', 1);
  const line = lines.linePos(error.pos[0]).line;
  switch (error.code) {
    case 'MULTILINE_IMPLICIT_KEY':
      return { line, text: PAIR };
    case 'BLOCK_AS_IMPLICIT_KEY': {
      // A key that is indented below a value is read as the continuation of that value.
      const joined = document.errors.some(
        ({ code, pos }) => code === 'MULTILINE_IMPLICIT_KEY' && lines.linePos(pos[0]).line === line,
      );
      return joined
        ? {
            line: line + 1,
            text: 'this line is indented further than the one before: keys of a level start at the same column',
          }
        : { line, text: 'a value that contains ": " needs quotes' };
    }
    case 'MISSING_CHAR': {
      if (/^Implicit map keys/.test(text)) return { line, text: PAIR };
      const start = /quote$/.test(text) ? unclosedScalar(document, error.pos[0]) : undefined;
      return start === undefined
        ? { line, text }
        : { line: lines.linePos(start).line, text: 'the quote that begins here has no end' };
    }
    case 'BAD_ALIAS':
      return { line, text: `${text} (an asterisk needs quotes: "*")` };
    case 'BAD_DQ_ESCAPE':
      return { line, text: `${text} (a value with backslashes needs single quotes, or none)` };
    case 'BAD_SCALAR_START':
      return { line, text: `a value that begins with ${text.slice(-1)} needs quotes` };
    case 'TAB_AS_INDENT':
      return { line, text: `${text} (use spaces)` };
    case 'UNEXPECTED_TOKEN':
      return /^Unexpected scalar at node end/.test(text)
        ? { line, text: 'there is text behind the end of a value: quotes must enclose all of it' }
        : { line, text };
    default:
      return { line, text };
  }
}

/** Where the quoted scalar begins that extends to `end`. */
function unclosedScalar(document: Document.Parsed, end: number): number | undefined {
  let start: number | undefined;
  const visit = (node: unknown): void => {
    const { items, key, value, range, type } = (node ?? {}) as Partial<Scalar> & {
      readonly items?: readonly unknown[];
      readonly key?: unknown;
    };
    if (type?.startsWith('QUOTE') === true && range != null && range[1] >= end) start = range[0];
    for (const item of items ?? []) visit(item);
    if (key !== undefined) visit(key);
    if (typeof value === 'object') visit(value);
  };
  visit(document.contents);
  return start;
}
