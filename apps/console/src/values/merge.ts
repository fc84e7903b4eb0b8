import { type Hunk, hunksOf } from './differences.js';
import type { MergePart } from './merge-parts.js';

/**
 * Merges two changes of one text, line by line. Changes that overlap or touch are a conflict, unless they are equal.
 * @param base  the text that both have changed
 */
export function merge(base: string, mine: string, theirs: string): readonly MergePart[] {
  const lines = base.split('\n');
  const hunks = [mine, theirs]
    .flatMap((text, side) => hunksOf(lines, text.split('\n')).map((hunk) => ({ ...hunk, side })))
    .sort((a, b) => a.from - b.from);
  const parts: MergePart[] = [];
  const addMerged = (text: string): void => {
    const last = parts.at(-1);
    if (last?.kind === 'merged') parts[parts.length - 1] = { kind: 'merged', text: last.text + text };
    else if (text !== '') parts.push({ kind: 'merged', text });
  };
  let at = 0;
  for (let next = 0; next < hunks.length; ) {
    const sides: [Hunk[], Hunk[]] = [[], []];
    const { from } = hunks[next]!;
    let end = from;
    for (; next < hunks.length && hunks[next]!.from <= end; next++) {
      const hunk = hunks[next]!;
      sides[hunk.side]!.push(hunk);
      end = Math.max(end, hunk.end);
    }
    const [own, other] = [applied(lines, from, end, sides[0]), applied(lines, from, end, sides[1])];
    addMerged(textOf(lines.slice(at, from)));
    if (sides[0].length === 0) addMerged(other);
    else if (sides[1].length === 0 || own === other) addMerged(own);
    else parts.push({ kind: 'conflict', mine: own, theirs: other });
    at = end;
  }
  addMerged(textOf(lines.slice(at)));
  return parts;
}

/** The lines from `from` to before `end`, with hunks that are within them. */
function applied(lines: readonly string[], from: number, end: number, hunks: readonly Hunk[]): string {
  let text = '';
  let at = from;
  for (const hunk of hunks) {
    text += textOf(lines.slice(at, hunk.from)) + textOf(hunk.lines);
    at = hunk.end;
  }
  return text + textOf(lines.slice(at, end));
}

function textOf(lines: readonly string[]): string {
  return lines.length === 0 ? '' : `${lines.join('\n')}\n`;
}
