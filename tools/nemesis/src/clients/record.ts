import { type EtcdErrorCode, isEtcdError, type KeyValue } from '@kontiki/client';
import { type Entry, printEntry } from '../check/index.js';
import type { Addition, CompactionGap, HoldInterval, ObservedKeys, Outcome, SeenWrite } from './evidence.js';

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
  readonly writes: SeenWrite[];
  readonly additions: Addition[];
  readonly views: ObservedKeys[] = [];
  readonly gaps: CompactionGap[] = [];
  readonly reliances: HoldInterval[] = [];
  /** Undocumented errors. */
  readonly faults: string[] = [];
  /** All failed calls, by error code. */
  readonly errors: Map<string, number>;
  /** The latest revision at which a write was acknowledged. */
  known: number;
  readonly #inherited: number;

  constructor(before?: ClientsRecord, written: ReadonlySet<string> = new Set()) {
    const isOpen = ({ outcome }: SeenWrite | Addition): boolean => outcome.kind === 'unknown';
    this.writes = (before?.writes ?? [])
      .filter(isOpen)
      .filter(({ puts }) => !puts.some(({ value }) => written.has(value)));
    this.additions = (before?.additions ?? []).filter(isOpen);
    this.#inherited = this.writes.length + this.additions.length;
    this.errors = before?.errors ?? new Map();
    this.known = before?.known ?? 0;
  }

  /** The number of writes and increments of this interval with an unknown outcome. */
  count(kind: Outcome['kind']): number {
    const all = [...this.writes, ...this.additions].filter(({ outcome }) => outcome.kind === kind).length;
    return kind === 'unknown' ? all - this.#inherited : all;
  }

  /**
   * Records the error of a call.
   *
   * @param also  further codes that this call may fail with
   * @returns the outcome, if the call was a write
   */
  fail(what: string, error: unknown, ...also: readonly EtcdErrorCode[]): Exclude<Outcome, { kind: 'acked' }> {
    const code = isEtcdError(error) ? error.code : 'no EtcdError';
    this.errors.set(code, (this.errors.get(code) ?? 0) + 1);
    if (!isEtcdError(error, ...EXPECTED, ...also)) {
      this.faults.push(`${what}: ${code}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    }
    return code === 'MAYBE_APPLIED' ? { kind: 'unknown' } : { kind: 'refused', code };
  }

  /** Records a write with its outcome. @returns its revision; undefined if it was refused or its outcome is unknown */
  async write(
    what: string,
    write: Pick<SeenWrite, 'puts' | 'deletes'>,
    call: () => Promise<Written | undefined>,
  ): Promise<number | undefined> {
    try {
      const done = await call();
      if (done === undefined) {
        this.writes.push({ ...write, outcome: { kind: 'refused', code: 'its condition does not hold' } });
        return undefined;
      }
      const { revision, deleted = write.deletes } = done;
      this.known = Math.max(this.known, revision);
      this.writes.push({ ...write, deletes: deleted, outcome: { kind: 'acked', revision } });
      return revision;
    } catch (error) {
      this.writes.push({ ...write, outcome: this.fail(what, error) });
      return undefined;
    }
  }
}

/** The response to a write. */
interface Written {
  readonly revision: number;
  /** The keys of the write that existed. Default: all. */
  readonly deleted?: readonly string[];
}

/** An entry from the client, as text for the checks. */
export function entryOf({ value, createRevision, modRevision, version, lease }: KeyValue): Entry {
  return { value, createRevision, modRevision, version, lease: lease ?? 0n };
}

export function entriesOf(kvs: Iterable<KeyValue>): Map<string, string> {
  return new Map([...kvs].map((kv) => [kv.key, printEntry(entryOf(kv))]));
}
