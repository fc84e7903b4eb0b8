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
export const MAX_LEASES = 200;

export interface Leases {
  readonly leases: readonly Lease[];
  /** Of all leases, also those that were not read. */
  readonly count: number;
}

/**
 * Reads some leases with their keys. Those that end meanwhile are left out, and those with keys of other users.
 * @param first  the index of the first one
 * @throws GatewayError
 */
export async function readLeases(gateway: Gateway, first: number, signal: AbortSignal): Promise<Leases> {
  const { leases: all = [] } = await gateway.call<{ readonly leases?: readonly { readonly ID: string }[] }>(
    'lease/leases',
    {},
    signal,
  );
  const leases = await Promise.all(
    // The server lists them by their remaining time, which would move them from page to page.
    all
      .map(({ ID }) => ID)
      .sort()
      .slice(first, first + MAX_LEASES)
      .map((ID) =>
        readLease(gateway, hexOf(ID), signal).catch((error: unknown) => {
          if (error instanceof GatewayError && error.code === Code.PermissionDenied) return undefined;
          throw error;
        }),
      ),
  );
  return { leases: leases.filter((lease) => lease !== undefined), count: all.length };
}

/** @returns `undefined` if it has ended. @throws GatewayError */
export async function readLease(gateway: Gateway, id: string, signal?: AbortSignal): Promise<Lease | undefined> {
  const request = { ID: leaseIdOf(id), keys: true };
  const {
    TTL = 0,
    grantedTTL = 0,
    keys = [],
  } = await gateway.call<TimeToLiveBody>('lease/timetolive', request, signal);
  if (Number(TTL) < 0) return undefined;
  return { id, remainingSeconds: Number(TTL), grantedSeconds: Number(grantedTTL), keys: keys.map(atob) };
}

/** @returns its id */
export async function grantLease(gateway: Gateway, ttlSeconds: number): Promise<string> {
  return hexOf((await gateway.call<{ readonly ID: string }>('lease/grant', { TTL: String(ttlSeconds) })).ID);
}

export async function revokeLease(gateway: Gateway, id: string): Promise<void> {
  await gateway.call('lease/revoke', { ID: leaseIdOf(id) });
}

/** The id for requests of an id as it is shown. */
export function leaseIdOf(hex: string): string {
  return BigInt.asIntN(64, BigInt(`0x${hex}`)).toString();
}

function hexOf(id: string): string {
  return BigInt.asUintN(64, BigInt(id)).toString(16);
}

/** Only the leader knows the time. Without one a request would wait for long. */
const DEADLINE_TIMEOUT_MS = 3000;

/** When leases end. It makes one request at a time, so that a table of leases leaves the page its other connections. */
export class LeaseDeadlines {
  readonly #gateway: Gateway;
  readonly #waiting = new Map<string, Promise<number>>();
  #last: Promise<unknown> = Promise.resolve();

  constructor(gateway: Gateway) {
    this.#gateway = gateway;
  }

  /** Concurrent calls for a lease share one request. @returns milliseconds since 1970. @throws GatewayError */
  read(id: string): Promise<number> {
    const deadline = this.#waiting.get(id) ?? this.#enqueue(id);
    this.#waiting.set(id, deadline);
    return deadline;
  }

  #enqueue(id: string): Promise<number> {
    const deadline = this.#last.then(async () => {
      const signal = AbortSignal.timeout(DEADLINE_TIMEOUT_MS);
      const { TTL = 0 } = await this.#gateway.call<TimeToLiveBody>('lease/timetolive', { ID: leaseIdOf(id) }, signal);
      return Date.now() + Number(TTL) * 1000;
    });
    // The caller handles the error.
    this.#last = deadline.catch(() => {}).then(() => this.#waiting.delete(id));
    return deadline;
  }
}

interface TimeToLiveBody {
  /** -1: it has ended. */
  readonly TTL?: string;
  readonly grantedTTL?: string;
  readonly keys?: readonly string[];
}
