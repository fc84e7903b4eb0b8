import { copy } from '@kontiki/std';

/** gRPC's prefix of a message: a flag for compression, and the length in four bytes. */
const PREFIX_BYTES = 5;
/** grpc-js and Node copy each message, and keep several objects for it. Node writes one at a time. */
const MAX_SENDING = 8;
/** The memory of an entry beyond its bytes: its object, its array and its buffer. */
const ENTRY_OVERHEAD_BYTES = 256;

interface Entry {
  readonly bytes: Uint8Array;
  /** Whether it has any number of messages, each after its prefix, instead of one without. */
  readonly isFramed: boolean;
  /** What was passed on already. */
  offset: number;
}

export interface ResponseQueueOptions {
  /** Must call `onSent` when the socket has accepted the message, unless the call is cancelled. */
  send(message: Buffer, onSent: () => void): void;
  /** {@link ResponseQueue.bytes} has changed by so much. */
  onChange(bytes: number): void;
}

/** The responses of one call that its socket has not accepted. Only a few are passed to grpc-js at a time. */
export class ResponseQueue {
  readonly #options: ResponseQueueOptions;
  #entries: Entry[] = [];
  #sending = 0;
  #bytes = 0;
  #onEmpty: (() => void) | undefined;

  constructor(options: ResponseQueueOptions) {
    this.#options = options;
  }

  /** The memory of the responses, including their overhead. */
  get bytes(): number {
    return this.#bytes;
  }

  push(message: Uint8Array): void {
    // A waiting message must not keep a larger buffer in memory.
    const mustCopy = this.#sending >= MAX_SENDING && 2 * message.length < message.buffer.byteLength;
    this.#add({ bytes: mustCopy ? copy(message) : message, isFramed: false, offset: 0 });
  }

  /** Adds messages that have their prefixes. They are not copied, so that calls can share them. */
  pushFramed(messages: Uint8Array): void {
    if (messages.length > 0) this.#add({ bytes: messages, isFramed: true, offset: 0 });
  }

  /** Calls back when grpc-js has got all responses. While a callback waits, further ones are ignored. */
  whenEmpty(callback: () => void): void {
    if (this.#entries.length === 0) callback();
    else this.#onEmpty ??= callback;
  }

  /** Drops the responses of a cancelled call. */
  clear(): void {
    this.#entries = [];
    this.#onEmpty = undefined;
    this.#count(-this.#bytes);
  }

  #add(entry: Entry): void {
    this.#entries.push(entry);
    this.#count(entry.bytes.length + ENTRY_OVERHEAD_BYTES);
    this.#sendMore();
  }

  #sendMore(): void {
    while (this.#sending < MAX_SENDING && this.#entries.length > 0) this.#sendNext(this.#entries[0]!);
    if (this.#entries.length > 0) return;
    const onEmpty = this.#onEmpty;
    this.#onEmpty = undefined;
    onEmpty?.();
  }

  #sendNext(entry: Entry): void {
    const { bytes, isFramed, offset } = entry;
    const rest = Buffer.from(bytes.buffer, bytes.byteOffset + offset, bytes.length - offset);
    const end = isFramed ? PREFIX_BYTES + rest.readUInt32BE(1) : rest.length;
    const isLast = end === rest.length;
    entry.offset += end;
    if (isLast) this.#entries.shift();
    this.#sending++;
    this.#options.send(isFramed ? rest.subarray(PREFIX_BYTES, end) : rest, () => {
      this.#sending--;
      this.#sendMore();
      // An entry stays in memory until its last message is sent.
      if (isLast) this.#count(-Math.min(bytes.length + ENTRY_OVERHEAD_BYTES, this.#bytes));
    });
  }

  #count(bytes: number): void {
    this.#bytes += bytes;
    this.#options.onChange(bytes);
  }
}
