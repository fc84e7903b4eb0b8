import type { Attempt } from './evidence.js';
import { type Change, effects, printChange, type State, type Write } from './store.js';

/**
 * Finds the write that made each revision: the one acknowledged at it, else one of unknown outcome with exactly this
 * effect. Puts are found by their values, which are unique. Deletes and revocations are found by their effect; the
 * earliest call is taken, which leaves the most candidates for later revisions.
 */
export class RevisionOwners {
  readonly #acked = new Map<number, Attempt[]>();
  readonly #byValue = new Map<string, Attempt>();
  readonly #valueless: Set<Attempt> = new Set();

  constructor(attempts: readonly Attempt[]) {
    for (const attempt of attempts) {
      const { outcome, write } = attempt;
      if (outcome.kind === 'acked' && outcome.changed === true) {
        this.#acked.set(outcome.revision, [...(this.#acked.get(outcome.revision) ?? []), attempt]);
      }
      if (outcome.kind === 'acked' && outcome.changed === undefined) this.#valueless.add(attempt);
      if (outcome.kind !== 'unknown') continue;
      const value = uniqueValueOf(write);
      if (value === undefined) this.#valueless.add(attempt);
      else this.#byValue.set(value, attempt);
    }
  }

  /** All writes acknowledged at that revision: at most one in a correct history. */
  ackedAt(revision: number): readonly Attempt[] {
    return this.#acked.get(revision) ?? [];
  }

  /** Finds the write of unknown outcome that made this revision; it cannot make another one. */
  takeUnacknowledged(changes: readonly Change[], state: State, revision: number): Attempt | undefined {
    const value = changes.find((change) => change.type === 'put')?.entry.value;
    const candidates = value === undefined ? this.#whoMayDelete(changes, state) : [this.#byValue.get(value)];
    const owner = candidates.find(
      (attempt) =>
        attempt !== undefined &&
        (attempt.outcome.kind === 'unknown' || revisionOf(attempt) === revision) &&
        sameChanges(effects(attempt.write, state, revision), changes),
    );
    if (owner === undefined) return undefined;
    this.#valueless.delete(owner);
    if (value !== undefined) this.#byValue.delete(value);
    return owner;
  }

  /**
   * The writes without a value that may have deleted the first of these keys, by time of the call. A revocation is
   * found by its lease.
   */
  #whoMayDelete(changes: readonly Change[], state: State): Attempt[] {
    const key = changes[0]?.key;
    const lease = key === undefined ? undefined : state.get(key)?.lease;
    const able = [...this.#valueless].filter(({ write }) => write.kind !== 'revoke' || write.lease === lease);
    return able.sort((a, b) => a.calledAt - b.calledAt);
  }
}

export function sameChanges(a: readonly Change[], b: readonly Change[]): boolean {
  return a.length === b.length && a.every((change, i) => printChange(change) === printChange(b[i]!));
}

function revisionOf({ outcome }: Attempt): number | undefined {
  return outcome.kind === 'acked' ? outcome.revision : undefined;
}

/** The value that identifies a write; undefined if it puts nothing. */
function uniqueValueOf(write: Write): string | undefined {
  if (write.kind === 'put') return write.value;
  return write.kind === 'txn' ? write.puts[0]?.value : undefined;
}

/** The writes of unknown outcome that may still happen after a history with these values. */
export function stillOpen(attempts: readonly Attempt[], written: ReadonlySet<string | undefined>): Attempt[] {
  return attempts.filter(({ write, outcome }) => outcome.kind === 'unknown' && !written.has(uniqueValueOf(write)));
}
