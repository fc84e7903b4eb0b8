import { createHash } from 'node:crypto';
import type { KeyRange } from '@kontiki/mvcc';
import { fromLatin1 } from '@kontiki/std';

/** How keys are logged: in plain text, as hashes that can be compared, or not at all. */
export type KeyPolicy = 'plain' | 'hashed' | 'off';

/** Further entries of a list are only counted. */
export const MAX_LISTED = 20;
/** The limit of a key or a name. Lines of megabytes would make the log drop those of other calls. */
export const MAX_TEXT_LENGTH = 1024;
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
  if (policy === 'off' || accesses.length === 0) return undefined;
  const show = policy === 'plain' ? plain : hashed;
  const shown = accesses.slice(0, MAX_LISTED).map(({ access, range: { start, end, single } }) => {
    if (single) return `${access} ${show(start)}`;
    return `${access} [${show(start)}, ${end === null ? '...' : show(end)})`;
  });
  const more = accesses.length - shown.length + omitted;
  return more > 0 ? [...shown, `${more} more`] : shown;
}

/** As text if the key is valid UTF-8, else in hexadecimal. A long one is cut, and ends with its hash. */
function plain(key: string): string {
  const bytes = fromLatin1(key.slice(0, MAX_TEXT_LENGTH));
  const isCut = key.length > MAX_TEXT_LENGTH;
  const end = isCut ? `...${hashed(key)}` : '';
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes, { stream: isCut }) + end;
  } catch {
    return `0x${Buffer.from(bytes).toString('hex')}${end}`;
  }
}

function hashed(key: string): string {
  return `#${createHash('sha256').update(fromLatin1(key)).digest('hex').slice(0, HASH_CHARACTERS)}`;
}
