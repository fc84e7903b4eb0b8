import { totalmem } from 'node:os';
import type { ProcessMemory } from '../memory/memory-guard.js';

/** V8 begins a collection, in small steps, when buffers have grown by so much. */
const PRESSURE_BYTES = 64 * 2 ** 20;

/** Never written, so that it takes no memory. */
let pressure: WeakRef<ArrayBuffer> | undefined;

/** The limit of the container, or else the memory of the machine. */
export function availableMemoryBytes(): number {
  // Without a limit Node reports nothing, 0 or a huge number.
  return Math.min(process.constrainedMemory() || Number.POSITIVE_INFINITY, totalmem());
}

export const processMemory: ProcessMemory = {
  residentBytes: () => process.memoryUsage.rss(),
  allocatedBytes() {
    const { heapTotal, arrayBuffers } = process.memoryUsage();
    return heapTotal + arrayBuffers - (pressure?.deref()?.byteLength ?? 0);
  },
  encourageCollection() {
    pressure = new WeakRef(pressure?.deref() ?? new ArrayBuffer(PRESSURE_BYTES));
  },
};
