/* The comparison of two values, for `diff`, plans and the console. */
import { diffArrays } from 'diff';

/** The lines `from` to before `end` of a text are replaced by `lines`. */
export interface Hunk {
  readonly from: number;
  readonly end: number;
  readonly lines: readonly string[];
}

export type DiffLine =
  | { readonly kind: 'same' | 'removed' | 'added'; readonly text: string }
  /** Stands for equal lines that are left out. */
  | { readonly kind: 'skipped'; readonly count: number };

/** Equal lines that are kept beside a difference. */
const CONTEXT = 3;
/** After this time all lines from the first to the last change count as replaced. */
const MAX_COMPARISON_MS = 2000;

/** What turns some lines into others, in order, with at least one equal line between two hunks. */
export function hunksOf(
  before: readonly string[],
  after: readonly string[],
  maxMs: number = MAX_COMPARISON_MS,
): Hunk[] {
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head++;
  let tail = 0;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const [old, next] = [before.slice(head, before.length - tail), after.slice(head, after.length - tail)];
  const changes = diffArrays(old, next, { timeout: maxMs });
  if (changes === undefined) return [{ from: head, end: head + old.length, lines: next }];
  const hunks: Hunk[] = [];
  let at = head;
  for (const { added, removed, value } of changes) {
    const end = added ? at : at + value.length;
    if (added || removed) {
      const { from, lines } = hunks.at(-1)?.end === at ? hunks.pop()! : { from: at, lines: [] };
      hunks.push({ from, end, lines: added ? [...lines, ...value] : lines });
    }
    at = end;
  }
  return hunks;
}

/** Compares two texts line by line. Long runs of equal lines are left out. */
export function diffLines(before: string, after: string): readonly DiffLine[] {
  const old = linesOf(before);
  const result: DiffLine[] = [];
  const add = (kind: 'same' | 'removed' | 'added', lines: readonly string[]): void => {
    for (const text of lines) result.push({ kind, text });
  };
  const addEqual = (from: number, end: number, head: number, tail: number): void => {
    const count = end - from - head - tail;
    if (count <= 1) return add('same', old.slice(from, end));
    add('same', old.slice(from, from + head));
    result.push({ kind: 'skipped', count });
    add('same', old.slice(end - tail, end));
  };
  let at = 0;
  for (const { from, end, lines } of hunksOf(old, linesOf(after))) {
    addEqual(at, from, result.length === 0 ? 0 : CONTEXT, CONTEXT);
    add('removed', old.slice(from, end));
    add('added', lines);
    at = end;
  }
  addEqual(at, old.length, result.length === 0 ? 0 : CONTEXT, 0);
  return result;
}

/** An empty text has no line: the first version of a key removes nothing. */
function linesOf(text: string): string[] {
  return text === '' ? [] : text.split('\n');
}
