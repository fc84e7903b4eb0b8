import type { Message, ProposedEntry } from '../../message.js';
import { ByteReader, type ByteWriter, invalid } from './bytes.js';
import { readEntry, readKind, readSnapshotMeta, writeEntry, writeKind, writeSnapshotMeta } from './encode-types.js';

/** Their positions are the types on the wire, so new ones come last. */
const TYPES = [
  'propose',
  'append',
  'appendReply',
  'vote',
  'voteReply',
  'preVote',
  'preVoteReply',
  'snapshot',
  'heartbeat',
  'heartbeatReply',
  'transferLeader',
  'timeoutNow',
  'readIndex',
  'readIndexReply',
] as const satisfies readonly Message['type'][];

/** Appends the byte form of a message. */
export function writeMessage(to: ByteWriter, message: Message): void {
  to.byte(TYPES.indexOf(message.type)).id(message.from).id(message.to).number(message.term);
  switch (message.type) {
    case 'propose':
      to.number(message.entries.length);
      for (const { kind, data } of message.entries) {
        writeKind(to, kind);
        to.bytes(data);
      }
      break;
    case 'append':
      to.number(message.prevIndex).number(message.prevTerm).number(message.commit).number(message.entries.length);
      for (const entry of message.entries) writeEntry(to, entry);
      break;
    case 'appendReply':
      to.number(message.index).byte(Number(message.reject)).number(message.hintIndex).number(message.hintTerm);
      break;
    case 'vote':
      to.number(message.lastIndex).number(message.lastTerm).byte(Number(message.transfer));
      break;
    case 'preVote':
      to.number(message.lastIndex).number(message.lastTerm);
      break;
    case 'voteReply':
    case 'preVoteReply':
      to.byte(Number(message.reject));
      break;
    case 'snapshot':
      writeSnapshotMeta(to, message.snapshot.meta);
      to.bytes(message.snapshot.data);
      break;
    case 'heartbeat':
      to.number(message.commit).bytes(message.context);
      break;
    case 'readIndexReply':
      to.number(message.index).bytes(message.context);
      break;
    case 'heartbeatReply':
    case 'readIndex':
      to.bytes(message.context);
      break;
    case 'transferLeader':
    case 'timeoutNow':
      break;
  }
}

/** The data of entries are views of `bytes`. Throws RaftError INVALID_MESSAGE. */
export function decodeMessage(bytes: Uint8Array): Message {
  const from = new ByteReader(bytes);
  const type = TYPES[from.byte()];
  if (type === undefined) throw invalid('has an unknown type');
  const message = { type, from: from.id(), to: from.id(), term: from.number(), ...readContent(type, from) };
  from.end();
  return message as Message;
}

function readContent(type: Message['type'], from: ByteReader): object {
  switch (type) {
    case 'propose':
      return { entries: readAll(from, (): ProposedEntry => ({ kind: readKind(from), data: from.bytes() })) };
    case 'append': {
      const [prevIndex, prevTerm, commit] = [from.number(), from.number(), from.number()];
      return { prevIndex, prevTerm, entries: readAll(from, () => readEntry(from)), commit };
    }
    case 'appendReply':
      return { index: from.number(), reject: readFlag(from), hintIndex: from.number(), hintTerm: from.number() };
    case 'vote':
      return { lastIndex: from.number(), lastTerm: from.number(), transfer: readFlag(from) };
    case 'preVote':
      return { lastIndex: from.number(), lastTerm: from.number() };
    case 'voteReply':
    case 'preVoteReply':
      return { reject: readFlag(from) };
    case 'snapshot':
      return { snapshot: { meta: readSnapshotMeta(from), data: from.bytes() } };
    case 'heartbeat':
      return { commit: from.number(), context: from.bytes() };
    case 'readIndexReply':
      return { index: from.number(), context: from.bytes() };
    case 'heartbeatReply':
    case 'readIndex':
      return { context: from.bytes() };
    case 'transferLeader':
    case 'timeoutNow':
      return {};
  }
}

function readAll<T>(from: ByteReader, read: () => T): T[] {
  const items: T[] = [];
  // Not allocated in advance: the count may be invalid.
  for (let left = from.number(); left > 0; left--) items.push(read());
  return items;
}

function readFlag(from: ByteReader): boolean {
  const flag = from.byte();
  if (flag > 1) throw invalid('has a flag that is neither 0 nor 1');
  return flag === 1;
}
