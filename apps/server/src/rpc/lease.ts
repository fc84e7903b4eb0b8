import { single } from '@kontiki/mvcc';
import { rpc } from '@kontiki/proto';
import { CallerPermissions, checkKeepAlivePermission, HeaderField, header } from '@kontiki/rules';
import { type Counter, toLatin1 } from '@kontiki/std';
import { costOfLease } from '../apply/quota.js';
import { LEASE_NOT_FOUND_TTL } from '../consensus/lease-forwarder.js';
import type { Node } from '../consensus/node.js';
import { RenewalStream } from '../consensus/renewal-stream.js';
import { checkQuota } from './check-quota.js';
import { KeepAliveResponseFields } from './keep-alive-response.js';
import { ResponseWithHeader } from './response-with-header.js';
import { type Service, service } from './service.js';

/** TTL in the response of LeaseTimeToLive if the lease does not exist. */
const NOT_FOUND = -1;

export interface LeaseServiceOptions {
  /** Counts renewals. */
  readonly renewed: Counter;
}

export function leaseService(node: Node, options: LeaseServiceOptions): Service {
  const headers = new HeaderField(node);
  return service(rpc.LeaseDefinition, {
    async leaseGrant(request) {
      checkQuota(node, costOfLease());
      const reply = await node.leaseGrant(request.ID === 0n ? { ...request, ID: unusedId(node) } : request);
      return { ...reply, header: header(node, reply.header?.revision) };
    },

    async leaseRevoke(request, { by }) {
      const reply = await node.leaseRevoke(request, by);
      return { header: header(node, reply.header?.revision) };
    },

    leaseKeepAlive(stream) {
      const cancelled = new AbortController();
      stream.onCancel(() => cancelled.abort());
      return new Promise((resolve, reject) => {
        const renewals = new RenewalStream({
          leases: node.renewals,
          revision: () => headers.shown(),
          respond(revision, id, ttlSeconds) {
            if (ttlSeconds !== LEASE_NOT_FOUND_TTL) options.renewed.add();
            if (
              !stream.writeWith(new ResponseWithHeader(headers, revision, new KeepAliveResponseFields(id, ttlSeconds)))
            )
              return stream.drained();
          },
          isOpen: () => !node.auth.enabled,
          admit: (ID) => stream.admission.admit(checkKeepAlivePermission, { ID }),
          fail(error) {
            if (!cancelled.signal.aborted) reject(error);
          },
          signal: cancelled.signal,
        });
        stream
          .receive(({ ID }) => renewals.renew(ID))
          .then(() => (cancelled.signal.aborted ? undefined : renewals.settled()))
          .then(resolve, reject);
      });
    },

    async leaseTimeToLive({ ID, keys }, { by }) {
      const lease = await node.renewals.timeToLive(ID, keys);
      for (const key of lease?.keys ?? []) node.auth.checkSessionPermission(by, 'read', single(toLatin1(key)));
      if (lease === undefined) return { header: header(node), ID, TTL: NOT_FOUND, grantedTTL: 0, keys: [] };
      return {
        header: header(node),
        ID,
        TTL: lease.ttlSeconds,
        grantedTTL: lease.grantedSeconds,
        keys: [...lease.keys],
      };
    },

    /** Requires read permission for the keys of all leases. */
    leaseLeases(_request, { by }) {
      const caller = new CallerPermissions(node, by, true);
      if (node.auth.enabled) for (const { id } of node.leases.list(node.nowMs())) caller.mustMayWithLease('read', id);
      return { header: header(node), leases: node.leases.list(node.nowMs()).map(({ id }) => ({ ID: id })) };
    },
  });
}

function unusedId(node: Node): bigint {
  for (;;) {
    const id = node.nextLeaseId();
    if (id !== 0n && !node.leases.has(id)) return id;
  }
}
