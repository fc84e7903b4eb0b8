import type { Key } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { KeyValue } from '../../api/range-response.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Choice } from '../../ui/choice.js';
import { Loading } from '../../ui/loading.js';
import { Problem, useTask } from '../../ui/task.js';
import { Written } from '../../ui/written.js';
import { detectFormat, showValue } from '../../values/formats.js';
import { DiffView } from './diff-view.js';
import { KeyHistory, type Version } from './key-history.js';
import { useShownValue } from './use-shown-value.js';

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
  const restoring = useTask();
  const [history, setHistory] = useState<KeyHistory>();
  const [selected, setSelected] = useState<number>();
  const [comparison, setComparison] = useState<'before' | 'now'>('before');

  useEffect(() => {
    const closed = new AbortController();
    void reading.run(async () => {
      const { oldest } = await session.readRevisions();
      const next = new KeyHistory((await keys.get(name, oldest)).kv);
      if (closed.signal.aborted) return;
      setHistory(next);
      for await (const events of keys.watch(name, '', oldest + 1, closed.signal)) next.add(events);
    });
    return () => closed.abort();
  }, [session, name]);

  const versions = history?.versions.value ?? [];
  const index = Math.max(
    0,
    versions.findIndex(({ revision }) => revision === selected),
  );
  const version = versions[index];
  const restore = ({ value }: Version): Promise<void> =>
    restoring.run(async () => {
      const done = await keys.write([{ type: 'put', key: name, value: value!, expected: current?.modRevision ?? 0 }]);
      if (done === undefined) throw new Error(t('key.changedMeanwhile'));
      setSelected(undefined);
    });

  if (version === undefined) {
    if (reading.error !== undefined) return <Problem error={reading.error} />;
    return history === undefined ? <Loading /> : <p class="muted">{t('history.none')}</p>;
  }
  return (
    <div class="history">
      <Problem error={reading.error ?? restoring.error} />
      <ol class="versions">
        {versions.map((each, i) => (
          <li key={each.revision}>
            <button type="button" aria-pressed={i === index} onClick={() => setSelected(each.revision)}>
              <span>{t('revision', { revision: each.revision })}</span>
              <span class="muted">
                {each.value === undefined ? t('history.deleted') : t('bytes', { count: each.value.length })}
              </span>
              <Written revision={each.revision} />
            </button>
          </li>
        ))}
        {history?.hasMore.value && <li class="muted">{t('history.more')}</li>}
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
          <button type="button" onClick={() => router.set({ rev: String(version.revision), tab: '' })}>
            {t('history.visit')}
          </button>
          {!isReadOnly && version.value !== undefined && version.revision !== current?.modRevision && (
            <button type="button" class="primary" onClick={() => restore(version)} disabled={restoring.isBusy}>
              {t('history.restore')}
            </button>
          )}
        </div>
        {comparison === 'before' ? (
          <Change name={name} before={versions[index + 1]} after={version} />
        ) : (
          <Change name={name} before={version} after={versions[0]!} />
        )}
      </section>
    </div>
  );
}

interface ChangeProps {
  readonly name: Key;
  readonly before: Version | undefined;
  readonly after: Version;
}

function Change({ name, before, after }: ChangeProps): JSX.Element {
  const [old, next] = [useVersionText(name, before), useVersionText(name, after)];
  if (old === undefined || next === undefined) return <Loading />;
  if (old !== next) return <DiffView before={old} after={next} />;
  // Indented JSON and objects of Kubernetes do not show all bytes, so the values may differ nevertheless.
  const [first = '', second = ''] = [before, after].map((each) => showValue(each?.value ?? new Uint8Array(), 'text'));
  return <DiffView before={first} after={second} />;
}

function useVersionText(name: Key, version: Version | undefined): string | undefined {
  const { value } = version ?? {};
  return useShownValue(value, value === undefined ? 'text' : detectFormat(name, value)).text;
}
