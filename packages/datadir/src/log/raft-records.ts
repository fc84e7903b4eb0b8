/**
 * Encodes and decodes the record types of etcd's write-ahead log.
 */

import { EntryView, etcdserver, raft, wal as walpb } from '@kontiki/proto';
import { entrySize, writeEntryHead } from '@kontiki/proto/internal';
import { EntryTag } from '@kontiki/proto/tags';
import type { ConfState, Entry, HardState } from '@kontiki/raft';
import { concat, EMPTY, equals, messageOf } from '@kontiki/std';
import type { WalRecord, WalRecordWriter } from '@kontiki/wal';

export const METADATA = 1;
export const ENTRY = 2;
export const STATE = 3;
export const SNAPSHOT = 5;

/** The member and cluster of the log; repeated at the start of every segment. */
export interface Metadata {
  readonly nodeId: bigint;
  readonly clusterId: bigint;
}

export function encodeMetadata({ nodeId, clusterId }: Metadata): WalRecord {
  return { type: METADATA, data: etcdserver.Metadata.encode({ NodeID: nodeId, ClusterID: clusterId }).finish() };
}

export function decodeMetadata(data: Uint8Array): Metadata {
  const { NodeID, ClusterID } = etcdserver.Metadata.decode(data);
  return { nodeId: NodeID, clusterId: ClusterID };
}

/** Reads the metadata from the first bytes of a segment. @returns `undefined` if they have none */
export function metadataOfSegment(front: Uint8Array): Metadata | undefined {
  const view = new DataView(front.buffer, front.byteOffset, front.length);
  try {
    // It follows the record with the previous segment's checksum. Each has a length of 8 bytes, and is padded to 8.
    const at = 8 + Math.ceil(view.getUint32(0, true) / 8) * 8;
    const { type, data } = walpb.Record.decode(front.subarray(at + 8, at + 8 + view.getUint32(at, true)));
    return Number(type) === METADATA ? decodeMetadata(data) : undefined;
  } catch {
    return undefined;
  }
}

const ENTRY_TYPES = {
  normal: raft.EntryType.EntryNormal,
  change: raft.EntryType.EntryConfChange,
  changeV2: raft.EntryType.EntryConfChangeV2,
} as const;
const ENTRY_KINDS = ['normal', 'change', 'changeV2'] as const;

/** The field `Data`, present but empty. */
const EMPTY_CONTENT = Uint8Array.of(EntryTag.Data, 0);

export function encodeEntry(entry: Entry): WalRecord {
  const data = raft.Entry.encode({
    Type: ENTRY_TYPES[entry.kind],
    Term: entry.term,
    Index: entry.index,
    Data: entry.data,
  }).finish();
  // Three numbers alone could be taken for a hard state: see checkRecord.
  const bare = entry.kind !== 'normal' && entry.data.length === 0;
  return { type: ENTRY, data: bare ? concat([data, EMPTY_CONTENT]) : data };
}

/**
 * The record of a normal entry, with the same bytes as {@link encodeEntry}. It is written without an intermediate
 * buffer, as most records are normal entries.
 */
export class EntryRecord implements WalRecordWriter {
  readonly type: number = ENTRY;
  readonly byteLength: number;
  readonly tail: Uint8Array;
  readonly #entry: Entry;

  constructor(entry: Entry) {
    this.#entry = entry;
    this.tail = entry.data;
    this.byteLength = entrySize(entry);
  }

  writeTo(into: Uint8Array, start: number): void {
    writeEntryHead(into, start, ENTRY_TYPES.normal, this.#entry);
  }
}

const usualEntry = new EntryView();

/** @returns an entry whose data is a part of the record. @throws Error for an unknown entry type */
export function decodeEntry(data: Uint8Array): Entry {
  if (!usualEntry.read(data, 0, data.length)) return decodeAnyEntry(data);
  const { type, term, index, dataStart } = usualEntry;
  return { kind: ENTRY_KINDS[type], term, index, data: dataStart === data.length ? EMPTY : data.subarray(dataStart) };
}

/** The index of an entry, without decoding it. @throws as {@link decodeEntry} */
export function indexOfEntry(data: Uint8Array): number {
  return usualEntry.read(data, 0, data.length) ? usualEntry.index : decodeAnyEntry(data).index;
}

function decodeAnyEntry(data: Uint8Array): Entry {
  const { Type, Term, Index, Data } = raft.Entry.decode(data);
  const kind = ENTRY_KINDS[Type];
  if (kind === undefined) throw new Error(`raft entry ${Index} is of unknown type ${Type}`);
  return { kind, term: Term, index: Index, data: Data };
}

export function encodeHardState(state: HardState): WalRecord {
  return {
    type: STATE,
    data: raft.HardState.encode({ term: state.term, vote: state.vote, commit: state.commit }).finish(),
  };
}

export function decodeHardState(data: Uint8Array): HardState {
  const { term, vote, commit } = raft.HardState.decode(data);
  return { term, vote, commit };
}

/** A snapshot: the database is durable up to `index`, so replay may start after it. */
export interface SnapshotMark {
  readonly index: number;
  readonly term: number;
  readonly confState: ConfState;
}

export function encodeSnapshotMark({ index, term, confState }: SnapshotMark): WalRecord {
  return {
    type: SNAPSHOT,
    data: walpb.Snapshot.encode({ index, term, confState: toConfState(confState) }).finish(),
  };
}

/** The snapshot mark of a log without a snapshot. etcd 3.7 does not open a log without one. */
export const EMPTY_SNAPSHOT_MARK: WalRecord = encodeSnapshotMark({
  index: 0,
  term: 0,
  confState: { voters: [], learners: [] },
});

export function decodeSnapshotMark(data: Uint8Array): SnapshotMark {
  const { index, term, confState } = walpb.Snapshot.decode(data);
  return { index, term, confState: fromConfState(confState) };
}

/**
 * Checks that the type of a record matches its data, because the checksum does not cover the type. Data of one type is invalid as every other type.
 * @returns the error, or undefined
 */
export function checkRecord({ type, data }: WalRecord): string | undefined {
  try {
    switch (type) {
      case METADATA:
        return equals(data, encodeMetadata(decodeMetadata(data)).data) ? undefined : 'not a metadata record';
      case ENTRY:
        return isPlausibleEntry(data) ? undefined : 'not an entry record';
      case STATE: {
        const state = decodeHardState(data);
        const whole = state.term > 0 && equals(data, encodeHardState(state).data);
        return whole ? undefined : 'not a hard state record';
      }
      case SNAPSHOT: {
        decodeSnapshotMark(data);
        return undefined;
      }
      default:
        return `of unknown type ${type}`;
    }
  } catch (error) {
    return messageOf(error);
  }
}

/** @throws Error if it is not an entry at all */
function isPlausibleEntry(data: Uint8Array): boolean {
  if (!usualEntry.read(data, 0, data.length)) {
    const entry = decodeAnyEntry(data);
    return isPlausible(entry.kind, entry.term, entry.index, entry.data.length > 0);
  }
  const { type, term, index, dataStart } = usualEntry;
  return isPlausible(ENTRY_KINDS[type], term, index, dataStart < data.length);
}

/** The first entry of a leader's term is empty; so is the change that leaves a joint configuration. */
function isPlausible(kind: Entry['kind'], term: number, index: number, hasContent: boolean): boolean {
  return index > 0 && term > 0 && (kind !== 'change' || hasContent);
}

export function toConfState(state: ConfState): raft.ConfState {
  return {
    voters: [...state.voters],
    learners: [...state.learners],
    votersOutgoing: [...(state.votersOutgoing ?? [])],
    learnersNext: [...(state.learnersNext ?? [])],
    autoLeave: state.autoLeave ?? false,
  };
}

function fromConfState(state: raft.ConfState | undefined): ConfState {
  return {
    voters: state?.voters ?? [],
    learners: state?.learners ?? [],
    ...(state !== undefined &&
      state.votersOutgoing.length > 0 && {
        votersOutgoing: state.votersOutgoing,
        learnersNext: state.learnersNext,
        autoLeave: state.autoLeave,
      }),
  };
}
