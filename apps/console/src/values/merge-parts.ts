/** A part of a merge. Each line of its texts has a line end, also the last line of the value. */
export type MergePart =
  | { readonly kind: 'merged'; readonly text: string }
  /** Both sides changed the same lines, differently. */
  | { readonly kind: 'conflict'; readonly mine: string; readonly theirs: string };

export type Choice = 'mine' | 'theirs' | 'both';

/** CRLF if the texts have no other line end. */
export function lineEndOf(...texts: readonly string[]): string {
  const isCrlf = texts.some((text) => text.includes('\r\n')) && !texts.some((text) => /(?<!\r)\n/.test(text));
  return isCrlf ? '\r\n' : '\n';
}

/**
 * The text of a merge.
 * @param choices  by the index of the part. Conflicts without a choice keep `mine`
 * @param lineEnd  of the three texts
 */
export function mergedText(parts: readonly MergePart[], choices: ReadonlyMap<number, Choice>, lineEnd = '\n'): string {
  return parts
    .map((part, i) => {
      if (part.kind === 'merged') return part.text;
      const choice = choices.get(i) ?? 'mine';
      return choice === 'both' ? part.mine + part.theirs : part[choice];
    })
    .join('')
    .slice(0, -lineEnd.length);
}
