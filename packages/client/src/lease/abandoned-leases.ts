import { rpc } from '@kontiki/proto';
import type { CallExecutor, Method } from '../calls/call-executor.js';
import { backOff } from '../calls/outage.js';
import { isTransient } from '../error-table.js';
import type { LeaseId } from '../values/ids.js';

export const REVOKE: Method = { path: '/etcdserverpb.Lease/LeaseRevoke', isRepeatable: true };
const MAX_CONCURRENT_REVOCATIONS = 64;

/**
 * Revokes the leases of ended sessions as soon as a server responds. After an outage or a recovery, a lease starts again
 * with its full TTL, and its keys would block all waiters for so long, including their former holder.
 */
export class AbandonedLeases {
  readonly #calls: CallExecutor;
  readonly #ids: Set<LeaseId> = new Set();
  #isRunning = false;

  constructor(calls: CallExecutor) {
    this.#calls = calls;
  }

  add(id: LeaseId): void {
    this.#ids.add(id);
    // It rejects when the client is closed, and then the leases expire.
    if (!this.#isRunning) this.#run().catch(() => undefined);
  }

  /** The lease is in use again. */
  delete(id: LeaseId): void {
    this.#ids.delete(id);
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    for (let failures = 0; this.#ids.size > 0;) {
      const ids = this.#ids.values().take(failures > 0 ? 1 : MAX_CONCURRENT_REVOCATIONS);
      const answered = await Promise.all(ids.toArray().map((id) => this.#revoke(id)));
      if (answered.includes(true)) failures = 0;
      else await backOff(this.#calls, this.#calls.options.backoff, ++failures);
    }
    this.#isRunning = false;
  }

  /** @returns false if it is worth another attempt. A lease that is gone or may not be revoked needs none */
  async #revoke(id: LeaseId): Promise<boolean> {
    try {
      await this.#calls.unary(REVOKE, rpc.LeaseRevokeRequest.encode({ ID: id }).finish());
    } catch (error) {
      if (isTransient(error)) return false;
    }
    this.#ids.delete(id);
    return true;
  }
}
