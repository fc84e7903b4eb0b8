/** Bytes that are checked for UTF-16 without a byte-order mark: every second byte of ASCII text is zero then. */
const SAMPLE_BYTES = 64;

/**
 * Decodes a text file in UTF-8 or UTF-16, with or without a byte-order mark and with LF, CRLF or CR.
 *
 * @param content  bytes or decoded text
 * @returns text with LF
 * @throws Error for other encodings; its message continues after the file name
 */
export function decodeText(content: Uint8Array | string): string {
  const text = typeof content === 'string' ? content : decode(content);
  return text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
}

/** Decodes a file of which only the ASCII parts matter, such as PEM. The rest may have any encoding. */
export function decodeAsciiText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  // Non-ASCII characters may be decoded incorrectly.
  return decodeText(new TextDecoder(encoding === 'utf-8' ? 'latin1' : encoding).decode(bytes));
}

function decode(bytes: Uint8Array): string {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch (error) {
    throw new Error(`is neither UTF-8 nor UTF-16${firstBadLine(bytes)}: save it as UTF-8`, { cause: error });
  }
}

function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const zeros = (offset: 0 | 1): boolean =>
    sample.length > 1 && sample.every((byte, i) => i % 2 !== offset || byte === 0);
  if (zeros(1)) return 'utf-16le';
  return zeros(0) ? 'utf-16be' : 'utf-8';
}

function firstBadLine(bytes: Uint8Array): string {
  const lines = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    .toString('latin1')
    .split(/\r\n?|\n/);
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const at = lines.findIndex((line) => {
    try {
      decoder.decode(Buffer.from(line, 'latin1'));
      return false;
    } catch {
      return true;
    }
  });
  return at < 0 ? '' : ` (line ${at + 1})`;
}
