/**
 * The compact stream for appends, etcd's "msgappv2". Both sides remember the term and the last index of the previous
 * frame, so that a frame that continues there needs neither:
 *
 * ```
 * 0                                                         keepalive
 * 1  count:8  (length:8  raftpb.Entry) × count  commit:8    entries that continue the previous frame
 * 2  length:8  raftpb.Message                               any append
 * ```
 *
 * Numbers are big-endian. A frame of type 1 is an append in the remembered term whose previous entry has the remembered
 * index and the same term.
 */
import { entrySize, writeEntryHead } from '@kontiki/proto/internal';
import type { AppendMessage, Entry } from '@kontiki/raft';
import { assert } from '@kontiki/std';
import { ByteQueue, writeUint64 } from './byte-queue.js';
import { checkNext, decodeEntry, decodeMessage, encodeMessage, malformed, typeOf } from './codec.js';
import { type Emit, type FrameDecoder, type FrameEncoder, LONG_BYTES } from './frames.js';
import { checkedLength, LENGTH_BYTES } from './message-stream.js';

const HEARTBEAT = 0;
const CONTINUATION = 1;
const FULL_MESSAGE = 2;
const LINK_HEARTBEAT: Uint8Array = Uint8Array.of(HEARTBEAT);

/** Term and last index of the previous frame; term 0 if there is none. */
interface Position {
  readonly term: number;
  readonly index: number;
}

const START: Position = { term: 0, index: 0 };

/** Caches the last frame of type 1, because the leader mostly sends the same frame to several followers. */
export class AppendFrameCache {
  #entries: readonly Entry[] = [];
  #commit = -1;
  #frame: readonly Uint8Array[] = [];

  encode({ entries, commit }: AppendMessage): readonly Uint8Array[] {
    if (commit !== this.#commit || !areSame(entries, this.#entries)) {
      this.#frame = encodeContinuation(entries, commit);
      this.#entries = entries;
      this.#commit = commit;
    }
    return this.#frame;
  }
}

/** Whether two parts of the same log are equal. Comparing the first and last entry is sufficient. */
function areSame(a: readonly Entry[], b: readonly Entry[]): boolean {
  return a.length === b.length && a[0] === b[0] && a.at(-1) === b.at(-1);
}

export class AppendEncoder implements FrameEncoder<AppendMessage> {
  readonly #frames: AppendFrameCache;
  #position = START;

  /** @param frames  shared by the encoders of all followers */
  constructor(frames: AppendFrameCache = new AppendFrameCache()) {
    this.#frames = frames;
  }

  encode(message: AppendMessage): readonly Uint8Array[] {
    const { term, index } = this.#position;
    const { prevIndex, prevTerm, entries } = message;
    // The next frame may leave out its position, which both sides then derive from the number of entries.
    assert(
      entries.length === 0 ||
        (entries[0]!.index === prevIndex + 1 && entries.at(-1)!.index === prevIndex + entries.length),
      'the entries of an append do not follow its previous index',
    );
    const continues = prevIndex === index && prevTerm === term && message.term === term;
    this.#position = { term: message.term, index: prevIndex + entries.length };
    return continues ? this.#frames.encode(message) : [encodeFullMessage(message)];
  }

  linkHeartbeat(): Uint8Array {
    return LINK_HEARTBEAT;
  }
}

/** The next field of the stream. */
type Field = 'type' | 'count' | 'entryLength' | 'entry' | 'commit' | 'messageLength' | 'message';

export class AppendDecoder implements FrameDecoder {
  readonly #from: bigint;
  readonly #to: bigint;
  readonly #maxBytes: number;
  readonly #queue = new ByteQueue();
  #expected: Field = 'type';
  #position = START;
  /** Length of the next entry or message. */
  #length = 0;
  /** The current frame of type 1: entries that are missing, bytes and entries received. */
  #missing = 0;
  #bytes = 0;
  #entries: Entry[] = [];

  /** @param maxBytes  maximum size of a frame */
  constructor(from: bigint, to: bigint, maxBytes: number) {
    this.#from = from;
    this.#to = to;
    this.#maxBytes = maxBytes;
  }

  push(chunk: Uint8Array, emit: Emit): void {
    this.#queue.pushCopy(chunk);
    while (this.#step(emit)) {}
  }

  /** Reads the next field. @returns false if it is not complete yet */
  #step(emit: Emit): boolean {
    switch (this.#expected) {
      case 'type': {
        const type = this.#queue.take(1);
        if (type !== undefined) this.#startFrame(type[0]!);
        return type !== undefined;
      }
      case 'entry': {
        const entry = this.#queue.read(this.#length, decodeEntry);
        if (entry !== undefined) this.#addEntry(entry);
        return entry !== undefined;
      }
      case 'message': {
        const bytes = this.#queue.take(this.#length);
        if (bytes !== undefined) emit(this.#readMessage(bytes));
        return bytes !== undefined;
      }
      default: {
        const value = this.#queue.takeUint64();
        if (value !== undefined) this.#readNumber(this.#expected, value, emit);
        return value !== undefined;
      }
    }
  }

  #readNumber(field: 'count' | 'entryLength' | 'commit' | 'messageLength', value: number, emit: Emit): void {
    switch (field) {
      case 'count':
        this.#missing = value;
        this.#bytes = 0;
        this.#entries = [];
        this.#expected = value === 0 ? 'commit' : 'entryLength';
        return;
      case 'entryLength':
        this.#length = checkedLength(value, this.#maxBytes - this.#bytes);
        this.#bytes += value + LENGTH_BYTES;
        this.#expected = 'entry';
        this.#queue.expect(value);
        return;
      case 'messageLength':
        this.#length = checkedLength(value, this.#maxBytes);
        this.#expected = 'message';
        this.#queue.expect(value);
        return;
      case 'commit':
        emit(this.#finishContinuation(value));
        return;
    }
  }

  #startFrame(type: number): void {
    if (type === HEARTBEAT) return;
    if (type === CONTINUATION && this.#position.term > 0) this.#expected = 'count';
    else if (type === FULL_MESSAGE) this.#expected = 'messageLength';
    else throw malformed(type === CONTINUATION ? 'a continuation without a previous frame' : `a frame of type ${type}`);
  }

  #addEntry(entry: Entry): void {
    const { term, index } = this.#position;
    const entries = this.#entries;
    // Checked one by one, so that an invalid frame is rejected before all its announced entries are in memory.
    checkNext(entry, index + entries.length, term, term);
    entries.push(entry);
    this.#expected = --this.#missing === 0 ? 'commit' : 'entryLength';
  }

  #finishContinuation(commit: number): AppendMessage {
    if (!Number.isSafeInteger(commit)) throw malformed(`a commit index of ${commit}`);
    const { term, index } = this.#position;
    const entries = this.#entries;
    this.#expected = 'type';
    this.#entries = [];
    this.#position = { term, index: index + entries.length };
    return { type: 'append', from: this.#from, to: this.#to, term, prevIndex: index, prevTerm: term, entries, commit };
  }

  #readMessage(bytes: Uint8Array): AppendMessage {
    const message = decodeMessage(bytes);
    if (message?.type !== 'append')
      throw malformed(`a message of type ${message?.type ?? 'unknown'} instead of an append`);
    this.#expected = 'type';
    this.#position = { term: message.term, index: message.prevIndex + message.entries.length };
    return message;
  }
}

function encodeFullMessage(message: AppendMessage): Uint8Array {
  const body = encodeMessage(message);
  const frame = new Uint8Array(1 + LENGTH_BYTES + body.length);
  frame[0] = FULL_MESSAGE;
  writeUint64(frame, 1, body.length);
  frame.set(body, 1 + LENGTH_BYTES);
  return frame;
}

function encodeContinuation(entries: readonly Entry[], commit: number): readonly Uint8Array[] {
  let total = 1 + LENGTH_BYTES + LENGTH_BYTES;
  for (const entry of entries) total += LENGTH_BYTES + entrySize(entry) - (isLong(entry) ? entry.data.length : 0);
  const frame = Buffer.allocUnsafe(total);
  const parts: Uint8Array[] = [];
  frame[0] = CONTINUATION;
  writeUint64(frame, 1, entries.length);
  let from = 0;
  let at = 1 + LENGTH_BYTES;
  for (const entry of entries) {
    writeUint64(frame, at, entrySize(entry));
    at = writeEntryHead(frame, at + LENGTH_BYTES, typeOf(entry.kind), entry);
    if (isLong(entry)) {
      parts.push(frame.subarray(from, at), entry.data);
      from = at;
    } else {
      frame.set(entry.data, at);
      at += entry.data.length;
    }
  }
  assert(at + LENGTH_BYTES === total, 'a frame would be sent with uninitialized memory, or cut off');
  writeUint64(frame, at, commit);
  parts.push(from === 0 ? frame : frame.subarray(from));
  return parts;
}

/** Its data is sent from where it is. */
function isLong({ data }: Entry): boolean {
  return data.length >= LONG_BYTES;
}
