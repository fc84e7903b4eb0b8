import { single } from '@kontiki/mvcc';
import { rpc } from '@kontiki/proto';
import { KeepAliveResponseFields } from '@kontiki/proto/internal';
import { CallerPermissions, HeaderField, header } from '@kontiki/rules';
import { checkKeepAlivePermission } from '@kontiki/rules/internal';
import type { Counter } from '@kontiki/std';
import { lackOfMemory } from '../../../admission/errors.js';
import type { UserGate } from '../../../admission/quotas/user-gate.js';
import { admitLeaseGrant } from '../../../admission/write-admission.js';
import { LEASE_NOT_FOUND_TTL } from '../../../consensus/lease-forwarder.js';
import { RenewalStream } from '../../../consensus/renewal-stream.js';
import { TimeToLiveEncoder } from '../../../consensus/time-to-live.js';
import type { Parts } from '../../../member-parts.js';
import type { MeasuredSource } from '../../../reads/large-response.js';
import { respondEncoded } from '../../respond-encoded.js';
import { ResponseWithHeader } from '../../response-with-header.js';
import { type Service, service } from '../../service.js';
import type { ClientTable } from '../clients/client-table.js';
import { encodeLeaseList } from './lease-list.js';

/** TTL in the response of LeaseTimeToLive if the lease does not exist. */
const NOT_FOUND = -1;
/** A longer list of keys is encoded as the client reads it. */
const MAX_WHOLE_BYTES = 16 * 1024;

/** At its memory budget, a member refuses a stream of renewals only beyond both numbers, which a leak reaches. */
const FREE_STREAMS = { inAll: 1000, perConnection: 16 };

export interface LeaseServiceOptions {
  /** Counts renewals. */
  readonly renewed: Counter;
  readonly users: UserGate;
  readonly clients: ClientTable;
}

export function leaseService(
  member: Parts<'consensus' | 'leases' | 'auth' | 'quota' | 'autopilot' | 'memory' | 'renewals' | 'holdings'>,
  options: LeaseServiceOptions,
): Service {
  const headers = new HeaderField(member.consensus);
  const streams = { inAll: 0, byClient: new Map<unknown, number>() };
  const countStream = (client: unknown, change: number): void => {
    const count = (streams.byClient.get(client) ?? 0) + change;
    streams.inAll += change;
    if (count === 0) streams.byClient.delete(client);
    else streams.byClient.set(client, count);
  };
  return service(rpc.LeaseDefinition, {
    async leaseGrant(request, call) {
      const refusal = options.users.leaseRefusal(call.by?.user);
      if (refusal !== undefined) throw refusal;
      admitLeaseGrant(member, request);
      const reply = await member.consensus.leaseGrant(
        request.ID === 0n ? { ...request, ID: unusedId(member) } : request,
        call,
      );
      return { ...reply, header: header(member.consensus, reply.header?.revision) };
    },

    async leaseRevoke(request, call) {
      const reply = await member.consensus.leaseRevoke(request, call);
      call.executed?.(reply.header?.revision ?? 0, reply);
      return { header: header(member.consensus, reply.header?.revision) };
    },

    leaseKeepAlive(stream) {
      const { client } = stream;
      const isFree =
        streams.inAll < FREE_STREAMS.inAll || (streams.byClient.get(client) ?? 0) < FREE_STREAMS.perConnection;
      if (!isFree && member.memory?.limitsClients) throw lackOfMemory(member.memory);
      countStream(client, 1);
      // It counts for its user, but a refusal would end existing leases.
      const release = member.holdings.isEnabled ? member.holdings.addStream(stream.admission.by?.user) : undefined;
      const remember = options.clients.renewalsOf(stream);
      return new Promise<void>((resolve, reject) => {
        const renewals = new RenewalStream({
          leases: member.renewals,
          readBarrier: () => member.consensus.readBarrier(),
          revision: () => headers.shown(),
          respond(revision, id, ttlSeconds) {
            if (ttlSeconds !== LEASE_NOT_FOUND_TTL) {
              options.renewed.add();
              remember(id);
            }
            if (
              !stream.writeWith(new ResponseWithHeader(headers, revision, new KeepAliveResponseFields(id, ttlSeconds)))
            )
              return stream.drained();
          },
          isOpen: () => !member.auth.enabled,
          admit: (ID) => stream.admission.admit(checkKeepAlivePermission, { ID }),
          fail: reject,
        });
        stream.onCancel(() => renewals.cancel());
        stream
          .receive(({ ID }) => renewals.renew(ID))
          .then(() => renewals.settled())
          .then(resolve, reject);
      }).finally(() => {
        countStream(client, -1);
        release?.();
      });
    },

    leaseTimeToLive({ ID, keys: withKeys }, call) {
      const respond = async (): Promise<void> => {
        const lease = await member.renewals.timeToLive(ID, withKeys);
        const { ttlSeconds: TTL = NOT_FOUND, grantedSeconds: grantedTTL = 0, keys = [] } = lease ?? {};
        for (const key of keys) member.auth.checkSessionPermission(call.by, 'read', single(key));
        const fields = { header: header(member.consensus), ID, TTL, grantedTTL };
        const encoder = new TimeToLiveEncoder({ ...fields, keys });
        const { byteLength } = encoder;
        if (byteLength <= MAX_WHOLE_BYTES) return respondEncoded(call, encoder.take(byteLength), fields);
        const sourceOf = (from: TimeToLiveEncoder): MeasuredSource => ({
          byteLength,
          read: async (into) => from.read(into),
          reopen: () => sourceOf(new TimeToLiveEncoder({ ...fields, keys })),
        });
        await call.respondFrom({ ...sourceOf(encoder), summary: fields }, fields.header.revision);
      };
      return void respond().catch((error: unknown) => call.fail(error));
    },

    /** Requires read permission for the keys of all leases. */
    leaseLeases(_request, call) {
      const ids = member.leases.ids(member.consensus.nowMs());
      const caller = new CallerPermissions(member, call.by, true);
      if (member.auth.enabled) for (const id of ids) caller.mustMayWithLease('read', id);
      const fields = { header: header(member.consensus) };
      return respondEncoded(call, encodeLeaseList(fields.header, ids), fields);
    },
  });
}

function unusedId(member: Parts<'consensus' | 'leases' | 'auth' | 'quota' | 'renewals'>): bigint {
  for (;;) {
    const id = member.consensus.nextLeaseId();
    if (id !== 0n && !member.leases.has(id)) return id;
  }
}
