import { type EtcdErrorCode, isEtcdError, type KeyValue } from '@kontiki/client';
import { type Attempt, type Entry, stillOpen, type Write } from '../check/index.js';
import type { HoldInterval } from '../locks/check-holds.js';
import type { Addition, Failure, ObservedKeys } from './evidence.js';

/** The error codes to expect while there are faults. */
const EXPECTED = [
  'DEADLINE_EXCEEDED',
  'LEASE_LOST',
  'LEASE_NOT_FOUND',
  'MAYBE_APPLIED',
  'NO_LEADER',
  'TOO_MANY_REQUESTS',
  'UNAVAILABLE',
] as const;

/**
 * What the programs observed in one interval. Writes of unknown outcome are passed on to the next one, in which they
 * may still happen.
 */
export class ClientsRecord {
  readonly attempts: Attempt[];
  readonly proclamations: { readonly key: string; readonly value: string }[] = [];
  readonly additions: Addition[];
  readonly views: ObservedKeys[] = [];
  readonly holds: HoldInterval[] = [];
  /** Undocumented errors. */
  readonly faults: string[] = [];
  /** All failed calls, by error code. */
  readonly errors: Map<string, number>;
  /** The latest revision at which a write was acknowledged. */
  known: number;
  readonly #inherited: number;

  constructor(before?: ClientsRecord, written: ReadonlySet<string> = new Set()) {
    this.attempts = stillOpen(before?.attempts ?? [], written);
    this.additions = (before?.additions ?? []).filter(({ outcome }) => outcome.kind === 'unknown');
    this.#inherited = this.attempts.length + this.additions.length;
    this.errors = before?.errors ?? new Map();
    this.known = before?.known ?? 0;
  }

  /** The number of writes and increments of this interval with this outcome. */
  count(kind: Attempt['outcome']['kind']): number {
    const all = [...this.attempts, ...this.additions].filter(({ outcome }) => outcome.kind === kind).length;
    return kind === 'unknown' ? all - this.#inherited : all;
  }

  /**
   * Records the error of a call.
   *
   * @param also  further codes that this call may fail with
   * @returns the outcome, if the call was a write
   */
  fail(what: string, error: unknown, ...also: readonly EtcdErrorCode[]): Failure {
    const code = isEtcdError(error) ? error.code : 'no EtcdError';
    this.errors.set(code, (this.errors.get(code) ?? 0) + 1);
    if (!isEtcdError(error, ...EXPECTED, ...also)) {
      this.faults.push(`${what}: ${code}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    }
    return code === 'MAYBE_APPLIED' ? { kind: 'unknown' } : { kind: 'refused', code };
  }

  /**
   * Records a write with its outcome.
   *
   * @param call makes the write; resolves with undefined if its condition does not hold
   * @returns its revision; undefined if it was refused or its outcome is unknown
   */
  async write(what: string, write: Write, call: () => Promise<Written | undefined>): Promise<number | undefined> {
    const calledAt = performance.now();
    const outcome = await call().then(
      (done): Attempt['outcome'] =>
        done === undefined
          ? { kind: 'refused' }
          : { kind: 'acked', revision: done.revision, changed: done.deleted !== 0 },
      (error: unknown) => this.fail(what, error),
    );
    const returnedAt = outcome.kind === 'unknown' ? Number.POSITIVE_INFINITY : performance.now();
    this.attempts.push({ write, calledAt, returnedAt, outcome });
    if (outcome.kind !== 'acked') return undefined;
    this.known = Math.max(this.known, outcome.revision);
    return outcome.revision;
  }
}

/** The response to a write. */
interface Written {
  readonly revision: number;
  /** The number of keys that a delete has removed. */
  readonly deleted?: number;
}

/** An entry from the client, for the checks. */
export function entryOf({ value, createRevision, modRevision, version, lease }: KeyValue): Entry {
  return { value, createRevision, modRevision, version, lease: lease ?? 0n };
}

export function entriesOf(kvs: Iterable<KeyValue>): Map<string, Entry> {
  return new Map([...kvs].map((kv) => [kv.key, entryOf(kv)]));
}
