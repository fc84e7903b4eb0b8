import { TransferError } from './messages.js';

/** Bytes that are decoded at once while the first invalid one is searched. */
const STRIDE = 4096;

/**
 * The text of a file in UTF-8 or UTF-16, without byte-order marks. Other encodings cannot be told from each other,
 * so they are not guessed.
 *
 * @throws TransferError
 */
export function decodeFile(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw encodingError(validStart(bytes, encoding));
  }
  // No text has it. UTF-32 and binary files have it.
  const zero = text.indexOf('\0');
  if (zero >= 0) throw encodingError(text.slice(0, zero));
  return text.replace(/^\ufeff+/, '');
}

/** The first characters of a file, whether it is valid or not. */
export function decodeStart(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes.subarray(0, STRIDE));
}

function encodingOf([first, second]: Uint8Array): string {
  // Without a mark, the first character tells: it is ASCII in nearly every file.
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
}

/** The text before the first invalid byte. @param exactFrom  from here on the bytes are decoded one by one */
function validStart(bytes: Uint8Array, encoding: string, exactFrom: number = bytes.length): string {
  const decoder = new TextDecoder(encoding, { fatal: true });
  let text = '';
  for (let at = 0; at < bytes.length; ) {
    const end = at + (at < exactFrom ? STRIDE : 1);
    try {
      text += decoder.decode(bytes.subarray(at, end), { stream: true });
    } catch {
      return at < exactFrom ? validStart(bytes, encoding, at) : text;
    }
    at = end;
  }
  return text;
}

function encodingError(before: string): TransferError {
  let line = 1;
  for (const _ of before.matchAll(/\r\n?|\n/g)) line++;
  return new TransferError('transfer.encoding', { line });
}
