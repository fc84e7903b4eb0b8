/** What a shell would have removed or replaced, with the remedy. */
const LEFTOVERS: readonly (readonly [RegExp, string])[] = [
  [/^(["']).*\1$/s, 'its quotes are part of the name: leave them out'],
  [/\s#/, 'its comment is part of the name: write it on a line of its own'],
  [/^~(\/|$)/, 'only a shell replaces ~: write the path in full'],
  [/^\$\w|\$[({]/, 'only a shell replaces variables: write the path in full'],
  [/^\s|\s$/, 'a space at its begin or end is part of the name: leave it out'],
];

/**
 * Finds text in a path that was meant for a shell. Unit files, YAML and `docker --env-file` pass it on as it is, and the data
 * would end up in a new directory elsewhere, in a container outside of its volume.
 *
 * @returns the problem, if any
 */
export function unexpandedPathProblem(path: string): string | undefined {
  return LEFTOVERS.find(([leftover]) => leftover.test(path))?.[1];
}
