import type { kontiki } from '@kontiki/proto';
import { humanBytes } from '../formats/human-bytes.js';
import { toText } from '../formats/text.js';
import type { Rows } from './rows.js';

export function quotaRows(quotas: readonly kontiki.QuotaUsage[]): Rows {
  return {
    header: ['size', 'keys', 'max writes/s', 'max written/s', 'quota'],
    rows: quotas.map(({ quota, bytes, keys, counting }) => {
      const { prefix, maxBytes, maxKeys, maxWrites, maxWriteBytes } = quota!;
      const usage = (used: number, limit: number, text: (amount: number) => string): string => {
        if (counting) return limit === 0 ? 'counting' : `counting, of ${text(limit)}`;
        return limit === 0 ? text(used) : `${text(used)} of ${text(limit)} (${Math.floor((100 * used) / limit)}%)`;
      };
      return [
        usage(bytes, maxBytes, humanBytes),
        usage(keys, maxKeys, String),
        maxWrites === 0 ? '-' : String(maxWrites),
        maxWriteBytes === 0 ? '-' : humanBytes(maxWriteBytes),
        toText(prefix),
      ];
    }),
  };
}

export function quotaObjects(
  quotas: readonly kontiki.QuotaUsage[],
): readonly Readonly<Record<string, Uint8Array | number | boolean>>[] {
  return quotas.map(({ quota, ...usage }) => ({ ...quota, ...usage }));
}
