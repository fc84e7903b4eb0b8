/** A fenced `sh` block of a guide, or a command of a terminal session, with the output that the page shows for it. */
export interface Step {
  /** The line of the guide with the first command, from 1. */
  readonly line: number;
  readonly commands: readonly string[];
  /** How the commands must end: `fails` in a block that begins with `sh fails`, in any way in a terminal session. */
  readonly ends: 'succeeds' | 'fails' | 'somehow';
  /** The `text` block directly after it. */
  readonly expected?: { readonly line: number; readonly lines: readonly string[] };
}

interface Block {
  readonly info: string;
  /** The line of the first content, from 1. */
  readonly line: number;
  readonly lines: string[];
  /** Whether only blank lines separate it from the block before. */
  readonly isAdjacent: boolean;
}

/** The blocks of a guide that are run, in order. */
export function parseGuide(markdown: string): readonly Step[] {
  const blocks = parseBlocks(markdown);
  return blocks.flatMap(({ info, line, lines }, i) => {
    const [language, ...words] = info.split(/\s+/);
    if (language !== 'sh') return [];
    const next = blocks[i + 1];
    const expected = next?.info === 'text' && next.isAdjacent ? { expected: next } : {};
    return [{ line, commands: lines, ends: words.includes('fails') ? 'fails' : 'succeeds', ...expected }];
  });
}

/** The commands in the `console` blocks of a page, which begin with `$`, each with the lines below it. */
export function parseSessions(markdown: string): readonly Step[] {
  return parseBlocks(markdown)
    .filter(({ info }) => info === 'console')
    .flatMap(({ line, lines }) => {
      const starts = lines.flatMap((text, i) => (text.startsWith('$ ') ? [i] : []));
      return starts.map((start, i): Step => {
        const output = lines.slice(start + 1, starts[i + 1]);
        return {
          line: line + start,
          commands: [lines[start]!.slice(2)],
          ends: 'somehow',
          expected: { line: line + start + 1, lines: output },
        };
      });
    });
}

function parseBlocks(markdown: string): readonly Block[] {
  const blocks: Block[] = [];
  let open: { readonly block: Block; readonly indent: number } | undefined;
  let isAdjacent = false;
  for (const [i, line] of markdown.split('\n').entries()) {
    const fence = /^( *)```(.*)$/.exec(line);
    if (open !== undefined) {
      if (fence?.[2] === '') {
        open = undefined;
        isAdjacent = true;
      } else {
        open.block.lines.push(line.slice(open.indent));
      }
    } else if (fence !== null) {
      open = { block: { info: fence[2]!.trim(), line: i + 2, lines: [], isAdjacent }, indent: fence[1]!.length };
      blocks.push(open.block);
    } else if (line.trim() !== '') {
      isAdjacent = false;
    }
  }
  return blocks;
}

/** The section with this anchor, on the same lines as in the guide; all other lines are empty. */
export function sectionOf(markdown: string, anchor: string): string {
  /** The level of the heading of the section, while its lines are kept. */
  let level: number | undefined;
  let isFenced = false;
  const lines = markdown.split('\n').map((line) => {
    if (/^ *```/.test(line)) isFenced = !isFenced;
    const heading = isFenced ? null : /^(#+) (.*)$/.exec(line);
    if (heading !== null && (level === undefined || heading[1]!.length <= level)) {
      level = anchorOf(heading[2]!) === anchor ? heading[1]!.length : undefined;
    }
    return level === undefined ? '' : line;
  });
  if (lines.every((line) => line === '')) throw new Error(`there is no section #${anchor}`);
  return lines.join('\n');
}

/** The anchor that GitHub gives a heading. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}
