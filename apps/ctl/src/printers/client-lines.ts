import type { ClientsReport, ListedClient, ListedWatch } from '@kontiki/diagnosis';
import { fromLatin1 } from '@kontiki/std';
import type { GoValue } from '../formats/go/json.js';
import { quote } from '../formats/go/quote.js';
import { humanBytes } from '../formats/human-bytes.js';
import { forCell, toText } from '../formats/text.js';
import { ageText } from './age-text.js';

const DELIVERIES: Readonly<Record<ListedWatch['delivery'], string>> = {
  NO_CHANGE: '',
  SENT: ': last change sent',
  QUEUED: ': last change queued or sent, the client reads slowly',
  NOT_SENT: ': last change NOT sent yet',
  STARTS_LATER: ': starts after the last change',
  FILTERED: ': filters the last change out',
};

/** The clients of each member. Everything that a client has chosen is quoted. */
export function* clientLines({ key, members }: ClientsReport, nowMs: number): Generator<string> {
  if (key !== undefined) yield* keyLines(key, members);
  for (const { name, problem, clients } of members) {
    const count = `${clients.length} ${clients.length === 1 ? 'client' : 'clients'}${key ? ' of this key' : ''}`;
    yield forCell(`Member ${name}${problem === undefined ? `: ${count}` : ` did not answer: ${problem}`}`);
    for (const client of clients) {
      const since = client.sinceMs === 0 ? '' : `, connected ${ageText(Math.max(0, nowMs - client.sinceMs))} ago`;
      yield `  ${clientText(client)}${client.isClosed ? ', disconnected' : since}`;
      if (client.recent !== undefined) yield `    ${trafficText(client.recent)}`;
      yield* holdingLines(client);
    }
  }
}

function* keyLines(about: NonNullable<ClientsReport['key']>, members: ClientsReport['members']): Generator<string> {
  const { key, exists, changeRevision, lease, contenders } = about;
  yield `Key:         ${keyText(key)}${exists ? '' : ' (does not exist)'}`;
  if (contenders > 0) yield `Lock:        held by this key, ${contenders - 1} waiting`;
  const change = `${exists ? 'put' : 'delete'} at revision ${changeRevision}`;
  yield `Last change: ${changeRevision === 0 ? 'none in the history' : change}`;
  if (lease !== '') {
    const renewer = members.flatMap(({ clients }) => clients).find(({ leaseCount }) => leaseCount > 0);
    const by =
      renewer === undefined ? 'no member that answered remembers a renewal' : `renewed by ${clientText(renewer)}`;
    yield `Lease:       ${lease}, ${by}`;
  }
  yield '';
}

function clientText({ address, user, userAgent, isProxy }: ListedClient): string {
  const agent = userAgent === '' ? '' : ` ${quote(userAgent)}`;
  return `${forCell(address) || 'unix socket'}${isProxy ? ' (proxy)' : ''}${agent}${userText(user)}`;
}

function trafficText({ requests, receivedBytes, sentBytes, windowMs }: NonNullable<ListedClient['recent']>): string {
  const bytes = `${humanBytes(receivedBytes)} in, ${humanBytes(sentBytes)} out`;
  return `last ${ageText(windowMs)}: ${requests} ${requests === 1 ? 'request' : 'requests'}, ${bytes}`;
}

function* holdingLines({ user, watches, renewals, ...counts }: ListedClient): Generator<string> {
  const other = (own: string): string => userText(own === user ? '' : own);
  for (const watch of watches) yield `    watches ${rangeText(watch)}${other(watch.user)}${DELIVERIES[watch.delivery]}`;
  if (counts.watchCount > watches.length) {
    const pending = counts.pendingCount > 0 ? `, ${counts.pendingCount} of them wait for the last change` : '';
    yield `    ${counts.watchCount} watches in all${pending} (--limit 0 prints them)`;
  }
  for (const { lease, agoMs, ...renewal } of renewals)
    yield `    renewed lease ${lease} ${ageText(agoMs)} ago${other(renewal.user)}`;
  if (counts.leaseCount > renewals.length) yield `    ${counts.leaseCount} leases in all (--limit 0 prints them)`;
}

function rangeText({ kind, key, rangeEnd }: ListedWatch): string {
  if (kind === 'all') return 'all keys';
  if (kind === 'range') return `range ${keyText(key)} to ${keyText(rangeEnd)}`;
  return `${kind === 'from' ? 'keys from' : kind} ${keyText(key)}`;
}

function userText(user: string): string {
  return user === '' ? '' : ` as ${quote(user)}`;
}

function keyText(key: string): string {
  return quote(toText(fromLatin1(key)));
}

/** Keys are bytes, as in all JSON output. */
export function clientsObject({ key, members }: ClientsReport): GoValue {
  const watchOf = (watch: ListedWatch): GoValue => ({
    ...watch,
    key: fromLatin1(watch.key),
    rangeEnd: fromLatin1(watch.rangeEnd),
  });
  return {
    key: key && { ...key, key: fromLatin1(key.key) },
    members: members.map((member) => ({
      ...member,
      clients: member.clients.map((client) => ({ ...client, watches: client.watches.map(watchOf) })),
    })),
  };
}
