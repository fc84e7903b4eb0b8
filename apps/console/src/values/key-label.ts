import { type Key, showKey } from '@kontiki/transfer';

/** Spaces beside which there is no other character to see them by. */
const UNSEEN_SPACES = /(?<=^|[ /]) | (?=$|[ /])/g;
/** They look like a space, or like nothing. */
const OTHER_SPACES = /[^\P{Zs} ]|[\u115f\u1160\u2800\u3164\uffa0]/gu;

/** A name for reading, in which each space can be seen. Links and fields have `showKey`, which can be read back. */
export function keyLabel(key: Key): string {
  return showKey(key)
    .replace(UNSEEN_SPACES, '␣')
    .replace(OTHER_SPACES, (space) => `<U+${space.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}>`);
}
