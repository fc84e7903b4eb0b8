import { endOfPrefix, type Key, type Rights } from '@kontiki/transfer';
import { t } from '../../../i18n/index.js';
import { keyLabel } from '../../../values/key-label.js';

/** What an empty list says. Keys that the user may not read can exist. */
export function noKeysText(rights: Rights, prefix: Key): string {
  if (!rights.canRead(prefix, endOfPrefix(prefix))) return t('tree.unreadable');
  return t(prefix === '' ? 'tree.empty' : 'tree.emptyPrefix', { prefix: keyLabel(prefix) });
}
