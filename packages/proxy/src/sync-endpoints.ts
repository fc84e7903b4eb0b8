import { rpc } from '@kontiki/proto';
import type { Logger } from '@kontiki/std';
import { type ProxiedEndpoint, parseEndpoint } from './endpoints.js';
import { type OwnAddress, ProxyLoopError } from './own-address.js';
import type { Upstream } from './upstream.js';

export interface SyncOptions {
  readonly upstream: Pick<Upstream, 'unary' | 'use'>;
  readonly own: Pick<OwnAddress, 'resolve'>;
  /** Whether URLs without TLS are left out, so that passwords and tokens do not begin to travel in plain text. */
  readonly needsTls: boolean;
  readonly logger: Logger;
}

const { path } = rpc.ClusterDefinition.methods.memberList;
/** Linearizable, because a member that is cut off would name members that have left. */
const REQUEST = rpc.MemberListRequest.encode({ linearizable: true }).finish();
const TIMEOUT_MS = 5000;

/** Takes the endpoints from the voting members of the cluster. Keeps the present ones if that fails. */
export async function syncEndpoints({ upstream, own, needsTls, logger }: SyncOptions): Promise<void> {
  try {
    const { members } = rpc.MemberListResponse.decode(await upstream.unary(path, REQUEST, { timeoutMs: TIMEOUT_MS }));
    const started = members.filter(({ name, isLearner }) => name !== '' && !isLearner);
    const all = [...new Set(started.flatMap(({ clientURLs }) => clientURLs))];
    const usable = new Map<string, ProxiedEndpoint>();
    for (const url of all.filter((each) => !each.startsWith('unix'))) {
      const endpoint = parseEndpoint(url, needsTls);
      // Members may advertise the proxy, so that their clients use it.
      const isOwn = await own.resolve(endpoint).then(
        () => false,
        (error: unknown) => error instanceof ProxyLoopError,
      );
      if (!isOwn && (endpoint.secure || !needsTls)) usable.set(url, endpoint);
    }
    if (usable.size === 0) throw new Error(`none of the client URLs of the members can be used: ${all.join(', ')}`);
    const hasChanged = upstream.use([...usable.values()]);
    logger[hasChanged ? 'info' : 'debug']('set etcd endpoints by autoSync', { endpoints: [...usable.keys()] });
  } catch (error) {
    logger.warn('Auto sync endpoints failed.', { error: (error as Error).message });
  }
}
