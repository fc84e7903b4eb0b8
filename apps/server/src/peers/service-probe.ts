import type { Member } from '@kontiki/cluster';
import type { PeerHttpPort, PeerHttpResponse } from './peer-http-client.js';

const REQUEST = { method: 'GET', headers: {}, timeoutMs: 1000, maxBytes: 4096, repeatable: true } as const;
/** A full cluster still serves reads and deletes. */
const HEALTH_PATH = '/health?exclude=NOSPACE';
/** etcd and all releases of Kontiki make a linearizable read before they respond. */
const PEER_PATH = '/downgrade/enabled';

export interface ServiceProbeOptions {
  readonly toClientUrls: Pick<PeerHttpPort, 'call'>;
  readonly toPeerUrls: Pick<PeerHttpPort, 'call'>;
  /** A URL that members share, such as localhost or a load balancer, says nothing about one of them. */
  readonly ownClientUrls: readonly string[];
}

/**
 * Asks whether the server at the stored addresses of a member serves clients. It may belong to a restored cluster, so
 * ids are not compared. The peer address is asked if the client address has no HTTP, or rejects this member's
 * certificate. Never rejects.
 */
export async function probeService(
  { clientUrls, peerUrls }: Pick<Member, 'clientUrls' | 'peerUrls'>,
  { toClientUrls, toPeerUrls, ownClientUrls }: ServiceProbeOptions,
): Promise<boolean> {
  const distinctUrls = clientUrls.filter((url) => !ownClientUrls.includes(url));
  const health = /"health":"(true|false)"/.exec(
    await bodyOf(toClientUrls.call(distinctUrls, { ...REQUEST, path: HEALTH_PATH })),
  );
  if (health !== null) return health[1] === 'true';
  return /^(true|false)$/.test(await bodyOf(toPeerUrls.call(peerUrls, { ...REQUEST, path: PEER_PATH })));
}

/** Empty if the request fails, which is no evidence. */
function bodyOf(response: Promise<PeerHttpResponse>): Promise<string> {
  return response.then(
    ({ body }) => Buffer.from(body).toString(),
    () => '',
  );
}
