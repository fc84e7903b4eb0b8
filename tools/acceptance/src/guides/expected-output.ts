/** In a line: any text. As a line of its own: any number of lines. */
const ANYTHING = '…';

/**
 * Compares the output of a command with what a guide shows. The width of columns does not count, since the ports of a test have
 * other lengths than those of the guide, nor do durations.
 *
 * @returns the index of the first expected line that is missing; the number of expected lines if only more output follows;
 *   undefined if all is as expected
 */
export function findMismatch(expected: readonly string[], output: string): number | undefined {
  const actual = output.trimEnd().split('\n').map(normalize);
  if (actual.at(-1) === '') actual.pop();
  /** The numbers of output lines that the expected lines so far can stand for. */
  let matched = new Set([0]);
  for (const [i, line] of expected.entries()) {
    const pattern = patternOf(line);
    const next = new Set<number>();
    for (const count of matched) {
      if (line.trim() === ANYTHING) for (let more = count; more <= actual.length; more++) next.add(more);
      else if (count < actual.length && pattern.test(actual[count]!)) next.add(count + 1);
    }
    if (next.size === 0) return i;
    matched = next;
  }
  return matched.has(actual.length) ? undefined : expected.length;
}

function patternOf(line: string): RegExp {
  const parts = normalize(line).split(ANYTHING);
  return new RegExp(`^${parts.map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('.*')}$`);
}

function normalize(line: string): string {
  return line
    .trimEnd()
    .replace(/ +/g, ' ')
    .replace(/-+/g, '-')
    .replace(/\b[\d.]+(?:µs|ms|s)\b/g, '1s');
}
