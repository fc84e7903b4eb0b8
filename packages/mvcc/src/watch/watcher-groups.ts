import { growColumn, INITIAL_LENGTH, NO_ROW, RangeRows } from '@kontiki/std';
import type { Event, Key, KeyRange } from '../types.js';
import type { SharedEvent } from './shared-event.js';
import type { WatcherTable } from './watcher-table.js';

/** The events a watcher receives, and their form. */
export interface WatchCriteria {
  readonly range: KeyRange;
  readonly prevKv?: boolean;
  readonly filters?: readonly Event['type'][];
}

const NO_PUTS = 1;
const NO_DELETES = 2;
const PREV_KV = 4;

/**
 * Groups of watchers with the same range, filters and `prevKv` option. Events are matched, buffered and batched once per group.
 *
 * A group exists as long as it has a watcher. Its members are its synced watchers: a ring in the {@link WatcherTable}. Groups are rows of
 * typed arrays, since most have one watcher, so there are about as many.
 */
export class WatcherGroups {
  readonly #table: WatcherTable;
  /** Groups that receive no events below a revision. */
  readonly #minRevisions = new Map<number, number>();
  #ranges!: RangeRows;
  /** Filters and `prevKv`, as flags. */
  #options!: Uint8Array;
  #watcherCounts!: Int32Array;
  #memberCounts!: Int32Array;
  /** The oldest member; the one before it in the ring is the newest. */
  #firstMembers!: Int32Array;
  #size = 0;
  #rows!: number;
  /** Free rows, linked by `#firstMembers`. */
  #firstFree!: number;

  constructor(table: WatcherTable) {
    this.#table = table;
    this.#clear();
  }

  /**
   * Finds or creates the group of a new watcher.
   * @param minRevision  0: no minimum
   */
  acquireGroup({ range, prevKv, filters }: WatchCriteria, minRevision: number): number {
    const options =
      (filters?.includes('put') ? NO_PUTS : 0) |
      (filters?.includes('delete') ? NO_DELETES : 0) |
      (prevKv === true ? PREV_KV : 0);
    let group = this.#ranges.find(
      range,
      (row) => this.#options[row] === options && (this.#minRevisions.get(row) ?? 0) === minRevision,
    );
    if (group === NO_ROW) {
      group = this.#addRow();
      this.#options[group] = options;
      if (minRevision > 0) this.#minRevisions.set(group, minRevision);
      this.#ranges.add(group, range);
    }
    this.#watcherCounts[group]!++;
    return group;
  }

  /** For a watcher that has ended. It must not be a member any more. */
  releaseGroup(group: number): void {
    if (--this.#watcherCounts[group]! > 0) return;
    this.#minRevisions.delete(group);
    if (--this.#size === 0) return this.#clear();
    this.#ranges.delete(group);
    this.#firstMembers[group] = this.#firstFree;
    this.#firstFree = group;
  }

  rangeOf(group: number): KeyRange {
    return this.#ranges.rangeOf(group);
  }

  hasPrevKv(group: number): boolean {
    return (this.#options[group]! & PREV_KV) !== 0;
  }

  /** Whether the group receives the event, given that its range contains the key. */
  accepts(group: number, { type, revision }: SharedEvent): boolean {
    if ((this.#options[group]! & (type === 'put' ? NO_PUTS : NO_DELETES)) !== 0) return false;
    return this.#minRevisions.size === 0 || revision >= (this.#minRevisions.get(group) ?? 0);
  }

  /** Calls `visit` with every group whose range contains the key. `visit` must not create or release groups. */
  forEachAt(key: Key, visit: (group: number) => void): void {
    this.#ranges.forEachAt(key, visit);
  }

  memberCount(group: number): number {
    return this.#memberCounts[group]!;
  }

  addMember(group: number, member: number): void {
    const { previousMember, nextMember } = this.#table;
    if (this.#memberCounts[group]!++ === 0) {
      this.#firstMembers[group] = previousMember[member] = nextMember[member] = member;
      return;
    }
    const first = this.#firstMembers[group]!;
    const last = previousMember[first]!;
    previousMember[member] = last;
    nextMember[member] = first;
    nextMember[last] = member;
    previousMember[first] = member;
  }

  removeMember(group: number, member: number): void {
    const { previousMember, nextMember } = this.#table;
    const next = nextMember[member]!;
    const previous = previousMember[member]!;
    nextMember[previous] = next;
    previousMember[next] = previous;
    if (this.#firstMembers[group] === member) this.#firstMembers[group] = next;
    this.#memberCounts[group]!--;
  }

  /** Calls `visit` with every member, the oldest first. `visit` must not add or remove members. */
  forEachMember(group: number, visit: (member: number) => void): void {
    const { nextMember } = this.#table;
    let member = this.#firstMembers[group]!;
    for (let remaining = this.#memberCounts[group]!; remaining > 0; remaining--) {
      visit(member);
      member = nextMember[member]!;
    }
  }

  #clear(): void {
    this.#ranges = new RangeRows();
    this.#options = new Uint8Array(INITIAL_LENGTH);
    this.#watcherCounts = new Int32Array(INITIAL_LENGTH);
    this.#memberCounts = new Int32Array(INITIAL_LENGTH);
    this.#firstMembers = new Int32Array(INITIAL_LENGTH);
    this.#rows = 0;
    this.#firstFree = NO_ROW;
  }

  #addRow(): number {
    this.#size++;
    const row = this.#firstFree;
    if (row !== NO_ROW) {
      this.#firstFree = this.#firstMembers[row]!;
      return row;
    }
    if (this.#rows === this.#options.length) {
      const length = this.#rows * 2;
      this.#options = growColumn(this.#options, length);
      this.#watcherCounts = growColumn(this.#watcherCounts, length);
      this.#memberCounts = growColumn(this.#memberCounts, length);
      this.#firstMembers = growColumn(this.#firstMembers, length);
    }
    return this.#rows++;
  }
}
