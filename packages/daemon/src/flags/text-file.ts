import { decodeFile } from '@kontiki/std/internal';

/**
 * The text of a file or variable with LF, and without a byte-order mark.
 *
 * @param content  bytes or decoded text
 * @throws EncodingError
 */
export function decodeText(content: Uint8Array | string): string {
  const text = typeof content === 'string' ? content : decodeFile(content);
  return text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
}
