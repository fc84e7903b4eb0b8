import { openSync, readFileSync, readSync } from 'node:fs';
import { freemem, totalmem } from 'node:os';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { resourceLimits } from 'node:worker_threads';
import { containerLimitBytes, kernelMemoryMeter } from '../../memory/container-limit.js';
import type { ProcessMemory } from '../../memory/memory-guard.js';
import { tmpfsMeter } from './tmpfs-usage.js';

/** V8 begins a collection, in small steps, when buffers have grown by more than 64 MiB, unless this flag is on. */
const PRESSURE_BYTES = 65 * 2 ** 20;
const BUFFERS_IN_LIMIT = 'external-memory-accounted-in-global-limit';
const WANTED_MS = 10_000;

/** What V8 reserves for young objects, unless the machine is small. */
const YOUNG = { maxBytes: 96 * 2 ** 20, maxShare: 1 / 4 };

let areBuffersInLimit = false;
let hotCacheBytes = 0;
let encouragedMs = Number.NEGATIVE_INFINITY;

function readIfPossible(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // Another system than Linux, or a group without this file.
    return undefined;
  }
}

/** Stays open, because it is read ten times a second, and opening it costs as much as reading it. */
let statusFile: { readonly descriptor: number; readonly buffer: Buffer } | undefined;

/** The beginning of /proc/self/status, which Linux writes anew for each read at position 0; empty if there is none. */
function readStatus(): string {
  if (process.platform !== 'linux') return '';
  try {
    statusFile ??= { descriptor: openSync('/proc/self/status', 'r'), buffer: Buffer.alloc(16 * 1024) };
    const { descriptor, buffer } = statusFile;
    return buffer.toString('latin1', 0, readSync(descriptor, buffer, 0, buffer.length, 0));
  } catch {
    return '';
  }
}

/** The hard limit of the container, or else the memory of the machine. */
export function availableMemoryBytes(): number {
  return Math.min(containerLimitBytes(readIfPossible), totalmem());
}

/** The options that Node was started with. Of two equal ones, the later one counts. */
export function nodeOptions(): string {
  return [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ');
}

/** The limit of V8's old generation, in which all data lives. V8 tells only its sum with that of the young one. */
export function heapLimitBytes(): number {
  const totalBytes = getHeapStatistics().heap_size_limit;
  const given = [...nodeOptions().matchAll(/--max.old.space.size=(\d+)/g)].at(-1)?.[1];
  const statedBytes = Number(given ?? resourceLimits.maxOldGenerationSizeMb) * 2 ** 20;
  // The program may have changed the variable since its start.
  const isInEffect = statedBytes <= totalBytes && statedBytes > 0;
  return isInEffect ? statedBytes : totalBytes - Math.min(YOUNG.maxBytes, YOUNG.maxShare * totalBytes);
}

/** Makes buffers count towards the limit at which V8 collects its heap, instead of a fixed limit of their own. */
export function countBuffersInHeapLimit(counts = true): void {
  areBuffersInLimit = counts;
  setFlagsFromString(`--${counts ? '' : 'no-'}${BUFFERS_IN_LIMIT}`);
}

/** Makes V8 begin an incremental collection, with a buffer that is never written and so takes no memory. */
export function beginCollection(): void {
  // The limit of the heap is unknown, and before the first full collection it can be gigabytes away.
  if (areBuffersInLimit) setFlagsFromString(`--no-${BUFFERS_IN_LIMIT}`);
  // It is freed at once, or V8 would count it as live and raise the next limit.
  new ArrayBuffer(PRESSURE_BYTES).transfer(0);
  if (areBuffersInLimit) countBuffersInHeapLimit();
}

/** Whether a collection was asked for lately, for lack of memory. */
export function isCollectionWanted(): boolean {
  return performance.now() < encouragedMs + WANTED_MS;
}

/** The size of the hot cache, as the member has last reported it. */
export function reportedHotCacheBytes(): number {
  return hotCacheBytes;
}

export const processMemory: ProcessMemory = {
  ownBytes() {
    const kibibytes = /^RssAnon:\s*(\d+) kB/m.exec(readStatus())?.[1];
    return kibibytes === undefined ? process.memoryUsage.rss() : 1024 * Number(kibibytes);
  },
  allocatedBytes() {
    const { heapTotal, arrayBuffers } = process.memoryUsage();
    return heapTotal + arrayBuffers;
  },
  heap: { limitBytes: heapLimitBytes(), usedBytes: () => getHeapStatistics().used_heap_size },
  onHotCache(bytes) {
    hotCacheBytes = bytes;
  },
  machineUse() {
    // On macOS, `freemem` leaves out the file cache, so a machine that has run for a while always looks full.
    if (process.platform === 'darwin') return undefined;
    const totalBytes = totalmem();
    return { totalBytes, usedBytes: totalBytes - freemem() };
  },
  chargeMeter(directories, budgetBytes) {
    const [files, kernel] = [tmpfsMeter(directories), kernelMemoryMeter(readIfPossible)];
    // What fits between the budget and the real limit cannot cause an OOM kill.
    const slackBytes = Math.max(0, availableMemoryBytes() - budgetBytes);
    return () => {
      const excessBytes = files() - slackBytes;
      return { fileBytes: Math.max(0, excessBytes), kernelBytes: Math.max(0, kernel() + Math.min(0, excessBytes)) };
    };
  },
  encourageCollection() {
    beginCollection();
    encouragedMs = performance.now();
  },
};
