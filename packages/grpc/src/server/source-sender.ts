import { assert } from '@kontiki/std';
import { GrpcError } from '../errors.js';
import type { BlockPool } from '../frames/output.js';
import type { Budget } from '../limits/guards.js';
import type { DataSender } from '../messages/data-sender.js';
import { PREFIX_BYTES, writePrefix } from '../messages/message.js';
import type { MessageSource } from '../method.js';
import type { ServerStream } from './server-stream.js';

/** What all sources of a connection are asked for at a time, and the least for one of them: a TLS record has room for it. */
const READ_BYTES = 256 * 1024;
const MIN_READ_BYTES = 15 * 1024;
/** The prefix of a message has four bytes for its length. */
const MAX_MESSAGE_BYTES = 2 ** 32 - 1;

/** Sends messages from sources: each call has at most one block queued, and reads the next when that one is written. */
export class SourceSender {
  readonly #data: DataSender<ServerStream>;
  readonly #pool: BlockPool;
  readonly #reading: Budget;
  #sources = 0;

  /** @param reading  counts the blocks of all connections while they are filled */
  constructor(data: DataSender<ServerStream>, pool: BlockPool, reading: Budget) {
    this.#reading = reading;
    this.#data = data;
    this.#pool = pool;
  }

  /** See `StreamCall.writeFrom`. */
  async send(call: ServerStream, source: MessageSource): Promise<boolean> {
    const { byteLength } = source;
    if (!Number.isInteger(byteLength) || byteLength < 0 || byteLength > MAX_MESSAGE_BYTES) {
      throw new GrpcError('GRPC_MISUSED', `a message has at most ${MAX_MESSAGE_BYTES} bytes, not ${byteLength}`);
    }
    this.#sources++;
    call.isMidMessage = true;
    try {
      let remaining = byteLength;
      for (let start = PREFIX_BYTES; start > 0 || remaining > 0; start = 0) {
        while (call.canRespond && (call.queuedBytes > 0 || this.#data.holdsBack(call))) await call.queueEmptied();
        if (!call.canRespond) return false;
        const share =
          this.#data.queued.isCrowded || this.#reading.exhausted ? 0 : Math.floor(READ_BYTES / this.#sources);
        const room = Math.max(MIN_READ_BYTES, Math.min(call.window.available, share));
        const end = Math.min(room, start + remaining);
        const block = this.#pool.acquire(end);
        if (start > 0) writePrefix(block, 0, byteLength);
        const bytes = remaining === 0 ? 0 : await this.#read(source, block.subarray(start, end));
        if (!call.canRespond) return false;
        assert(bytes <= end - start && (bytes > 0 || remaining === 0), 'a source yields all its bytes, and no more');
        remaining -= bytes;
        this.#data.queueBlock(call, block, start + bytes);
      }
      call.isMidMessage = false;
      return true;
    } finally {
      this.#sources--;
    }
  }

  async #read(source: MessageSource, into: Uint8Array): Promise<number> {
    this.#reading.reserve(into.length);
    try {
      return await source.read(into);
    } finally {
      this.#reading.release(into.length);
    }
  }
}
