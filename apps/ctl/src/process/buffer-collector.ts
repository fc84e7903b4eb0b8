import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** Streamed bytes between two collections of the young generation. More than are in use at a time, so few survive two. */
const INTERVAL_BYTES = 4 * 2 ** 20;
/** Buffers that were in use during two such collections need a full one. It runs when they have grown by this much. */
const MAX_GROWTH_BYTES = 24 * 2 ** 20;

type Collect = (options?: { readonly type: 'minor' }) => void;

let collect: Collect | undefined;
let streamedBytes = 0;
/** The least memory outside the heap since the last full collection. */
let lowestBytes = Number.POSITIVE_INFINITY;

/**
 * Frees the buffers of long streams early. V8 lets 32 to 128 MiB of dead buffers accumulate, which is too much for a
 * command that runs in a member's container, and then marks the whole heap to free them. Collections pause the process,
 * so this suits only commands with a small heap.
 *
 * @param bytes  of a stream, which are no longer needed
 */
export function releaseBuffers(bytes: number): void {
  streamedBytes += bytes;
  if (streamedBytes < INTERVAL_BYTES) return;
  streamedBytes = 0;
  collect ??= exposeCollector();
  collect({ type: 'minor' });
  const externalBytes = getHeapStatistics().external_memory;
  lowestBytes = Math.min(lowestBytes, externalBytes);
  if (externalBytes < lowestBytes + MAX_GROWTH_BYTES) return;
  collect();
  lowestBytes = Number.POSITIVE_INFINITY;
}

function exposeCollector(): Collect {
  // Other runtimes lack V8's flags, or ignore them.
  if ('bun' in process.versions || 'deno' in process.versions) return () => {};
  setFlagsFromString('--expose-gc');
  // Buffers count towards the limit of the heap, which is so small that V8 would mark it after every few megabytes.
  setFlagsFromString('--heap-growing-percent=300');
  return runInNewContext('globalThis.gc') ?? (() => {});
}
