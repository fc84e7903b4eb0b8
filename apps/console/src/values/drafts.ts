import { decodeText, type Key } from '@kontiki/transfer';
import type { KeyValue } from '../api/range-response.js';
import { editableText, type Format, parseValue } from './formats.js';

/** A text that is not saved yet. */
export interface Draft {
  /** What was edited; `undefined` for a new key. */
  readonly base: KeyValue | undefined;
  readonly text: string;
  readonly format: Format;
  /** Of a new key, as they were typed. */
  readonly fields?: { readonly name: string; readonly ttl: string };
}

/** Drafts by their key, that of a new one by an empty name. They outlive their editor: other keys are looked at meanwhile. */
export const drafts: Map<Key, Draft> = new Map();

/** The three sides of a merge as texts of one format: the editor's, or hex if the other client's value is no text. */
export function sidesOf(
  { base, text, format: from }: Draft,
  theirs: Uint8Array,
): Readonly<Record<'base' | 'mine' | 'theirs', string>> & { readonly format: Format } {
  const format = decodeText(theirs) === undefined ? 'hex' : from;
  return {
    format,
    base: base === undefined ? '' : editableText(base.value, format),
    mine: draftAs({ base, text, format: from }, format)!,
    theirs: editableText(theirs, format),
  };
}

/** The draft as text of another format; `undefined` if it has none. */
export function draftAs({ text, format: from }: Draft, format: Format): string | undefined {
  if ((from === 'hex') === (format === 'hex')) return text;
  const value = parseValue(text, from);
  const isShowable = value !== undefined && (format === 'hex' || decodeText(value) !== undefined);
  return isShowable ? editableText(value, format) : undefined;
}
