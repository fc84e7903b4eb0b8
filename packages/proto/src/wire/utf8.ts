/**
 * Conversion of text to UTF-8 and back. Short ASCII texts, which are most frequent, are converted here, because calling the platform
 * would cost more.
 */

/** Number of characters from which on the platform is faster. */
const BY_HAND = 48;

const ENCODER = new TextEncoder();
/** Rejects invalid UTF-8 and preserves byte order marks. */
const DECODER = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** The number of bytes that {@link writeUtf8} writes. */
export function utf8Length(text: string): number {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 0x7f) return ENCODER.encode(text).length;
  return text.length;
}

/**
 * Writes `text` at `offset`. There must be space for three bytes per UTF-16 unit.
 *
 * @returns the number of bytes written
 */
export function writeUtf8(text: string, buffer: Uint8Array, offset: number): number {
  const length = text.length;
  if (length <= BY_HAND) {
    let i = 0;
    for (; i < length; i++) {
      const unit = text.charCodeAt(i);
      if (unit > 0x7f) break;
      buffer[offset + i] = unit;
    }
    if (i === length) return length;
  }
  return ENCODER.encodeInto(text, buffer.subarray(offset)).written;
}

/**
 * Decodes the text between `start` and `end`.
 *
 * @throws Error if it is not valid UTF-8 (overlong forms and surrogates are invalid)
 */
export function readUtf8(buffer: Uint8Array, start: number, end: number): string {
  if (end - start <= BY_HAND) {
    let text = '';
    let i = start;
    for (; i < end; i++) {
      const byte = buffer[i] as number;
      if (byte > 0x7f) break;
      text += String.fromCharCode(byte);
    }
    if (i === end) return text;
  }
  try {
    return DECODER.decode(buffer.subarray(start, end));
  } catch (cause) {
    throw new Error('string field contains invalid UTF-8', { cause });
  }
}
