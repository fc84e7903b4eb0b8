import { hexId, type IdentityReport } from '@kontiki/cluster';
import { type HttpHandler, onlyGet, type Routes, textResponse } from '@kontiki/daemon/http';
import { IDENTITY_HEADER } from '@kontiki/rafthttp';
import type { Parts } from '../member-parts.js';
import { identityReportOf } from '../recovery/acquire-identity.js';

/** etcd responds with 404. */
export const IDENTITY_PATH = '/members/identity';

export function identityHandler(member: Parts<'consensus' | 'membership'>): HttpHandler {
  return onlyGet(() => {
    const report = identityReportOf(member);
    return {
      status: 200,
      headers: { 'Content-Type': 'application/json', 'X-Etcd-Cluster-ID': hexId(member.consensus.clusterId) },
      body: JSON.stringify({ ...report, memberId: hexId(report.memberId), leader: hexId(report.leader) }),
    };
  });
}

/** @returns `undefined` if it is not the response of {@link identityHandler} */
export function parseIdentityReport(json: Readonly<Record<string, unknown>>): IdentityReport | undefined {
  const { identity, term, applied } = json;
  const [memberId, leader] = [json['memberId'], json['leader']].map((hex) =>
    typeof hex === 'string' && /^[0-9a-f]{1,16}$/.test(hex) ? BigInt(`0x${hex}`) : undefined,
  );
  if (identity !== undefined && (typeof identity !== 'string' || !/^[\w-]{1,64}$/.test(identity))) return undefined;
  if (memberId === undefined || leader === undefined) return undefined;
  if (typeof term !== 'number' || typeof applied !== 'number') return undefined;
  return { identity, memberId, leader, term, applied };
}

/**
 * The same routes, which reject members with another identity. Otherwise such a member could report this one as corrupt,
 * or take its hashes and its removals for those of its own cluster.
 */
export function routesForOwnCluster({ peerGuard }: Parts<'peerGuard'>, routes: Routes): Routes {
  const header = IDENTITY_HEADER.toLowerCase();
  return new Map(
    [...routes].map(([path, handler]) => {
      const guarded: HttpHandler = (request) => {
        const [own, other] = [peerGuard.identity, request.headers[header]];
        const isForeign = own !== undefined && other !== undefined && own !== other;
        return isForeign ? textResponse(412, 'cluster ID mismatch: another cluster identity') : handler(request);
      };
      return [path, Object.assign(guarded, handler)];
    }),
  );
}
