import { endOfPrefix, parseKey, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Menu } from '../../ui/menu.js';
import { ImportDialog } from '../actions/import-dialog.js';
import { KeyBrowser } from './browse/key-browser.js';
import { useChanges } from './browse/use-changes.js';
import { NewKey } from './edit/new-key.js';
import { Unsaved } from './edit/unsaved.js';
import { FirstSteps } from './first-steps.js';
import { FolderDetails } from './folder/folder-details.js';
import { SearchDetails } from './folder/search-details.js';
import { TimeBar } from './history/time-bar.js';
import { selecting } from './links/links.js';
import { NO_PREFIX } from './links/no-prefix.js';
import { NoLeader } from './no-leader.js';
import { KeyDetails } from './value/key-details.js';

/**
 * All keys at a revision on one side, what is selected on the other. On narrow screens only one side is visible.
 * Parameters: `key` or `folder`, `new` (a prefix), `rev`, `prefix`, `find`, `values`, `tab`, `from`.
 */
export function KeysPage(): JSX.Element {
  const { keys, router, rights, newKeyPrefix } = useSession();
  const {
    key = '',
    folder,
    new: created,
    rev = '',
    prefix = '',
    find = '',
    values = '',
    tab,
  } = router.route.value.params;
  const revision = /^\d+$/.test(rev) ? Number(rev) : undefined;
  const isReadOnly = newKeyPrefix === undefined || revision !== undefined;
  const [changes, onChanged] = useChanges(revision === undefined);
  const [isImporting, setImporting] = useState(false);
  /** `undefined` until it is known. */
  const [isEmpty, setEmpty] = useState(rights.peek().canRead('', '\0') ? undefined : false);
  useEffect(() => {
    if (!rights.peek().canRead('', '\0')) return;
    // Errors are shown by the tree, which reads the same keys.
    keys.count('', '\0').then(
      ({ count }) => setEmpty(count === 0),
      () => setEmpty(false),
    );
  }, [keys, changes]);

  const isFound = tab === 'found' && find !== '';
  const hasSelection = isFound || key !== '' || folder !== undefined || created !== undefined;
  const back = (): void => router.set(selecting());
  // A user with a single prefix begins there.
  const [own = '', other] = rights.value.canRead('', '\0') ? [] : rights.value.readablePrefixes;
  const home = parseKey(prefix) || (other === undefined ? own : '');
  const all = selecting({ folder: '' });
  const menu = [
    { label: t('folder.everything'), onSelect: () => router.set(all) },
    { label: t('deleted'), onSelect: () => router.set({ ...selecting({ folder: home }), tab: 'deleted', rev: '' }) },
    { label: t('usage.title'), onSelect: () => router.set({ ...all, tab: 'usage', rev: '' }) },
    ...(isReadOnly ? [] : [{ label: t('import.title'), onSelect: () => setImporting(true) }]),
  ];
  const chosen = folder === undefined ? home : folder === NO_PREFIX ? '' : parseKey(folder);
  // Deleted keys are in no tree, so only the prefix can narrow a list of changes.
  const isNarrowed = (tab === 'deleted' || tab === 'history') && !chosen.startsWith(parseKey(prefix));
  const shownFolder = isNarrowed ? parseKey(prefix) : chosen;
  /** In the folder that is shown, if the user may write there. */
  const create = (): void => {
    const start = rights.value.canWrite(shownFolder, endOfPrefix(shownFolder)) ? shownFolder : newKeyPrefix!;
    router.set({ ...selecting(), new: showKey(start) || NO_PREFIX });
  };
  return (
    <div class={hasSelection ? 'keys selection' : 'keys'}>
      <NoLeader />
      <TimeBar revision={revision} />
      <section class="browser" aria-label={t('keys')}>
        <KeyBrowser
          revision={revision}
          selected={key !== '' ? parseKey(key) : folder === undefined ? '' : shownFolder}
          changes={changes}
          onSelect={(row) => router.set(selecting(row.kind === 'key' ? row : { folder: row.prefix }))}
        />
        <Unsaved shown={isReadOnly ? undefined : created !== undefined ? '' : parseKey(key) || undefined} />
        <div class="bar foot">
          {!isReadOnly && (
            <button type="button" data-shortcut="n" onClick={create}>
              {t('key.new')}
            </button>
          )}
          <button type="button" data-shortcut="r" onClick={onChanged}>
            {t('reload')}
          </button>
          <span class="space" />
          <Menu label={t('more')} items={menu}>
            {t('more')} ⋯
          </Menu>
        </div>
      </section>
      <section class="selected" aria-label={t('selection')}>
        {hasSelection && (
          <button type="button" class="quiet back" onClick={back}>
            ← {t('keys')}
          </button>
        )}
        {created !== undefined && !isReadOnly ? (
          <NewKey
            key={created}
            prefix={created === NO_PREFIX ? '' : created}
            onCancel={back}
            onSaved={(saved) => {
              router.set(selecting({ key: saved }));
              onChanged();
            }}
          />
        ) : key !== '' ? (
          <KeyDetails
            key={`${key} ${rev}`}
            name={parseKey(key)}
            revision={revision}
            isReadOnly={isReadOnly || !rights.value.canWrite(parseKey(key))}
            onChanged={onChanged}
          />
        ) : isFound ? (
          <SearchDetails
            key={`${rev} ${prefix} ${find} ${values}`}
            prefix={parseKey(prefix)}
            inValues={values !== ''}
            {...{ find, revision, isReadOnly, changes }}
          />
        ) : folder === undefined && isEmpty === true && revision === undefined && !tab ? (
          <FirstSteps onChanged={onChanged} />
        ) : (
          (folder !== undefined || isEmpty !== undefined) && (
            <FolderDetails
              key={`${rev} ${shownFolder}`}
              prefix={shownFolder}
              {...{ revision, isReadOnly, changes, onChanged }}
            />
          )
        )}
      </section>
      {isImporting && <ImportDialog folder={shownFolder} onClose={() => setImporting(false)} />}
    </div>
  );
}
