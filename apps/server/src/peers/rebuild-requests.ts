import { hexId, type Membership, REBUILD_PHASES, type Removal, removalOf } from '@kontiki/cluster';
import { type HttpHandler, type HttpResponse, onlyGet, textResponse } from '@kontiki/daemon/http';
import type { RejoinReadiness } from '../membership/rebuilds.js';

/** Neither path is one of etcd, whose members respond with 404. */
export const REMOVAL_PATH = '/members/removal';
export const REJOIN_PATH = '/members/rejoin';

export interface RebuildRequestPorts {
  readonly clusterId: bigint;
  readonly membership: Membership;
  /** @param sizeBytes  of the database that this member would receive */
  rejoinReadiness(sizeBytes: number): Promise<RejoinReadiness>;
}

/**
 * Handles `/members/removal?id=HEX`, with which a removed member asks whether it is being rebuilt, and
 * `/members/rejoin?size=BYTES`, with which a member is asked before its rebuild whether it could join again.
 */
export function rebuildHandlers(ports: RebuildRequestPorts): readonly (readonly [string, HttpHandler])[] {
  const json = (value: unknown): HttpResponse => ({
    status: 200,
    headers: { 'Content-Type': 'application/json', 'X-Etcd-Cluster-ID': hexId(ports.clusterId) },
    body: JSON.stringify(value),
  });
  const removal = onlyGet(({ query }) => {
    const id = query.get('id') ?? '';
    if (!/^[0-9a-f]{1,16}$/.test(id)) return textResponse(400, 'id must be a hexadecimal member id');
    return json(removalOf(ports.membership, BigInt(`0x${id}`)));
  });
  const rejoin = onlyGet(async ({ query }) => {
    const size = query.get('size') ?? '';
    if (!/^\d{1,15}$/.test(size)) return textResponse(400, 'size must be a number of bytes');
    return json(await ports.rejoinReadiness(Number(size)));
  });
  return [
    [REMOVAL_PATH, removal],
    [REJOIN_PATH, rejoin],
  ];
}

/** @returns `undefined` if it is not a response of {@link REMOVAL_PATH} */
export function parseRemoval({ state, peerUrls }: Readonly<Record<string, unknown>>): Removal | undefined {
  if (state === 'member' || state === 'removed') return { state };
  const phase = REBUILD_PHASES.find((each) => each === state);
  if (phase === undefined || !Array.isArray(peerUrls) || !peerUrls.every((url) => typeof url === 'string')) {
    return undefined;
  }
  return { state: phase, peerUrls };
}
