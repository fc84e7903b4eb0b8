import { totalmem } from 'node:os';
import type { ProcessMemory } from '../memory/memory-guard.js';

/** V8 begins a collection, in small steps, when buffers have grown by so much, or by as much as is in use. */
const MIN_PRESSURE_BYTES = 64 * 2 ** 20;
const MAX_PRESSURE_BYTES = 2 ** 30;

/** Of the buffers that exist for this purpose alone. They are never written, so that they take no memory. */
let pressureBytes = 0;
/** Not a `WeakRef`: reading one during a collection keeps its buffer alive, and then nothing causes the next collection. */
const pressure = new FinalizationRegistry<number>((bytes) => {
  pressureBytes -= bytes;
});

/** The limit of the container, or else the memory of the machine. */
export function availableMemoryBytes(): number {
  // Without a limit Node reports nothing, 0 or a huge number.
  return Math.min(process.constrainedMemory() || Number.POSITIVE_INFINITY, totalmem());
}

export const processMemory: ProcessMemory = {
  residentBytes: () => process.memoryUsage.rss(),
  allocatedBytes() {
    const { heapTotal, arrayBuffers } = process.memoryUsage();
    return heapTotal + arrayBuffers - pressureBytes;
  },
  encourageCollection() {
    const bytes = Math.min(Math.max(MIN_PRESSURE_BYTES, this.allocatedBytes()), MAX_PRESSURE_BYTES);
    pressure.register(new ArrayBuffer(bytes), bytes);
    pressureBytes += bytes;
  },
};
