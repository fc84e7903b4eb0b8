/**
 * Format of a transmitted snapshot: one request whose body is
 *
 * ```
 * length:8  raftpb.Message (MsgSnap)  contents
 * ```
 *
 * The contents extend to the end of the body. Kontiki sends their hash in a trailer, because they are generated while they are sent; releases up to
 * 0.1 sent it in a header. An etcd ignores both.
 */
import type { SnapshotMessage } from '@kontiki/raft';
import { PeerError } from '../errors.js';
import { ByteQueue, readUint64 } from './byte-queue.js';
import { encodeMessage, fromWire } from './codec.js';
import { checkedLength, decodeWire, LENGTH_BYTES, withLength } from './message-stream.js';

/** SHA-256 of the contents, hexadecimal. */
export const HASH_HEADER = 'X-Kontiki-Snapshot-Sha256';

export function encodeHead(message: SnapshotMessage, messageData: Uint8Array): Uint8Array {
  const { meta } = message.snapshot;
  return withLength(encodeMessage({ ...message, snapshot: { meta, data: messageData } }));
}

/** @param header  the trailer @returns undefined if it is missing. @throws PeerError MALFORMED_FRAME if it is invalid */
export function parseHash(header: string | readonly string[] | undefined): Uint8Array | undefined {
  if (header === undefined) return undefined;
  if (typeof header !== 'string' || !/^[0-9a-f]{64}$/i.test(header)) {
    throw new PeerError('MALFORMED_FRAME', 'the hash of a snapshot is not 64 hexadecimal digits');
  }
  return new Uint8Array(Buffer.from(header, 'hex'));
}

export interface ReceivedSnapshot {
  readonly message: SnapshotMessage;
  /** Size of the encoded message. */
  readonly headBytes: number;
  /** Throws if the body is incomplete. */
  readonly contents: AsyncIterable<Uint8Array>;
}

/**
 * Reads the message at the beginning of a body.
 * @throws PeerError MALFORMED_FRAME, FRAME_TOO_LARGE; errors of the body
 */
export async function readHead(body: AsyncIterable<Uint8Array>, maxBytes: number): Promise<ReceivedSnapshot> {
  const chunks = body[Symbol.asyncIterator]();
  const queue = new ByteQueue();
  const read = async (bytes: number): Promise<Uint8Array> => {
    while (queue.length < bytes) {
      const { done, value } = await chunks.next();
      if (done === true) throw new PeerError('MALFORMED_FRAME', 'a snapshot without contents');
      queue.push(value);
    }
    return queue.take(bytes)!;
  };
  const length = checkedLength(readUint64(await read(LENGTH_BYTES)), maxBytes);
  const message = fromWire(decodeWire(await read(length)));
  if (message?.type !== 'snapshot') throw new PeerError('MALFORMED_FRAME', 'wrong raft message type');
  return { message, headBytes: LENGTH_BYTES + length, contents: remaining(queue.drain(), chunks) };
}

async function* remaining(first: Uint8Array, chunks: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  try {
    if (first.length > 0) yield first;
    for (;;) {
      const { done, value } = await chunks.next();
      if (done === true) return;
      yield value;
    }
  } finally {
    await chunks.return?.();
  }
}
