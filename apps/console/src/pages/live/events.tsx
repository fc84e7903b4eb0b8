import { containsSecret, endOfPrefix, fromBytes, isSecretName, parseKey, showKey } from '@kontiki/transfer';
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { Code, GatewayError } from '../../api/gateway.js';
import { t, timeText } from '../../i18n/index.js';
import { formatRoute, type Route } from '../../session/route.js';
import { useSession } from '../../session/session.js';
import { Concealed } from '../../ui/concealed.js';
import { Filter } from '../../ui/filter.js';
import { Loading } from '../../ui/loading.js';
import { usePages } from '../../ui/pager.js';
import { saveFile } from '../../ui/save-file.js';
import { Scroller } from '../../ui/scroller.js';
import { Problem, useTask } from '../../ui/task.js';
import { Written } from '../../ui/written.js';
import { summaryOf } from '../../values/excerpts.js';
import { OwnKeys } from '../access/own-keys.js';
import { containsText, EventLog, exportEvents, type LoggedEvent } from './event-log.js';

const MAX_VALUE = 120;

/** The log outlives its page, so that a look at a key or a new login loses neither the list nor what happens meanwhile. */
let kept: { readonly id: string; readonly log: EventLog } | undefined;

const paused = signal<{ readonly user: string; readonly filter: Route['params'] }>();

/** The parameters of a user's paused list, or none. A link to the events needs them, as another prefix begins a new list. */
export function pausedFilterOf(user: string): Route['params'] {
  return paused.value?.user === user ? paused.value.filter : {};
}

/** Events as they come. */
export function Events(): JSX.Element {
  const session = useSession();
  const { keys, router } = session;
  const task = useTask();
  const { prefix = '', find: text = '' } = router.route.value.params;
  const rights = session.rights.value;
  const wanted = { from: parseKey(prefix), end: endOfPrefix(parseKey(prefix)) };
  // If she may read none of it, the server says so.
  const { from, end } = rights.firstReadable(wanted.from, wanted.end) ?? wanted;
  /** The first key of the part that is shown, if the user may not read all keys with the prefix. */
  const part = rights.canRead(wanted.from, wanted.end) ? undefined : from;
  const id = JSON.stringify([session.user.value, from, end]);
  if (kept?.id !== id) kept = { id, log: new EventLog() };
  const { log } = kept;
  /** The log of which it is known from which revision on it has events. */
  const [connected, setConnected] = useState<EventLog>();
  useEffect(() => {
    const closed = new AbortController();
    void task.read(async (onRecovered) => {
      // Unlike the record of revisions, a read checks the permission, and is confirmed by the leader.
      const { revision: newest } = await keys.get(from || '\0');
      const { oldest } = await session.readRevisions();
      if (closed.signal.aborted) return;
      const first = log.connect({ oldest, newest });
      onRecovered();
      setConnected(log);
      try {
        for await (const events of keys.watch(from, end, first, closed.signal, (revision) => log.advance(revision)))
          log.add(events);
      } catch (error) {
        // After a compaction, the next connection notes the gap.
        if ((error as GatewayError).code !== Code.OutOfRange) throw error;
        throw new GatewayError(Code.Unavailable, (error as Error).message);
      }
    });
    return () => closed.abort();
  }, [log]);
  const isInterrupted = task.error instanceof GatewayError && task.error.code === Code.Unavailable;
  const gap = log.gap.value;
  const events = text === '' ? log.events.value : log.events.value.filter((event) => containsText(event, text));
  const [page, pager] = usePages(events);
  const isPaused = log.isPaused.value;
  useLayoutEffect(() => {
    paused.value = isPaused ? { user: session.user.peek(), filter: { prefix, find: text } } : undefined;
  }, [isPaused, prefix, text]);
  return (
    <section class="card">
      <div class="bar events">
        <Filter name="prefix" label={t('filter.prefix')} hint={t('filter.prefixHint')} />
        <Filter name="find" label={t('filter.text')} hint={t('events.search')} shortcut="/" />
        <span class="space" />
        <button type="button" data-shortcut="p" onClick={() => (isPaused ? log.resume() : log.pause())}>
          {isPaused ? t('events.resume', { count: log.waitingCount }) : t('events.pause')}
        </button>
        <button
          type="button"
          onClick={() => saveFile('events.jsonl', [exportEvents(events)])}
          disabled={events.length === 0}
        >
          {t('folder.export')}
        </button>
      </div>
      <OwnKeys page="live" />
      {part !== undefined && task.error === undefined && (
        <p class="muted">{t('events.part', { key: showKey(part) })}</p>
      )}
      {isInterrupted ? (
        <p class="problem" role="alert">
          {t('events.interrupted')}
        </p>
      ) : (
        <Problem error={task.error} />
      )}
      {gap !== undefined && <p class="note">{t('events.gap', { revisions: `${gap.first}–${gap.last}` })}</p>}
      {log.droppedCount > 0 && <p class="note">{t('events.dropped', { count: log.droppedCount })}</p>}
      {connected !== log && task.error === undefined ? (
        <Loading />
      ) : (
        <p class="muted">{t(log.count.value === 0 ? 'events.none' : 'events.count', { count: log.count.value })}</p>
      )}
      {events.length > 0 && (
        <Scroller label={t('events')}>
          <table class="log">
            <thead>
              <tr>
                <th scope="col">{t('audit.time')}</th>
                <th scope="col" class="if-wide">
                  {t('fact.revision')}
                </th>
                <th scope="col">{t('event.type')}</th>
                <th scope="col">{t('key')}</th>
                <th scope="col">{t('value')}</th>
              </tr>
            </thead>
            <tbody>
              {page.map((event) => (
                <EventRow key={`${event.kv.modRevision} ${event.kv.key}`} event={event} />
              ))}
            </tbody>
          </table>
        </Scroller>
      )}
      {pager}
    </section>
  );
}

function EventRow({ event: { type, kv, time, isLate } }: { readonly event: LoggedEvent }): JSX.Element {
  const key = showKey(kv.key);
  // Who looks at a deletion wants the key as it was before.
  const rev = String(type === 'put' ? kv.modRevision : kv.modRevision - 1);
  const preview = type === 'put' ? previewOf(kv.value) : '';
  return (
    <tr>
      <td>{isLate ? <Written revision={kv.modRevision} /> : timeText(time)}</td>
      <td class="id if-wide">{kv.modRevision}</td>
      <td class={type}>{t(`event.${type}`)}</td>
      <td class="id">
        <a href={formatRoute({ page: 'keys', params: { key, rev } })}>{key}</a>
      </td>
      <td class="id">
        {preview !== '' && <Concealed isSecret={isSecretName(kv.key) || containsSecret(preview)}>{preview}</Concealed>}
      </td>
    </tr>
  );
}

function previewOf(value: Uint8Array): string {
  return summaryOf(fromBytes(value.subarray(0, MAX_VALUE)), value.length) ?? t('bytes', { count: value.length });
}
