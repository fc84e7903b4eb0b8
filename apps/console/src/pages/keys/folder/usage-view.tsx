import { showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import {
  type Amount,
  type Amounts,
  readUsage,
  totalOf,
  type Usage,
  type UsageEntry,
  type UsageQuery,
} from '../../../api/usage.js';
import { t } from '../../../i18n/index.js';
import { numberText } from '../../../i18n/number-text.js';
import { nameBelow } from '../../../session/layout.js';
import { useSession } from '../../../session/session.js';
import { type Column, DataTable } from '../../../ui/data-table.js';
import { durationText } from '../../../ui/duration-text.js';
import { Loading } from '../../../ui/loading.js';
import { sizeText } from '../../../ui/size-text.js';
import { Problem, useTask } from '../../../ui/task.js';
import { type Changes, useFollowing } from '../browse/use-changes.js';
import { EntryLink } from '../links/links.js';

/** See `useFollowing`. A measurement walks the whole index of its keys. */
export const USAGE_REST_FACTOR = 50;
/** Rates change, and compactions end, without a new revision. */
const REFRESH_MS = 10_000;

/** What fills a folder: the size, history and writes of each of its entries. */
export function UsageView({ query, changes }: { readonly query: UsageQuery; readonly changes: Changes }): JSX.Element {
  const { gateway, rights, settings } = useSession();
  const task = useTask();
  const [usage, setUsage] = useState<Usage>();
  const [ticks, setTicks] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => document.hidden || setTicks((count) => count + 1), REFRESH_MS);
    return () => clearInterval(timer);
  }, []);
  const read = async (): Promise<void> => setUsage(await readUsage(gateway, rights.value, query));
  useFollowing(() => task.read(read), { ...changes, noticed: changes.noticed + ticks }, USAGE_REST_FACTOR);
  if (usage === undefined) return task.error === undefined ? <Loading /> : <Problem error={task.error} />;
  const { entries, windowSeconds } = usage;
  const total = totalOf(entries);
  const facts = [
    ['part-current', t('usage.current'), <Size key="" amount={total.current} />],
    ['part-history', t('history'), <Size key="" amount={total.history} />],
    ['', t('usage.writes'), rateText(total.written, windowSeconds)],
    ['', t('usage.written'), <Written key="" amount={total.written} seconds={windowSeconds} />],
  ] as const;
  return (
    <>
      <Problem error={task.error} />
      <dl class="facts large usage">
        {facts.map(([colour, label, value]) => (
          <div key={label}>
            <dt class={colour}>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <p class="muted">
        {query.from && `${t('usage.from', { key: showKey(query.from) })} `}
        {t('usage.historyExplained')}{' '}
        {total.history.bytes > total.current.bytes && rights.value.isRoot && !settings.isReadOnly && (
          <>
            <a href="#/cluster">{t('usage.toCompact')}</a>{' '}
          </>
        )}
        {windowSeconds === 0
          ? t('usage.noWindow')
          : t('usage.window', { duration: durationText(Math.round(windowSeconds)) })}{' '}
        {Object.values(total).some(({ isEstimate }) => isEstimate) && t('usage.estimates')}
      </p>
      {entries.length > 0 && (
        <DataTable
          label={t('usage.title')}
          rows={entries}
          columns={columnsOf(query, usage)}
          nameOf={({ kind, key }) => `${kind} ${key}`}
          order={{ id: 'share', desc: true }}
        />
      )}
    </>
  );
}

function columnsOf({ prefix }: UsageQuery, { entries, windowSeconds }: Usage): readonly Column<UsageEntry>[] {
  const totalBytes = bytesOf(totalOf(entries));
  const percent = (bytes: number): number => (100 * bytes) / (totalBytes || 1);
  const name = ({ kind, key }: UsageEntry): JSX.Element =>
    kind === 'rest' ? (
      <EntryLink entry={{ folder: prefix }} from={key}>
        {t('usage.rest')}
      </EntryLink>
    ) : (
      <span title={showKey(key)}>
        <EntryLink entry={kind === 'key' ? { key } : { folder: key }}>{nameBelow(prefix, key)}</EntryLink>
      </span>
    );
  const share = (entry: UsageEntry): JSX.Element => (
    <span class="share">
      <span class="parts" aria-hidden="true">
        <span class="part-current" style={{ width: `${percent(entry.current.bytes)}%` }} />
        <span class="part-history" style={{ width: `${percent(entry.history.bytes)}%` }} />
      </span>
      {Math.round(percent(bytesOf(entry)))} %
    </span>
  );
  const number = (
    id: string,
    title: string,
    sortKey: (entry: UsageEntry) => number,
    cell: Column<UsageEntry>['cell'],
    more = '',
  ) => ({
    ...{ id, title, sortKey, cell },
    class: `number ${more}`,
  });
  return [
    { id: 'name', title: t('key.name'), class: 'name', sortKey: ({ key }) => key, cell: name },
    { id: 'share', title: t('usage.share'), class: 'with-share if-medium', sortKey: bytesOf, cell: share },
    number(
      'current',
      t('fact.size'),
      ({ current }) => current.bytes,
      ({ current }) => <Size amount={current} />,
    ),
    number(
      'history',
      t('history'),
      ({ history }) => history.bytes,
      ({ history }) => <Size amount={history} />,
    ),
    number(
      'keys',
      t('keys'),
      ({ current }) => current.count,
      ({ current }) => numberText(current.count),
      'if-large',
    ),
    number(
      'writes',
      t('usage.writes'),
      ({ written }) => written.count,
      ({ written }) => rateText(written, windowSeconds),
    ),
    number(
      'written',
      t('usage.written'),
      ({ written }) => written.bytes,
      ({ written }) => <Written amount={written} seconds={windowSeconds} />,
      'if-large',
    ),
  ];
}

function bytesOf({ current, history }: Amounts): number {
  return current.bytes + history.bytes;
}

/** An estimate is marked as one. */
export function Size({ amount: { bytes, isEstimate } }: { readonly amount: Amount }): JSX.Element {
  return (
    <span
      title={t(isEstimate ? 'usage.estimated' : 'usage.stored')}
    >{`${isEstimate ? '≈ ' : ''}${sizeText(bytes)}`}</span>
  );
}

function Written({ amount, seconds }: { readonly amount: Amount; readonly seconds: number }): JSX.Element {
  return seconds === 0 ? <>–</> : <Size amount={{ ...amount, bytes: Math.ceil(amount.bytes / seconds) }} />;
}

/** A single write is not rounded to none. */
function rateText({ count }: Amount, seconds: number): string {
  if (seconds === 0) return '–';
  return count > 0 && count / seconds < 0.1 ? '< 0.1' : numberText(count / seconds);
}
