/**
 * A key of the store: one character per byte, so that keys compare as they do in the store and `btoa` encodes them.
 * {@link showKey} makes it readable.
 */
export type Key = string;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export function toBytes(key: Key): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(key.length);
  for (let at = 0; at < key.length; at++) bytes[at] = key.charCodeAt(at);
  return bytes;
}

export function fromBytes(bytes: Uint8Array): Key {
  let key = '';
  // `apply` accepts a limited number of arguments.
  for (let at = 0; at < bytes.length; at += 8192) {
    // Not with `...`, which would iterate over the bytes one by one.
    key += String.fromCharCode.apply(null, bytes.subarray(at, at + 8192) as unknown as number[]);
  }
  return key;
}

export function encodeText(text: string): Uint8Array<ArrayBuffer> {
  return encoder.encode(text);
}

/** @returns `undefined` if the bytes are not valid UTF-8 */
export function decodeText(bytes: Uint8Array): string | undefined {
  try {
    return decoder.decode(bytes);
  } catch {
    return undefined;
  }
}

const NOT_ASCII = /[\u0080-\uffff]/;

/** {@link encodeText} with one character per byte. */
export function toUtf8(text: string): string {
  return NOT_ASCII.test(text) ? fromBytes(encodeText(text)) : text;
}

/** Most binary values have such bytes. The decoder would report them with an exception, which takes much longer. */
const NEVER_UTF8 = /[\xc0\xc1\xf5-\xff]|[^\x80-\xff][\x80-\xbf]|[\xc2-\xf4][^\x80-\xbf]/;

/** {@link decodeText} of one character per byte. */
export function fromUtf8(bytes: string): string | undefined {
  if (!NOT_ASCII.test(bytes)) return bytes;
  return NEVER_UTF8.test(bytes) ? undefined : decodeText(toBytes(bytes));
}

/** A character in UTF-8, else a single byte. */
const CHARACTERS = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\s\S]/g;
/** ASCII without control characters and backslash. */
const PLAIN = /^[ -[\]-~]*$/;
/** Control and formatting characters, which could hide or reorder text. */
const INVISIBLE = /[\p{C}\p{Zl}\p{Zp}]/u;

/**
 * The key as text. Bytes that are no visible character are written as `\xff`, and a backslash as `\\`.
 * Invariant: `parseKey(showKey(key)) === key`.
 */
export function showKey(key: Key): string {
  if (PLAIN.test(key)) return key;
  return key.replace(CHARACTERS, (bytes) => {
    if (bytes === '\\') return '\\\\';
    const character = decodeText(toBytes(bytes));
    return character === undefined || INVISIBLE.test(character) ? escaped(bytes) : character;
  });
}

function escaped(bytes: Key): string {
  return [...bytes].map((byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`).join('');
}

/** What {@link showKey} writes in place of a backslash, and of bytes that are not printable ASCII. */
const ESCAPES = /\\\\|\\x(?:[0189a-fA-F][\da-fA-F]|7[fF])/g;

/**
 * The key that a text stands for. A text with a backslash that {@link showKey} would not have written, such as
 * `C:\app\x64`, has no escapes at all.
 */
export function parseKey(text: string): Key {
  if (text.replace(ESCAPES, '').includes('\\')) return toUtf8(text);
  return text
    .split(/(\\x[\da-fA-F]{2}|\\\\)/)
    .map((part, i) => {
      if (i % 2 === 0) return toUtf8(part);
      return part === '\\\\' ? '\\' : String.fromCharCode(Number.parseInt(part.slice(2), 16));
    })
    .join('');
}

/** The end of the range of all keys with the prefix; `\0` stands for the end of all keys. */
export function endOfPrefix(prefix: Key): Key {
  const stem = prefix.replace(/\xff+$/, '');
  return stem === '' ? '\0' : stem.slice(0, -1) + String.fromCharCode(stem.charCodeAt(stem.length - 1) + 1);
}

/** The longest prefix of all keys. */
export function commonStartOf(keys: readonly Key[]): Key {
  let start = keys[0] ?? '';
  for (const key of keys) {
    if (key.startsWith(start)) continue;
    let length = 0;
    while (key[length] === start[length]) length++;
    start = start.slice(0, length);
  }
  return start;
}
