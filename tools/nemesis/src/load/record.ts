import { History, type RegisterInput, type RegisterOutput } from '@kontiki/sim';
import type { Client } from '@kontiki-tools/harness';
import {
  type Attempt,
  type Entry,
  entryOf,
  type Read,
  rangeOf,
  type Snapshot,
  stillOpen,
  type Write,
} from '../check/index.js';
import { outcomeOf, shorten } from './errors.js';
import { perform } from './perform.js';

/** The time limit of a call: longer than an election, shorter than the server's own timeout. */
export const CALL_MS = 3_000;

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
  readonly revisions: ObservedRevision[] = [];
  /** The leaders of all intervals so far. */
  readonly leaders: ObservedLeader[];
  readonly leases: LoadLease[];
  readonly registers: History<RegisterInput, RegisterOutput> = new History();
  /** Calls to registers without a response: they may take effect in a later interval. */
  readonly openInputs: RegisterInput[] = [];
  /** Failed calls, by message. */
  readonly errors: Map<string, number>;
  /** Unexpected failures. */
  readonly faults: string[] = [];
  /** The highest revision in any response of this interval. */
  highestRevision = 1;

  /**
   * @param before  the interval that ended at `base`
   * @param written every value in its history: these writes are known to have happened
   */
  constructor(base: Snapshot, before?: LoadRecord, written?: ReadonlySet<string>) {
    this.base = base;
    this.attempts = stillOpen(before?.attempts ?? [], written ?? new Set());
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

  /** Makes a write, and records it with its outcome. */
  async write(client: Client, write: Write, timeoutMs = CALL_MS): Promise<Attempt & { held?: Entry | undefined }> {
    const calledAt = this.now();
    const reply = await perform(client, write, { timeoutMs });
    let outcome: Attempt['outcome'];
    if (reply.ok) {
      const { header, changed } = reply.response;
      outcome = { kind: 'acked', revision: header?.revision ?? 0, ...(changed === undefined ? {} : { changed }) };
      this.highestRevision = Math.max(this.highestRevision, outcome.revision);
    } else {
      const hasExpired = 'lease' in write && write.lease !== 0n && reply.details.endsWith('requested lease not found');
      outcome = { kind: hasExpired ? 'refused' : this.fail(write.kind, reply.code, reply.details) };
    }
    const returnedAt = outcome.kind === 'unknown' ? Number.POSITIVE_INFINITY : this.now();
    const attempt = { write, calledAt, returnedAt, outcome };
    this.attempts.push(attempt);
    return { ...attempt, held: reply.ok ? reply.response.held : undefined };
  }

  /** Reads a key or a prefix, and records the result. @returns undefined if the call has failed */
  async read(client: Client, prefix: string, single: boolean, serializable = false): Promise<Read | undefined> {
    const calledAt = this.now();
    const reply = await client.kv.range({ ...rangeOf(prefix, single), serializable }, { timeoutMs: CALL_MS });
    if (!reply.ok) return void this.fail('range', reply.code, reply.details);
    const revision = reply.response.header?.revision ?? 0;
    const entries = new Map(reply.response.kvs.map(entryOf));
    const read = { calledAt, returnedAt: this.now(), revision, prefix, single, entries };
    this.highestRevision = Math.max(this.highestRevision, revision);
    if (!serializable) this.reads.push(read);
    // A member that was disconnected may return a state from before this interval, which can no longer be checked.
    else if (revision >= this.base.revision) this.serializable.push(read);
    return read;
  }

  /** Records a reported leader; duplicates are dropped. */
  addLeader(observed: ObservedLeader): void {
    const { term, leader } = observed;
    if (!this.leaders.some((known) => known.term === term && known.leader === leader)) this.leaders.push(observed);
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

  /** The number of writes of this interval with this outcome. */
  count(kind: Attempt['outcome']['kind']): number {
    return this.attempts.slice(this.#inherited).filter(({ outcome }) => outcome.kind === kind).length;
  }
}

/** The few keys that all clients write. */
function isRegister(key: string): boolean {
  return key.startsWith('r/');
}
