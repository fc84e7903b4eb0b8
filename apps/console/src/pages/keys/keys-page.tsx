import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { parseKey, showKey } from '../../api/bytes.js';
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
  const { keys, router, settings } = useSession();
  const { key = '', folder, new: created, rev = '' } = router.route.value.params;
  const revision = /^\d+$/.test(rev) ? Number(rev) : undefined;
  const isReadOnly = settings.isReadOnly || revision !== undefined;
  const [changes, setChanges] = useState(0);
  const [isImporting, setImporting] = useState(false);
  const [isEmpty, setEmpty] = useState(false);
  useEffect(() => {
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
            <button type="button" data-shortcut="n" onClick={() => select({ new: NO_PREFIX })}>
              {t('key.new')}
            </button>
          )}
          <button type="button" data-shortcut="r" onClick={onChanged}>
            {t('reload')}
          </button>
          <span class="space" />
          <Menu
            label={t('more')}
            items={[
              { label: t('folder.everything'), onSelect: () => select({ folder: NO_PREFIX }) },
              ...(isReadOnly ? [] : [{ label: t('import.title'), onSelect: () => setImporting(true) }]),
            ]}
          >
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
              select({ key: showKey(saved) });
              onChanged();
            }}
          />
        ) : key !== '' ? (
          <KeyDetails
            key={`${key} ${rev}`}
            name={parseKey(key)}
            revision={revision}
            isReadOnly={isReadOnly}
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
      {isImporting && (
        <ImportDialog
          onClose={() => setImporting(false)}
          onImported={() => {
            setImporting(false);
            onChanged();
          }}
        />
      )}
    </div>
  );
}
