import { prefixEnd as endOf } from '@kontiki/std';

const NO_END = Uint8Array.of(0);

/** Where the keys with a prefix end, as requests say it: `\0` when they go on to the last key. */
export function prefixEnd(prefix: Uint8Array): Uint8Array {
  return endOf(prefix) ?? NO_END;
}
