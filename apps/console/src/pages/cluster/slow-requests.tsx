import type { JSX } from 'preact';
import { t, timeText } from '../../i18n/index.js';
import { numberText } from '../../i18n/number-text.js';
import { useSession } from '../../session/session.js';
import { OneLine } from '../../ui/one-line.js';
import { usePages } from '../../ui/pager.js';
import { usePolling } from '../../ui/polling.js';
import { Scroller } from '../../ui/scroller.js';
import { Problem } from '../../ui/task.js';

interface SlowRequest {
  /** Milliseconds since 1970. */
  readonly time: number;
  readonly tookMs: number;
  /** `/etcdserverpb.KV/Range` */
  readonly method: string;
  readonly remote: string;
  /** As in etcd's log, without values. */
  readonly content: string;
}

const REFRESH_MS = 10_000;
const PAGE_ROWS = 10;

/** The slowest requests that this member has served in the last ten minutes. */
export function SlowRequests(): JSX.Element {
  const { gateway } = useSession();
  const { result, error } = usePolling(
    (signal) => gateway.file<{ readonly requests: readonly SlowRequest[] }>('slow.json', signal),
    REFRESH_MS,
  );
  const requests = result?.requests;
  const [page, pager] = usePages(requests ?? [], PAGE_ROWS);
  return (
    <section class="card">
      <h2>{t('slow')}</h2>
      <Problem error={error} />
      {requests?.length === 0 && <p class="muted">{t('slow.none')}</p>}
      {requests !== undefined && requests.length > 0 && (
        <Scroller label={t('slow')}>
          <table class="log">
            <thead>
              <tr>
                <th scope="col" class="number">
                  {t('slow.took')}
                </th>
                <th scope="col" class="if-wide">
                  {t('audit.time')}
                </th>
                <th scope="col">{t('audit.call')}</th>
                <th scope="col">{t('slow.request')}</th>
                <th scope="col" class="if-wide">
                  {t('slow.client')}
                </th>
              </tr>
            </thead>
            <tbody>
              {page.map(({ time, tookMs, method, remote, content }) => (
                <tr key={`${time} ${method} ${remote}`}>
                  <td class="number">{durationText(tookMs)}</td>
                  <td class="time-of-day if-wide">{timeText(new Date(time))}</td>
                  <td class="call">{method.slice(method.lastIndexOf('.') + 1)}</td>
                  <td class="id">
                    <OneLine text={content || '–'} />
                  </td>
                  <td class="id if-wide">{remote}</td>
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

function durationText(ms: number): string {
  return ms < 1000 ? `${numberText(ms)} ms` : `${(ms / 1000).toFixed(2)} s`;
}
