import { TransferError } from './messages.js';

/** Spaces outside ASCII and characters without width, as web pages, input methods and joined files bring them. */
export const INVISIBLE = '[\\xa0\\u1680\\u2000-\\u200b\\u202f\\u205f\\u2060\\u3000\\ufeff]';
const ANY_INVISIBLE = new RegExp(INVISIBLE);
const AT_AN_END = new RegExp(`^${INVISIBLE}|${INVISIBLE}$`);

/** @returns the line of an offset. Offsets must not decrease from call to call. */
export function lineCounter(text: string): (offset: number) => number {
  let line = 1;
  let end = text.indexOf('\n');
  return (offset) => {
    for (; end >= 0 && end < offset; line++) end = text.indexOf('\n', end + 1);
    return line;
  };
}

/** Whether a global pattern matches more than `max` times. */
export function hasMoreThan(max: number, pattern: RegExp, text: string): boolean {
  pattern.lastIndex = 0;
  let count = 0;
  while (count <= max && pattern.test(text)) count++;
  return count > max;
}

/** The error for the first invisible character of a text; `undefined` if it has none. */
export function invisibleError(text: string, line: number): TransferError | undefined {
  const code = ANY_INVISIBLE.exec(text)?.[0].charCodeAt(0);
  if (code === undefined) return undefined;
  const character = `U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
  return new TransferError('transfer.invisible', { line, character });
}

/** @throws TransferError if a name begins or ends with an invisible character: nobody would find its key */
export function checkVisible(name: string, line: number): void {
  const [character] = AT_AN_END.exec(name) ?? [];
  if (character !== undefined) throw invisibleError(character, line);
}

/** The text without the characters at its ends that match. A pattern that ends with `+$` would take quadratic time. */
export function trim(text: string, space: RegExp): string {
  let [start, end] = [0, text.length];
  while (start < end && space.test(text[start]!)) start++;
  while (start < end && space.test(text[end - 1]!)) end--;
  return text.slice(start, end);
}
