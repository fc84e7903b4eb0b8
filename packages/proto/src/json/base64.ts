/** Characters per call of `fromCharCode`, which is limited by the number of arguments. */
const PIECE = 8192;

/** Many times as fast as `btoa` and `atob`. Browsers do not have it. */
const HAS_BUFFER = typeof Buffer !== 'undefined';

export function toBase64(bytes: Uint8Array): string {
  if (HAS_BUFFER) return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64');
  let text = '';
  for (let at = 0; at < bytes.length; at += PIECE) text += String.fromCharCode(...bytes.subarray(at, at + PIECE));
  return btoa(text);
}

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
  if (HAS_BUFFER) {
    const decoded = Buffer.from(digits, 'base64');
    // A short one is a part of Node's pool, which it must not keep in memory.
    return decoded.length === decoded.buffer.byteLength ? new Uint8Array(decoded.buffer) : new Uint8Array(decoded);
  }
  const text = atob(isUrlSafe ? digits.replaceAll('-', '+').replaceAll('_', '/') : digits);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}
