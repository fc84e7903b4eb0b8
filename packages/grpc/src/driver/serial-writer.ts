import type { Socket } from 'node:net';
import type { BlockPool, Output } from '../frames/output.js';
import type { Budget } from '../limits/guards.js';

/** Fits one TLS record, and the buffer that every TLS socket has. */
const MIN_SLICE_BYTES = 16_000;
const MAX_SLICE_BYTES: number = 64 * MIN_SLICE_BYTES;
/** One socket takes at most this part of the budget. */
const MAX_SHARE = 1 / 16;
/** The second half of the budget is for sockets that have sent so many slices. */
const PROVEN_SLICES = 64;
const NOTHING: never[] = [];

export interface SerialWriterOptions {
  readonly pool: BlockPool;
  /** For a TLS socket: what all of them keep beyond their first buffer. */
  readonly tlsBuffers: Budget | undefined;
  /** A write has ended that the operating system did not accept at once. */
  onWritten(): void;
}

/**
 * Writes one batch of output at a time, so that further output collects in full blocks while the client does not read.
 *
 * A TLS socket encrypts all that it is given at once, and keeps two buffers of that size until it is closed. It therefore
 * gets slices, which grow as far as the budget allows.
 */
export class SerialWriter {
  /** Of the batch that is being written. */
  unsentBytes = 0;
  /** What the operating system has accepted so far. */
  sentBytes = 0;
  readonly #socket: Socket;
  readonly #options: SerialWriterOptions;
  /** What the socket has not got yet, from `#next` on. */
  #chunks: Uint8Array[] = NOTHING;
  #next = 0;
  #blocks: readonly Buffer[] = NOTHING;
  #writingBytes = 0;
  /** Callbacks that are still to come for writes that ended at once. */
  #lateCallbacks = 0;
  #sliceBytes: number = MIN_SLICE_BYTES;

  constructor(socket: Socket, options: SerialWriterOptions) {
    this.#socket = socket;
    this.#options = options;
  }

  /** Takes the output, unless the last batch is not written yet. @returns whether everything is written */
  write(output: Output): boolean {
    if (this.unsentBytes > 0) return false;
    const { chunks, blocks, bytes } = output.take();
    this.#chunks = chunks;
    this.#next = 0;
    this.#blocks = blocks;
    this.unsentBytes = bytes;
    this.#writeSlices();
    return this.unsentBytes === 0;
  }

  /** The socket was closed. */
  close(): void {
    this.#abandon();
    this.#options.tlsBuffers?.release(2 * (this.#sliceBytes - MIN_SLICE_BYTES));
    this.#sliceBytes = MIN_SLICE_BYTES;
  }

  readonly #onWritten = (error?: Error | null): void => {
    if (this.#lateCallbacks > 0) return void this.#lateCallbacks--;
    if (error || this.unsentBytes === 0) return this.#abandon();
    this.#sliceWritten();
    this.#writeSlices();
    this.#options.onWritten();
  };

  #writeSlices(): void {
    const socket = this.#socket;
    while (this.unsentBytes > 0) {
      if (!socket.writable) return this.#abandon();
      this.#writingBytes = this.#nextSliceBytes();
      this.#writeSlice(this.#writingBytes);
      if (socket.writableLength > 0) return;
      this.#lateCallbacks++;
      this.#sliceWritten();
    }
  }

  #writeSlice(bytes: number): void {
    const socket = this.#socket;
    const hasParts = this.#chunks[this.#next]!.length < bytes;
    if (hasParts) socket.cork();
    for (let left = bytes; left > 0;) {
      let chunk = this.#chunks[this.#next]!;
      if (chunk.length <= left) this.#next++;
      else [chunk, this.#chunks[this.#next]] = [chunk.subarray(0, left), chunk.subarray(left)];
      left -= chunk.length;
      socket.write(chunk, left === 0 ? this.#onWritten : undefined);
    }
    if (hasParts) socket.uncork();
  }

  #nextSliceBytes(): number {
    const budget = this.#options.tlsBuffers;
    if (budget === undefined) return this.unsentBytes;
    const wantedBytes = Math.min(this.unsentBytes, MAX_SLICE_BYTES, (budget.max * MAX_SHARE) / 4);
    while (this.#sliceBytes < wantedBytes) {
      if (budget.isAbove(this.sentBytes < PROVEN_SLICES * this.#sliceBytes ? 1 / 2 : 1)) break;
      budget.reserve(2 * this.#sliceBytes);
      this.#sliceBytes *= 2;
    }
    return Math.min(this.unsentBytes, this.#sliceBytes);
  }

  #sliceWritten(): void {
    this.sentBytes += this.#writingBytes;
    this.unsentBytes -= this.#writingBytes;
    if (this.unsentBytes > 0) return;
    for (const block of this.#blocks) this.#options.pool.release(block);
    this.#abandon();
  }

  /** Blocks that libuv may still read are left to the garbage collector. */
  #abandon(): void {
    this.unsentBytes = 0;
    this.#blocks = this.#chunks = NOTHING;
  }
}
