import { type Key, rangeOf, readHistory, readWrites, showKey, TransferError, type Write } from '@kontiki/transfer';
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
import { type Entry, joinMoves, type Move, moveOf } from './moves.js';
import { AuthorsNote, Origin } from './origin.js';
import { useAuthors } from './use-authors.js';

const PAGE_ENTRIES = 50;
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
  const reader = useRef<AsyncGenerator<Entry, number>>(undefined);
  /** The last revision that is shown. */
  const last = useRef<number>(undefined);
  const [entries, setEntries] = useState<readonly Entry[]>([]);
  /** Where the history begins, once it is read to there. */
  const [oldest, setOldest] = useState<number>();
  const [undone, setUndone] = useState<Entry>();
  const authors = useAuthors(entries.map(({ revisions }) => revisions[0]!.revision));
  const range = rangeOf({ folder: prefix });

  const readMove = (revision: number): Promise<Move | undefined> =>
    readWrites(transferStore, revision, { folder: prefix, signal: closed.signal }).then(moveOf, (error: unknown) => {
      // A revision that is too large, or compacted by now, stays an entry of its own.
      if (!(error instanceof TransferError)) throw error;
      return undefined;
    });
  const writesOf = async ({ revisions }: Entry, signal: AbortSignal): Promise<readonly Write[]> => {
    const writes: (readonly Write[])[] = [];
    for (const { revision } of revisions)
      writes.push(await readWrites(transferStore, revision, { folder: prefix, signal }));
    return writes.flat();
  };
  const split = (entry: Entry): void =>
    setEntries((shown) =>
      shown.flatMap<Entry>((each) => (each === entry ? each.revisions.map((one) => ({ revisions: [one] })) : each)),
    );
  const readMore = (): Promise<void> =>
    task.read(async () => {
      const newest = (last.current ?? (await keys.count(range.from, range.end)).revision + 1) - 1;
      const options = { newest, maxKeys: MAX_NAMED_KEYS, hasOnlyDeletes, signal: closed.signal };
      const history = reader.current ?? joinMoves(readHistory(transferStore, range, options), readMove);
      // An error ends a generator. The next attempt then continues after the last revision that is shown.
      reader.current = undefined;
      for (let count = 0; count < PAGE_ENTRIES; count++) {
        const next = await history.next();
        if (next.done) return setOldest(next.value);
        last.current = next.value.revisions.at(-1)!.revision;
        setEntries((shown) => [...shown, next.value]);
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
        {entries.map((entry) => {
          const { revisions, move } = entry;
          const { revision, counts, changes: all } = revisions.at(-1)!;
          const changes = move === undefined ? all : all.filter(({ kind }) => kind === all[0]!.kind);
          const unnamed = (move?.names.size ?? counts.created + counts.changed + counts.deleted) - changes.length;
          const summary =
            move === undefined
              ? KINDS.filter((kind) => counts[kind] > 0).map((kind) =>
                  t('history.count', { count: counts[kind], kind: t(`history.${kind}`) }),
                )
              : [t('history.count', { count: move.names.size, kind: t('history.moved') })];
          const before = { ...selecting({ folder: prefix }), rev: String(revision - 1) };
          return (
            <li key={revision}>
              <div class="bar">
                <strong>{summary.join(', ')}</strong>
                <span>{revisionsText(entry)}</span>
                <Origin revision={revisions[0]!.revision} authors={authors} />
                <span class="space" />
                {move !== undefined && (
                  <button type="button" class="quiet" onClick={() => split(entry)}>
                    {t('history.split', { count: revisions.length })}
                  </button>
                )}
                <button type="button" onClick={() => router.set(before)}>
                  {t('history.visitFolder')}
                </button>
                {canWrite && (
                  <button type="button" onClick={() => setUndone(entry)}>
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
                    {move !== undefined && <span class="muted key-name">{otherNameText(key, move)}</span>}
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
          {entries.length === 0 && `${t(hasOnlyDeletes ? 'history.noDeletes' : 'history.empty')} `}
          {oldest > 1 ? t('history.begins', { revision: oldest }) : entries.length > 0 && t('history.complete')}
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
          subject={revisionsText(undone)}
          readWrites={(signal) => writesOf(undone, signal)}
          onClose={() => setUndone(undefined)}
        />
      )}
    </>
  );
}

function revisionsText({ revisions }: Entry): string {
  const [first, last] = [revisions.at(-1)!.revision, revisions[0]!.revision];
  return first === last
    ? t('revision', { revision: last })
    : t('history.revisions', { first: String(first), last: String(last) });
}

function otherNameText(key: Key, { from, to, names }: Move): string {
  return names.has(key)
    ? t('history.movedTo', { key: keyLabel(names.get(key)!) })
    : t('history.movedFrom', { key: keyLabel(from + key.slice(to.length)) });
}
