/** A file is not text. The message continues after the name of the file, and has none of its content. */
export class EncodingError extends Error {
  readonly problem: 'invalid' | 'nul';
  readonly line: number;

  constructor(problem: 'invalid' | 'nul', line: number) {
    super(
      problem === 'invalid'
        ? `is neither UTF-8 nor UTF-16 (line ${line}): save it as UTF-8, for example with iconv -f ITS-ENCODING -t UTF-8`
        : `contains a NUL character (line ${line}): remove it. If this is UTF-16 without a byte-order mark, ` +
            'convert it with iconv -f UTF-16LE -t UTF-8, or -f UTF-16BE if it begins with NUL',
    );
    this.problem = problem;
    this.line = line;
  }
}

/**
 * The text of a file, without its byte-order mark. The file is UTF-8 unless that mark says UTF-16.
 *
 * @throws EncodingError for invalid bytes, and for NUL, which is how binary files and UTF-16 without a mark show
 */
export function decodeFile(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    if (!text.includes('\0')) return text;
  } catch {
    // The error does not say where the invalid bytes are.
  }
  const replaced = new TextDecoder(encoding).decode(bytes);
  const at = replaced.search(/[\0\ufffd]/);
  let line = 1;
  for (const _ of replaced.slice(0, at).matchAll(/\r\n?|\n/g)) line++;
  throw new EncodingError(replaced[at] === '\0' ? 'nul' : 'invalid', line);
}

/** The encoding that the byte-order mark names, and UTF-8 without one. */
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}
