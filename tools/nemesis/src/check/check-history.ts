import type { Attempt, HistoryEvidence, Read, Snapshot, Violation } from './evidence.js';
import { outdated } from './order.js';
import { RevisionOwners, sameChanges } from './revision-owners.js';
import { apply, type Change, type Entry, effects, printChange, printEntry, printWrite, type State } from './store.js';

/**
 * Replays the server's history and compares every response with it: strict serializability by the revisions in the
 * responses. Each revision was made by exactly one write; each response must match the state at its revision; a call
 * that returned before another began comes before it.
 *
 * @param isRecorded whether all writes of a key are among the attempts; revisions with other keys only need no owner
 */
export function checkHistory(evidence: HistoryEvidence, isRecorded = (_key: string): boolean => true): Violation[] {
  return new Replay(evidence, isRecorded).run();
}

class Replay {
  readonly #evidence: HistoryEvidence;
  readonly #isRecorded: (key: string) => boolean;
  readonly #owners: RevisionOwners;
  readonly #state: State;
  readonly #violations: Violation[] = [];
  readonly #reads: Map<number, Omit<Read, 'calledAt' | 'returnedAt'>[]>;
  readonly #snapshots: Map<number, Snapshot[]>;
  readonly #idle: Map<number, Attempt[]>;
  /** The latest call among the writes that made the revisions so far. */
  #latestCall = Number.NEGATIVE_INFINITY;

  constructor(evidence: HistoryEvidence, isRecorded: (key: string) => boolean) {
    this.#isRecorded = isRecorded;
    this.#evidence = evidence;
    this.#owners = new RevisionOwners(evidence.attempts);
    this.#state = new Map(evidence.base?.entries ?? []);
    this.#reads = Map.groupBy([...evidence.reads, ...(evidence.serializable ?? [])], ({ revision }) => revision);
    this.#snapshots = Map.groupBy(evidence.snapshots, ({ revision }) => revision);
    const idle = evidence.attempts.filter(({ outcome }) => outcome.kind === 'acked' && outcome.changed !== true);
    this.#idle = Map.groupBy(idle, ({ outcome }) => (outcome.kind === 'acked' ? outcome.revision : 0));
  }

  run(): Violation[] {
    const begin = this.#evidence.base?.revision ?? 1;
    this.#checkResponsesAt(begin);
    let expected = begin + 1;
    for (const { revision, changes } of this.#evidence.log) {
      for (; expected < revision; expected++) this.#violation('gap', `nothing happened at revision ${expected}`);
      if (revision < expected) this.#violation('order', `revision ${revision} is reported twice or too late`);
      expected = Math.max(expected, revision + 1);
      this.#commit(revision, changes);
      this.#checkResponsesAt(revision);
    }
    this.#checkLost(expected - 1);
    this.#realTimeOfReads();
    return this.#violations;
  }

  #commit(revision: number, changes: readonly Change[]): void {
    const acked = this.#owners.ackedAt(revision);
    if (acked.length > 1) {
      this.#violation(
        'one owner',
        `revision ${revision} was given to ${acked.map(({ write }) => printWrite(write)).join(' and to ')}`,
      );
    }
    const owner = acked[0] ?? this.#owners.takeUnacknowledged(changes, this.#state, revision);
    if (owner === undefined) {
      if (changes.some(({ key }) => this.#isRecorded(key))) {
        this.#violation('no owner', `nobody asked for revision ${revision}: ${changes.map(printChange).join(', ')}`);
      }
    } else {
      const expected = effects(owner.write, this.#state, revision);
      if (!sameChanges(expected, changes)) {
        this.#violation(
          'acknowledged',
          `revision ${revision} was acknowledged as ${printWrite(owner.write)}, which is ` +
            `[${expected.map(printChange).join(', ')}], but holds [${changes.map(printChange).join(', ')}]`,
        );
      }
      this.#realTime(owner, revision);
    }
    apply(this.#state, changes);
  }

  /** A write that returned before another one was called must have the lower revision. */
  #realTime(owner: Attempt, revision: number): void {
    if (owner.returnedAt < this.#latestCall) {
      this.#violation(
        'real time',
        `revision ${revision} (${printWrite(owner.write)}) returned before an earlier one was called`,
      );
    }
    this.#latestCall = Math.max(this.#latestCall, owner.calledAt);
  }

  /** Checks all responses with this header revision. */
  #checkResponsesAt(revision: number): void {
    for (const read of this.#reads.get(revision) ?? []) {
      const expected = read.single ? this.#entry(read.prefix) : this.#entriesUnder(read.prefix);
      this.#sameEntries(
        `${read.by ?? 'a read'} of ${read.prefix}${read.single ? '' : '*'} at ${revision}`,
        read.entries,
        expected,
      );
    }
    for (const { entries } of this.#snapshots.get(revision) ?? []) {
      this.#sameEntries(`all keys as of ${revision}`, entries, [...this.#state]);
    }
    for (const { write } of this.#idle.get(revision) ?? []) {
      const missed = effects(write, this.#state, revision);
      if (missed.length > 0) {
        this.#violation(
          'no effect',
          `${printWrite(write)} was said to change nothing at ${revision}, but ${missed.map(printChange).join(', ')} was to do`,
        );
      }
    }
  }

  #entry(key: string): (readonly [string, Entry])[] {
    const entry = this.#state.get(key);
    return entry === undefined ? [] : [[key, entry]];
  }

  #entriesUnder(prefix: string): (readonly [string, Entry])[] {
    return [...this.#state].filter(([key]) => key.startsWith(prefix));
  }

  #sameEntries(what: string, got: ReadonlyMap<string, Entry>, expected: readonly (readonly [string, Entry])[]): void {
    const wrong = expected.filter(([key, entry]) => {
      const found = got.get(key);
      return found === undefined || printEntry(found) !== printEntry(entry);
    });
    const known = new Set(expected.map(([key]) => key));
    for (const [key, entry] of wrong) {
      const found = got.get(key);
      this.#violation(
        'read',
        `${what}: ${key} is ${printEntry(entry)}, read ${found === undefined ? 'nothing' : printEntry(found)}`,
      );
    }
    for (const [key, entry] of got) {
      if (!known.has(key)) this.#violation('read', `${what}: ${key} does not exist, read ${printEntry(entry)}`);
    }
  }

  /** What was acknowledged or read at revisions beyond the end of the history is lost. */
  #checkLost(last: number): void {
    for (const { outcome, write } of this.#evidence.attempts) {
      if (outcome.kind === 'acked' && outcome.revision > last) {
        this.#violation(
          'lost',
          `${printWrite(write)} was acknowledged at ${outcome.revision}; the history ends at ${last}`,
        );
      }
    }
    for (const read of [...this.#evidence.reads, ...(this.#evidence.serializable ?? [])]) {
      if (read.revision > last)
        this.#violation('lost', `revision ${read.revision} was read; the history ends at ${last}`);
    }
  }

  /** A read must not be older than anything that had returned before it was called. */
  #realTimeOfReads(): void {
    const { attempts, reads } = this.#evidence;
    const acked = attempts.flatMap(({ returnedAt, outcome }) =>
      outcome.kind === 'acked' ? [{ returnedAt, revision: outcome.revision }] : [],
    );
    for (const { call, known } of outdated(reads, [...acked, ...reads])) {
      const text = `a read of ${call.prefix} saw revision ${call.revision}; ${known} had been answered before it began`;
      this.#violation('stale read', text);
    }
  }

  #violation(rule: string, text: string): void {
    this.#violations.push({ rule, text });
  }
}
