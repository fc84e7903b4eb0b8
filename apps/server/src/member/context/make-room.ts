import { pause } from '@kontiki/std';
import type { ServerOptions } from '../../config/options.js';
import type { MemberDependencies } from './dependencies.js';

/** How often, and at which interval, a garbage collection is requested. V8 starts one at every second or third request. */
const COLLECTION = { attempts: 20, intervalMs: 100 };

type Dependencies = Pick<MemberDependencies, 'processMemory' | 'clock'>;

/** Whether the budget and the heap have room for all that the process holds a second time, and for the garbage of loading it. */
export function hasRoomForSecondIndex({ limits }: ServerOptions, { processMemory }: Dependencies): boolean {
  const heap = processMemory?.heap;
  if (heap !== undefined && 3 * heap.usedBytes() > heap.limitBytes) return false;
  return 3 * (processMemory?.ownBytes() ?? 0) <= (limits.memoryBudgetBytes ?? Number.POSITIVE_INFINITY);
}

/** Gives the garbage collector time to free an index that was just released, if the next one needs that memory. */
export async function awaitCollection(options: ServerOptions, dependencies: Dependencies): Promise<void> {
  const { processMemory, clock } = dependencies;
  if (processMemory === undefined) return;
  const beforeBytes = processMemory.allocatedBytes();
  for (let attempt = 0; attempt < COLLECTION.attempts; attempt++) {
    if (hasRoomForSecondIndex(options, dependencies) || processMemory.allocatedBytes() <= beforeBytes / 2) return;
    processMemory.encourageCollection();
    await pause(clock, COLLECTION.intervalMs);
  }
}
