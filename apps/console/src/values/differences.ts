import { diffLines } from '@kontiki/transfer/differences';
import { withVisibleControls } from './formats.js';

const PAGE_LINES = 500;
const MARKS = { same: ' ', removed: '−', added: '+' } as const;

/**
 * {@link diffLines} as texts, which pass from a worker to the page at once. A line begins with its mark and a space, or
 * is the number of lines that are left out. Equal texts have no page.
 */
export function diffPages(before: string, after: string): readonly string[] {
  const lines = (before === after ? [] : diffLines(before, after)).map((line) =>
    line.kind === 'skipped' ? String(line.count) : `${MARKS[line.kind]} ${withVisibleControls(line.text)}`,
  );
  return Array.from({ length: Math.ceil(lines.length / PAGE_LINES) }, (_, page) =>
    lines.slice(page * PAGE_LINES, (page + 1) * PAGE_LINES).join('\n'),
  );
}
