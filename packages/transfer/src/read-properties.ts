import type { Entries } from './entries.js';
import { checkVisible, lineCounter } from './lines.js';
import { TransferError } from './messages.js';
import { isCondition } from './spring-profiles.js';

/** An escape. It has a group if it is a `\u` that Java refuses, and that the library would read as `u`. */
const ESCAPE = /\\(?:(u(?![\da-fA-F]{4}))|[\s\S])/g;
/** A comment for Java, and the beginning of another document for Spring. */
const SEPARATOR = /^[#!]---[ \t]*$/;

/**
 * Reads `.properties` as `Properties.load` of Java does.
 *
 * @param text  with LF
 * @throws TransferError
 */
export async function readProperties(text: string, entries: Entries): Promise<void> {
  const { Comment, Pair, parseLines } = (await import('dot-properties')).default;
  const lineAt = lineCounter(text);
  let [hasPairs, isSeparated, hasDocuments] = [false, false, false];
  let conditionLine: number | undefined;
  for (const node of parseLines(text, true)) {
    if (node instanceof Comment && SEPARATOR.test(node.comment)) isSeparated = hasPairs;
    if (!(node instanceof Pair)) continue;
    const [start, , , end] = node.range!;
    const [source, line] = [text.slice(start, end), lineAt(start)];
    // Versions of Java disagree on whether a comment can follow.
    if (source.startsWith('\\\n')) throw new TransferError('transfer.shape', { line, expected: 'name=value' });
    for (const { 1: malformed, index } of source.matchAll(ESCAPE))
      if (malformed !== undefined)
        throw new TransferError('transfer.properties.escape', { line: lineAt(start + index) });
    checkVisible(source[0]!, line);
    checkVisible(source[node.range![1] - start - 1] ?? '', line);
    if (/\\(?![tnrfu\n\\ :=#!"'])/.test(source.replaceAll('\\\\', ''))) entries.note('transfer.note.dropped');
    if (/\\[tnrf]/.test(source.replaceAll('\\\\', ''))) entries.note('transfer.note.control');
    if (isSeparated) entries.note('transfer.note.documents');
    [hasPairs, isSeparated, hasDocuments] = [true, false, hasDocuments || isSeparated];
    if (isCondition(node.key)) conditionLine ??= line;
    if (hasDocuments && conditionLine !== undefined)
      throw new TransferError('transfer.profile', { line: conditionLine });
    if (/[ \t]$/.test(source) && node.value !== '') entries.note('transfer.note.spaces');
    entries.noteMarks(node.value);
    entries.addText(node.key, node.value, line);
  }
}
