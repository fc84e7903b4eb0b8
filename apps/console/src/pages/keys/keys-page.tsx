import { parseKey, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Menu } from '../../ui/menu.js';
import { FirstSteps } from './first-steps.js';
import { FolderDetails } from './folder-details.js';
import { ImportDialog } from './import-dialog.js';
import { KeyBrowser } from './key-browser.js';
import { KeyDetails } from './key-details.js';
import { NewKey } from './new-key.js';
import { NoLeader } from './no-leader.js';
import { NO_PREFIX } from './no-prefix.js';
import { NoSelection } from './no-selection.js';
import { TimeBar } from './time-bar.js';

/**
 * All keys at a revision on one side, what is selected on the other. On narrow screens only one side is visible.
 * Parameters: `key` or `folder`, `new` (a prefix), `rev`, `prefix`, `find`, `values`, `tab`.
 */
export function KeysPage(): JSX.Element {
  const { keys, router, rights, newKeyPrefix } = useSession();
  const { key = '', folder, new: created, rev = '' } = router.route.value.params;
  const revision = /^\d+$/.test(rev) ? Number(rev) : undefined;
  const isReadOnly = newKeyPrefix === undefined || revision !== undefined;
  const [changes, setChanges] = useState(0);
  const [isImporting, setImporting] = useState(false);
  const [isEmpty, setEmpty] = useState(false);
  useEffect(() => {
    if (!rights.peek().canRead('', '\0')) return;
    // Errors are shown by the tree, which reads the same keys.
    keys.count('', '\0').then(
      ({ count }) => setEmpty(count === 0),
      () => {},
    );
  }, [keys, changes]);

  const select = (params: Readonly<Record<string, string>>): void =>
    router.set({ key: '', folder: '', new: '', tab: '', ...params });
  const onChanged = (): void => setChanges((count) => count + 1);
  const hasSelection = key !== '' || folder !== undefined || created !== undefined;
  const back = (): void => select({});
  const everything = { label: t('folder.everything'), onSelect: () => select({ folder: NO_PREFIX }) };
  const menu = [
    ...(rights.value.canRead('', '\0') ? [everything] : []),
    ...(isReadOnly ? [] : [{ label: t('import.title'), onSelect: () => setImporting(true) }]),
  ];
  return (
    <div class={hasSelection ? 'keys selection' : 'keys'}>
      {keys.isOutdated.value && <NoLeader onRetry={onChanged} />}
      <TimeBar revision={revision} />
      <section class="browser" aria-label={t('keys')}>
        <KeyBrowser
          revision={revision}
          selected={parseKey(key || (folder ?? ''))}
          changes={changes}
          onSelect={(row) => select(row.kind === 'key' ? { key: showKey(row.key) } : { folder: showKey(row.prefix) })}
        />
        <div class="bar foot">
          {!isReadOnly && (
            <button type="button" data-shortcut="n" onClick={() => select({ new: showKey(newKeyPrefix) || NO_PREFIX })}>
              {t('key.new')}
            </button>
          )}
          <button type="button" data-shortcut="r" onClick={onChanged}>
            {t('reload')}
          </button>
          <span class="space" />
          {menu.length > 0 && (
            <Menu label={t('more')} items={menu}>
              {t('more')} ⋯
            </Menu>
          )}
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
              select({ key: showKey(saved) });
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
        ) : folder !== undefined ? (
          <FolderDetails
            key={`${folder} ${rev} ${changes}`}
            prefix={folder === NO_PREFIX ? '' : parseKey(folder)}
            revision={revision}
            isReadOnly={isReadOnly}
            onChanged={onChanged}
          />
        ) : isEmpty && revision === undefined ? (
          <FirstSteps onChanged={onChanged} />
        ) : (
          <NoSelection />
        )}
      </section>
      {isImporting && <ImportDialog onClose={() => setImporting(false)} onChanged={onChanged} />}
    </div>
  );
}
