import { hexId } from '@kontiki/cluster';
import { type HttpHandler, onlyGet, textResponse } from '@kontiki/daemon/http';

/** The path is not one of etcd, whose members respond with 404. */
export const MAJORITY_PATH = '/members/majority';

/**
 * Handles `/members/majority?without=HEX`, with which a leader asks whether the others would do better without it.
 * @param isReachable  whether a healthy majority of the voters responds quickly, not counting that member
 */
export function majorityHandler(clusterId: bigint, isReachable: (without: bigint) => Promise<boolean>): HttpHandler {
  return onlyGet(async ({ query }) => {
    const without = query.get('without') ?? '';
    if (!/^[0-9a-f]{1,16}$/.test(without)) return textResponse(400, 'without must be a hexadecimal member id');
    return {
      status: 200,
      headers: { 'Content-Type': 'application/json', 'X-Etcd-Cluster-ID': hexId(clusterId) },
      body: JSON.stringify({ isReachable: await isReachable(BigInt(`0x${without}`)) }),
    };
  });
}
