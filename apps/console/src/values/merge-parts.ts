/** A part of a merge. Each line of its texts ends with LF, also the last line of the value. */
export type MergePart =
  | { readonly kind: 'merged'; readonly text: string }
  /** Both sides changed the same lines, differently. */
  | { readonly kind: 'conflict'; readonly mine: string; readonly theirs: string };

export type Choice = 'mine' | 'theirs' | 'both';

/**
 * The text of a merge.
 * @param choices  by the index of the part. Conflicts without a choice keep `mine`
 */
export function mergedText(parts: readonly MergePart[], choices: ReadonlyMap<number, Choice>): string {
  return parts
    .map((part, i) => {
      if (part.kind === 'merged') return part.text;
      const choice = choices.get(i) ?? 'mine';
      return choice === 'both' ? part.mine + part.theirs : part[choice];
    })
    .join('')
    .slice(0, -1);
}
