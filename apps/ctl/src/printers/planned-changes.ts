import { fromLatin1 } from '@kontiki/std';
import type { Change } from '@kontiki/transfer';
import { forCell, forTerminal, toText } from '../formats/text.js';
import type { Host } from '../process/host.js';
import { markedLines } from './marked-lines.js';

const SIGNS = { new: '+', changed: '~', equal: '=', deleted: '-' } as const;

/** Prints the plan of an import or a restore, as `diff` prints changes, but with control characters escaped. */
export async function printChanges(changes: readonly Change[], { stdout }: Host, skipsExisting = false): Promise<void> {
  const textOf = (bytes: string): string => forTerminal(toText(fromLatin1(bytes)));
  const oldLines = ({ before }: Change): string => {
    if (before === undefined) return '';
    const rest = before.length - before.start.length;
    return `${markedLines('-', textOf(before.start))}${rest > 0 ? `  … ${rest} more bytes\n` : ''}`;
  };
  for (const [i, change] of changes.entries()) {
    if (skipsExisting && change.kind === 'equal') continue;
    const sign = skipsExisting && change.kind === 'changed' ? '!' : SIGNS[change.kind];
    const lines =
      change.value === undefined ? '' : markedLines(change.kind === 'equal' ? '=' : '+', textOf(change.value));
    const { lease = '', leaseBefore = '' } = change;
    const leaseLine = lease === leaseBefore ? '' : `  lease: ${leaseLabel(leaseBefore)} -> ${leaseLabel(lease)}\n`;
    stdout.write(`${sign} ${forCell(textOf(change.key))}\n${oldLines(change)}${lines}${leaseLine}`);
    if (i % 1000 === 0) await stdout.flushed();
  }
}

/** An id has the leading zeros that `lease grant` and `lease list` print. */
function leaseLabel(hex: string): string {
  return hex === '' ? 'none' : hex.padStart(16, '0');
}
