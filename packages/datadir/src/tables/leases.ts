import type { Backend } from '@kontiki/mvcc';
import { lease } from '@kontiki/proto';

export const LEASE_TABLE = 'lease';

/** The `lease` table: a `leasepb.Lease` under its id, 8 bytes big-endian. Attached keys are stored with the keys, not here. */
export class LeasesTable {
  readonly #backend: Backend;

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  async load(): Promise<readonly lease.Lease[]> {
    const leases: lease.Lease[] = [];
    for await (const chunk of this.scan()) for (const row of chunk) leases.push(row);
    return leases;
  }

  /** The rows, a few at a time. */
  async *scan(): AsyncGenerator<readonly lease.Lease[]> {
    for await (const chunk of this.#backend.scan(LEASE_TABLE))
      yield chunk.map(([, value]) => lease.Lease.decode(value));
  }

  /** @param remainingTtl  seconds left as of the last checkpoint; 0 for the full TTL */
  save(id: bigint, ttlSeconds: number, remainingTtl = 0): void {
    this.#backend.put(LEASE_TABLE, ...encodeLeaseRow(id, ttlSeconds, remainingTtl));
  }

  remove(id: bigint): void {
    this.#backend.delete(LEASE_TABLE, keyOf(id));
  }
}

/** A row of the table, as {@link LeasesTable.save} writes it. */
export function encodeLeaseRow(id: bigint, ttlSeconds: number, remainingTtl = 0): readonly [Uint8Array, Uint8Array] {
  return [keyOf(id), lease.Lease.encode({ ID: id, TTL: ttlSeconds, RemainingTTL: remainingTtl }).finish()];
}

const keyView = new DataView(new ArrayBuffer(8));
const keyBytes = new Uint8Array(keyView.buffer);

/** A copy costs a tenth of an array with a view of its own, whose memory V8 allocates outside of its heap. */
function keyOf(id: bigint): Uint8Array {
  keyView.setBigInt64(0, id);
  return keyBytes.slice();
}
