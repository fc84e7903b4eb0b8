/**
 * Decodes base64 like Go's `protojson`: either alphabet, padded if the length is a multiple of four and unpadded otherwise. Line ends
 * count for the length and are ignored.
 *
 * @throws Error if the text is invalid
 */
export function fromBase64(base64: string): Uint8Array {
  const isPadded = base64.length % 4 === 0;
  const bare = /[\r\n]/.test(base64) ? base64.replace(/[\r\n]+/g, '') : base64;
  const padding = !isPadded ? 0 : bare.endsWith('==') ? 2 : bare.endsWith('=') ? 1 : 0;
  const digits = padding === 0 ? bare : bare.slice(0, -padding);
  const isUrlSafe = /[-_]/.test(digits);
  if ((isUrlSafe ? /[^\w-]/ : /[^A-Za-z0-9+/]/).test(digits))
    throw new Error('a character that is not of the alphabet');
  if (isPadded ? bare.length % 4 !== 0 : digits.length % 4 === 1) throw new Error('not a whole number of bytes');
  return Uint8Array.fromBase64(digits, { alphabet: isUrlSafe ? 'base64url' : 'base64' });
}
