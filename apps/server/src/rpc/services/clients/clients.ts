import { RpcError } from '@kontiki/daemon/grpc';
import type { KeyRange } from '@kontiki/mvcc';
import { contains } from '@kontiki/mvcc/internal';
import { errors, kontiki } from '@kontiki/proto';
import { header } from '@kontiki/rules';
import { type Clock, fromLatin1, toLatin1 } from '@kontiki/std';
import type { Parts } from '../../../member-parts.js';
import type { Renewal } from '../../../memory/renewers.js';
import type { Pause, RangeScheduler } from '../../../reads/range-scheduler.js';
import { type Service, type StreamCall, service } from '../../service.js';
import { fromMember } from '../cluster.js';
import { ClientPages } from './client-pages.js';
import type { ClientTable } from './client-table.js';
import { findAuthors, type SearchAudit } from './find-authors.js';
import { findKey } from './find-key.js';
import { type ListClientsAt, type ListStream, relayList } from './relay.js';
import type { WatcherOwners } from './watcher-owners.js';

/** So many clients, watchers or leases are looked at before the scheduler may end the time slice. */
const STEPS_PER_PAUSE = 500;

export interface ClientsDependencies {
  readonly clients: ClientTable;
  readonly watchers: WatcherOwners;
  readonly scheduler: Pick<RangeScheduler, 'run'>;
  readonly listAt: ListClientsAt | undefined;
  readonly searchAudit: SearchAudit;
  readonly clock: Pick<Clock, 'monotonic'>;
}

type Member = Parts<'consensus' | 'store' | 'leases' | 'renewers' | 'membership'>;

/** It reads what this member has, so it works without a leader. */
export function clientsService(member: Member, dependencies: ClientsDependencies): Service {
  return service(kontiki.ClientsDefinition, {
    async authors({ revisions }, call) {
      const ids = member.membership.list().map(({ id }) => id);
      const found = await findAuthors(dependencies.searchAudit, ids, revisions);
      // Permissions may have changed during the search.
      call.reauthorize();
      return { header: header(member.consensus), ...found };
    },
    list: (stream) =>
      stream.receive((request) => {
        if (request.limit < 0)
          throw new RpcError(errors.GrpcCode.InvalidArgument, 'the limit is negative: use 0 to list everything');
        const cancelled = new AbortController();
        stream.onCancel(() => cancelled.abort(new RpcError(errors.GrpcCode.Canceled, 'context canceled')));
        const { signal } = cancelled;
        const { scheduler, listAt } = dependencies;
        if (request.memberID === 0n || request.memberID === member.consensus.memberId)
          return scheduler.run(stream.client, (pause) => send(member, dependencies, request, stream, signal, pause));
        if (listAt === undefined) throw new RpcError(errors.GrpcCode.Unimplemented, 'ask that member itself');
        return relayList(member, listAt, request, stream, signal);
      }),
  });
}

/** Sends each page when the client has read the last one. What begins or ends meanwhile may be listed or not. */
async function send(
  member: Member,
  dependencies: ClientsDependencies,
  request: kontiki.ListClientsRequest,
  stream: ListStream,
  signal: AbortSignal,
  pause: Pause,
): Promise<void> {
  const key = request.key.length === 0 ? undefined : await findKey(member, toLatin1(request.key), signal, pause);
  const pages = new ClientPages(request.limit || Number.POSITIVE_INFINITY);
  let response = { header: header(member.consensus), key, members: member.membership.list().map(fromMember) };
  const write = (): boolean => {
    // Permissions may have changed since the last page.
    stream.admission.mustStill('root', undefined);
    const hasRoom = stream.write({ ...response, clients: pages.take() });
    response = { ...response, key: undefined, members: [] };
    return hasRoom;
  };
  let steps = 0;
  for (const _ of collect(member, dependencies, key, pages)) {
    if (!pages.isFull && ++steps % STEPS_PER_PAUSE !== 0) continue;
    await pause(pages.isFull && !write() ? stream.drained() : undefined);
    signal.throwIfAborted();
  }
  write();
}

/** Adds everything that belongs to the list to `pages`, and yields after each thing that it has looked at. */
function* collect(
  { store, renewers }: Member,
  { clients, watchers, clock }: ClientsDependencies,
  key: kontiki.ClientsKey | undefined,
  pages: ClientPages,
): Generator<void> {
  const name = key && toLatin1(key.key);
  for (let watcher = 0; watcher < watchers.end; watcher++) {
    yield;
    const stream = watchers.streamOf(watcher) as StreamCall<never, never> | undefined;
    if (stream === undefined || (name !== undefined && !contains(store.watchers.rangeOf(watcher), name))) continue;
    const delivery = key === undefined ? kontiki.ClientWatch_Delivery.NO_CHANGE : watchers.deliveryOf(watcher, key);
    pages.addWatch(clients.of(stream), delivery, () => ({
      ...toEtcd(store.watchers.rangeOf(watcher)),
      user: clients.userOf(stream),
      delivery,
    }));
  }
  const addRenewal = (lease: bigint, { client, user, atMs }: Renewal): void =>
    pages.addRenewal(client, { lease, user, agoMs: Math.round(clock.monotonic() - atMs) });
  const last = key && renewers.of(key.lease);
  if (key !== undefined && last !== undefined) addRenewal(key.lease, last);
  for (const [lease, renewal] of key === undefined ? renewers.all() : []) {
    if (renewal.client.connections > 0) addRenewal(lease, renewal);
    yield;
  }
  for (const [client, traffic] of clients.traffic.recent()) {
    if (key === undefined || pages.has(client)) pages.addTraffic(client, traffic);
    yield;
  }
}

function toEtcd({ start, end, single }: KeyRange): Pick<kontiki.ClientWatch, 'key' | 'rangeEnd'> {
  return { key: fromLatin1(start), rangeEnd: fromLatin1(single ? '' : (end ?? '\0')) };
}
