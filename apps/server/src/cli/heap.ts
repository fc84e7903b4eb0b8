/*
 * The only settings of V8 that a member changes. Each has its figures in docs/decisions/0029-memory-and-the-heap.md.
 */
import { PerformanceObserver } from 'node:perf_hooks';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';

/** With this option of Node, the user has chosen the size of the young generation. */
const OWN_SIZE = /--m(ax|in).semi.space.size/;

/** @param youngGenerationBytes  V8 would let it grow to 128 MiB under any steady load, and reads its maximum only before a program runs */
export function configureHeap(youngGenerationBytes: number): void {
  // Young garbage is little work. With the help of other threads, the main thread has to wait for the last of them.
  setFlagsFromString('--no-parallel-scavenge');
  if (OWN_SIZE.test([...process.execArgv, process.env['NODE_OPTIONS']].join(' '))) return;
  let mayGrow = true;
  const limit = (): void => {
    const young = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space');
    // It doubles, and shrinks again while the member is idle.
    const hasRoom = 2 * (young?.space_size ?? 0) <= youngGenerationBytes;
    if (hasRoom !== mayGrow) setFlagsFromString(`--semi-space-growth-factor=${hasRoom ? 2 : 1}`);
    mayGrow = hasRoom;
  };
  limit();
  new PerformanceObserver(limit).observe({ type: 'gc' });
}
