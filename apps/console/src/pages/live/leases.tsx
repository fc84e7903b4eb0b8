import { decodeText, type Key, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { type Lease, readLeases, revokeLease } from '../../api/leases.js';
import type { KeyValue } from '../../api/range-response.js';
import { t } from '../../i18n/index.js';
import { formatRoute } from '../../session/route.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { Loading } from '../../ui/loading.js';
import { usePolling } from '../../ui/polling.js';
import { Scroller } from '../../ui/scroller.js';
import { Problem } from '../../ui/task.js';
import { Written } from '../../ui/written.js';
import { contendingKeys, type Queue, queuesOf } from './queues.js';

/** Between, the page counts down by itself. */
const REFRESH_MS = 5000;
const MAX_KEYS = 5;

interface State {
  readonly leases: readonly Lease[];
  readonly count: number;
  /** Keys of locks and elections. */
  readonly contending: readonly KeyValue[];
  /** Milliseconds since 1970. */
  readonly readAtMs: number;
}

/** Leases with their remaining time, and the locks and elections that depend on them. */
export function Leases(): JSX.Element {
  const session = useSession();
  const { gateway, keys, settings } = session;
  const [revoked, setRevoked] = useState<Lease>();
  const nowMs = useSeconds();
  const read = async (signal: AbortSignal): Promise<State> => {
    const { leases, count } = await readLeases(gateway, signal);
    return { leases, count, contending: await keys.getAll(contendingKeys(leases)), readAtMs: Date.now() };
  };
  const { result: state, error, refresh } = usePolling(read, REFRESH_MS);
  if (state === undefined) return error === undefined ? <Loading /> : <Problem error={error} />;
  const { count, contending, readAtMs } = state;
  const leases = state.leases.map((lease) => afterSeconds(lease, Math.floor((nowMs - readAtMs) / 1000)));
  const queues = queuesOf(leases, contending);
  return (
    <>
      <Problem error={error} />
      <section class="card">
        <h2>{t('queues')}</h2>
        {queues.length === 0 && <p class="muted">{t('queues.none')}</p>}
        {queues.map((queue) => (
          <QueueTable key={queue.name} queue={queue} />
        ))}
      </section>
      <section class="card">
        <h2>{t('leases')}</h2>
        <p class="muted">
          {t(count === 0 ? 'leases.none' : count > leases.length ? 'leases.some' : 'leases.count', {
            count,
            shown: leases.length,
          })}
        </p>
        {leases.length > 0 && (
          <Scroller label={t('leases')}>
            <table class="leases">
              <thead>
                <tr>
                  <th scope="col">{t('fact.lease')}</th>
                  <th scope="col">{t('lease.remaining')}</th>
                  <th scope="col">{t('keys')}</th>
                  {!settings.isReadOnly && (
                    <th scope="col">
                      <span class="unseen">{t('actions')}</span>
                    </th>
                  )}
                </tr>
              </thead>
              <tbody>
                {leases.map((lease) => (
                  <tr key={lease.id}>
                    <th scope="row" class="id">
                      {lease.id}
                    </th>
                    <td>
                      <Remaining lease={lease} />
                    </td>
                    <td class="id">
                      {lease.keys.slice(0, MAX_KEYS).map((key) => (
                        <div key={key}>
                          <KeyLink name={key} />
                        </div>
                      ))}
                      {lease.keys.length > MAX_KEYS && t('lease.more', { count: lease.keys.length - MAX_KEYS })}
                    </td>
                    {!settings.isReadOnly && (
                      <td class="end">
                        {lease.keys.every((key) => session.canWrite(key)) && (
                          <button type="button" class="dangerous" onClick={() => setRevoked(lease)}>
                            {t('lease.revoke')}
                          </button>
                        )}
                      </td>
                    )}
                  </tr>
                ))}
              </tbody>
            </table>
          </Scroller>
        )}
      </section>
      {revoked !== undefined && (
        <Confirm
          title={t('lease.revoke')}
          action={t('lease.revoke')}
          isDangerous
          run={async () => {
            await revokeLease(gateway, revoked.id);
            refresh();
          }}
          onClose={() => setRevoked(undefined)}
        >
          <p>{t('lease.revokeExplained', { count: revoked.keys.length })}</p>
        </Confirm>
      )}
    </>
  );
}

/** The time, every second. */
function useSeconds(): number {
  const [nowMs, setNowMs] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return nowMs;
}

function afterSeconds(lease: Lease, seconds: number): Lease {
  return { ...lease, remainingSeconds: Math.max(0, lease.remainingSeconds - Math.max(0, seconds)) };
}

function KeyLink({ name }: { readonly name: Key }): JSX.Element {
  const key = showKey(name);
  return <a href={formatRoute({ page: 'keys', params: { key } })}>{key}</a>;
}

function Remaining({ lease }: { readonly lease: Lease }): JSX.Element {
  const { remainingSeconds, grantedSeconds } = lease;
  return (
    <label class="quota">
      {t('lease.time', { remaining: durationText(remainingSeconds), granted: durationText(grantedSeconds) })}
      <meter value={remainingSeconds} max={grantedSeconds} low={grantedSeconds / 3} optimum={grantedSeconds} />
    </label>
  );
}

/** `7 s`, `3:05 min`, `23:59 h` */
function durationText(seconds: number): string {
  if (seconds < 60) return `${seconds} s`;
  const [high, low, unit] = seconds < 3600 ? [60, 1, 'min'] : [3600, 60, 'h'];
  const rest = Math.floor((seconds % high!) / low!);
  return `${Math.floor(seconds / high!)}:${String(rest).padStart(2, '0')} ${unit}`;
}

function QueueTable({ queue: { name, contenders } }: { readonly queue: Queue }): JSX.Element {
  // Candidates of elections have one, and it says who they are. Locks have none.
  const hasValues = contenders.some(({ value }) => value.length > 0);
  return (
    <Scroller label={showKey(name)}>
      <table class="queue">
        <caption class="key-name">{showKey(name)}</caption>
        <thead>
          <tr>
            <th scope="col">{t('queue.state')}</th>
            {hasValues && <th scope="col">{t('value')}</th>}
            <th scope="col">{t('queue.since')}</th>
            <th scope="col">{t('lease.remaining')}</th>
            <th scope="col" class="if-wide">
              {t('queue.token')}
            </th>
            <th scope="col" class="if-wide">
              {t('fact.lease')}
            </th>
          </tr>
        </thead>
        <tbody>
          {contenders.map(({ lease, fencingToken, value }, i) => (
            <tr key={lease.id}>
              <td>{i === 0 ? <strong class="dot good">{t('queue.holds')}</strong> : t('queue.waits', { place: i })}</td>
              {hasValues && <td class="id">{decodeText(value) ?? t('bytes', { count: value.length })}</td>}
              <td>
                <Written revision={fencingToken} />
              </td>
              <td>{durationText(lease.remainingSeconds)}</td>
              <td class="id if-wide">{fencingToken}</td>
              <td class="id if-wide">{lease.id}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Scroller>
  );
}
