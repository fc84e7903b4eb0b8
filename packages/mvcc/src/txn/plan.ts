/*
 * Turns the options of a range read into a plan, with etcd's special cases:
 *
 * - A limit without sort order or filters reads only one entry more than the limit. A sort target other than the key then sorts (ascending)
 *   just these.
 * - Filters apply after the read and before the limit. `count` ignores both.
 */
import { assert } from '@kontiki/std';
import { compactedError, futureRevisionError } from '../errors.js';
import { checkRevision } from '../revision.js';
import type { KeyRange, KeyValue, RangeOptions } from '../types.js';

/** What filters look at. */
export type Counters = Pick<KeyValue, 'createRevision' | 'modRevision' | 'version'>;

/** A sort by another field than the key. Equal entries stay in the order of their keys. */
export interface Order {
  readonly target: keyof Counters | 'value';
  readonly sign: 1 | -1;
}

export interface Plan {
  /** The revision to read. */
  readonly revision: number;
  /** Maximum number of entries to read, and to return. */
  readonly readLimit: number;
  readonly limit: number;
  /** Reads in descending order of the keys. */
  readonly backwards: boolean;
  /** Undefined: no filter. */
  readonly filter: ((kv: Counters) => boolean) | undefined;
  /** Undefined: in the order of reading. */
  readonly order: Order | undefined;
  /** The filter or the order needs `createRevision` or `version`. */
  readonly needsGeneration: boolean;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
}

/** The result of a range read, before any of it is read. It stays the same as long as `revision` is not compacted. */
export interface Selection {
  readonly range: KeyRange;
  readonly plan: Plan;
  /** The state as of this revision, and of those versions of the next one whose ordinal is below `endOrdinal`. */
  readonly revision: number;
  readonly endOrdinal: number;
}

const NO_LIMIT = Number.POSITIVE_INFINITY;
const TARGETS = { version: 'version', create: 'createRevision', mod: 'modRevision', value: 'value' } as const;

/** @param endOrdinal  if the plan reads the revision of a transaction in progress: the ordinal of its next change */
export function selectionOf(range: KeyRange, plan: Plan, endOrdinal = 0): Selection {
  return { range, plan, revision: endOrdinal === 0 ? plan.revision : plan.revision - 1, endOrdinal };
}

/** @param compacted  the oldest revision that can be read. Throws `COMPACTED`, `FUTURE_REVISION`. */
export function planRange(options: RangeOptions, current: number, compacted: number): Plan {
  const requested = options.revision ?? 0;
  checkRevision(requested);
  if (requested > current) throw futureRevisionError(requested, current);
  const revision = requested > 0 ? requested : current;
  if (revision < compacted) throw compactedError(revision, compacted);

  const { sortOrder = 'none', sortTarget = 'key' } = options;
  const byKey = sortTarget === 'key';
  const { limit: maximum = 0 } = options;
  assert(Number.isInteger(maximum) || maximum === NO_LIMIT, 'a limit must be an integer');
  const limit = maximum > 0 ? maximum : NO_LIMIT;
  const filter = filterOf(options);
  // The index is read in either order of the keys.
  const isReadInOrder = byKey || sortOrder === 'none';
  return {
    revision,
    readLimit: isReadInOrder && filter === undefined ? limit + 1 : NO_LIMIT,
    limit,
    backwards: byKey && sortOrder === 'descend',
    filter,
    order: byKey ? undefined : { target: TARGETS[sortTarget], sign: sortOrder === 'descend' ? -1 : 1 },
    needsGeneration:
      sortTarget === 'version' ||
      sortTarget === 'create' ||
      (options.minCreateRevision ?? 0) !== 0 ||
      (options.maxCreateRevision ?? 0) !== 0,
    keysOnly: options.keysOnly === true,
    countOnly: options.countOnly === true,
  };
}

function filterOf(options: RangeOptions): Plan['filter'] {
  const { minModRevision = 0, maxModRevision = 0, minCreateRevision = 0, maxCreateRevision = 0 } = options;
  if (minModRevision === 0 && maxModRevision === 0 && minCreateRevision === 0 && maxCreateRevision === 0)
    return undefined;
  const mod = within(minModRevision, maxModRevision);
  const create = within(minCreateRevision, maxCreateRevision);
  return (kv) => mod(kv.modRevision) && create(kv.createRevision);
}

/** 0 is no bound, but a negative number is one. */
function within(min: number, max: number): (revision: number) => boolean {
  return (revision) => (min === 0 || revision >= min) && (max === 0 || revision <= max);
}
