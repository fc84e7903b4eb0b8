import { RpcError } from '@kontiki/daemon/grpc';
import type { PauseRead } from '@kontiki/mvcc';
import { errors } from '@kontiki/proto';
import { lackOfMemory } from './errors.js';
import type { Pause } from './range-scheduler.js';

/** So much all ranges together may hold in any case: who has to free memory must be able to read. */
const FREE_BYTES = 8 * 2 ** 20;

/** A response up to this size is sent even if others fill the memory for responses. */
const SMALL_BYTES = 2 ** 20;

export interface RangeMemoryOptions {
  /** The limit of one response, and of all that clients have not read. */
  readonly maxBytes: number;
  readonly queuedBytes?: (() => number) | undefined;
  /** Whether the member has memory for large ranges now. */
  hasRoom(): boolean;
}

/** Ends range reads whose results do not fit into memory, while they are still being collected. */
export class RangeMemory {
  readonly #options: RangeMemoryOptions;
  /** Of all reads in progress. */
  #heldBytes = 0;

  constructor(options: RangeMemoryOptions) {
    this.#options = options;
  }

  /** @param read  must pause by its argument, and end when the signal is aborted. @throws RpcError ResourceExhausted */
  async run<T>(pause: Pause, read: (signal: AbortSignal, pause: PauseRead) => Promise<T>): Promise<T> {
    const refusal = new AbortController();
    let ownBytes = 0;
    try {
      return await read(refusal.signal, (waiting, heldBytes = 0) => {
        this.#heldBytes += heldBytes - ownBytes;
        ownBytes = heldBytes;
        const error = this.#refusal(ownBytes, this.#heldBytes);
        if (error !== undefined) refusal.abort(error);
        return pause(waiting);
      });
    } finally {
      this.#heldBytes -= ownBytes;
    }
  }

  /** For a read that does not pause, such as that of a transaction. @param bytes  so far. @throws RpcError ResourceExhausted */
  readonly check = (bytes: number): void => {
    const error = this.#refusal(bytes, bytes);
    if (error !== undefined) throw error;
  };

  /** For a complete response: the last time slice of its read was not counted. @throws RpcError ResourceExhausted */
  checkResponse(bytes: number): void {
    const { maxBytes, queuedBytes } = this.#options;
    if (bytes > maxBytes) throw tooLarge(maxBytes);
    if (bytes > SMALL_BYTES && bytes + (queuedBytes?.() ?? 0) > maxBytes) throw lackOfMemory();
  }

  #refusal(ownBytes: number, allBytes: number): RpcError | undefined {
    const { maxBytes, hasRoom } = this.#options;
    if (ownBytes > maxBytes) return tooLarge(maxBytes);
    return allBytes > FREE_BYTES && !hasRoom() ? lackOfMemory() : undefined;
  }
}

function tooLarge(maxBytes: number): RpcError {
  return new RpcError(
    errors.GrpcCode.ResourceExhausted,
    `the range has more than ${maxBytes} bytes, which is the most that this member keeps for a response: read it in pages, with a limit`,
  );
}
