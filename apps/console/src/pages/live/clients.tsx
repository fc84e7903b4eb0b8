import {
  CLIENT_ORDERS,
  type ClientOrder,
  type ClientsReport,
  compareClients,
  type ListedClient,
  type ListedWatch,
} from '@kontiki/diagnosis';
import { type Key, parseKey, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { readClients } from '../../api/clients.js';
import { t, timeText } from '../../i18n/index.js';
import { numberText } from '../../i18n/number-text.js';
import { useSession } from '../../session/session.js';
import { Check } from '../../ui/check.js';
import { Choice } from '../../ui/choice.js';
import { durationText } from '../../ui/duration-text.js';
import { Filter } from '../../ui/filter.js';
import { Loading } from '../../ui/loading.js';
import { OneLine } from '../../ui/one-line.js';
import { usePages } from '../../ui/pager.js';
import { usePolling } from '../../ui/polling.js';
import { Scroller } from '../../ui/scroller.js';
import { sizeText } from '../../ui/size-text.js';
import { Problem } from '../../ui/task.js';

const REFRESH_MS = 5000;
const PAGE_CLIENTS = 20;

/** Who is connected to each member, or who watches a key and renews its lease. */
export function Clients(): JSX.Element {
  const { router, rights } = useSession();
  const key = router.route.value.params['of'] ?? '';
  const order = CLIENT_ORDERS.find((each) => each === router.route.value.params['sort']) ?? 'requests';
  if (!rights.value.isRoot) return <p class="card">{t('clients.forbidden')}</p>;
  return (
    <>
      <div class="bar events">
        <Filter name="of" label={t('clients.key')} shortcut="/" />
        <span class="space" />
        <span class="muted">{t('clients.sort')}</span>
        <Choice
          label={t('clients.sort')}
          options={CLIENT_ORDERS.map((each) => [each, t(`clients.${each}`)] as const)}
          value={order}
          onChange={(sort) => router.set({ sort }, true)}
        />
      </div>
      <Report key={key} name={parseKey(key)} order={order} />
    </>
  );
}

function Report({ name, order }: { readonly name: Key; readonly order: ClientOrder }): JSX.Element {
  const { gateway } = useSession();
  const { result: report, error } = usePolling((signal) => readClients(gateway, name, signal), REFRESH_MS);
  if (report === undefined) return error === undefined ? <Loading /> : <Problem error={error} />;
  return (
    <>
      <Problem error={error} />
      {report.key !== undefined && <KeyFacts about={report.key} members={report.members} />}
      {report.members.map((member) => (
        <MemberClients
          key={member.name}
          member={{ ...member, clients: member.clients.toSorted(compareClients(order)) }}
        />
      ))}
    </>
  );
}

function KeyFacts(props: { about: NonNullable<ClientsReport['key']>; members: ClientsReport['members'] }): JSX.Element {
  const { key, exists, changeRevision: revision, lease, contenders } = props.about;
  const renewer = props.members.flatMap(({ clients }) => clients).find(({ leaseCount }) => leaseCount > 0);
  return (
    <section class="card">
      <h2 class="key-name">{showKey(key)}</h2>
      {contenders > 0 && <p>{t('clients.lock', { count: contenders - 1 })}</p>}
      <p>{t(exists ? 'clients.put' : revision > 0 ? 'clients.deleted' : 'clients.absent', { revision })}</p>
      {lease !== '' && (
        <p>
          {t(renewer ? 'clients.renewer' : 'clients.noRenewer', { lease, address: renewer ? addressOf(renewer) : '' })}
        </p>
      )}
      <p class="muted">{t('clients.sentExplained')}</p>
    </section>
  );
}

function MemberClients({ member }: { readonly member: ClientsReport['members'][number] }): JSX.Element {
  const { name, problem, clients } = member;
  const [showsOwn, setShowsOwn] = useState(false);
  // Each tab of the console has several connections, which would hide the programs.
  const others = clients.filter(({ userAgent }) => userAgent !== navigator.userAgent);
  const ownCount = clients.length - others.length;
  const [page, pager] = usePages(showsOwn ? clients : others, PAGE_CLIENTS);
  return (
    <section class="card">
      <h2>{t('clients.member', { name })}</h2>
      {problem === undefined ? (
        <p class="muted">{t('clients.count', { count: clients.length })}</p>
      ) : (
        <p class="problem">{t('clients.silent', { problem })}</p>
      )}
      {ownCount > 0 && <Check label={t('clients.own', { count: ownCount })} isOn={showsOwn} onChange={setShowsOwn} />}
      {page.length > 0 && (
        <Scroller label={t('clients.member', { name })}>
          <table class="log clients">
            <thead>
              <tr>
                {(['address', 'user', 'agent', 'connected', 'requests', 'bytes', 'watches', 'leases'] as const).map(
                  (column) => (
                    <th
                      key={column}
                      scope="col"
                      class={column === 'agent' || column === 'connected' ? 'if-wide' : undefined}
                    >
                      {t(`clients.${column}`)}
                    </th>
                  ),
                )}
              </tr>
            </thead>
            <tbody>
              {page.map((client) => (
                <ClientRow key={client.id} client={client} />
              ))}
            </tbody>
          </table>
        </Scroller>
      )}
      {pager}
    </section>
  );
}

function ClientRow({ client }: { readonly client: ListedClient }): JSX.Element {
  const { user, userAgent, sinceMs, isClosed, watches, renewals, watchCount, pendingCount, leaseCount } = client;
  const { recent } = client;
  const perSecond = (count: number): number => (count * 1000) / Math.max(recent!.windowMs, 1000);
  const users = new Set([user, ...watches.map((each) => each.user), ...renewals.map((each) => each.user)]);
  return (
    <tr>
      <td class="id">{addressOf(client)}</td>
      <td class="name">{[...users].filter(Boolean).map(visible).join(', ')}</td>
      <td class="name id if-wide">
        <OneLine text={visible(userAgent)} />
      </td>
      <td class="if-wide">{isClosed ? t('clients.closed') : sinceMs > 0 && timeText(new Date(sinceMs))}</td>
      <td>{recent ? numberText(Math.ceil(perSecond(recent.requests))) : '–'}</td>
      <td class="size">{recent ? sizeText(Math.ceil(perSecond(recent.receivedBytes + recent.sentBytes))) : '–'}</td>
      <td class="name">
        {watches.map((watch, at) => (
          <Watch key={at} watch={watch} />
        ))}
        {watchCount > watches.length && <div>{t('lease.more', { count: watchCount - watches.length })}</div>}
        {watchCount > watches.length && pendingCount > 0 && <div>{t('clients.pending', { count: pendingCount })}</div>}
      </td>
      <td>
        {renewals.map(({ lease, agoMs }) => (
          <div key={lease}>
            <span class="id">{lease}</span>{' '}
            <span class="muted">{t('clients.ago', { time: durationText(Math.round(agoMs / 1000)) })}</span>
          </div>
        ))}
        {leaseCount > renewals.length && t('lease.more', { count: leaseCount - renewals.length })}
      </td>
    </tr>
  );
}

function Watch({ watch: { kind, key, rangeEnd, delivery } }: { readonly watch: ListedWatch }): JSX.Element {
  const state = { SENT: 'dot good', QUEUED: 'dot bad', NOT_SENT: 'dot bad' }[delivery as string] ?? 'muted';
  return (
    <div>
      <span class="id">
        <OneLine text={t(`clients.range.${kind}`, { key: showKey(key), end: showKey(rangeEnd) })} />
      </span>{' '}
      {delivery !== 'NO_CHANGE' && <span class={state}>{t(`clients.delivery.${delivery}`)}</span>}
    </div>
  );
}

function addressOf({ address, isProxy }: ListedClient): string {
  return isProxy ? t('clients.proxy', { address }) : address || t('clients.unix');
}

/** Control characters, and those that change the direction of text, are shown by their number. */
function visible(text: string): string {
  return text.replace(/\p{C}/gu, (character) => `<U+${character.codePointAt(0)!.toString(16).toUpperCase()}>`);
}
