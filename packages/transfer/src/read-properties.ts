import { Entries } from './entries.js';
import { checkVisible, lineCounter } from './lines.js';
import { TransferError } from './messages.js';
import { isCondition, mergeProfiles } from './spring-profiles.js';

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
export async function readProperties(text: string, profiles: readonly string[], entries: Entries): Promise<void> {
  const documents = await documentsOf(text, entries);
  const isConditional = documents.length > 1 && documents.some(({ all }) => all.some(({ key }) => isCondition(key)));
  if (isConditional || profiles.length > 0) {
    for (const document of documents) document.keepLast();
    return mergeProfiles(documents, profiles, entries);
  }
  for (const [i, document] of documents.entries()) {
    if (i > 0) entries.note('transfer.note.documents');
    entries.addNotesOf(document);
    for (const { key, value, line } of document.all) entries.add(key, value, line);
  }
  entries.keepLast();
}

async function documentsOf(text: string, { budget }: Entries): Promise<readonly Entries[]> {
  const { Comment, Pair, parseLines } = (await import('dot-properties')).default;
  const lineAt = lineCounter(text);
  const documents: Entries[] = [];
  let isSeparated = true;
  for (const node of parseLines(text, true)) {
    if (node instanceof Comment && SEPARATOR.test(node.comment)) isSeparated = true;
    if (!(node instanceof Pair)) continue;
    if (isSeparated) documents.push(new Entries(budget));
    isSeparated = false;
    const entries = documents.at(-1)!;
    const [start, , valueStart, end] = node.range!;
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
    if (/[ \t]$/.test(source) && node.value !== '') entries.note('transfer.note.spaces');
    entries.checkPaths(text.slice(valueStart, end), node.value, line);
    entries.noteMarks(node.value);
    entries.addText(node.key, node.value, line);
  }
  return documents;
}
