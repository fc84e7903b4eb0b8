import { setTimeout as sleep } from 'node:timers/promises';
import type { SeededRandom } from '@kontiki/std';
import type { ClusterMember } from '@kontiki-tools/harness';

const KEYS = 200;
const MAX_VALUE_BYTES = 300;
const TTL_SECONDS = 600;
const PAUSE_MS = 5;
const TIMEOUT = { timeoutMs: 2_000 };

/** Writes at one member after the other: puts, deletes, transactions, and keys with leases, some of which are revoked. */
export class WriteLoad {
  readonly #members: () => readonly ClusterMember[];
  readonly #random: SeededRandom;
  #isRunning = true;
  #acknowledged = 0;
  readonly #done: Promise<unknown>;

  constructor(members: () => readonly ClusterMember[], random: SeededRandom, writers: number) {
    this.#members = members;
    this.#random = random;
    this.#done = Promise.all(Array.from({ length: writers }, () => this.#run()));
  }

  get acknowledged(): number {
    return this.#acknowledged;
  }

  async stop(): Promise<void> {
    this.#isRunning = false;
    await this.#done;
  }

  async #run(): Promise<void> {
    let lease = 0n;
    while (this.#isRunning) {
      const members = this.#members();
      const member = members[this.#random.int(Math.max(members.length, 1))];
      // Answers do not matter here, only what the history has in the end.
      if (member !== undefined) lease = await this.#write(member, lease).catch(() => 0n);
      await sleep(PAUSE_MS);
    }
  }

  /** @returns the lease for the next write */
  async #write({ client: { kv, lease: leases } }: ClusterMember, lease: bigint): Promise<bigint> {
    const key = Buffer.from(`key/${this.#random.int(KEYS)}`);
    const value = Buffer.alloc(this.#random.int(MAX_VALUE_BYTES), 65 + this.#random.int(26));
    const kind = this.#random.int(20);
    let reply: { readonly ok: boolean };
    if (kind < 12) reply = await kv.put({ key, value, lease: kind < 3 ? lease : 0n }, TIMEOUT);
    else if (kind < 15) reply = await kv.deleteRange({ key }, TIMEOUT);
    else if (kind < 18) {
      const puts = ['a', 'b', 'c'].map((end) => {
        const value = { key: Buffer.concat([key, Buffer.from(end)]), value: Buffer.from(end) };
        return { request: { $case: 'requestPut' as const, value } };
      });
      const remove = { request: { $case: 'requestDeleteRange' as const, value: { key } } };
      reply = await kv.txn({ success: [...puts, remove] }, TIMEOUT);
    } else if (kind === 18) {
      const granted = await leases.leaseGrant({ TTL: TTL_SECONDS }, TIMEOUT);
      return granted.ok ? granted.response.ID : 0n;
    } else {
      if (lease === 0n) return lease;
      await leases.leaseRevoke({ ID: lease }, TIMEOUT);
      return 0n;
    }
    if (reply.ok) this.#acknowledged++;
    return lease;
  }
}
