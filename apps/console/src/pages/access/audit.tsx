import { type AuditLine, continueSearch, LOGIN_METHOD, type MemberSearch, startSearches } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { t, timeText } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Check } from '../../ui/check.js';
import { Loading } from '../../ui/loading.js';
import { OneLine } from '../../ui/one-line.js';
import { usePages } from '../../ui/pager.js';
import { Scroller } from '../../ui/scroller.js';
import { Problem, useTask } from '../../ui/task.js';
import { AuditCoverage } from './audit-coverage.js';
import { type CountedLine, findingDeletes, keysTextOf } from './audit-deletes.js';

const PAGE_ROWS = 15;
/** With more, the search goes no further back. */
const MAX_LINES = 20_000;
/** Time without typing after which the search starts. */
const SETTLE_MS = 300;

/** Searches the audit logs of all members, newest calls first. */
export function Audit(): JSX.Element {
  const { gateway } = useSession();
  const task = useTask();
  const [text, setText] = useState('');
  const [range, setRange] = useState({ since: '', before: '' });
  const [since, before] = [isoTimeOf(range.since), isoTimeOf(range.before)];
  const isFiltered = text + since + before !== '';
  const [areLoginsWanted, setLoginsWanted] = useState(false);
  // Clients log in all the time, so these lines would hide the changes.
  const hasLogins = areLoginsWanted || /authenticate/i.test(text);
  const [reloads, setReloads] = useState(0);
  const [searches, setSearches] = useState<readonly MemberSearch[]>();
  const outdated = useMemo(() => new AbortController(), [text, since, before, hasLogins, reloads]);
  const search = (from?: readonly MemberSearch[]): Promise<void> =>
    task.read(async () => {
      const { signal } = outdated;
      try {
        const started = from ?? (await startSearches(gateway, signal));
        const { source, ...words } = findingDeletes(gateway, text);
        const after = await Promise.all(
          started.map((each) =>
            continueSearch(source, each, { ...words, since, before, logins: String(hasLogins) }, signal),
          ),
        );
        if (!signal.aborted) setSearches(after);
      } catch (error) {
        if (!signal.aborted) throw error;
      }
    });
  const shown = (searches ?? [])
    .flatMap(({ name, lines }) =>
      lines.map((line) => ({
        ...withLoginUser(line),
        member: name,
        effect: effectText(line),
        keys: keysTextOf(line),
        date: new Date(line.time),
      })),
    )
    .sort((a, b) => b.date.getTime() - a.date.getTime());
  const [page, pager, rewind] = usePages(shown, PAGE_ROWS);
  useEffect(() => {
    setSearches(undefined);
    rewind();
    const timer = setTimeout(() => void search(), isFiltered ? SETTLE_MS : 0);
    return () => {
      clearTimeout(timer);
      outdated.abort();
    };
  }, [outdated]);
  const isOff = searches?.every(({ problem }) => problem === 'off');
  const hasOlder = searches?.some(({ next }) => Boolean(next));
  return (
    <section class="card">
      <div class="bar">
        <h2>{t('audit')}</h2>
        <span class="space" />
        {!isOff && (
          <>
            {(['since', 'before'] as const).map((bound) => (
              <label key={bound} class="bar">
                {t(`audit.range.${bound}`)}
                <input
                  type="datetime-local"
                  max="9999-12-31T23:59"
                  value={range[bound]}
                  onInput={(event) => setRange({ ...range, [bound]: event.currentTarget.value })}
                />
              </label>
            ))}
            <input
              type="search"
              class="short"
              maxLength={1000}
              aria-label={t('filter.text')}
              placeholder={t('filter.text')}
              value={text}
              onInput={(event) => setText(event.currentTarget.value)}
            />
            <Check label={t('audit.logins')} isOn={areLoginsWanted} onChange={setLoginsWanted} />
            <button type="button" onClick={() => setReloads(reloads + 1)}>
              {t('reload')}
            </button>
          </>
        )}
      </div>
      <Problem error={task.error} />
      {searches === undefined && task.error === undefined && <Loading />}
      {isOff ? <p class="muted">{t('audit.off')}</p> : searches && <AuditCoverage searches={searches} />}
      {hasOlder && (
        <p>
          {shown.length >= MAX_LINES ? (
            t('audit.tooMany')
          ) : (
            <button type="button" onClick={() => search(searches)} disabled={task.isBusy}>
              {t('audit.older')}
            </button>
          )}
        </p>
      )}
      {isOff === false && shown.length === 0 && <p class="muted">{t(isFiltered ? 'audit.none' : 'audit.empty')}</p>}
      {shown.length > 0 && (
        <Scroller label={t('audit')}>
          <table class="log">
            <thead>
              <tr>
                <th scope="col">{t('audit.time')}</th>
                <th scope="col">{t('login.user')}</th>
                <th scope="col" class="if-wide">
                  {t('audit.address')}
                </th>
                <th scope="col">{t('audit.call')}</th>
                <th scope="col" class="if-wide">
                  {t('audit.result')}
                </th>
                <th scope="col" class="if-wide">
                  {t('keys')}
                </th>
              </tr>
            </thead>
            <tbody>
              {page.map(({ member, number, date, effect, user, from, method, result, target, keys }) => (
                <tr key={`${member} ${number} ${date}`}>
                  <td class="time-of-day">{timeText(date)}</td>
                  <td title={`${from} → ${member}`}>{user ?? '–'}</td>
                  <td class="id address if-wide">{from}</td>
                  <td class="id">
                    <span class="call">{method}</span>
                    {target !== undefined && <span class="muted"> {targetText(target)}</span>}
                    {result !== 'OK' && <span class="delete if-narrow">{result}</span>}
                    <div class="if-narrow">
                      <div class="muted">{from}</div>
                      <div class="muted">{effect}</div>
                      <OneLine text={keys} />
                    </div>
                  </td>
                  <td class={result === 'OK' ? 'if-wide' : 'delete if-wide'}>
                    {result} <span class="muted">{effect}</span>
                  </td>
                  <td class="id if-wide">
                    <OneLine text={keys} />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </Scroller>
      )}
      {pager}
    </section>
  );
}

/** The caller of a login has no user yet. The log has the name that it gave as the target. */
function withLoginUser(line: AuditLine): AuditLine {
  const { target, ...rest } = line;
  const user = target?.['user'];
  return line.method === LOGIN_METHOD && typeof user === 'string' ? { ...rest, user } : line;
}

/** @returns an empty text if the field has no time */
function isoTimeOf(localTime: string): string {
  return new Date(localTime).toJSON() ?? '';
}

function effectText({ method, result, outcome, succeeded, repeats, revision = 0, deleted = 0 }: CountedLine): string {
  if (repeats !== undefined) return t('audit.repeats', { count: repeats });
  // Release 0.2.0 logged what was requested.
  if (outcome === undefined) return result === 'OK' && /^KV\/(Txn|Delete)/.test(method!) ? t('audit.unrecorded') : '';
  const change = t(deleted > 0 ? 'audit.deleted' : 'revision', { revision, count: deleted });
  const effect = outcome === 'changed' ? change : t(`audit.${outcome}`);
  return succeeded === false ? t('audit.compareFailed', { effect }) : effect;
}

function targetText(target: Readonly<Record<string, unknown>>): string {
  return Object.entries(target)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}
