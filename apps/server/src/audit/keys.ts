import { createHash } from 'node:crypto';
import type { KeyRange } from '@kontiki/mvcc';
import { fromLatin1 } from '@kontiki/std';

/** How keys are logged: in plain text, as hashes that can be compared, or not at all. */
export type KeyPolicy = 'plain' | 'hashed' | 'off';

/** Further entries of a list are only counted. */
export const MAX_LISTED = 20;
/** The limit of a key or a name. Lines of megabytes would make the log drop those of other calls. */
export const MAX_TEXT_LENGTH = 1024;
/** The written keys of one call may fill about half of the log's queue. */
const MAX_LIST_BYTES = 32 * 1024;
const MAX_LISTS = 64;
const HASH_CHARACTERS = 16;

export interface KeyAccess {
  /** `read` or `write`; for calls that are not about values, what the key is to them, such as `lock`. */
  readonly access: string;
  readonly range: KeyRange;
}

/** Formats key ranges: `["write a", "read [a, b)"]`. @param omitted  number of further ones */
export function describeKeys(
  accesses: readonly KeyAccess[],
  policy: KeyPolicy,
  omitted = 0,
): readonly string[] | undefined {
  if (policy === 'off' || accesses.length + omitted === 0) return undefined;
  const shown = accesses.slice(0, MAX_LISTED).map(({ access, range }) => `${access} ${describeRange(range, policy)}`);
  const more = accesses.length - shown.length + omitted;
  return more > 0 ? [...shown, `${more} more`] : shown;
}

/** Formats written ranges, as one list for each line. There is at least one list. `omitted` did not fit. */
export function describeWrites(
  ranges: readonly KeyRange[],
  policy: KeyPolicy,
): { readonly lists: string[][]; readonly omitted: number } {
  const lists: string[][] = [[]];
  if (policy === 'off') return { lists, omitted: 0 };
  let bytes = 0;
  for (const [at, range] of ranges.entries()) {
    if (bytes >= MAX_LIST_BYTES) {
      if (lists.length === MAX_LISTS) return { lists, omitted: ranges.length - at };
      lists.push([]);
      bytes = 0;
    }
    const text = `write ${describeRange(range, policy)}`;
    lists.at(-1)!.push(text);
    if (ranges.length > 1) bytes += Buffer.byteLength(JSON.stringify(text));
  }
  return { lists, omitted: 0 };
}

/** Turns positions in the ranges of {@link describeWrites} into positions in each of its lists. */
export function positionsByList(positions: readonly number[], lists: readonly (readonly string[])[]): number[][] {
  let end = 0;
  return lists.map(({ length }) => {
    const start = end;
    end += length;
    return positions.filter((at) => at >= start && at < end).map((at) => at - start);
  });
}

function describeRange({ start, end, single }: KeyRange, policy: KeyPolicy): string {
  const show = policy === 'plain' ? plain : hashed;
  return single ? show(start) : `[${show(start)}, ${end === null ? '...' : show(end)})`;
}

/** As text if the key is valid UTF-8, else in hexadecimal. A long one is cut, and ends with its hash. */
function plain(key: string): string {
  if (key.length <= MAX_TEXT_LENGTH && /^[ -~]*$/.test(key)) return key;
  const bytes = fromLatin1(key.slice(0, MAX_TEXT_LENGTH));
  const isCut = key.length > MAX_TEXT_LENGTH;
  const end = isCut ? `...${hashed(key)}` : '';
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: isCut }) + end;
  } catch {
    return `0x${Buffer.from(bytes).toString('hex')}${end}`;
  }
}

export function hashed(key: string): string {
  return `#${createHash('sha256').update(fromLatin1(key)).digest('hex').slice(0, HASH_CHARACTERS)}`;
}
