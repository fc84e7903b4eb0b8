/* Combines what the members say about their clients, for `kontikictl clients` and the console. */

/** See `ClientWatch.Delivery` in kontiki.proto. */
type Delivery = 'NO_CHANGE' | 'SENT' | 'QUEUED' | 'NOT_SENT' | 'STARTS_LATER' | 'FILTERED';
type Texts<Name extends string> = Readonly<Partial<Record<Name, string>>>;

type Member = Texts<'ID' | 'name'> & { readonly clientURLs?: readonly string[] };

/** A `ListClientsResponse` as the JSON gateway writes it. */
export interface ClientsPage {
  readonly header: Texts<'member_id' | 'revision'>;
  readonly key?: Texts<'key' | 'changeRevision' | 'lease' | 'contenders'> & { readonly exists?: boolean };
  readonly members?: readonly Member[];
  readonly clients?: readonly (Texts<'ID' | 'address' | 'user' | 'userAgent' | 'sinceMs'> &
    Texts<'watchCount' | 'pendingCount' | 'leaseCount'> & {
      readonly proxy?: boolean;
      readonly closed?: boolean;
      readonly recent?: Texts<keyof ClientTraffic>;
      readonly watches?: readonly (Texts<'key' | 'rangeEnd' | 'user'> & { readonly delivery?: Delivery })[];
      readonly renewals?: readonly Texts<'lease' | 'user' | 'agoMs'>[];
    })[];
}

/** Keys have one character for each byte. Ids of leases are hexadecimal, as `lease grant` prints them. */
export interface ListedWatch {
  readonly kind: 'key' | 'prefix' | 'range' | 'from' | 'all';
  readonly key: string;
  readonly rangeEnd: string;
  readonly user: string;
  readonly delivery: Delivery;
}

/** See `ClientTraffic` in kontiki.proto. */
export type ClientTraffic = Readonly<Record<'requests' | 'receivedBytes' | 'sentBytes' | 'windowMs', number>>;

/** The counts include what is not listed. */
export interface ListedClient {
  readonly id: number;
  readonly address: string;
  readonly user: string;
  readonly userAgent: string;
  /** Milliseconds since 1970; 0 if it is not known. */
  readonly sinceMs: number;
  readonly isProxy: boolean;
  readonly isClosed: boolean;
  readonly watches: ListedWatch[];
  renewals: { readonly lease: string; readonly user: string; readonly agoMs: number }[];
  watchCount: number;
  pendingCount: number;
  leaseCount: number;
  /** Absent if the client is closed, or its member does not count. */
  recent?: ClientTraffic;
}

export const CLIENT_ORDERS = ['connected', 'requests', 'bytes'] as const;
export type ClientOrder = (typeof CLIENT_ORDERS)[number];

/** Puts the busiest clients first, and those without counts last. It compares rates: each member has its own window. */
export function compareClients(order: ClientOrder): (a: ListedClient, b: ListedClient) => number {
  const rateOf = ({ recent }: ListedClient): number => {
    if (recent === undefined || order === 'connected') return -1;
    return (order === 'requests' ? recent.requests : recent.receivedBytes + recent.sentBytes) / recent.windowMs;
  };
  return (a, b) => rateOf(b) - rateOf(a) || a.id - b.id;
}

export interface ClientsReport {
  /** As the most recent member has it. Absent if no key was asked for, or no member has answered. */
  readonly key?: {
    readonly key: string;
    readonly exists: boolean;
    readonly changeRevision: number;
    /** Empty if it has none. */
    readonly lease: string;
    readonly contenders: number;
  };
  /** One with a `problem` has not answered. */
  readonly members: readonly { readonly name: string; readonly problem?: string; readonly clients: ListedClient[] }[];
}

/**
 * Asks all members for their clients, or for those of a key.
 * @param key  in base64; empty for all clients
 * @param ask  must resolve with all pages of a member, or reject with an error that says why there are none
 */
export async function listClients(
  members: readonly Member[],
  key: string,
  ask: (member: Member, key: string) => Promise<readonly ClientsPage[]>,
): Promise<ClientsReport> {
  const answerOf = (member: Member, asked: string) =>
    ask(member, asked).then(
      (pages) => ({ member, pages, problem: undefined }),
      ({ message }: Error) => ({ member, pages: [], problem: message }),
    );
  const revisionOf = ({ pages }: { readonly pages: readonly ClientsPage[] }) => Number(pages[0]?.header.revision ?? 0);
  const first = await Promise.all(members.map((member) => answerOf(member, key)));
  const found = first.toSorted((a, b) => revisionOf(b) - revisionOf(a))[0]?.pages[0]?.key;
  // A lock may have changed hands, so that members have answered for different keys.
  const answers = await Promise.all(
    first.map((answer) => {
      const own = answer.pages[0]?.key?.key;
      return own === undefined || own === found?.key ? answer : answerOf(answer.member, found!.key!);
    }),
  );
  const changeRevision = Number(found?.changeRevision ?? 0);
  const listed = answers.map((answer) => ({
    name: answer.member.name || BigInt(answer.member.ID!).toString(16),
    ...(answer.problem !== undefined && { problem: answer.problem }),
    clients: clientsOf(answer.pages, revisionOf(answer) < changeRevision),
  }));
  listed.sort((a, b) => (a.name < b.name ? -1 : 1));
  keepLastRenewals(listed.flatMap(({ clients }) => clients));
  if (found === undefined) return { members: listed };
  const { exists = false, lease, contenders = 0 } = found;
  return {
    key: { key: atob(found.key!), exists, changeRevision, lease: hexOf(lease), contenders: Number(contenders) },
    members: listed.map((each) => ({ ...each, clients: each.clients.filter((c) => c.watchCount + c.leaseCount > 0) })),
  };
}

/** @param isBehind  the member lacks the last change of the key, so what it says is about an earlier one */
function clientsOf(pages: readonly ClientsPage[], isBehind: boolean): ListedClient[] {
  const clients = new Map<number, ListedClient>();
  for (const part of pages.flatMap((page) => page.clients ?? [])) {
    const { address = '', user = '', userAgent = '', proxy: isProxy = false, closed: isClosed = false } = part;
    const id = Number(part.ID);
    const client: ListedClient = clients.get(id) ?? {
      ...{ id, address, user, userAgent, sinceMs: Number(part.sinceMs ?? 0), isProxy, isClosed },
      ...{ watches: [], renewals: [], watchCount: 0, pendingCount: 0, leaseCount: 0 },
    };
    clients.set(id, client);
    client.watchCount += Number(part.watchCount ?? 0);
    client.pendingCount += Number((isBehind ? part.watchCount : part.pendingCount) ?? 0);
    client.leaseCount += Number(part.leaseCount ?? 0);
    if (part.recent !== undefined) client.recent = addTraffic(client.recent, part.recent);
    for (const watch of part.watches ?? []) {
      const [key, rangeEnd] = [atob(watch.key ?? ''), atob(watch.rangeEnd ?? '')];
      const delivery = isBehind ? 'NOT_SENT' : (watch.delivery ?? 'NO_CHANGE');
      client.watches.push({ kind: kindOf(key, rangeEnd), key, rangeEnd, user: watch.user ?? '', delivery });
    }
    for (const renewal of part.renewals ?? [])
      client.renewals.push({
        lease: hexOf(renewal.lease),
        user: renewal.user ?? '',
        agoMs: Number(renewal.agoMs ?? 0),
      });
  }
  return [...clients.values()].sort(compareClients('connected'));
}

/** The connections of a proxy can be on several pages. */
function addTraffic(before: ClientTraffic | undefined, part: Texts<keyof ClientTraffic>): ClientTraffic {
  const sum = (name: keyof ClientTraffic): number => (before?.[name] ?? 0) + Number(part[name] ?? 0);
  const windowMs = Number(part.windowMs);
  return { requests: sum('requests'), receivedBytes: sum('receivedBytes'), sentBytes: sum('sentBytes'), windowMs };
}

/** After a client has moved to another member, both remember a renewal. */
function keepLastRenewals(clients: readonly ListedClient[]): void {
  const all = clients.flatMap(({ renewals }) => renewals).sort((a, b) => b.agoMs - a.agoMs);
  const last = new Map(all.map((renewal) => [renewal.lease, renewal]));
  for (const client of clients) {
    const kept = client.renewals.filter((renewal) => last.get(renewal.lease) === renewal);
    client.leaseCount -= client.renewals.length - kept.length;
    client.renewals = kept;
  }
}

function kindOf(key: string, rangeEnd: string): ListedWatch['kind'] {
  if (rangeEnd === '') return 'key';
  if (rangeEnd === '\0') return key === '\0' ? 'all' : 'from';
  const isPrefix = rangeEnd === key.slice(0, -1) + String.fromCharCode(key.charCodeAt(key.length - 1) + 1);
  return isPrefix ? 'prefix' : 'range';
}

function hexOf(lease: string | undefined): string {
  return lease === undefined ? '' : BigInt(lease).toString(16).padStart(16, '0');
}
