import { MAX_DEPTH, MAX_NUMBER_LENGTH, MAX_TOML_PARTS } from './limits.js';
import { invisibleError, lineCounter } from './lines.js';
import { TransferError } from './messages.js';
import type { Field, Mapping, Node, Scalar } from './node.js';

/** A string, a number, a boolean or a date in the text. */
interface Span {
  readonly start: number;
  readonly end: number;
  readonly line: number;
}

/**
 * Reads TOML. The library knows no lines, and rounds numbers and dates. So it first checks the text, and then reads a copy
 * in which each value is a string that begins with the number of its span.
 *
 * @param text  with LF
 * @throws TransferError
 */
export async function parseToml(text: string): Promise<Mapping> {
  const spans = spansOf(text);
  const { parse, TomlError } = await import('smol-toml');
  try {
    parse(text, { integersAsBigInt: true });
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const { line, column } = error;
    const reason = error.message.split('\n', 1)[0]!.replace('Invalid TOML document: ', '');
    const character = text.split('\n', line).at(-1)![column - 1] ?? '';
    throw invisibleError(character, line) ?? new TransferError('transfer.toml', { line, reason });
  }
  // That of the last value, which stands in for the line of an empty table or array.
  let line = 1;
  const convert = (value: unknown, depth: number): Node => {
    if (depth > MAX_DEPTH) throw new TransferError('transfer.deep', { line, max: MAX_DEPTH });
    if (typeof value === 'string') {
      const span = spans[Number.parseInt(value, 10)]!;
      line = span.line;
      if (!isQuote(text[span.start])) return literalOf(text.slice(span.start, span.end), line);
      return { kind: 'text', text: value.slice(value.indexOf(':') + 1), line };
    }
    if (Array.isArray(value)) {
      const items = value.map((item) => convert(item, depth + 1));
      return { kind: 'list', items, line: items[0]?.line ?? line };
    }
    const fields = Object.entries(value as object).map(([name, item]): Field => [name, convert(item, depth + 1)]);
    return { kind: 'map', fields, line: fields[0]?.[1].line ?? line };
  };
  return convert(parse(numbered(text, spans)), 0) as Mapping;
}

function isQuote(character: string | undefined): boolean {
  return character === '"' || character === "'";
}

function numbered(text: string, spans: readonly Span[]): string {
  let copy = '';
  let at = 0;
  for (const [i, { start, end }] of spans.entries()) {
    const source = text.slice(start, end);
    // A line end behind three quotes is not part of the string.
    const [opening] = /^(?:"""|''')\n?|^["']/.exec(source) ?? [];
    const rest = source.slice(opening?.length).replace(/\\[\s\S]|("{1,2})"""$/g, (match, quotes?: string) =>
      // The library loses these quotes if they follow a backslash at the end of a line.
      quotes !== undefined && opening?.[0] === '"' ? `${'\\"'.repeat(quotes.length)}"""` : match,
    );
    copy += text.slice(at, start) + (opening === undefined ? `"${i}"` : `${opening}${i}:${rest}`);
    at = end;
  }
  return copy + text.slice(at);
}

/** Integers are decimal. Floats and dates keep their digits. */
function literalOf(source: string, line: number): Scalar {
  const [, year, month, day] = /^(\d{4})-(\d\d)-(\d\d)/.exec(source)?.map(Number) ?? [];
  // The library takes February 30 for a day of March.
  if (year !== undefined && day! > daysOf(year, month!))
    throw new TransferError('transfer.toml', { line, reason: 'invalid date' });
  if (year !== undefined || source.includes(':')) return { kind: 'text', text: source, line };
  const text = source.replace(/^\+|_/g, '');
  if (/inf|nan/.test(text)) return { kind: 'literal', text, json: null, line };
  return { kind: 'literal', text: /^0[xob]|^-0$/.test(text) ? String(BigInt(text)) : text, line };
}

function daysOf(year: number, month: number): number {
  if (month === 2) return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0) ? 29 : 28;
  return [4, 6, 9, 11].includes(month) ? 30 : 31;
}

const NAME = /#[^\n]*|[^\s"'#=[\]{},.]+|\S/g;
/** A date can have a space before its time. */
const VALUE = /#[^\n]*|\d{4}-\d\d-\d\d \d[^\s"'#=[\]{},]*|[^\s"'#=[\]{},]+|\S/g;

/** Finds the values, and checks the limits before the library builds anything. It leaves mistakes to the library. */
function spansOf(text: string): readonly Span[] {
  const lineAt = lineCounter(text);
  const spans: Span[] = [];
  const open: string[] = [];
  let isValue = false;
  let [parts, dots] = [0, 0];
  for (let at = 0; ;) {
    const pattern: RegExp = isValue ? VALUE : NAME;
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    if (match === null) return spans;
    const { 0: token, index: start } = match;
    const line = lineAt(start);
    at = isQuote(token) ? endOfString(text, start) : start + token.length;
    if (token[0] === '#') continue;
    if (token === '.') dots++;
    else if (token === '=') [isValue, dots] = [true, 0];
    else if (token === ',' || token === ']' || token === '}') {
      if (token !== ',') open.pop();
      [isValue, dots] = [open.at(-1) === '[', 0];
    } else if (isValue || token !== '[') {
      if (++parts > MAX_TOML_PARTS) throw new TransferError('transfer.parts', { max: MAX_TOML_PARTS });
      if (!isValue) continue;
      if (token === '[' || token === '{') open.push(token);
      else spans.push({ start, end: at, line });
      if (token.length > MAX_NUMBER_LENGTH)
        throw new TransferError('transfer.number', { line, max: MAX_NUMBER_LENGTH });
      isValue = open.at(-1) === '[';
    }
    if (open.length + dots > MAX_DEPTH) throw new TransferError('transfer.deep', { line, max: MAX_DEPTH });
  }
}

/** Up to two quotes before the closing three belong to the string. */
const STRING_ENDS: Readonly<Record<string, RegExp>> = {
  '"""': /\\[\s\S]|"{3,5}/g,
  "'''": /'{3,5}/g,
  '"': /\\[\s\S]|["\n]/g,
  "'": /['\n]/g,
};

function endOfString(text: string, start: number): number {
  const opening = text.startsWith(text[start]!.repeat(3), start) ? text.slice(start, start + 3) : text[start]!;
  const pattern = STRING_ENDS[opening]!;
  pattern.lastIndex = start + opening.length;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text))
    if (match[0][0] !== '\\') return pattern.lastIndex;
  return text.length;
}
