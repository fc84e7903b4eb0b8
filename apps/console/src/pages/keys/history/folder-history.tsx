import { type ChangedRevision, type Key, rangeOf, readHistory, readWrites, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { t } from '../../../i18n/index.js';
import { formatRoute } from '../../../session/route.js';
import { useSession } from '../../../session/session.js';
import { Loading } from '../../../ui/loading.js';
import { Problem, useTask } from '../../../ui/task.js';
import { keyLabel } from '../../../values/key-label.js';
import { UndoDialog } from '../../actions/undo-dialog.js';
import { selecting } from '../links/links.js';
import { AuthorsNote, Origin } from './origin.js';
import { useAuthors } from './use-authors.js';

const PAGE_REVISIONS = 50;
/** The other keys of a revision are counted. Its undo lists them all. */
const MAX_NAMED_KEYS = 5;
const KINDS = ['deleted', 'changed', 'created'] as const;

interface FolderHistoryProps {
  readonly prefix: Key;
  readonly hasOnlyDeletes: boolean;
  readonly canWrite: boolean;
}

/** The revisions that have changed a folder, newest first. The list stays still while others write. */
export function FolderHistory({ prefix, hasOnlyDeletes, canWrite }: FolderHistoryProps): JSX.Element {
  const { keys, router, transferStore } = useSession();
  const task = useTask();
  const closed = useMemo(() => new AbortController(), []);
  const reader = useRef<AsyncGenerator<ChangedRevision, number>>(undefined);
  /** The last revision that is shown. */
  const last = useRef<number>(undefined);
  const [revisions, setRevisions] = useState<readonly ChangedRevision[]>([]);
  /** Where the history begins, once it is read to there. */
  const [oldest, setOldest] = useState<number>();
  const [undone, setUndone] = useState<number>();
  const authors = useAuthors(revisions.map(({ revision }) => revision));
  const range = rangeOf({ folder: prefix });

  const readMore = (): Promise<void> =>
    task.read(async () => {
      const newest = (last.current ?? (await keys.count(range.from, range.end)).revision + 1) - 1;
      const options = { newest, maxKeys: MAX_NAMED_KEYS, hasOnlyDeletes, signal: closed.signal };
      const history = reader.current ?? readHistory(transferStore, range, options);
      // An error ends a generator. The next attempt then continues after the last revision that is shown.
      reader.current = undefined;
      for (let count = 0; count < PAGE_REVISIONS; count++) {
        const next = await history.next();
        if (next.done) return setOldest(next.value);
        last.current = next.value.revision;
        setRevisions((shown) => [...shown, next.value]);
      }
      reader.current = history;
    });
  useEffect(() => {
    void readMore();
    return () => closed.abort();
  }, []);

  const { params } = router.route.value;
  const historyOf = (key: Key): string =>
    formatRoute({ page: 'keys', params: { ...params, key: showKey(key), folder: '', tab: 'history' } });
  return (
    <>
      <ol class="revisions">
        {revisions.map(({ revision, counts, changes }) => {
          const unnamed = counts.created + counts.changed + counts.deleted - changes.length;
          const summary = KINDS.filter((kind) => counts[kind] > 0).map((kind) =>
            t('history.count', { count: counts[kind], kind: t(`history.${kind}`) }),
          );
          const before = { ...selecting({ folder: prefix }), rev: String(revision - 1) };
          return (
            <li key={revision}>
              <div class="bar">
                <strong>{summary.join(', ')}</strong>
                <span>{t('revision', { revision })}</span>
                <Origin revision={revision} authors={authors} />
                <span class="space" />
                <button type="button" onClick={() => router.set(before)}>
                  {t('history.visitFolder')}
                </button>
                {canWrite && (
                  <button type="button" onClick={() => setUndone(revision)}>
                    {t('undo.some')}
                  </button>
                )}
              </div>
              <ul>
                {changes.map(({ key, kind }) => (
                  <li key={key}>
                    <a class="key-name" href={historyOf(key)}>
                      {keyLabel(key)}
                    </a>{' '}
                    {summary.length > 1 && <span class="muted">{t(`history.${kind}`)}</span>}
                  </li>
                ))}
                {unnamed > 0 && <li class="muted">{t('lease.more', { count: unnamed })}</li>}
              </ul>
            </li>
          );
        })}
      </ol>
      <Problem error={task.error} />
      {oldest !== undefined ? (
        <p class="muted">
          {revisions.length === 0 && `${t(hasOnlyDeletes ? 'history.noDeletes' : 'history.empty')} `}
          {oldest > 1 ? t('history.begins', { revision: oldest }) : revisions.length > 0 && t('history.complete')}
        </p>
      ) : task.isBusy ? (
        <Loading />
      ) : (
        <div class="bar">
          <button type="button" onClick={readMore}>
            {t('folder.loadMore')}
          </button>
        </div>
      )}
      <AuthorsNote authors={authors} />
      {undone !== undefined && (
        <UndoDialog
          subject={t('revision', { revision: undone })}
          readWrites={(signal) => readWrites(transferStore, undone, { folder: prefix, signal })}
          onClose={() => setUndone(undefined)}
        />
      )}
    </>
  );
}
