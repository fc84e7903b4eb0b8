import type { Socket } from 'node:net';
import { concat } from '@kontiki/std';
import { RaftError } from '../../errors.js';
import type { SnapshotMessage } from '../../message.js';
import type { Snapshot } from '../../types.js';
import { ByteWriter, invalid } from '../encoding/bytes.js';
import { writeMessage } from '../encoding/encode-message.js';
import { frame } from '../encoding/frames.js';
import { type Exchange, exchange, nextContent, nextReply } from './exchange.js';

/*
 * A snapshot has a connection for itself, so that it delays no other message. After the hello:
 *
 *   the snapshot message, without data
 *   1 <data>  for each chunk
 *   0         at the end
 *
 * The receiver replies when all of it is durable. Empty frames are pings.
 */
const END = 0;
const DATA = 1;
const CHUNK_BYTES = 256 * 1024;

/** Resolves when the peer has stored the snapshot. */
export function sendSnapshot(message: SnapshotMessage, chunks: AsyncIterable<Uint8Array>, to: Exchange): Promise<void> {
  return exchange(to, async (socket, reader) => {
    const ping = reader.keepAlive(to.clock);
    try {
      const stored = nextReply(reader).then((reply) => {
        if (!reply.accepted) throw new Error(reply.reason);
      });
      // The peer may refuse the snapshot while it is being sent.
      await Promise.race([stored, sendChunks(socket, message, chunks)]);
      await stored;
    } finally {
      ping.cancel();
    }
  });
}

async function sendChunks(socket: Socket, message: SnapshotMessage, chunks: AsyncIterable<Uint8Array>): Promise<void> {
  const { meta } = message.snapshot;
  const head = new ByteWriter();
  writeMessage(head, { ...message, snapshot: { meta, data: new Uint8Array(0) } });
  socket.write(frame(head.finish()));
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; at += CHUNK_BYTES) {
      const part = chunk.subarray(at, at + CHUNK_BYTES);
      const content = new ByteWriter(part.length + 1).byte(DATA).raw(part);
      if (socket.write(frame(content.finish()))) continue;
      await drained(socket);
    }
    // The reply, or its absence, has the reason.
    if (socket.destroyed) return;
  }
  socket.write(frame(Uint8Array.of(END)));
}

/** Resolves when the socket accepts more, or is closed. */
function drained(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      socket.off('drain', end).off('close', end);
      resolve();
    };
    if (socket.destroyed) resolve();
    else socket.on('drain', end).on('close', end);
  });
}

/** The data of a snapshot as it arrives. Throws RaftError INVALID_MESSAGE; Error if the connection ends too early. */
export async function* receivedChunks(
  frames: AsyncGenerator<Uint8Array, void, undefined>,
): AsyncGenerator<Uint8Array, void, undefined> {
  for (;;) {
    const content = await nextContent(frames);
    if (content === undefined) throw new Error('the connection was closed in the middle of a snapshot');
    if (content[0] === END) return;
    if (content[0] !== DATA) throw invalid('is no part of a snapshot');
    yield content.subarray(1);
  }
}

/** The data of a snapshot that is in memory. */
export async function* chunksInMemory({ data }: Snapshot): AsyncGenerator<Uint8Array, void, undefined> {
  yield data;
}

/** Collects the data of a snapshot in memory. Throws RaftError INVALID_MESSAGE if there is too much of it. */
export async function collect(chunks: AsyncIterable<Uint8Array>, maxBytes: number): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw new RaftError('INVALID_MESSAGE', `the snapshot has more than ${maxBytes} bytes`);
    parts.push(chunk);
  }
  return concat(parts);
}
