import type { ConfState, Entry, EntryKind, HardState, SnapshotMeta } from '../../types.js';
import { type ByteReader, type ByteWriter, invalid } from './bytes.js';

/* The byte form of Raft's data types, in the log and in messages. */

const KINDS: readonly EntryKind[] = ['normal', 'change', 'changeV2'];

export function writeKind(to: ByteWriter, kind: EntryKind): void {
  to.byte(KINDS.indexOf(kind));
}

export function readKind(from: ByteReader): EntryKind {
  const kind = KINDS[from.byte()];
  if (kind === undefined) throw invalid('has an entry of unknown kind');
  return kind;
}

export function writeEntry(to: ByteWriter, { index, term, kind, data }: Entry): void {
  to.number(index).number(term);
  writeKind(to, kind);
  to.bytes(data);
}

export function readEntry(from: ByteReader): Entry {
  return { index: from.number(), term: from.number(), kind: readKind(from), data: from.bytes() };
}

export function writeHardState(to: ByteWriter, { term, vote, commit }: HardState): void {
  to.number(term).id(vote).number(commit);
}

export function readHardState(from: ByteReader): HardState {
  return { term: from.number(), vote: from.id(), commit: from.number() };
}

export function writeSnapshotMeta(to: ByteWriter, { index, term, confState }: SnapshotMeta): void {
  to.number(index).number(term);
  writeConfState(to, confState);
}

export function readSnapshotMeta(from: ByteReader): SnapshotMeta {
  return { index: from.number(), term: from.number(), confState: readConfState(from) };
}

const OUTGOING = 1;
const NEXT = 2;
const LEAVES = 4;
const LEAVES_AUTOMATICALLY = 8;

/** An absent field stays absent, which is not the same as an empty one. */
function writeConfState(to: ByteWriter, confState: ConfState): void {
  const { voters, learners, votersOutgoing, learnersNext, autoLeave } = confState;
  to.byte(
    (votersOutgoing === undefined ? 0 : OUTGOING) |
      (learnersNext === undefined ? 0 : NEXT) |
      (autoLeave === undefined ? 0 : LEAVES) |
      (autoLeave === true ? LEAVES_AUTOMATICALLY : 0),
  );
  to.ids(voters).ids(learners);
  if (votersOutgoing !== undefined) to.ids(votersOutgoing);
  if (learnersNext !== undefined) to.ids(learnersNext);
}

function readConfState(from: ByteReader): ConfState {
  const parts = from.byte();
  return {
    voters: from.ids(),
    learners: from.ids(),
    ...((parts & OUTGOING) !== 0 && { votersOutgoing: from.ids() }),
    ...((parts & NEXT) !== 0 && { learnersNext: from.ids() }),
    ...((parts & LEAVES) !== 0 && { autoLeave: (parts & LEAVES_AUTOMATICALLY) !== 0 }),
  };
}
