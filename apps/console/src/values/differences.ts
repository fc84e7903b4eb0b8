import { diff3Merge, diffComm } from 'node-diff3';

export type DiffLine =
  | { readonly kind: 'same' | 'removed' | 'added'; readonly text: string }
  /** Stands for equal lines that are left out. */
  | { readonly kind: 'skipped'; readonly count: number };

/** Equal lines that are kept beside a difference. */
const CONTEXT = 3;

/** Compares two texts line by line. Long runs of equal lines are left out. */
export function diffLines(before: string, after: string): readonly DiffLine[] {
  const chunks = diffComm(linesOf(before), linesOf(after));
  return chunks.flatMap((chunk, i): DiffLine[] => {
    if (chunk.common === undefined) {
      return [
        ...chunk.buffer1.map((text): DiffLine => ({ kind: 'removed', text })),
        ...chunk.buffer2.map((text): DiffLine => ({ kind: 'added', text })),
      ];
    }
    const lines = chunk.common.map((text): DiffLine => ({ kind: 'same', text }));
    const head = i === 0 ? 0 : CONTEXT;
    const tail = i === chunks.length - 1 ? 0 : CONTEXT;
    const count = lines.length - head - tail;
    if (count <= 1) return lines;
    return [...lines.slice(0, head), { kind: 'skipped', count }, ...lines.slice(lines.length - tail)];
  });
}

/** An empty text has no line: the first version of a key removes nothing. */
function linesOf(text: string): string[] {
  return text === '' ? [] : text.split('\n');
}

/** A part of a merge. */
export type MergePart =
  | { readonly kind: 'merged'; readonly lines: readonly string[] }
  /** Both sides changed the same lines, differently. */
  | { readonly kind: 'conflict'; readonly mine: readonly string[]; readonly theirs: readonly string[] };

/**
 * Merges two changes of one text, line by line.
 * @param base  the text that both have changed
 */
export function merge(base: string, mine: string, theirs: string): readonly MergePart[] {
  const regions = diff3Merge(mine.split('\n'), base.split('\n'), theirs.split('\n'), { excludeFalseConflicts: true });
  return regions.map(
    (region): MergePart =>
      region.ok !== undefined
        ? { kind: 'merged', lines: region.ok }
        : { kind: 'conflict', mine: region.conflict!.a, theirs: region.conflict!.b },
  );
}

export type Choice = 'mine' | 'theirs' | 'both';

/**
 * The text of a merge.
 * @param choices  by the index of the part. Conflicts without a choice keep `mine`
 */
export function mergedText(parts: readonly MergePart[], choices: ReadonlyMap<number, Choice>): string {
  return parts
    .flatMap((part, i) => {
      if (part.kind === 'merged') return part.lines;
      const choice = choices.get(i) ?? 'mine';
      return choice === 'both' ? [...part.mine, ...part.theirs] : part[choice];
    })
    .join('\n');
}
