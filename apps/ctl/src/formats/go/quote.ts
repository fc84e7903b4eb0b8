import { codePointOf, loneByte, sequenceLength, toText } from '../text.js';

const ESCAPES: Readonly<Record<string, string>> = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
  '"': '\\"',
};
/** Letters, marks, numbers, punctuation, symbols, and of the spaces only the one of ASCII. */
const PRINTABLE = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u;

/** Text in double quotes as Go's `%q` writes it. */
export function quote(text: string): string {
  let quoted = '"';
  for (const character of text) quoted += ESCAPES[character] ?? escaped(character);
  return `${quoted}"`;
}

/** The most that one byte becomes: `\xff`. */
const MAX_ESCAPE_BYTES = 4;
/** By byte: the quoted form of one that stands alone, as a little-endian word, and its length. Filled on first use. */
let singles: { readonly words: Uint32Array; readonly lengths: Uint8Array } | undefined;
/** By code point: 0 unknown, 1 printable, 2 not. */
let printable: Uint8Array | undefined;

/** `quote(toText(bytes))` as UTF-8, without the text in between. */
export function quoteBytes(bytes: Uint8Array): Buffer {
  singles ??= quoteSingles();
  printable ??= new Uint8Array(0x110000);
  const { words, lengths } = singles;
  const quoted = Buffer.allocUnsafe(MAX_ESCAPE_BYTES * bytes.length + 2);
  const view = new DataView(quoted.buffer, quoted.byteOffset, quoted.length);
  let end = quoted.write('"');
  for (let at = 0; at < bytes.length;) {
    const byte = bytes[at]!;
    const length = byte < 0xc2 ? 0 : sequenceLength(bytes, at);
    if (length === 0) {
      view.setUint32(end, words[byte]!, true);
      end += lengths[byte]!;
      at++;
      continue;
    }
    const point = codePointOf(bytes, at, length);
    printable[point] ||= PRINTABLE.test(String.fromCodePoint(point)) ? 1 : 2;
    if (printable[point] === 1) for (let i = 0; i < length; i++) quoted[end++] = bytes[at + i]!;
    else end += quoted.write(escaped(String.fromCodePoint(point)), end, 'latin1');
    at += length;
  }
  end += quoted.write('"', end);
  return quoted.subarray(0, end);
}

function quoteSingles(): NonNullable<typeof singles> {
  const forms = Array.from({ length: 256 }, (_, byte) => quote(toText(Uint8Array.of(byte))).slice(1, -1));
  return {
    words: Uint32Array.from(forms, (form) => Buffer.from(form.padEnd(MAX_ESCAPE_BYTES)).readUInt32LE()),
    lengths: Uint8Array.from(forms, (form) => form.length),
  };
}

function escaped(character: string): string {
  const byte = loneByte(character);
  if (byte !== undefined) return `\\x${hex(byte, 2)}`;
  if (PRINTABLE.test(character)) return character;
  const code = character.codePointAt(0)!;
  if (code < 0x80) return `\\x${hex(code, 2)}`;
  return code < 0x10000 ? `\\u${hex(code, 4)}` : `\\U${hex(code, 8)}`;
}

function hex(code: number, digits: number): string {
  return code.toString(16).padStart(digits, '0');
}

const SINGLE: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
  '"': '"',
};

/** A quoted string at the begin of the text as Go's `%q` reads it, and what follows it. Undefined: there is none. */
export function unquote(text: string): { readonly value: string; readonly rest: string } | undefined {
  if (text.startsWith('`')) {
    const end = text.indexOf('`', 1);
    return end < 0 ? undefined : { value: text.slice(1, end), rest: text.slice(end + 1) };
  }
  const literal = /^"((?:[^"\\\n]|\\[^\n])*)"/.exec(text);
  if (literal === null) return undefined;
  const value = unescaped(literal[1]!);
  return value === undefined ? undefined : { value, rest: text.slice(literal[0].length) };
}

function unescaped(text: string): string | undefined {
  let isValid = true;
  const value = text.replace(
    /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([0-7]{3})|([\s\S]))/g,
    (_, byte?: string, short?: string, long?: string, octal?: string, single?: string) => {
      const number = byte === undefined ? Number.parseInt(octal ?? '', 8) : Number.parseInt(byte, 16);
      if (!Number.isNaN(number)) return String.fromCharCode(number < 0x80 ? number : 0xdc00 + number);
      const point = short ?? long;
      if (point !== undefined) return String.fromCodePoint(Math.min(Number.parseInt(point, 16), 0x10ffff));
      const character = SINGLE[single!];
      isValid &&= character !== undefined;
      return character ?? '';
    },
  );
  return isValid ? value : undefined;
}
