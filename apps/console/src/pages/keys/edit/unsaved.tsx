import type { Key } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { t } from '../../../i18n/index.js';
import { formatRoute } from '../../../session/route.js';
import { drafts } from '../../../values/drafts.js';
import { keyLabel } from '../../../values/key-label.js';
import { selecting } from '../links/links.js';
import { NO_PREFIX } from '../links/no-prefix.js';

/** Links to the texts that are not saved yet. @param shown  the draft that is on the page, if any */
export function Unsaved({ shown }: { readonly shown: Key | undefined }): JSX.Element | null {
  const keys = [...drafts.keys()].filter((key) => key !== shown);
  if (keys.length === 0) return null;
  return (
    <p class="note bar unsaved">
      {t('draft.unsaved')}
      {keys.map((key) => (
        <a key={key} href={formatRoute({ page: 'keys', params: key === '' ? { new: NO_PREFIX } : selecting({ key }) })}>
          {key === '' ? t('key.new') : keyLabel(key)}
        </a>
      ))}
    </p>
  );
}
