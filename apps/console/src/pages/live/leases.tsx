import { containsSecret, decodeText, isSecretName, type Key, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Code, GatewayError } from '../../api/gateway.js';
import { type Lease, MAX_LEASES, readLeases } from '../../api/leases.js';
import { t } from '../../i18n/index.js';
import { formatRoute } from '../../session/route.js';
import { useSession } from '../../session/session.js';
import { Concealed } from '../../ui/concealed.js';
import { durationText } from '../../ui/duration-text.js';
import { Loading } from '../../ui/loading.js';
import { firstOfPage, Pager, usePages } from '../../ui/pager.js';
import { usePolling } from '../../ui/polling.js';
import { Scroller } from '../../ui/scroller.js';
import { Problem } from '../../ui/task.js';
import { TimeLeft, useSeconds } from '../../ui/time-left.js';
import { Written } from '../../ui/written.js';
import { type Queue, readQueues } from './queues.js';
import { RevokeDialog } from './revoke-dialog.js';

/** Between, the page counts down by itself. */
const REFRESH_MS = 5000;
const MAX_KEYS = 5;
/** A divisor of `MAX_LEASES`. */
const PAGE_LEASES = 20;
const PAGE_QUEUES = 5;
const PAGE_CONTENDERS = 10;
/** The part of a candidate's value that is checked for secrets. */
const MAX_CHECKED_LENGTH = 1000;

interface State {
  readonly leases: readonly Lease[];
  readonly count: number;
  readonly queues: readonly Queue[];
  /** Milliseconds since 1970. */
  readonly readAtMs: number;
}

/** Leases with their remaining time, and the locks and elections that depend on them. */
export function Leases(): JSX.Element {
  const [first, setFirst] = useState(0);
  const offset = first - (first % MAX_LEASES);
  return <SomeLeases key={offset} offset={offset} first={first} onPage={setFirst} />;
}

interface SomeLeasesProps {
  /** The index of the first lease that is read. */
  readonly offset: number;
  /** That of the first one that is shown. */
  readonly first: number;
  readonly onPage: (first: number) => void;
}

function SomeLeases({ offset, first, onPage }: SomeLeasesProps): JSX.Element {
  const session = useSession();
  const { gateway, keys, settings, isQuorumLost } = session;
  const [revoked, setRevoked] = useState<string>();
  const nowMs = useSeconds();
  const read = async (signal: AbortSignal): Promise<State | undefined> => {
    // Only a leader knows the times, and the requests that wait for one would take all connections of the page.
    if (isQuorumLost.peek()) return undefined;
    const { leases, count } = await readLeases(gateway, offset, signal);
    return { leases, count, queues: await readQueues(keys, leases), readAtMs: Date.now() };
  };
  const { result: state, error, refresh } = usePolling(read, REFRESH_MS);
  const [queues, queuesPager] = usePages(state?.queues ?? [], PAGE_QUEUES);
  const last = firstOfPage(first, state?.count ?? Number.POSITIVE_INFINITY, PAGE_LEASES);
  useEffect(() => onPage(last), [last]);
  if (error instanceof GatewayError && error.code === Code.PermissionDenied)
    return <p class="card">{t('leases.forbidden')}</p>;
  if (state === undefined) return error === undefined ? <Loading needsLeader /> : <Problem error={error} />;
  const { count, readAtMs } = state;
  const leases = state.leases
    .slice(first - offset, first - offset + PAGE_LEASES)
    .map((lease) => afterSeconds(lease, Math.floor((nowMs - readAtMs) / 1000)));
  return (
    <>
      <Problem error={error} />
      <section class="card">
        <h2>{t('queues')}</h2>
        {count > MAX_LEASES ? (
          <p class="muted">{t('queues.some', { first: offset + 1, last: Math.min(count, offset + MAX_LEASES) })}</p>
        ) : (
          queues.length === 0 && <p class="muted">{t('queues.none')}</p>
        )}
        {queues.map((queue) => (
          <QueueTable key={queue.name} queue={queue} onRevoke={setRevoked} />
        ))}
        {queuesPager}
      </section>
      <section class="card">
        <h2>{t('leases')}</h2>
        <p class="muted">{t(count === 0 ? 'leases.none' : 'leases.count', { count })}</p>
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
                          <button type="button" class="dangerous" onClick={() => setRevoked(lease.id)}>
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
        <Pager first={first} size={PAGE_LEASES} count={count} onChange={onPage} />
      </section>
      {revoked !== undefined && <RevokeDialog id={revoked} onRevoked={refresh} onClose={() => setRevoked(undefined)} />}
    </>
  );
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

function Proclaimed({ name, value }: { readonly name: Key; readonly value: Uint8Array }): JSX.Element {
  const text = decodeText(value) ?? t('bytes', { count: value.length });
  const isSecret = text !== '' && (isSecretName(name) || containsSecret(text.slice(0, MAX_CHECKED_LENGTH)));
  return <Concealed isSecret={isSecret}>{text}</Concealed>;
}

interface QueueTableProps {
  readonly queue: Queue;
  readonly onRevoke: (lease: string) => void;
}

function QueueTable({ queue: { name, contenders }, onRevoke }: QueueTableProps): JSX.Element {
  const session = useSession();
  const { rights } = session;
  // Candidates of elections have one, and it says who they are. Locks have none.
  const hasValues = contenders.some(({ value }) => value.length > 0);
  const [page, pager] = usePages(
    contenders.map((contender, place) => ({ ...contender, place })),
    PAGE_CONTENDERS,
  );
  return (
    <Scroller label={showKey(name)}>
      <table class="queue">
        <caption class="key-name">{showKey(name)}</caption>
        <thead>
          <tr>
            <th scope="col">{t('queue.state')}</th>
            {hasValues && <th scope="col">{t('value')}</th>}
            <th scope="col">{t('queue.asked')}</th>
            <th scope="col">{t('lease.remaining')}</th>
            <th scope="col" class="if-wide">
              {t('queue.token')}
            </th>
            <th scope="col" class="if-wide">
              {t('fact.lease')}
            </th>
            <th scope="col">
              <span class="unseen">{t('actions')}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {page.map(({ lease, fencingToken, value, place }) => (
            <tr key={lease}>
              <td>
                {place === 0 ? <strong class="dot good">{t('queue.holds')}</strong> : t('queue.waits', { place })}
              </td>
              {hasValues && (
                <td class="id">
                  <Proclaimed name={name} value={value} />
                </td>
              )}
              <td>
                <Written revision={fencingToken} />
              </td>
              <td>
                <TimeLeft lease={lease} />
              </td>
              <td class="id if-wide">{fencingToken}</td>
              <td class="id if-wide">{lease}</td>
              <td class="end">
                {session.canWrite(`${name}/${lease}`) && (
                  <button type="button" class="dangerous" onClick={() => onRevoke(lease)}>
                    {t('queue.end')}
                  </button>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {pager}
      {rights.value.isRoot && (
        <a href={formatRoute({ page: 'live', params: { tab: 'clients', of: `${showKey(name)}/` } })}>
          {t('clients.holder')}
        </a>
      )}
    </Scroller>
  );
}
