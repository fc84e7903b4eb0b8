import { kontiki } from '@kontiki/proto';
import { humanBytes } from '../formats/human-bytes.js';
import { toText } from '../formats/text.js';
import type { Rows } from './rows.js';

/** A row for each entry, and one with their sums. */
export function usageRows({ entries, windowMs }: kontiki.MeasureUsageResponse): Rows {
  const rowOf = (name: string, some: readonly kontiki.UsageEntry[]): readonly string[] => {
    const current = sumOf(some.map((entry) => entry.current!));
    const history = sumOf(some.map((entry) => entry.history!));
    const written = sumOf(some.map((entry) => entry.written!));
    const seconds = windowMs / 1000;
    const rates =
      seconds === 0
        ? ['-', '-']
        : [rateText(written.count / seconds), sizeText({ ...written, bytes: Math.ceil(written.bytes / seconds) })];
    return [sizeText(current), sizeText(history), String(current.count), ...rates, name];
  };
  const nameOf = ({ kind, key }: kontiki.UsageEntry): string =>
    kind === kontiki.UsageEntry_Kind.REST ? '(rest)' : toText(key);
  return {
    header: ['size', 'history', 'keys', 'writes/s', 'written/s', 'name'],
    rows: [...entries.map((entry) => rowOf(nameOf(entry), [entry])), rowOf('(total)', entries)],
  };
}

function sumOf(amounts: readonly kontiki.Amount[]): kontiki.Amount {
  return {
    count: amounts.reduce((sum, { count }) => sum + count, 0),
    bytes: amounts.reduce((sum, { bytes }) => sum + bytes, 0),
    estimated: amounts.some(({ estimated }) => estimated),
  };
}

function sizeText({ bytes, estimated }: kontiki.Amount): string {
  return `${estimated ? '~' : ''}${humanBytes(bytes)}`;
}

/** A single write is not rounded to none. */
function rateText(rate: number): string {
  return String(rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate));
}
