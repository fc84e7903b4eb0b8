/*
 * Converts names to bytes and back without loss. etcd 3.5 and 3.6 accept names that are not UTF-8, such as Latin-1 ones.
 * In such a name, each byte above 0x7f becomes an unpaired surrogate, which no valid name contains.
 */
import { BinaryWriter } from '@kontiki/proto';

const ENCODER = new TextEncoder();
const DECODER = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const FIRST_SURROGATE = 0xdc00;
const UNPAIRED_SURROGATE = /\p{Surrogate}/u;

export function decodeText(bytes: Uint8Array): string {
  try {
    return DECODER.decode(bytes);
  } catch {
    return Array.from(bytes, (byte) => String.fromCharCode(byte < 0x80 ? byte : FIRST_SURROGATE + byte)).join('');
  }
}

export function encodeText(text: string): Uint8Array {
  if (!UNPAIRED_SURROGATE.test(text)) return ENCODER.encode(text);
  return Uint8Array.from(text, (character) => character.charCodeAt(0) & 0xff);
}

/** Writes string fields with {@link encodeText}. */
export class TextPreservingWriter extends BinaryWriter {
  override string(value: string): this {
    return this.bytes(encodeText(value));
  }
}
