import { fromLatin1 } from '@kontiki/std';
import type { Change } from '@kontiki/transfer';
import { forCell, forTerminal, toText } from '../formats/text.js';
import type { Host } from '../process/host.js';
import { valueLines } from './value-lines.js';

/** What loses a present value comes first, and is never left out. */
const SIGNS = { changed: '~', deleted: '-', new: '+', equal: '=' } as const;
/** Of the new keys so many are printed, and as many equal ones. */
const MAX_OTHER_KEYS = 50;
/** Of a value that is not compared with another, so much is printed. */
const MAX_LINES = 10;
const MAX_LINE_CHARACTERS = 1000;

interface PlanOptions {
  readonly showsSecrets: boolean;
  readonly skipsExisting?: boolean;
  /** The first line of a change, in place of its sign, key and leases. Only changed values are printed then. */
  readonly titleOf?: (change: Change) => string;
}

/** Prints the plan of an import or a restore, as `diff` prints changes, but with control characters escaped. */
export async function printChanges(changes: readonly Change[], { stdout }: Host, options: PlanOptions): Promise<void> {
  for (const kind of Object.keys(SIGNS) as Change['kind'][]) {
    if (options.skipsExisting && kind === 'equal') continue;
    const all = changes.filter((change) => change.kind === kind);
    const shown = kind === 'changed' || kind === 'deleted' ? all : all.slice(0, MAX_OTHER_KEYS);
    for (const [i, change] of shown.entries()) {
      stdout.write(`${linesOf(change, options).join('\n')}\n`);
      if (i % 1000 === 0) await stdout.flushed();
    }
    if (shown.length < all.length) stdout.write(`… and ${all.length - shown.length} more ${kind} keys\n`);
  }
}

function linesOf(change: Change, { showsSecrets, skipsExisting, titleOf }: PlanOptions): readonly string[] {
  const { key, kind, before, value, lease = '', leaseBefore = '' } = change;
  if (titleOf !== undefined && kind !== 'changed') return [titleOf(change)];
  let lines = valueLines({ key, before: before?.value, after: value }, showsSecrets).map(textOf);
  if (kind === 'equal') lines = lines.map((line) => line.replace('+', '='));
  if (kind !== 'changed') lines = shortened(lines);
  if (before !== undefined && before.value === undefined)
    lines.unshift(`  … replaces ${before.length} bytes, not shown`);
  if (titleOf !== undefined) return [titleOf(change), ...lines];
  if (lease !== leaseBefore) lines.push(`  lease: ${leaseLabel(leaseBefore)} -> ${leaseLabel(lease)}`);
  return [`${skipsExisting && kind === 'changed' ? '!' : SIGNS[kind]} ${forCell(textOf(key))}`, ...lines];
}

function shortened(lines: readonly string[]): string[] {
  const kept = lines.slice(0, MAX_LINES).map((line) => {
    const rest = line.length - MAX_LINE_CHARACTERS;
    return rest > 0 ? `${line.slice(0, MAX_LINE_CHARACTERS)}… ${rest} more characters` : line;
  });
  return kept.length < lines.length ? [...kept, `  … ${lines.length - kept.length} more lines`] : kept;
}

function textOf(bytes: string): string {
  return forTerminal(toText(fromLatin1(bytes)));
}

/** An id has the leading zeros that `lease grant` and `lease list` print. */
function leaseLabel(hex: string): string {
  return hex === '' ? 'none' : hex.padStart(16, '0');
}
