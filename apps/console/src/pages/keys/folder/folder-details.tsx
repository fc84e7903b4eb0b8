import { endOfPrefix, type Key, parseKey, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../../i18n/index.js';
import { separator } from '../../../session/layout.js';
import { useSession } from '../../../session/session.js';
import { Choice } from '../../../ui/choice.js';
import { Menu, type MenuItem } from '../../../ui/menu.js';
import { Problem } from '../../../ui/task.js';
import { DeleteDialog } from '../../actions/delete-dialog.js';
import { ExportDialog } from '../../actions/export-dialog.js';
import { MoveDialog } from '../../actions/move-dialog.js';
import { RestoreDialog } from '../../actions/restore-dialog.js';
import { useExport } from '../../actions/use-export.js';
import { type Changes, useFollowing } from '../browse/use-changes.js';
import { UploadDialog } from '../edit/upload-dialog.js';
import { FolderHistory } from '../history/folder-history.js';
import { Breadcrumb, selecting } from '../links/links.js';
import { FolderTable } from './folder-table.js';
import { UsageView } from './usage-view.js';

interface FolderDetailsProps {
  /** Empty: all keys. */
  readonly prefix: Key;
  readonly revision: number | undefined;
  readonly isReadOnly: boolean;
  readonly changes: Changes;
  readonly onChanged: () => void;
}

/** See `useFollowing`. */
const REST_FACTOR = 10;

/** All keys with a prefix: what they are, what they take, and what can be done with them together. */
export function FolderDetails({ prefix, revision, isReadOnly, changes, onChanged }: FolderDetailsProps): JSX.Element {
  const session = useSession();
  const { keys, router, rights } = session;
  const exporting = useExport([prefix, revision]);
  const [count, setCount] = useState<number>();
  const [asked, setAsked] = useState<'move' | 'duplicate' | 'upload' | 'export' | 'restore' | 'delete'>();
  const end = endOfPrefix(prefix);
  const canRead = rights.value.canRead(prefix, end);
  const canWrite = !isReadOnly && rights.value.canWrite(prefix, end);
  const { tab, from = '' } = router.route.value.params;
  const tabs = canRead ? (['history', 'deleted', 'usage'] as const) : (['usage'] as const);
  const view = revision === undefined ? (tabs.find((each) => each === tab) ?? '') : '';
  const divider = parseKey(separator.value);

  const readCount = async (): Promise<void> => {
    // Errors are shown by the table, which reads the same keys.
    if (canRead) setCount((await keys.count(prefix, end, revision).catch(() => undefined))?.count);
  };
  useFollowing(readCount, changes, REST_FACTOR);
  const item = (kind: NonNullable<typeof asked>, label: string): MenuItem => ({
    label,
    onSelect: () => setAsked(kind),
    isDangerous: kind === 'delete',
  });
  const isFolder = prefix !== '';
  const menu = [
    isFolder && { label: t('folder.only'), onSelect: () => router.set({ prefix: showKey(prefix) }) },
    canRead && item('export', t('export.as')),
    revision !== undefined && session.canWrite(prefix, end) && item('restore', t('restore.some')),
    canWrite && item('upload', t('upload.new')),
    isFolder && canWrite && item('move', t('move.rename')),
    isFolder && canRead && !isReadOnly && item('duplicate', t('move.duplicate')),
    canWrite && item('delete', t('folder.delete')),
  ].filter((each) => each !== false);
  const onClose = (): void => setAsked(undefined);
  const selection = [{ folder: prefix }];
  return (
    <article class="details">
      <header>
        <Breadcrumb name={prefix} />
      </header>
      <div class="bar">
        {revision === undefined && (
          <Choice
            label={t('view')}
            options={[['', t('folder.content')], ...tabs.map((each) => [each, t(each)] as const)]}
            value={view}
            onChange={(next) => router.set({ tab: next, from: '' })}
          />
        )}
        <span class="muted">{!canRead ? t('folder.partly') : count !== undefined && t('folder.count', { count })}</span>
        <span class="space" />
        {canRead && (
          <button type="button" onClick={() => exporting.save({ prefix, revision })} disabled={exporting.isBusy}>
            {t('folder.export')}
          </button>
        )}
        {menu.length > 0 && (
          <Menu label={t('actions')} items={menu}>
            <span class="if-wide">{t('actions')} </span>⋯
          </Menu>
        )}
      </div>
      <Problem error={exporting.error} />
      {exporting.status !== undefined && (
        <p class="muted" role="status">
          {exporting.status}
        </p>
      )}
      {view === 'history' || view === 'deleted' ? (
        <FolderHistory key={`${view} ${changes.own}`} hasOnlyDeletes={view === 'deleted'} {...{ prefix, canWrite }} />
      ) : view === 'usage' ? (
        <UsageView
          key={`${divider} ${from}`}
          query={{ prefix, separator: divider, from: parseKey(from) }}
          changes={changes}
        />
      ) : (
        <FolderTable key={divider} separator={divider} {...{ prefix, revision, isReadOnly, changes }} />
      )}
      {asked === 'delete' && <DeleteDialog {...{ selection, onClose }} />}
      {asked === 'export' && <ExportDialog {...{ prefix, revision, onClose }} />}
      {asked === 'restore' && (
        <RestoreDialog revision={revision!} {...{ selection, onClose }} onComplete={() => router.set({ rev: '' })} />
      )}
      {asked === 'upload' && <UploadDialog name={prefix} {...{ onChanged, onClose }} />}
      {(asked === 'move' || asked === 'duplicate') && (
        <MoveDialog
          kind={asked}
          sources={selection}
          from={prefix}
          onComplete={(to) => router.set(selecting({ folder: to }))}
          onClose={onClose}
        />
      )}
    </article>
  );
}
