/** A value below its key: each line indented, behind a sign. Only LF ends a line, so all other bytes stay together. */
export function markedLines(sign: string, value: string): string {
  return `  ${sign} ${value.replaceAll('\n', `\n  ${sign} `)}\n`;
}
