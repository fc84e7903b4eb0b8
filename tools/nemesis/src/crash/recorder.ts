import type { Attempt, HashReading, Read } from '../check/evidence.js';

export interface KnownLease {
  readonly id: bigint;
  readonly ttl: number;
  status: 'acked' | 'revoked' | 'maybe';
}

/** Records what the clients of a run observed, over all rounds. */
export class Recorder {
  readonly attempts: Attempt[] = [];
  readonly reads: Read[] = [];
  readonly hashes: HashReading[] = [];
  readonly leases = new Map<bigint, KnownLease>();
  /** The highest revision in any response so far. */
  highestSeen = 1;

  /** One clock for all clients, which run in one process. */
  now(): number {
    return performance.now();
  }

  see(revision: number): void {
    this.highestSeen = Math.max(this.highestSeen, revision);
  }

  count(kind: Attempt['outcome']['kind']): number {
    return this.attempts.filter(({ outcome }) => outcome.kind === kind).length;
  }
}
