import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** Streamed bytes between two collections of the young generation. */
const INTERVAL_BYTES = 2 ** 20;
/** Buffers that were in use during two such collections need a full one. It runs when they have grown by this much. */
const MAX_GROWTH_BYTES = 6 * 2 ** 20;

type Collect = (options?: { readonly type: 'minor' }) => void;

/**
 * Frees the buffers of a long stream early. V8 lets 32 to 128 MiB of dead buffers accumulate, which is too much for a
 * command that runs in a member's container. Collections pause the process, so this suits only commands with a small heap.
 */
export class BufferCollector {
  #collect: Collect | undefined;
  #streamedBytes = 0;
  /** The least memory outside the heap since the last full collection. */
  #lowestBytes = Number.POSITIVE_INFINITY;

  /** Reports bytes of the stream that are no longer needed. */
  add(bytes: number): void {
    this.#streamedBytes += bytes;
    if (this.#streamedBytes < INTERVAL_BYTES) return;
    this.#streamedBytes = 0;
    this.#collect ??= exposeCollector();
    this.#collect({ type: 'minor' });
    const externalBytes = getHeapStatistics().external_memory;
    this.#lowestBytes = Math.min(this.#lowestBytes, externalBytes);
    if (externalBytes < this.#lowestBytes + MAX_GROWTH_BYTES) return;
    this.#collect();
    this.#lowestBytes = Number.POSITIVE_INFINITY;
  }
}

function exposeCollector(): Collect {
  // Other runtimes lack V8's flags, or ignore them.
  if ('bun' in process.versions || 'deno' in process.versions) return () => {};
  setFlagsFromString('--expose-gc');
  return runInNewContext('globalThis.gc') ?? (() => {});
}
