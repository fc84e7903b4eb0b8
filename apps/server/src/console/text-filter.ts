import { isUtf8 } from 'node:buffer';
import { fromLatin1 } from '@kontiki/std';

/**
 * Creates a filter for texts that contain another one. Upper and lower case are equal.
 * @param wanted  latin1, like the texts: one character per byte. It may be no valid UTF-8; then the same bytes are found
 */
export function createTextFilter(wanted: string): (text: string) => boolean {
  // In UTF-8 these bytes are part of no other character. So nothing needs to be decoded.
  if (!/[\x80-\xff]/.test(wanted)) {
    const lowerCase = wanted.toLowerCase();
    return (text) => text.toLowerCase().includes(lowerCase);
  }
  if (!isUtf8(fromLatin1(wanted))) return (text) => text.includes(wanted);
  const lowerCase = decode(wanted).toLowerCase();
  return (text) => decode(text).toLowerCase().includes(lowerCase);
}

function decode(text: string): string {
  return Buffer.from(text, 'latin1').toString();
}
