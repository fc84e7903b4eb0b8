import { diff3Merge } from 'node-diff3';
import { lineEndOf, type MergePart } from './merge-parts.js';

/**
 * Merges two changes of one text, line by line. Changes that overlap or touch are a conflict, unless they are equal.
 * The time is quadratic if a text of few distinct lines is changed throughout, so the caller must limit it.
 *
 * @param base  the text that both have changed
 */
export function merge(base: string, mine: string, theirs: string): readonly MergePart[] {
  // The last line ends like the others, so it stays equal when a line is appended.
  const lineEnd = lineEndOf(base, mine, theirs);
  const linesOf = (text: string): string[] => (text + lineEnd).split(/(?<=\n)/);
  const lines = linesOf(base);
  const parts: MergePart[] = [];
  const addMerged = (text: string): void => {
    const last = parts.at(-1);
    if (last?.kind === 'merged') parts[parts.length - 1] = { kind: 'merged', text: last.text + text };
    else parts.push({ kind: 'merged', text });
  };
  for (const { ok, conflict } of diff3Merge(linesOf(mine), lines, linesOf(theirs))) {
    if (conflict === undefined) {
      addMerged(ok!.join(''));
      continue;
    }
    const { a, b, o, oIndex } = conflict;
    // With mixed line ends, both sides may have continued the last line, and have only given it another end.
    const continues = (side: string[]): boolean => side.length > 1 && side[0]!.replace(/\r\n$/, '\n') === o[0];
    if (oIndex === lines.length - 1 && continues(a) && continues(b)) {
      addMerged(a.shift()!);
      b.shift();
    }
    parts.push({ kind: 'conflict', mine: a.join(''), theirs: b.join('') });
  }
  return parts;
}
