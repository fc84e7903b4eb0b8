import { type Logger, noopLogger } from '@kontiki/std';
import type { LogReader } from '../log/log-reader.js';
import type { MemoryLog } from '../log/memory-log.js';
import { resolveOptions } from '../options.js';
import type { FollowerStatus } from '../status.js';
import { type Entry, entryBytes, type LogIndex, type NodeId, type Term } from '../types.js';
import { DEFAULT_CATCH_UP_BYTES, type RaftDriverOptions } from './options.js';
import type { ReleasableOverflow } from './ports.js';

const MAX_SILENT_ELECTION_TIMEOUTS = 10;

interface ReceiverLogOptions {
  readonly overflow: ReleasableOverflow;
  /** A receiver is gone when it has not replied for so many ticks. */
  readonly maxSilentTicks: number;
  /**
   * It has caught up when so many bytes in a row have left the memory after it had acknowledged them. Fewer prove
   * nothing: it accepts some while it restores the snapshot, and then no more until that has ended.
   */
  readonly keptUpBytes: number;
  readonly logger: Logger;
}

interface Receiver {
  silentTicks: number;
  keptUpBytes: number;
}

/**
 * The entries that have left a leader's memory, and that the receiver of a snapshot lacks. They are kept from the
 * capture until it has caught up, is gone or removed, or needs another snapshot anyway. Without a receiver nothing is
 * written.
 */
export class ReceiverLog implements LogReader {
  readonly #log: MemoryLog;
  readonly #options: ReceiverLogOptions;
  readonly #receivers = new Map<NodeId, Receiver>();
  /** The index of the snapshot that is being captured. */
  #capturing: LogIndex | undefined;

  /** @returns undefined if the options ask for none */
  static create<Outcome>(log: MemoryLog, options: RaftDriverOptions<Outcome>): ReceiverLog | undefined {
    const { afterSnapshotOverflow: overflow, logger = noopLogger } = options;
    if (overflow === undefined || options.overflow !== undefined) return undefined;
    const { catchUpBytes = DEFAULT_CATCH_UP_BYTES, maxUnappliedBytes = 0 } = options;
    const { electionTicks, maxMessageBytes } = resolveOptions(options.raft);
    const maxSilentTicks = MAX_SILENT_ELECTION_TIMEOUTS * electionTicks;
    // The first entries that leave the memory may be older than the snapshot.
    const keptUpBytes = 2 * catchUpBytes + maxUnappliedBytes + maxMessageBytes;
    return new ReceiverLog(log, { overflow, maxSilentTicks, keptUpBytes, logger });
  }

  private constructor(log: MemoryLog, options: ReceiverLogOptions) {
    this.#log = log;
    this.#options = options;
  }

  get first(): LogIndex {
    return this.#options.overflow.first;
  }

  get last(): LogIndex {
    return this.#options.overflow.last;
  }

  get isIdle(): boolean {
    return this.#receivers.size === 0 && this.#capturing === undefined && this.first > this.last;
  }

  term(index: LogIndex): Term | undefined {
    return this.#options.overflow.term(index);
  }

  /** Returns none if they cannot be read. The leader then sends an empty append at most, and later a snapshot. */
  entries(start: LogIndex, end: LogIndex, maxBytes: number): readonly Entry[] {
    const { overflow, logger } = this.#options;
    try {
      return overflow.entries(start, end, maxBytes);
    } catch (error) {
      logger.warn('cannot read entries for a member that is behind: it gets a snapshot', { error: String(error) });
      overflow.release(Number.POSITIVE_INFINITY);
      return [];
    }
  }

  captureStarted(index: LogIndex): void {
    this.#capturing = index;
  }

  captureEnded(followers: readonly FollowerStatus[]): void {
    this.#capturing = undefined;
    for (const { id, state } of followers) {
      if (state === 'snapshot') this.#receivers.set(id, { silentTicks: 0, keptUpBytes: 0 });
    }
  }

  /** To be called before the entries up to `last` leave the memory. */
  keep(last: LogIndex, followers: readonly FollowerStatus[]): void {
    const log = this.#log;
    if (this.isIdle || last < log.first) return;
    const leaving = log.entries(log.first, last + 1, Number.MAX_SAFE_INTEGER);
    const bytes = leaving.reduce((sum, entry) => sum + entryBytes(entry), 0);
    for (const { id, match } of followers) {
      const receiver = this.#receivers.get(id);
      if (receiver !== undefined) receiver.keptUpBytes = match >= last ? receiver.keptUpBytes + bytes : 0;
    }
    const needed = this.#release(followers);
    const start = Math.max(needed, log.first);
    if (start <= last) this.#options.overflow.add(leaving.slice(start - log.first), log.term(start - 1)!, needed);
  }

  tick(followers: readonly FollowerStatus[]): void {
    for (const { id, active } of followers) {
      const receiver = this.#receivers.get(id);
      if (receiver !== undefined) receiver.silentTicks = active ? 0 : receiver.silentTicks + 1;
    }
    this.#release(followers);
  }

  /** Forgets members that are no receivers any more, and drops their entries. @returns the first index still needed */
  #release(followers: readonly FollowerStatus[]): LogIndex {
    const { overflow, maxSilentTicks, keptUpBytes } = this.#options;
    const first = this.last + 1 === this.#log.first ? this.first : this.#log.first;
    const isLeader = followers.length > 0;
    let needed = isLeader && this.#capturing !== undefined ? this.#capturing + 1 : Number.POSITIVE_INFINITY;
    for (const [id, receiver] of this.#receivers) {
      const follower = followers.find((each) => each.id === id);
      const hasEnded = receiver.silentTicks > maxSilentTicks || receiver.keptUpBytes > keptUpBytes;
      if (follower === undefined || follower.next < first || hasEnded) this.#receivers.delete(id);
      else needed = Math.min(needed, follower.state === 'replicate' ? follower.match + 1 : follower.next);
    }
    overflow.release(needed);
    return needed;
  }
}
