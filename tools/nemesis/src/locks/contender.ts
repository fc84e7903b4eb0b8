import { setTimeout as sleep } from 'node:timers/promises';
import { rpc } from '@kontiki/proto';
import type { Random } from '@kontiki/std';
import type { Client, ClusterMember, RawStream } from '@kontiki-tools/harness';
import { bytes } from '../check/index.js';
import type { Tenure, Tenures } from './tenures.js';

export interface ContenderOptions {
  readonly name: string;
  /** The key of the lock. */
  readonly key: string;
  readonly ttlSeconds: number;
  readonly tenures: Tenures;
  readonly random: Random;
  /** The member to try next. */
  member(): ClusterMember;
}

const MS = 1000;
const CALL_MS = 3000;
/** The retry interval, in case the release was not observed. */
const RETRY_MS = 1000;
/** The maximum time to hold a lock. */
const HOLD_MS = 90_000;

/**
 * Acquires one lock repeatedly, and holds it as correct programs do: it relies on its lease for a TTL from the time at
 * which it *sent* the last confirmed renewal, and on nothing else.
 */
export class Contender {
  readonly #options: ContenderOptions;

  constructor(options: ContenderOptions) {
    this.#options = options;
  }

  async run(running: () => boolean): Promise<void> {
    const { random } = this.#options;
    const clients = new Map<ClusterMember, Client>();
    while (running()) {
      const member = this.#options.member();
      const client = clients.get(member) ?? member.connect();
      clients.set(member, client);
      await this.#once(client, running);
      await sleep(100 + random.int(400));
    }
    for (const client of clients.values()) client.close();
  }

  async #once(client: Client, running: () => boolean): Promise<void> {
    const { random, ttlSeconds } = this.#options;
    const id = random.bits64() >> 1n;
    const sentMs = performance.now();
    const granted = await client.lease.leaseGrant({ ID: id, TTL: ttlSeconds }, { timeoutMs: CALL_MS });
    if (!granted.ok) return;
    const lease = new HeldLease(client, id, sentMs + ttlSeconds * MS);
    try {
      const tenure = await this.#acquire(client, lease, running);
      if (tenure !== undefined) await this.#hold(lease, tenure, running);
    } finally {
      lease.stop();
      // It no longer relies on the lease; if the revocation does not arrive, the lease expires.
      await client.lease.leaseRevoke({ ID: id }, { timeoutMs: CALL_MS });
    }
  }

  /** @returns undefined if the lease has ended or the holder of the lock is unknown */
  async #acquire(client: Client, lease: HeldLease, running: () => boolean): Promise<Tenure | undefined> {
    const { name, key, tenures } = this.#options;
    while (running() && lease.isHeld) {
      const reply = await client.kv.txn(
        {
          compare: [{ key: bytes(key), result: 0, target: 1, targetUnion: { $case: 'createRevision', value: 0 } }],
          success: [
            { request: { $case: 'requestPut', value: { key: bytes(key), value: bytes(name), lease: lease.id } } },
          ],
          failure: [],
        },
        { timeoutMs: CALL_MS },
      );
      // It may have been applied: it must not be repeated with this lease.
      if (!reply.ok) return undefined;
      const fromMs = performance.now();
      if (reply.response.succeeded) {
        const revision = reply.response.header?.revision ?? 0;
        return lease.isHeld ? tenures.begin({ holder: name, revision, fromMs, untilMs: lease.untilMs }) : undefined;
      }
      await Promise.race([tenures.gone(), sleep(RETRY_MS)]);
    }
    return undefined;
  }

  async #hold(lease: HeldLease, tenure: Tenure, running: () => boolean): Promise<void> {
    const { tenures, random } = this.#options;
    const enoughMs = tenure.fromMs + random.int(HOLD_MS);
    while (running() && lease.isHeld && performance.now() < enoughMs) await sleep(50);
    lease.stop();
    const nowMs = performance.now();
    tenure.untilMs = Math.min(nowMs, lease.untilMs);
    tenures.end(tenure, nowMs >= lease.untilMs);
  }
}

/** A lease that is renewed six times within its TTL, and the time for which its holder may rely on it. */
class HeldLease {
  readonly id: bigint;
  /** Does not increase again once it has passed. */
  untilMs: number;
  readonly #stream: RawStream;
  readonly #sentMs: number[] = [];
  readonly #timer: NodeJS.Timeout;

  constructor(client: Client, id: bigint, untilMs: number) {
    this.id = id;
    this.untilMs = untilMs;
    const request = rpc.LeaseKeepAliveRequest.encode(rpc.LeaseKeepAliveRequest.fromPartial({ ID: id })).finish();
    this.#stream = client.raw.duplex('/etcdserverpb.Lease/LeaseKeepAlive', (message) =>
      this.#answered(rpc.LeaseKeepAliveResponse.decode(message).TTL),
    );
    this.#timer = setInterval(
      () => {
        this.#sentMs.push(performance.now());
        this.#stream.send(request);
      },
      (untilMs - performance.now()) / 6,
    );
  }

  get isHeld(): boolean {
    return performance.now() < this.untilMs;
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stream.cancel();
  }

  /** Responses arrive in the order of the renewals. */
  #answered(ttlSeconds: number): void {
    const sentMs = this.#sentMs.shift()!;
    if (!this.isHeld) return;
    this.untilMs = ttlSeconds > 0 ? Math.max(this.untilMs, sentMs + ttlSeconds * MS) : performance.now();
  }
}
