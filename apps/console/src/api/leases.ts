import type { Key } from '@kontiki/transfer';
import { Code, type Gateway, GatewayError } from './gateway.js';

export interface Lease {
  /** Hexadecimal. */
  readonly id: string;
  readonly remainingSeconds: number;
  readonly grantedSeconds: number;
  readonly keys: readonly Key[];
}

/** Read at once: each needs a request of its own. */
const MAX_LEASES = 200;

export interface Leases {
  readonly leases: readonly Lease[];
  /** Of all leases, also those that were not read. */
  readonly count: number;
}

/** Reads the leases with their keys. Those that end meanwhile are left out, and those with keys of other users. @throws GatewayError */
export async function readLeases(gateway: Gateway, signal: AbortSignal): Promise<Leases> {
  const { leases: all = [] } = await gateway.call<{ readonly leases?: readonly { readonly ID: string }[] }>(
    'lease/leases',
    {},
    signal,
  );
  const leases = await Promise.all(
    all.slice(0, MAX_LEASES).map(async ({ ID }): Promise<Lease> => {
      const body = await gateway
        .call<TimeToLiveBody>('lease/timetolive', { ID, keys: true }, signal)
        .catch((error: unknown): TimeToLiveBody => {
          if (error instanceof GatewayError && error.code === Code.PermissionDenied) return { TTL: '-1' };
          throw error;
        });
      return {
        id: BigInt.asUintN(64, BigInt(ID)).toString(16),
        remainingSeconds: Number(body.TTL ?? 0),
        grantedSeconds: Number(body.grantedTTL ?? 0),
        keys: (body.keys ?? []).map(atob),
      };
    }),
  );
  return { leases: leases.filter(({ remainingSeconds }) => remainingSeconds >= 0), count: all.length };
}

export async function revokeLease(gateway: Gateway, id: string): Promise<void> {
  await gateway.call('lease/revoke', { ID: BigInt.asIntN(64, BigInt(`0x${id}`)).toString() });
}

interface TimeToLiveBody {
  /** -1: it has ended. */
  readonly TTL?: string;
  readonly grantedTTL?: string;
  readonly keys?: readonly string[];
}
