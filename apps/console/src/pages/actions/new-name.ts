import type { Key } from '@kontiki/transfer';

/**
 * What takes the place of `from` when the user types a name. As with `mv`, a key keeps its last name if it is put into
 * a folder. A folder stays one, also if its new name is typed without the separator.
 */
export function newNameOf(from: Key, typed: Key, { isKey, separator }: { isKey: boolean; separator: Key }): Key {
  if (typed === '' || separator === '') return typed;
  if (isKey) return typed.endsWith(separator) ? typed + from.split(separator).at(-1)! : typed;
  return (from === '' || from.endsWith(separator)) && !typed.endsWith(separator) ? typed + separator : typed;
}
