import { isUtf8 } from 'node:buffer';
import { fromLatin1 } from '@kontiki/std';

/** Makes the texts equal that differ only in case. */
type Fold = (text: string) => string;

interface Word {
  readonly fold: Fold;
  readonly folded: string;
}

/** Further words are searched as one phrase. */
const MAX_WORDS = 16;
/** With the ideographic space in UTF-8. `\s` would also match the byte 0xa0 within a character. */
const SPACES = /((?:[ \t]|\xe3\x80\x80)+)/;

/**
 * Creates a filter for texts that contain every word of another one, in any order. Upper and lower case are equal. The
 * filter looks in a second text for the words that the first one lacks.
 * @param wanted  latin1, like the texts: one character per byte. It may be no valid UTF-8; then the same bytes are found
 */
export function createTextFilter(wanted: string): (text: string, readSecond?: () => string) => boolean {
  const words = wordsOf(wanted).map((word): Word => {
    const fold = foldFor(word);
    return { fold, folded: fold(word) };
  });
  return (text, readSecond) => {
    const missing = missingIn(text, words);
    return missing.length === 0 || (readSecond !== undefined && missingIn(readSecond(), missing).length === 0);
  };
}

function wordsOf(wanted: string): readonly string[] {
  // Words and the spaces between them alternate.
  const parts = wanted.split(SPACES);
  const rest = parts.splice(2 * MAX_WORDS).join('');
  const words = [...parts.filter((_, at) => at % 2 === 0), rest].filter((word) => word !== '');
  return words.length > 0 ? words : [wanted];
}

function missingIn(text: string, words: readonly Word[]): readonly Word[] {
  // A value may have a megabyte, so it is not converted again for each word.
  const texts = new Map<Fold, string>();
  return words.filter(({ fold, folded }) => {
    return !texts.getOrInsertComputed(fold, () => fold(text)).includes(folded);
  });
}

function foldFor(word: string): Fold {
  // In UTF-8 these bytes are part of no other character. So nothing needs to be decoded.
  if (!/[\x80-\xff]/.test(word)) return lowerCase;
  return isUtf8(fromLatin1(word)) ? decodedLowerCase : unchanged;
}

function lowerCase(text: string): string {
  return text.toLowerCase();
}

function decodedLowerCase(text: string): string {
  return Buffer.from(text, 'latin1').toString().toLowerCase();
}

function unchanged(text: string): string {
  return text;
}
