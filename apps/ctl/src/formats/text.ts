/*
 * Keys, values and arguments are bytes, mostly UTF-8. As text every byte that is none stands for itself as a lone surrogate,
 * U+DC80 to U+DCFF, so that nothing is lost on the way from a command line to a server and back.
 */
import { isUtf8 } from 'node:buffer';

const LONE_BYTE = 0xdc00;
const LONE_SURROGATE = /\p{Surrogate}/u;
const ESCAPES = Array.from({ length: 256 }, (_, byte) => `\\x${byte.toString(16).padStart(2, '0')}`);

/** Bytes as text; {@link toBytes} gives them back exactly. */
export function toText(bytes: Uint8Array): string {
  return isUtf8(bytes) ? asBuffer(bytes).toString('utf8') : decodeLossless(bytes);
}

export function toBytes(text: string): Uint8Array {
  return LONE_SURROGATE.test(text) ? encodeLossless(text) : Buffer.from(text, 'utf8');
}

/** The same memory, with the methods of a Buffer. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** The byte that a lone surrogate stands for; undefined for every other character. */
export function loneByte(character: string): number | undefined {
  const code = character.length === 1 ? character.charCodeAt(0) : 0;
  return code >= 0xdc80 && code <= 0xdcff ? code - LONE_BYTE : undefined;
}

function decodeLossless(bytes: Uint8Array): string {
  const units = Buffer.allocUnsafe(2 * bytes.length);
  let end = 0;
  const put = (unit: number): void => {
    units[end++] = unit;
    units[end++] = unit >> 8;
  };
  for (let at = 0; at < bytes.length;) {
    const length = sequenceLength(bytes, at);
    const point = length === 0 ? LONE_BYTE + bytes[at]! : codePointOf(bytes, at, length);
    if (point > 0xffff) put(0xd7c0 + (point >> 10));
    put(point > 0xffff ? 0xdc00 + (point & 0x3ff) : point);
    at += length || 1;
  }
  return units.toString('utf16le', 0, end);
}

/** Other lone surrogates become U+FFFD. */
function encodeLossless(text: string): Uint8Array {
  const bytes = Buffer.allocUnsafe(3 * text.length);
  let end = 0;
  for (let at = 0; at < text.length; at++) {
    let point = text.codePointAt(at)!;
    if (point < 0x80 || (point >= 0xdc80 && point <= 0xdcff)) {
      bytes[end++] = point & 0xff;
      continue;
    }
    if (point > 0xffff) at++;
    else if (point >= 0xd800 && point <= 0xdfff) point = 0xfffd;
    const following = point < 0x800 ? 1 : point <= 0xffff ? 2 : 3;
    bytes[end++] = (0xff80 >> following) | (point >> (6 * following));
    for (let i = following - 1; i >= 0; i--) bytes[end++] = 0x80 | ((point >> (6 * i)) & 0x3f);
  }
  return bytes.subarray(0, end);
}

/** @param length  from {@link sequenceLength}, above 0 */
export function codePointOf(bytes: Uint8Array, at: number, length: number): number {
  let point = length === 1 ? bytes[at]! : bytes[at]! & (0x7f >> length);
  for (let i = 1; i < length; i++) point = (point << 6) | (bytes[at + i]! & 0x3f);
  return point;
}

/** Bytes of the character that begins here; 0: it is not UTF-8. */
export function sequenceLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!;
  const length = first < 0x80 ? 1 : first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 0;
  if (length <= 1) return length;
  if (at + length > bytes.length) return 0;
  for (let i = 1; i < length; i++) if ((bytes[at + i]! & 0xc0) !== 0x80) return 0;
  const second = bytes[at + 1]!;
  const isOverlong = (first === 0xe0 && second < 0xa0) || (first === 0xf0 && second < 0x90);
  const isOutside = (first === 0xed && second >= 0xa0) || (first === 0xf4 && second >= 0x90);
  return isOverlong || isOutside ? 0 : length;
}

/**
 * Text for a terminal: control characters that would move the cursor, change its state or answer in the user's name are shown
 * as `\x1b`. Tabs and ends of lines stay.
 */
export function forTerminal(text: string): string {
  return escaped(text, '\t\n');
}

/** The same for one line, such as a cell of a table. */
export function forCell(text: string): string {
  return escaped(text, '');
}

/** A loop, because a replacement with a function takes long for binary data. @param kept  control characters that stay */
function escaped(text: string, kept: string): string {
  let result = '';
  let end = 0;
  for (let at = 0; at < text.length; at++) {
    const point = text.codePointAt(at)!;
    if (point > 0xffff) at++;
    const isControl = point < 0x20 ? !kept.includes(text[at]!) : point >= 0x7f && point <= 0x9f;
    if (!isControl && !(point >= 0xdc80 && point <= 0xdcff)) continue;
    result += text.slice(end, at) + ESCAPES[point & 0xff];
    end = at + 1;
  }
  return result + text.slice(end);
}
