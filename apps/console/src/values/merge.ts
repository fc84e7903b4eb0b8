import { type Hunk, hunksOf } from '@kontiki/transfer/differences';
import { lineEndOf, type MergePart } from './merge-parts.js';

/**
 * Merges two changes of one text, line by line. Changes that overlap or touch are a conflict, unless they are equal.
 * @param base  the text that both have changed
 */
export function merge(base: string, mine: string, theirs: string): readonly MergePart[] {
  // The last line ends like the others, so it stays equal when a line is appended.
  const lineEnd = lineEndOf(base, mine, theirs);
  const linesOf = (text: string): readonly string[] => (text + lineEnd).split('\n').slice(0, -1);
  const lines = linesOf(base);
  const hunks = [mine, theirs]
    .flatMap((text, side) => hunksOf(lines, linesOf(text)).map((hunk) => ({ ...hunk, side })))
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
    else {
      // With mixed line ends, the sides may have continued the last line with different ones.
      const ends = from === lines.length - 1 && lineEnd === '\n' ? [`${lines[from]}\n`, `${lines[from]}\r\n`] : [];
      const [a = '', b = ''] = [own, other].map((text) => ends.find((each) => text !== each && text.startsWith(each)));
      const isContinued = a !== '' && b !== '' && (a !== b || a === ends[1]);
      if (isContinued) addMerged(a);
      parts.push({
        kind: 'conflict',
        mine: own.slice(isContinued ? a.length : 0),
        theirs: other.slice(isContinued ? b.length : 0),
      });
    }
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
