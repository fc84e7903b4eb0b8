import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { t, timeText } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { OneLine } from '../../ui/one-line.js';
import { usePages } from '../../ui/pager.js';
import { Scroller } from '../../ui/scroller.js';
import { Problem, useTask } from '../../ui/task.js';

/** A call that changed something or was rejected. Lines without a method are about the log itself. */
interface AuditLine {
  readonly number: number;
  readonly time: string;
  readonly method?: string;
  readonly user?: string;
  readonly from?: string;
  readonly result?: string;
  readonly target?: Readonly<Record<string, unknown>>;
  readonly keys?: readonly string[];
}

const PAGE_ROWS = 15;

/** The last calls that changed something or were rejected, newest first. */
export function Audit(): JSX.Element {
  const { gateway } = useSession();
  const task = useTask();
  const [lines, setLines] = useState<readonly AuditLine[]>();
  const reload = (): Promise<void> =>
    task.run(async () => setLines((await gateway.file<{ readonly lines?: readonly AuditLine[] }>('audit.json')).lines));
  useEffect(() => void reload(), []);
  const [text, setText] = useState('');
  const calls = (lines ?? []).filter(({ method }) => method !== undefined).reverse();
  const shown = calls.filter((call) => contains(call, text.toLowerCase()));
  const [page, pager] = usePages(shown, PAGE_ROWS);
  return (
    <section class="card">
      <div class="bar">
        <h2>{t('audit')}</h2>
        <span class="space" />
        {lines !== undefined && (
          <>
            <input
              type="search"
              class="short"
              aria-label={t('filter.text')}
              placeholder={t('filter.text')}
              value={text}
              onInput={(event) => setText(event.currentTarget.value)}
            />
            <button type="button" onClick={reload}>
              {t('reload')}
            </button>
          </>
        )}
      </div>
      <Problem error={task.error} />
      {lines === undefined && task.error === undefined && <p class="muted">{t('audit.off')}</p>}
      {lines !== undefined && shown.length === 0 && (
        <p class="muted">{t(calls.length === 0 ? 'audit.empty' : 'audit.none')}</p>
      )}
      {shown.length > 0 && (
        <Scroller label={t('audit')}>
          <table class="log">
            <thead>
              <tr>
                <th scope="col">{t('audit.time')}</th>
                <th scope="col">{t('login.user')}</th>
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
              {page.map(({ number, time, user, from, method, result, target, keys }) => (
                <tr key={number}>
                  <td class="time-of-day">{timeText(new Date(time))}</td>
                  <td title={from}>{user ?? '–'}</td>
                  <td class="id">
                    <span class="call">{method}</span>
                    {target !== undefined && <span class="muted"> {targetText(target)}</span>}
                    {result !== 'OK' && <span class="delete if-narrow">{result}</span>}
                    <div class="if-narrow">
                      <OneLine text={keys?.join(' ') ?? ''} />
                    </div>
                  </td>
                  <td class={result === 'OK' ? 'if-wide' : 'delete if-wide'}>{result}</td>
                  <td class="id if-wide">
                    <OneLine text={keys?.join(' ') ?? ''} />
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

/** @param text  in lower case */
function contains(
  { user = '', from = '', method, result = '', target = {}, keys = [] }: AuditLine,
  text: string,
): boolean {
  return [user, from, method, result, targetText(target), ...keys].join('\n').toLowerCase().includes(text);
}

function targetText(target: Readonly<Record<string, unknown>>): string {
  return Object.entries(target)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}
