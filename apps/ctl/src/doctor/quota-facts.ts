import type { ServerFacts } from '@kontiki/diagnosis';
import type { kontiki } from '@kontiki/proto';
import { toText } from '../formats/text.js';

/** @returns `undefined` if the server has no quotas, or does not list them */
export async function readQuotas(
  list: (request: kontiki.ListQuotasRequest) => Promise<kontiki.ListQuotasResponse>,
): Promise<ServerFacts['prefixQuotas']> {
  // etcd and earlier releases lack the call. Other failures also show in the calls for the status.
  const local = await list({ local: true, checkMembers: false }).catch(() => undefined);
  if (local === undefined || local.quotas.length === 0) return undefined;
  const { quotas, notEnforcedBy } = await list({ local: true, checkMembers: true }).catch(() => local);
  return {
    notEnforcedBy,
    quotas: quotas.map(({ quota, bytes, keys }) => ({ ...quota!, prefix: toText(quota!.prefix), bytes, keys })),
  };
}
