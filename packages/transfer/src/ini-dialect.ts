import type { Entries } from './entries.js';
import { trim } from './lines.js';
import { TransferError } from './messages.js';

export interface Option {
  readonly name: string;
  readonly value: string;
  readonly line: number;
  /** Whether the syntax marks the value as an item of a list. */
  readonly isItem?: boolean;
}

export interface SectionHeader {
  readonly section: string;
  readonly line: number;
}

export type Statement = Option | SectionHeader;

/** How one program reads INI. */
export interface Dialect {
  /** @param entries  takes only notes @throws TransferError */
  parse(text: string, entries: Entries): Iterable<Statement>;
  /** What a second value for a name in one section means. */
  repetition(name: string): 'replace' | 'append' | 'refuse';
  readonly inheritsDefault: boolean;
}

export const trimBlanks = (text: string): string => trim(text, /[ \t]/);

/** Refuses text after the bracket, and a bracket in a comment, which some readers take for the end of the name. */
export function parseHeader(content: string, line: number): SectionHeader {
  const [, section] = /^\[([^\]]+)\][ \t]*(?:[#;][^\]]*)?$/.exec(content) ?? [];
  if (section === undefined) throw new TransferError('transfer.shape', { line, expected: '[section]' });
  return { section, line };
}

export function notAnOption(line: number): TransferError {
  return new TransferError('transfer.shape', { line, expected: 'name = value' });
}

/**
 * Removes a comment, and doubts one that may have been meant as part of the value, as in `a#b` or `#fff`.
 * @param start  of the comment; -1 if there is none
 */
export function cutComment(text: string, start: number, line: number, entries: Entries): string {
  if (start < 0) return trimBlanks(text);
  if (/\S/.test(text[start - 1] ?? '') || /^(?:[^=]*=)?\s*[#;]\S$/.test(text.slice(0, start + 2)))
    entries.noteDoubt('cut', line);
  return trimBlanks(text.slice(0, start));
}
