import { EntryView, raft } from '@kontiki/proto';
import type { ConfState, Entry, EntryKind, Message, ProposedEntry, Snapshot } from '@kontiki/raft';
import { EMPTY } from '@kontiki/std';
import { PeerError } from '../errors.js';

const TYPES = raft.MessageType;
/**
 * A MsgProp that may be appended only in its term. Earlier releases would discard the term of a MsgProp, whereas they
 * and etcd ignore a message of an unknown type.
 */
const PROPOSAL_IN_TERM = 1002 as raft.MessageType;
/** A MsgReadIndex with its sender's term. This and the next two are sent only to a peer that asks for them. */
const READ_IN_TERM = 1003 as raft.MessageType;
/** A MsgHeartbeat with an offer in `index`. */
const OFFER = 1004 as raft.MessageType;
/** A MsgReadIndexResp whose index is only offered. */
const OFFERED_READ_INDEX = 1005 as raft.MessageType;
/** Indexed by the value of raftpb.EntryType. */
const ENTRY_KINDS: readonly EntryKind[] = ['normal', 'change', 'changeV2'];
const usualEntry = new EntryView();
const TRANSFER: Uint8Array = new TextEncoder().encode('CampaignTransfer');

/** Encodes a message as raftpb.Message. The table in `message.ts` of `@kontiki/raft` shows the mapping. */
export function encodeMessage(message: Message): Uint8Array {
  return raft.Message.encode(toWire(message)).finish();
}

/**
 * Decodes a raftpb.Message. Byte strings are views of `bytes`.
 * @returns undefined for an unknown type, and for types that members only send to themselves: the message is ignored
 * @throws PeerError MALFORMED_FRAME if the bytes are not a message, or it is inconsistent
 */
export function decodeMessage(bytes: Uint8Array): Message | undefined {
  return fromWire(decoded(() => raft.Message.decode(bytes)));
}

/** Decodes the raftpb.Entry in `[start, end)`. Its data is a view. @throws PeerError MALFORMED_FRAME */
export function decodeEntry(bytes: Uint8Array, start: number, end: number): Entry {
  if (!usualEntry.read(bytes, start, end))
    return entryFromWire(decoded(() => raft.Entry.decode(bytes.subarray(start, end))));
  const { index, term, type, dataStart } = usualEntry;
  const data = dataStart === end ? EMPTY : new Uint8Array(bytes.buffer, bytes.byteOffset + dataStart, end - dataStart);
  return { index, term, kind: kindOf(type), data };
}

/** Whether a message only keeps the connection alive: a raft heartbeat with the ids 0. */
export function isLinkHeartbeat({ type, from, to }: raft.Message): boolean {
  return type === TYPES.MsgHeartbeat && from === 0n && to === 0n;
}

/** Encodes the message of {@link isLinkHeartbeat}. */
export function encodeLinkHeartbeat(): Uint8Array {
  const type = raft.MessageType.MsgHeartbeat;
  return raft.Message.encode({ ...EMPTY_MESSAGE, type, from: 0n, to: 0n, term: 0 }).finish();
}

/** Approximate size of the encoded message. */
export function estimateBytes(message: Message): number {
  let bytes = 64;
  if (message.type === 'append' || message.type === 'propose') {
    for (const { data } of message.entries) bytes += data.length + 24;
  } else if ('context' in message) bytes += message.context.length;
  return bytes;
}

function toWire(message: Message): raft.Message {
  const { from, to, term } = message;
  const envelope = { ...EMPTY_MESSAGE, from, to, term };
  switch (message.type) {
    case 'propose':
      return {
        ...envelope,
        type: term === 0 ? TYPES.MsgProp : PROPOSAL_IN_TERM,
        entries: message.entries.map(proposedToWire),
      };
    case 'append': {
      const { prevIndex, prevTerm, entries, commit } = message;
      const wired = entries.map(entryToWire);
      return { ...envelope, type: TYPES.MsgApp, index: prevIndex, logTerm: prevTerm, entries: wired, commit };
    }
    case 'appendReply': {
      const { index, reject, hintIndex, hintTerm } = message;
      return { ...envelope, type: TYPES.MsgAppResp, index, reject, rejectHint: hintIndex, logTerm: hintTerm };
    }
    case 'vote': {
      const { lastIndex, lastTerm, transfer } = message;
      const context = transfer ? TRANSFER : EMPTY;
      return { ...envelope, type: TYPES.MsgVote, index: lastIndex, logTerm: lastTerm, context };
    }
    case 'preVote':
      return { ...envelope, type: TYPES.MsgPreVote, index: message.lastIndex, logTerm: message.lastTerm };
    case 'voteReply':
      return { ...envelope, type: TYPES.MsgVoteResp, reject: message.reject };
    case 'preVoteReply':
      return { ...envelope, type: TYPES.MsgPreVoteResp, reject: message.reject };
    case 'snapshot':
      return { ...envelope, type: TYPES.MsgSnap, snapshot: snapshotToWire(message.snapshot) };
    case 'heartbeat': {
      const { commit, context, offer } = message;
      return {
        ...envelope,
        type: offer === undefined ? TYPES.MsgHeartbeat : OFFER,
        commit,
        context,
        index: offer ?? 0,
      };
    }
    case 'heartbeatReply':
      return { ...envelope, type: TYPES.MsgHeartbeatResp, context: message.context };
    case 'transferLeader':
      return { ...envelope, type: TYPES.MsgTransferLeader };
    case 'timeoutNow':
      return { ...envelope, type: TYPES.MsgTimeoutNow };
    case 'readIndex':
      return {
        ...envelope,
        type: term === 0 ? TYPES.MsgReadIndex : READ_IN_TERM,
        entries: [entryWithContext(message.context)],
      };
    case 'readIndexReply':
      return {
        ...envelope,
        type: message.isOffer ? OFFERED_READ_INDEX : TYPES.MsgReadIndexResp,
        index: message.index,
        entries: [entryWithContext(message.context)],
      };
  }
}

/** Converts a decoded raftpb.Message; see {@link decodeMessage}. */
export function fromWire(wire: raft.Message): Message | undefined {
  const message = variantOf(wire);
  // Raft accepts a message without a term in any term, which is only correct for these two.
  const termless = message?.type === 'propose' || message?.type === 'readIndex';
  if (message?.term === 0 && !termless) throw malformed(`${message.type} without a term`);
  return message;
}

function variantOf(wire: raft.Message): Message | undefined {
  const { from, to, term, index } = wire;
  switch (wire.type) {
    case TYPES.MsgProp:
    case PROPOSAL_IN_TERM:
      if (wire.entries.length === 0) throw malformed('a proposal without entries');
      return {
        type: 'propose',
        from,
        to,
        term: wire.type === TYPES.MsgProp ? 0 : term,
        entries: wire.entries.map(proposedFromWire),
      };
    case TYPES.MsgApp: {
      const entries = wire.entries.map(entryFromWire);
      checkSequence(entries, index, wire.logTerm, term);
      return { type: 'append', from, to, term, prevIndex: index, prevTerm: wire.logTerm, entries, commit: wire.commit };
    }
    case TYPES.MsgAppResp: {
      const { reject, rejectHint: hintIndex, logTerm: hintTerm } = wire;
      return { type: 'appendReply', from, to, term, index, reject, hintIndex, hintTerm };
    }
    case TYPES.MsgVote: {
      const transfer = equal(wire.context, TRANSFER);
      return { type: 'vote', from, to, term, lastIndex: index, lastTerm: wire.logTerm, transfer };
    }
    case TYPES.MsgPreVote:
      return { type: 'preVote', from, to, term, lastIndex: index, lastTerm: wire.logTerm };
    case TYPES.MsgVoteResp:
      return { type: 'voteReply', from, to, term, reject: wire.reject };
    case TYPES.MsgPreVoteResp:
      return { type: 'preVoteReply', from, to, term, reject: wire.reject };
    case TYPES.MsgSnap:
      return { type: 'snapshot', from, to, term, snapshot: snapshotFromWire(wire.snapshot) };
    case TYPES.MsgHeartbeat:
      return { type: 'heartbeat', from, to, term, commit: wire.commit, context: wire.context };
    case TYPES.MsgHeartbeatResp:
      return { type: 'heartbeatReply', from, to, term, context: wire.context };
    case TYPES.MsgTransferLeader:
      return { type: 'transferLeader', from, to, term };
    case TYPES.MsgTimeoutNow:
      return { type: 'timeoutNow', from, to, term };
    case TYPES.MsgReadIndex:
      return { type: 'readIndex', from, to, term: 0, context: contextOf(wire) };
    case TYPES.MsgReadIndexResp:
      return { type: 'readIndexReply', from, to, term, index, context: contextOf(wire) };
    case READ_IN_TERM:
      return { type: 'readIndex', from, to, term, context: contextOf(wire) };
    case OFFER:
      return { type: 'heartbeat', from, to, term, commit: wire.commit, context: wire.context, offer: index };
    case OFFERED_READ_INDEX:
      return { type: 'readIndexReply', from, to, term, index, context: contextOf(wire), isOffer: true };
    default:
      return undefined;
  }
}

/**
 * Checks that the indexes are consecutive and start after `prevIndex`, and that the terms do not decrease or exceed the
 * sender's.
 * @throws PeerError MALFORMED_FRAME
 */
function checkSequence(entries: readonly Entry[], prevIndex: number, prevTerm: number, term: number): void {
  let index = prevIndex;
  let last = prevTerm;
  for (const entry of entries) {
    checkNext(entry, index, last, term);
    ({ index, term: last } = entry);
  }
}

/** {@link checkSequence} for one entry. */
export function checkNext(entry: Entry, prevIndex: number, prevTerm: number, term: number): void {
  if (entry.index !== prevIndex + 1) throw malformed(`entry ${entry.index} instead of entry ${prevIndex + 1}`);
  if (entry.term < prevTerm || entry.term > term) throw malformed(`an entry of term ${entry.term} in term ${term}`);
}

const EMPTY_MESSAGE: Omit<raft.Message, 'type' | 'from' | 'to' | 'term'> = {
  logTerm: 0,
  index: 0,
  entries: [],
  commit: 0,
  snapshot: undefined,
  reject: false,
  rejectHint: 0,
  context: EMPTY,
  vote: 0n,
  responses: [],
};

function entryToWire({ index, term, kind, data }: Entry): raft.Entry {
  return { Type: typeOf(kind), Term: term, Index: index, Data: data };
}

function proposedToWire({ kind, data }: ProposedEntry): raft.Entry {
  return { Type: typeOf(kind), Term: 0, Index: 0, Data: data };
}

function entryWithContext(context: Uint8Array): raft.Entry {
  return { Type: raft.EntryType.EntryNormal, Term: 0, Index: 0, Data: context };
}

function entryFromWire({ Type, Term, Index, Data }: raft.Entry): Entry {
  return { index: Index, term: Term, kind: kindOf(Type), data: Data };
}

function proposedFromWire({ Type, Data }: raft.Entry): ProposedEntry {
  return { kind: kindOf(Type), data: Data };
}

export function typeOf(kind: EntryKind): raft.EntryType {
  return ENTRY_KINDS.indexOf(kind) as raft.EntryType;
}

function kindOf(type: number): EntryKind {
  const kind = ENTRY_KINDS[type];
  if (kind === undefined) throw malformed(`an entry of type ${type}`);
  return kind;
}

function snapshotToWire({ meta, data }: Snapshot): raft.Snapshot {
  const { index, term, confState } = meta;
  return {
    data,
    metadata: {
      index,
      term,
      confState: {
        voters: [...confState.voters],
        learners: [...confState.learners],
        votersOutgoing: [...(confState.votersOutgoing ?? [])],
        learnersNext: [...(confState.learnersNext ?? [])],
        autoLeave: confState.autoLeave ?? false,
      },
    },
  };
}

function snapshotFromWire(snapshot: raft.Snapshot | undefined): Snapshot {
  const metadata = snapshot?.metadata;
  const confState = metadata?.confState;
  if (snapshot === undefined || metadata === undefined || confState === undefined) {
    throw malformed('a snapshot without index or configuration');
  }
  const { index, term } = metadata;
  return { meta: { index, term, confState: confStateFromWire(confState) }, data: snapshot.data };
}

/** The three fields of a joint configuration are absent in others, as in raft. */
function confStateFromWire(wire: raft.ConfState): ConfState {
  const { voters, learners, votersOutgoing, learnersNext, autoLeave } = wire;
  if (voters.length === 0) throw malformed('a configuration without voters');
  if (votersOutgoing.length > 0) return { voters, learners, votersOutgoing, learnersNext, autoLeave };
  if (learnersNext.length > 0 || autoLeave) throw malformed('an incomplete joint configuration');
  return { voters, learners };
}

function contextOf({ entries }: raft.Message): Uint8Array {
  const context = entries[0]?.Data;
  if (context === undefined) throw malformed('a read index message without a context');
  return context;
}

function equal(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

function decoded<T>(decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    throw new PeerError('MALFORMED_FRAME', 'the bytes are not a raft message', { cause: error });
  }
}

export function malformed(what: string): PeerError {
  return new PeerError('MALFORMED_FRAME', what);
}
