/*
 * The settings of V8 in a process that serves clients. None of them stops the main thread, or makes it wait for another one.
 */
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { systemClock } from '@kontiki/std/node';

const HEAP_CHECK_MS = 500;
/** Garbage that may collect between two full collections, within the limits below. */
const HEADROOM_BYTES = 64 * 2 ** 20;
const MIN_PERCENT = 50;
const MAX_PERCENT = 200;

/** With one of these options of Node, the user has chosen the growth of the heap. */
const OWN_GROWTH = /--(semi.space.growth|heap.growing)/;

/** Must be called once, after the start: V8 refuses compiled code, Node's and ours, once its flags differ from the usual ones. */
export function configureV8(): void {
  // Young garbage is little work. With the help of other threads, the main thread has to wait for the last of them, which takes
  // long on a busy machine.
  setFlagsFromString('--no-parallel-scavenge');
  // Makes V8 collect type feedback from the first call on. Otherwise it optimizes request handling before it has seen a connection
  // close: the first client that disconnects from a busy member causes a deoptimization, which slows all others down.
  setFlagsFromString('--no-lazy-feedback-allocation');
  // Lets V8 optimize a function after about a sixteenth of the usual number of calls. Otherwise a member that receives one write
  // after the other runs unoptimized code for many seconds, which takes twice the time. Later versions of Node lack this setting.
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=4000');
  if (OWN_GROWTH.test([...process.execArgv, process.env['NODE_OPTIONS']].join(' '))) return;
  systemClock.every(HEAP_CHECK_MS, () =>
    setFlagsFromString(`--heap-growing-percent=${heapGrowthPercent(heapBytes())}`),
  );
}

/**
 * By how much a heap may grow until the next full collection. V8 chooses by the speed of its collector: it collects a small heap
 * twice a second under load, each time with a pause, and lets a large one grow to four times its size.
 */
export function heapGrowthPercent(heapBytes: number): number {
  return Math.round(Math.max(MIN_PERCENT, Math.min((100 * HEADROOM_BYTES) / heapBytes, MAX_PERCENT)));
}

/** The size of the objects in the old generation. */
function heapBytes(): number {
  return getHeapSpaceStatistics().reduce(
    (sum, space) => sum + (space.space_name.startsWith('new') ? 0 : space.space_used_size),
    0,
  );
}
