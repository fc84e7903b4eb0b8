/** The line end that all lines of a text have: LF if it has one line, `undefined` if they differ. */
export function lineEndOf(text: string): string | undefined {
  const [first = '\n', second] = new Set(text.match(/\r\n?|\n/g));
  return second === undefined ? first : undefined;
}
