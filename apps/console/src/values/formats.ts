import { decodeText, encodeText, type Key } from '@kontiki/transfer';

/** How a value is shown and edited. */
export type Format = 'text' | 'json' | 'yaml' | 'hex';
/** `kubernetes`: encoded objects, which are shown as YAML and cannot be edited as such. */
export type ShownFormat = Format | 'kubernetes';

export interface ShownValue {
  readonly text: string;
  /** That of `text`: objects that cannot be decoded are shown as hex. */
  readonly format: ShownFormat;
}

export const FORMATS: readonly Format[] = ['text', 'json', 'yaml', 'hex'];

/** What the encoded objects of Kubernetes begin with. */
const KUBERNETES = encodeText('k8s\0');

function isKubernetes(value: Uint8Array): boolean {
  return KUBERNETES.every((byte, i) => value[i] === byte);
}

/** The format that fits a value best. YAML is recognized by the name of the key only: most texts are valid YAML. */
export function detectFormat(key: Key, value: Uint8Array): ShownFormat {
  if (isKubernetes(value)) return 'kubernetes';
  const text = decodeText(value);
  // Text has no zero bytes; encoded messages do.
  if (text === undefined || text.includes('\0')) return 'hex';
  if (/^\s*[[{]/.test(text) && jsonProblem(text) === undefined) return 'json';
  return /\.ya?ml$/i.test(key) ? 'yaml' : 'text';
}

/** The formats that show all bytes of a value: text that is not UTF-8 would be saved as something else. */
export function formatsOf(value: Uint8Array): readonly ShownFormat[] {
  if (isKubernetes(value)) return ['kubernetes', 'hex'];
  return decodeText(value) === undefined ? ['hex'] : FORMATS;
}

/** The value as it is read: JSON is indented, bytes have offsets. Text that is not UTF-8 is shown as hex, and so are objects of Kubernetes. */
export function showValue(value: Uint8Array, format: ShownFormat): string {
  const text = decodeText(value);
  if (text === undefined || format === 'hex' || format === 'kubernetes') return hexDump(value);
  return format === 'json' && jsonProblem(text) === undefined ? indentJson(text) : text;
}

/** The value as it is edited. Saving it unchanged keeps every byte. */
export function editableText(value: Uint8Array, format: Format): string {
  return (format === 'hex' ? undefined : decodeText(value)) ?? hexText(value);
}

/** The bytes of an edited text; `undefined` if it is not valid hex. */
export function parseValue(text: string, format: Format): Uint8Array<ArrayBuffer> | undefined {
  if (format !== 'hex') return encodeText(text);
  const bytes = new Uint8Array(text.length >> 1);
  let digits = 0;
  for (let at = 0; at < text.length; at++) {
    const digit = DIGIT_VALUES[text.charCodeAt(at)] ?? -1;
    if (digit >= 0) bytes[digits >> 1]! |= digits++ % 2 === 0 ? digit << 4 : digit;
    else if (text[at]!.trim() !== '') return undefined;
  }
  return digits % 2 === 0 ? bytes.slice(0, digits / 2) : undefined;
}

/** @returns the message of the parser; `undefined` if the text is valid JSON */
export function jsonProblem(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Strings, structural characters, and everything else without spaces. */
const JSON_TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},:]|[^\s[\]{},:"]+/g;

/** What is nested deeper stays in one line: the indentation would grow with the square of the depth. */
const MAX_INDENTED_DEPTH = 40;

/** Indents valid JSON and leaves its tokens as they are: `JSON.parse` would round long numbers and drop duplicate names. */
export function indentJson(text: string): string {
  const tokens = text.match(JSON_TOKENS) ?? [];
  let depth = 0;
  let result = '';
  const line = (level = depth): string => (depth > MAX_INDENTED_DEPTH ? '' : `\n${'  '.repeat(level)}`);
  tokens.forEach((token, i) => {
    if (token === '{' || token === '[') {
      const isEmpty = tokens[i + 1] === '}' || tokens[i + 1] === ']';
      if (!isEmpty) depth++;
      result += isEmpty ? token : token + line();
    } else if (token === '}' || token === ']') {
      const isEmpty = tokens[i - 1] === '{' || tokens[i - 1] === '[';
      result += isEmpty ? token : line(depth - 1) + token;
      if (!isEmpty) depth--;
    } else if (token === ',') result += token + line();
    else result += token === ':' ? ': ' : token;
  });
  return result;
}

/** For comparisons: control characters but tabs and LF, and a byte-order mark, are shown as symbols. CR is ␍. */
export function withVisibleControls(text: string): string {
  return text.replace(/[^\P{Cc}\t\n]|\ufeff/gu, (character) => {
    const code = character.charCodeAt(0);
    return code < 0x20 ? String.fromCharCode(0x2400 + code) : `<U+${code.toString(16).toUpperCase().padStart(4, '0')}>`;
  });
}

const ROW_BYTES = 16;

const DIGITS = encodeText('0123456789abcdef');
/** By the code of a character; -1 if it is no digit. */
const DIGIT_VALUES = Int8Array.from({ length: 128 }, (_, code) => DIGITS.indexOf(code >= 0x41 ? code | 0x20 : code));
const [SPACE, LF, DOT] = [0x20, 0x0a, 0x2e];
/** The columns of a dump at which bytes and characters begin, and the length of a line with its end. */
const [BYTES_COLUMN, TEXT_COLUMN, DUMP_LINE] = [10, 59, 76];

/** Both texts are put together as bytes: with a string for each byte a megabyte takes a second. */
function hexText(bytes: Uint8Array): string {
  const text = new Uint8Array(bytes.length * 3);
  for (let at = 0; at < bytes.length; at++) {
    writeHex(text, at * 3, bytes[at]!, 2);
    text[at * 3 + 2] = (at + 1) % ROW_BYTES === 0 ? LF : SPACE;
  }
  return decodeText(text.subarray(0, -1))!;
}

/** Offset, bytes and their ASCII characters, like `hexdump -C`. */
function hexDump(bytes: Uint8Array): string {
  const text = new Uint8Array(Math.ceil(bytes.length / ROW_BYTES) * DUMP_LINE).fill(SPACE);
  let end = 0;
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at]!;
    const column = at % ROW_BYTES;
    const line = ((at - column) / ROW_BYTES) * DUMP_LINE;
    if (column === 0) writeHex(text, line, at, 8);
    writeHex(text, line + BYTES_COLUMN + column * 3, byte, 2);
    end = line + TEXT_COLUMN + column + 1;
    text[end - 1] = byte >= SPACE && byte < 0x7f ? byte : DOT;
    text[end] = LF;
  }
  return decodeText(text.subarray(0, end))!;
}

function writeHex(text: Uint8Array, at: number, value: number, digits: number): void {
  for (let i = 0; i < digits; i++) text[at + i] = DIGITS[(value >>> (4 * (digits - 1 - i))) & 15]!;
}
