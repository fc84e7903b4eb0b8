import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { usePolling } from '../../ui/polling.js';
import { Chart, type Line } from './chart.js';

/** Series with a value for each time. */
interface Recorded {
  /** Seconds since 1970. */
  readonly times: readonly number[];
  readonly readsPerSecond: readonly number[];
  readonly writesPerSecond: readonly number[];
  readonly medianCallMs: readonly (number | null)[];
  readonly slowCallMs: readonly (number | null)[];
  readonly slowSyncMs: readonly (number | null)[];
  readonly watchers: readonly number[];
}

/** The member records as often. */
const REFRESH_MS = 5000;

/** Charts of the load of this member in the last 15 minutes. */
export function Load(): JSX.Element | null {
  const { gateway, settings } = useSession();
  // While the member does not respond, the page above the charts says so.
  const { result: recorded } = usePolling((signal) => gateway.file<Recorded>('load.json', signal), REFRESH_MS);
  const line = (label: string, name: Exclude<keyof Recorded, 'times'>): Line => ({
    label,
    values: recorded?.[name] ?? [],
  });
  const charts: readonly (readonly [title: string, lines: readonly Line[]])[] = [
    [t('load.requests'), [line(t('load.reads'), 'readsPerSecond'), line(t('load.writes'), 'writesPerSecond')]],
    [t('load.calls'), [line(t('load.median'), 'medianCallMs'), line(t('load.slowest'), 'slowCallMs')]],
    [t('load.syncs'), [line(t('load.slowest'), 'slowSyncMs')]],
    [t('load.watchers'), [line(t('load.open'), 'watchers')]],
  ];
  return (
    <section class="card">
      <h2>{t('load', { member: settings.member })}</h2>
      <div class="charts">
        {charts.map(([title, lines]) => (
          <Chart key={title} title={title} times={recorded?.times ?? []} lines={lines} />
        ))}
      </div>
    </section>
  );
}
