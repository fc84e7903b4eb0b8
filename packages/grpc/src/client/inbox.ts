import { prefixedLength } from '../messages/batch-frames.js';
import { compact, PREFIX_BYTES } from '../messages/message.js';
import { isPacked, packMessage } from '../messages/packed-messages.js';
import { MAX_COPIED_BYTES } from '../messages/send-queue.js';

/** The received messages of a stream that its reader has not taken. They need about as much memory as on the wire. */
export class Inbox {
  /** Long messages, and blocks of short ones. */
  #compacted: Uint8Array[] = [];
  /** Later messages, which may still keep a socket chunk in memory. */
  #recent: Uint8Array[] = [];

  get isEmpty(): boolean {
    return this.#recent.length === 0 && this.#compacted.length === 0;
  }

  push(message: Uint8Array): void {
    this.#recent.push(message);
  }

  /** To be called when the messages have to wait for their reader. */
  compact(): void {
    for (const message of this.#recent) {
      if (message.length > MAX_COPIED_BYTES) this.#compacted.push(compact(message));
      else packMessage(this.#compacted, [message], message.length);
    }
    this.#recent = [];
  }

  /** Removes and returns all messages. */
  take(): Uint8Array[] {
    const messages = this.#compacted.length === 0 ? this.#recent : this.#compacted.flatMap(unpack).concat(this.#recent);
    this.clear();
    return messages;
  }

  clear(): void {
    this.#recent = [];
    if (this.#compacted.length > 0) this.#compacted = [];
  }
}

function unpack(part: Uint8Array): Uint8Array[] {
  if (!isPacked(part)) return [part];
  const messages: Uint8Array[] = [];
  for (let start = 0, end = 0; start < part.length; start = end) {
    end = start + prefixedLength(part, start);
    messages.push(part.subarray(start + PREFIX_BYTES, end));
  }
  return messages;
}
