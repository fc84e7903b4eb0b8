import { type BinaryWriter, rpc } from '@kontiki/proto';
import { RangeRequestTag } from '@kontiki/proto/tags';
import { COUNT, FLAG, type Kind, type KindsOf } from '../arguments.js';
import { none } from '../typed/codec.js';
import type { WireRange } from '../values/key.js';

/** Sort key. */
export type SortBy = 'key' | 'version' | 'create' | 'mod' | 'value';
/** Sort order. */
export type SortOrder = 'asc' | 'desc';
/** Sort key and order: `['mod', 'desc']` starts with the latest change. */
export type Sort = readonly [by: SortBy, order: SortOrder];

/** Revision and consistency of a read. */
export interface ReadOptions {
  /** Default: the latest revision. `COMPACTED` if it is no longer available. */
  readonly revision?: number | undefined;
  /** Any member responds from its local state, which may be outdated. Faster, and possible without a leader. */
  readonly serializable?: boolean | undefined;
}

/** Filters by revision. Bounds are inclusive and apply before `limit`. */
export interface FilterOptions {
  readonly minModRevision?: number | undefined;
  readonly maxModRevision?: number | undefined;
  readonly minCreateRevision?: number | undefined;
  readonly maxCreateRevision?: number | undefined;
}

export const READ_OPTIONS: KindsOf<ReadOptions> = { revision: COUNT, serializable: FLAG };

export const FILTER_OPTIONS: KindsOf<FilterOptions> = {
  minModRevision: COUNT,
  maxModRevision: COUNT,
  minCreateRevision: COUNT,
  maxCreateRevision: COUNT,
};

/** The fields of a RangeRequest except the keys. */
export interface RangeFields extends ReadOptions, FilterOptions {
  readonly limit?: number | undefined;
  readonly sort?: Sort | undefined;
  readonly countOnly?: boolean;
  /** `none`: keys only. */
  readonly as?: unknown;
}

export function writeRange(writer: BinaryWriter, { key, end }: WireRange, fields: RangeFields): void {
  writer.tag(RangeRequestTag.key).bytes(key);
  if (end !== undefined) writer.tag(RangeRequestTag.rangeEnd).bytes(end);
  writeRangeFields(writer, fields);
}

/** Writes the fields of a RangeRequest except the keys. */
export function writeRangeFields(writer: BinaryWriter, fields: RangeFields): void {
  if (fields.limit) writer.tag(RangeRequestTag.limit).int64Number(fields.limit);
  if (fields.revision) writer.tag(RangeRequestTag.revision).int64Number(fields.revision);
  if (fields.sort !== undefined) {
    const [by, order] = fields.sort;
    writer
      .tag(RangeRequestTag.sortOrder)
      .int32(order === 'asc' ? SortOrders.ASCEND : SortOrders.DESCEND)
      .tag(RangeRequestTag.sortTarget)
      .int32(TARGETS[by]);
  }
  if (fields.serializable) writer.tag(RangeRequestTag.serializable).bool(true);
  if (fields.as === 'none' || fields.as === none) writer.tag(RangeRequestTag.keysOnly).bool(true);
  if (fields.countOnly) writer.tag(RangeRequestTag.countOnly).bool(true);
  if (fields.minModRevision) writer.tag(RangeRequestTag.minModRevision).int64Number(fields.minModRevision);
  if (fields.maxModRevision) writer.tag(RangeRequestTag.maxModRevision).int64Number(fields.maxModRevision);
  if (fields.minCreateRevision) writer.tag(RangeRequestTag.minCreateRevision).int64Number(fields.minCreateRevision);
  if (fields.maxCreateRevision) writer.tag(RangeRequestTag.maxCreateRevision).int64Number(fields.maxCreateRevision);
}

const SortOrders = rpc.RangeRequest_SortOrder;
const Targets = rpc.RangeRequest_SortTarget;
const TARGETS: Readonly<Record<SortBy, number>> = {
  key: Targets.KEY,
  version: Targets.VERSION,
  create: Targets.CREATE,
  mod: Targets.MOD,
  value: Targets.VALUE,
};

export const SORT: Kind = {
  description: `['key', 'asc']: one of ${Object.keys(TARGETS).join(', ')}, and asc or desc`,
  accepts: (value) =>
    Array.isArray(value) &&
    value.length === 2 &&
    Object.hasOwn(TARGETS, value[0]) &&
    (value[1] === 'asc' || value[1] === 'desc'),
};
