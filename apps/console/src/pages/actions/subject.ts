import type { Selected } from '@kontiki/transfer';
import { nameOf } from '../../api/key-store.js';
import { t } from '../../i18n/index.js';
import { keyLabel } from '../../values/key-label.js';

/** What an action is about, in a few words. */
export function subjectOf(selection: readonly Selected[]): string {
  const first = keyLabel(nameOf(selection[0]!)) || t('folder.all');
  return selection.length === 1 ? first : `${first} ${t('lease.more', { count: selection.length - 1 })}`;
}
