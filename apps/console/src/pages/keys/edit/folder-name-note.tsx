import type { JSX } from 'preact';
import { t } from '../../../i18n/index.js';
import { separator } from '../../../session/layout.js';

/** Says that a name which ends like a folder makes a key of this very name. @param name  as it is typed */
export function FolderNameNote({ name }: { readonly name: string }): JSX.Element | null {
  if (separator.value === '' || !name.endsWith(separator.value)) return null;
  return <p class="muted">{t('key.folderName', { name })}</p>;
}
