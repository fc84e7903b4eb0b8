import { containsSecret, isSecretName, type Key } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { KeyValue } from '../../../api/range-response.js';
import { t } from '../../../i18n/index.js';
import { useSession } from '../../../session/session.js';
import { Choice } from '../../../ui/choice.js';
import { Concealed } from '../../../ui/concealed.js';
import { DiffView } from '../../../ui/diff-view.js';
import { Loading } from '../../../ui/loading.js';
import { Problem, useTask } from '../../../ui/task.js';
import { RestoreDialog } from '../../actions/restore-dialog.js';
import { KeyHistory, PAGE_VERSIONS, type Version } from './key-history.js';
import { AuthorsNote, Origin } from './origin.js';
import { useAuthors } from './use-authors.js';

const DECODER = new TextDecoder();

interface HistoryViewProps {
  readonly name: Key;
  readonly current: KeyValue | undefined;
  readonly isReadOnly: boolean;
}

/** The versions of a key since the last compaction, and what each has changed. New ones appear as they are written. */
export function HistoryView({ name, current, isReadOnly }: HistoryViewProps): JSX.Element {
  const session = useSession();
  const { keys, router } = session;
  const reading = useTask();
  /** The revision that is to be restored. */
  const [restored, setRestored] = useState<number>();
  const [history, setHistory] = useState<KeyHistory>();
  const [maxVersions, setMaxVersions] = useState(PAGE_VERSIONS);
  const [isSynced, setSynced] = useState(false);
  const [selected, setSelected] = useState<number>();
  const [comparison, setComparison] = useState<'before' | 'now'>('before');

  useEffect(() => {
    const closed = new AbortController();
    void reading.read(async (onRecovered) => {
      const { oldest, newest } = await session.readRevisions();
      const next = new KeyHistory((await keys.get(name, oldest)).kv, maxVersions);
      if (closed.signal.aborted) return;
      onRecovered();
      // A longer list replaces the one that is shown only when it has caught up with it.
      const shown = maxVersions > PAGE_VERSIONS ? (history?.versions.peek()[0]?.revision ?? 0) : 0;
      if (shown <= oldest) setHistory(next);
      setSynced(oldest >= newest);
      for await (const events of keys.watch(name, '', oldest + 1, closed.signal, () => setSynced(true))) {
        next.add(events);
        if (events.at(-1)!.kv.modRevision >= shown) setHistory(next);
      }
    });
    return () => closed.abort();
  }, [session, name, maxVersions]);

  const versions = history?.versions.value ?? [];
  const authors = useAuthors(versions.map(({ revision }) => revision));
  const index = Math.max(
    0,
    versions.findIndex(({ revision }) => revision === selected),
  );
  const version = versions[index];
  const compared = versions[comparison === 'before' ? index + 1 : 0];
  const isSecret = useMemo(
    () => isSecretName(name) || [version, compared].some((each) => containsSecret(DECODER.decode(each?.value))),
    [name, version, compared],
  );
  // The oldest version was written before the oldest revision that can be read.
  // Who looks at a deletion wants the key as it was before.
  const readable = ({ revision, value }: Version): number =>
    Math.max(value === undefined ? revision - 1 : revision, session.revisions.peek().oldest);

  if (version === undefined) {
    if (reading.error !== undefined) return <Problem error={reading.error} />;
    return isSynced ? <p class="muted">{t('history.none')}</p> : <Loading />;
  }
  const isDeletion = version.value === undefined;
  const lacksPrevious = index === versions.length - 1 && !version.isCreation;
  return (
    <div class="history">
      <Problem error={reading.error} />
      <ol class="versions">
        {versions.map((each, i) => (
          <li key={each.revision}>
            <button type="button" aria-pressed={i === index} onClick={() => setSelected(each.revision)}>
              <span>{t('revision', { revision: each.revision })}</span>
              <span class="muted">
                {each.value === undefined ? t('history.deleted') : t('bytes', { count: each.value.length })}
              </span>
              <Origin revision={each.revision} authors={authors} />
            </button>
          </li>
        ))}
        {history?.hasMore.value && (
          <li>
            <button type="button" class="older" onClick={() => setMaxVersions(versions.length + PAGE_VERSIONS)}>
              {t('history.more')}
            </button>
          </li>
        )}
      </ol>
      <section class="change">
        <div class="bar">
          <Choice
            label={t('history.compare')}
            options={[
              ['before', t('history.before')],
              ['now', t('history.now')],
            ]}
            value={comparison}
            onChange={setComparison}
          />
          <span class="space" />
          <button type="button" onClick={() => router.set({ rev: String(readable(version)), tab: '' })}>
            {t(isDeletion ? 'history.visitBefore' : 'history.visit')}
          </button>
          {!isReadOnly && version.revision !== current?.modRevision && (
            <button type="button" class="primary" onClick={() => setRestored(readable(version))}>
              {t(isDeletion ? 'history.restoreDeleted' : 'history.restore')}
            </button>
          )}
        </div>
        <Concealed key={name} isSecret={isSecret}>
          {comparison === 'before' && lacksPrevious ? (
            <>
              <p class="note">{t(history?.hasMore.value ? 'history.previousLeftOut' : 'history.previousCompacted')}</p>
              {version.value !== undefined && (
                <DiffView name={name} before={undefined} after={version.value} isUnmarked />
              )}
            </>
          ) : comparison === 'before' ? (
            <DiffView name={name} before={compared?.value} after={version.value} />
          ) : (
            <DiffView name={name} before={version.value} after={compared?.value} />
          )}
        </Concealed>
      </section>
      <AuthorsNote authors={authors} />
      {restored !== undefined && (
        <RestoreDialog
          selection={[{ key: name }]}
          revision={restored}
          onComplete={() => setSelected(undefined)}
          onClose={() => setRestored(undefined)}
        />
      )}
    </div>
  );
}
