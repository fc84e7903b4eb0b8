import { type Key, showKey } from '@kontiki/transfer';
import type { ComponentChildren, JSX } from 'preact';
import type { Entry } from '../../../api/key-store.js';
import { t } from '../../../i18n/index.js';
import { foldersAbove } from '../../../session/layout.js';
import { formatRoute } from '../../../session/route.js';
import { useSession } from '../../../session/session.js';
import { keyLabel } from '../../../values/key-label.js';
import { NO_PREFIX } from './no-prefix.js';

/** The parameters that select an entry, and nothing else. */
export function selecting(entry?: Entry): Readonly<Record<string, string>> {
  const none = { key: '', folder: '', new: '', tab: '', from: '' };
  if (entry === undefined) return none;
  return 'key' in entry
    ? { ...none, key: showKey(entry.key) }
    : { ...none, folder: showKey(entry.folder) || NO_PREFIX };
}

interface EntryLinkProps {
  readonly entry: Entry;
  /** The first key of a folder whose usage is shown. */
  readonly from?: Key;
  readonly children: ComponentChildren;
}

/** Selects a key or a folder. Who looks at the usage or the history of a folder sees that of the next one. */
export function EntryLink({ entry, from = '', children }: EntryLinkProps): JSX.Element {
  const { params } = useSession().router.route.value;
  const { tab = '' } = params;
  const kept = ['usage', 'history', 'deleted'].includes(tab) &&
    !params['key'] &&
    'folder' in entry && { tab, from: showKey(from) };
  return <a href={formatRoute({ page: 'keys', params: { ...params, ...selecting(entry), ...kept } })}>{children}</a>;
}

/** The heading of a key or a folder, in which each folder above it is a link. */
export function Breadcrumb({ name }: { readonly name: Key }): JSX.Element {
  if (name === '') return <h2>{t('folder.all')}</h2>;
  const folders = foldersAbove(name);
  return (
    <nav class="breadcrumb" aria-label={t('folder.above')}>
      <EntryLink entry={{ folder: '' }}>{t('folder.all')}</EntryLink>
      <h2 class="key-name">
        {folders.map((folder, at) => (
          <EntryLink key={folder} entry={{ folder }}>
            {keyLabel(folder.slice(folders[at - 1]?.length))}
            <wbr />
          </EntryLink>
        ))}
        {keyLabel(name.slice(folders.at(-1)?.length))}
      </h2>
    </nav>
  );
}
