import { History, type RegisterInput, type RegisterOutput } from '@kontiki/sim';
import type { Attempt, Read, Snapshot } from '../check/index.js';
import { outcomeOf, shorten } from './errors.js';

/** A revision in a response, with the member and its incarnation. */
export interface ObservedRevision {
  readonly member: string;
  readonly incarnation: number;
  readonly calledAt: number;
  readonly returnedAt: number;
  readonly revision: number;
}

/** The leader that a member reported. */
export interface ObservedLeader {
  readonly member: string;
  readonly term: number;
  readonly leader: bigint;
}

/** A lease of the load, with what is known about its end. */
export interface LoadLease {
  readonly id: bigint;
  readonly ttlSeconds: number;
  /** When the last answered renewal (or the grant) was called. */
  renewedAt: number;
  /** Whether it is known to be removed, with its keys. */
  over: boolean;
}

/** Everything the clients observed in an interval of the load; the next one begins with its final state. */
export class LoadRecord {
  /** The state at the beginning of this interval. */
  readonly base: Snapshot;
  /** The writes of this interval, after earlier ones whose outcome is still unknown. */
  readonly attempts: Attempt[];
  readonly #inherited: number;
  readonly reads: Read[] = [];
  readonly serializable: Read[] = [];
  readonly sightings: ObservedRevision[] = [];
  /** The number over all intervals so far. */
  readonly leaders: ObservedLeader[];
  readonly leases: LoadLease[];
  readonly registers: History<RegisterInput, RegisterOutput> = new History();
  /** Calls to registers without a response: they may take effect in a later interval. */
  readonly openInputs: RegisterInput[] = [];
  /** Failed calls, by message. */
  readonly errors: Map<string, number>;
  /** Unexpected failures. */
  readonly faults: string[] = [];

  /**
   * @param before  the interval that ended at `base`
   * @param written every value in its history: these writes are known to have happened
   */
  constructor(base: Snapshot, before?: LoadRecord, written?: ReadonlySet<string>) {
    this.base = base;
    // A write of unknown outcome that has not happened yet may still do so.
    this.attempts = (before?.attempts ?? []).filter(
      ({ write, outcome }) =>
        outcome.kind === 'unknown' && !valuesOf(write).some((value) => written?.has(value) === true),
    );
    this.#inherited = this.attempts.length;
    this.leases = (before?.leases ?? []).filter(({ over }) => !over);
    this.leaders = before?.leaders ?? [];
    this.errors = before?.errors ?? new Map();
    for (const [key, { value }] of base.entries) {
      if (!isRegister(key)) continue;
      this.registers.call(-1, { kind: 'put', key, value }).returned({ kind: 'done' });
    }
    for (const input of before?.openInputs ?? []) {
      if (input.kind === 'get' || written?.has(input.value) === true) continue;
      this.openInputs.push(input);
      this.registers.call(-1, input);
    }
  }

  /** One clock for all clients, which run in one process. Milliseconds. */
  now(): number {
    return performance.now();
  }

  /** Records a reported leader; duplicates are dropped. */
  seeLeader(sighting: ObservedLeader): void {
    const { term, leader } = sighting;
    if (!this.leaders.some((known) => known.term === term && known.leader === leader)) this.leaders.push(sighting);
  }

  /** Counts a failure. @returns whether the call may have taken effect */
  fail(what: string, code: number, details: string): 'refused' | 'unknown' {
    const outcome = outcomeOf(details);
    const text = shorten(details);
    this.errors.set(text, (this.errors.get(text) ?? 0) + 1);
    if (outcome === undefined) this.faults.push(`${what}: ${details} (code ${code})`);
    return outcome ?? 'unknown';
  }

  /** The possible expiries: a revocation each, not before the end of the TTL. */
  expiries(): Attempt[] {
    return this.leases.map(({ id, renewedAt, ttlSeconds }) => ({
      write: { kind: 'revoke', lease: id },
      calledAt: renewedAt + ttlSeconds * 1_000,
      returnedAt: Number.POSITIVE_INFINITY,
      outcome: { kind: 'unknown' },
    }));
  }

  /** The number of writes of this interval with an unknown outcome. */
  count(kind: Attempt['outcome']['kind']): number {
    return this.attempts.slice(this.#inherited).filter(({ outcome }) => outcome.kind === kind).length;
  }
}

/** The few keys that all clients write. */
export function isRegister(key: string): boolean {
  return key.startsWith('r/');
}

function valuesOf(write: Attempt['write']): string[] {
  if (write.kind === 'put') return [write.value];
  return write.kind === 'txn' ? write.puts.map(({ value }) => value) : [];
}
