/**
 * Encodes and decodes the record types of etcd's write-ahead log.
 */
import { etcdserver, raft, wal as walpb } from '@kontiki/proto';
import type { ConfState, Entry, HardState } from '@kontiki/raft';
import { concat, EMPTY, equals } from '@kontiki/std';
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

const ENTRY_TYPES = {
  normal: raft.EntryType.EntryNormal,
  change: raft.EntryType.EntryConfChange,
  changeV2: raft.EntryType.EntryConfChangeV2,
} as const;
const ENTRY_KINDS = ['normal', 'change', 'changeV2'] as const;

/** The field `Data`, present but empty. */
const EMPTY_CONTENT = Uint8Array.of(0x22, 0);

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

const TYPE_TAG = 0x08;
const TERM_TAG = 0x10;
const INDEX_TAG = 0x18;
const DATA_TAG = 0x22;
/** The scale of the last group of seven bits in a safe integer. */
const MAX_VARINT_SCALE = 2 ** 49;

/** The record of a normal entry, with the same bytes as {@link encodeEntry}. It is written without an intermediate buffer, as most records are normal entries. */
export class EntryRecord implements WalRecordWriter {
  readonly type: number = ENTRY;
  readonly byteLength: number;
  readonly #entry: Entry;

  constructor(entry: Entry) {
    const { length } = entry.data;
    this.#entry = entry;
    const data = length === 0 ? 0 : 1 + varintBytes(length) + length;
    this.byteLength = 4 + varintBytes(entry.term) + varintBytes(entry.index) + data;
  }

  writeTo(into: Uint8Array, start: number): void {
    const { term, index, data } = this.#entry;
    into[start] = TYPE_TAG;
    into[start + 1] = ENTRY_TYPES.normal;
    let at = putNumber(into, start + 2, TERM_TAG, term);
    at = putNumber(into, at, INDEX_TAG, index);
    if (data.length === 0) return;
    into.set(data, putNumber(into, at, DATA_TAG, data.length));
  }
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes++;
  return bytes;
}

/** Writes a tag and a varint. @returns the offset after them */
function putNumber(into: Uint8Array, start: number, tag: number, value: number): number {
  let at = start;
  into[at++] = tag;
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) into[at++] = (rest % 0x80) | 0x80;
  into[at++] = rest;
  return at;
}

/** @returns an entry whose data is a part of the record. @throws Error for an unknown entry type */
export function decodeEntry(data: Uint8Array): Entry {
  if (!usualEntry.read(data)) return decodeAnyEntry(data);
  const { type, term, index, contentAt } = usualEntry;
  return { kind: ENTRY_KINDS[type]!, term, index, data: contentAt === data.length ? EMPTY : data.subarray(contentAt) };
}

/** The index of an entry, without decoding it. @throws as {@link decodeEntry} */
export function indexOfEntry(data: Uint8Array): number {
  return usualEntry.read(data) ? usualEntry.index : decodeAnyEntry(data).index;
}

/**
 * Reads an entry whose fields have the order in which etcd and {@link EntryRecord} write them, without creating objects: a start reads up to
 * a million.
 */
class UsualEntry {
  type = 0;
  term = 0;
  index = 0;
  /** Offset of the content in the record, which ends with it. */
  contentAt = 0;
  #at = 0;

  /** @returns false for any other record; the fields have no meaning then */
  read(data: Uint8Array): boolean {
    this.type = data[1]!;
    if (data[0] !== TYPE_TAG || ENTRY_KINDS[this.type] === undefined || data[2] !== TERM_TAG) return false;
    this.#at = 3;
    this.term = this.#number(data);
    if (data[this.#at++] !== INDEX_TAG) return false;
    this.index = this.#number(data);
    if (!Number.isSafeInteger(this.term) || !Number.isSafeInteger(this.index)) return false;
    let length = 0;
    if (this.#at < data.length) {
      if (data[this.#at++] !== DATA_TAG) return false;
      length = this.#number(data);
    }
    this.contentAt = this.#at;
    return this.#at + length === data.length;
  }

  #number(data: Uint8Array): number {
    let value = 0;
    for (let scale = 1; scale <= MAX_VARINT_SCALE; scale *= 0x80) {
      const byte = data[this.#at++]!;
      value += (byte & 0x7f) * scale;
      if (!(byte >= 0x80)) return this.#at > data.length ? Number.NaN : value;
    }
    return Number.NaN;
  }
}

const usualEntry = new UsualEntry();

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
    return error instanceof Error ? error.message : String(error);
  }
}

/** @throws Error if it is not an entry at all */
function isPlausibleEntry(data: Uint8Array): boolean {
  if (!usualEntry.read(data)) {
    const entry = decodeAnyEntry(data);
    return isPlausible(entry.kind, entry.term, entry.index, entry.data.length > 0);
  }
  const { type, term, index, contentAt } = usualEntry;
  return isPlausible(ENTRY_KINDS[type]!, term, index, contentAt < data.length);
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
