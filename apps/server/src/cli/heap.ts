/*
 * The settings of V8 that a member changes. See docs/decisions/README.md#the-memory-budget.
 */
import { constants, PerformanceObserver } from 'node:perf_hooks';
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from 'node:v8';
import {
  beginCollection,
  countBuffersInHeapLimit,
  heapLimitBytes,
  isCollectionWanted,
  nodeOptions,
  processMemory,
  reportedHotCacheBytes,
} from '../member/system/process-memory.js';
import { sharesOf } from '../memory/shares.js';

/** The young generation stays so small unless it is collected more often than {@link BUSY_COLLECTIONS} times in {@link BUSY_MS}. */
const CALM_YOUNG_BYTES = 8 * 2 ** 20;
const BUSY_COLLECTIONS = 20;
const BUSY_MS = 2000;
/** Its share of a large budget. */
const DEFAULT_YOUNG_BYTES = sharesOf().youngGeneration;

/** By how much the heap may grow between two full collections: less when the process has reached this share of its budget. */
const GROWING_PERCENT = { usual: 100, nearBudget: 25 };
const NEAR_BUDGET = 0.6;

/** About what a busy member has allocated without its hot cache. */
const USUAL_ALLOCATED_BYTES = 128 * 2 ** 20;

/** A smaller budget has no room for the bursts of Maglev, V8's middle compiler. */
const MIN_MAGLEV_BUDGET_BYTES = 2 ** 30;

/** A smaller budget needs the pages that only V8's memory reducer returns. */
const MIN_KEPT_CODE_BUDGET_BYTES = 2 ** 30;
/** So long after the last full collection, a burst of requests counts as over. */
const QUIET_MS = 30_000;

/** Leaves alone what the user has chosen with options of Node. */
export function configureHeap(budgetBytes: number): void {
  const given = nodeOptions();
  if (!/--heap.growing/.test(given)) limitGrowth(budgetBytes, !/for.size/.test(given));
  // Otherwise it marks the whole heap after a fixed amount of new buffers, so that writes get slower with the number of keys.
  if (!/external.memory/.test(given)) countBuffers(budgetBytes);
  const { youngGeneration } = sharesOf(budgetBytes);
  if (!/--m(ax|in).semi.space/.test(given)) limitYoungGeneration(youngGeneration);
  // Up to 64 MiB of buffers die between two collections, and as many again while a background thread frees them.
  if (youngGeneration < DEFAULT_YOUNG_BYTES && !/array.buffer.sweeping/.test(given))
    setFlagsFromString('--no-concurrent-array-buffer-sweeping');
  if (budgetBytes < MIN_MAGLEV_BUDGET_BYTES && !/maglev/.test(given)) setFlagsFromString('--no-maglev');
  // Otherwise two full collections without some kind of request discard its hidden classes and their optimized code.
  if (!/retain.maps/.test(given)) setFlagsFromString('--retain-maps-for-n-gc=1000000');
  if (budgetBytes >= MIN_KEPT_CODE_BUDGET_BYTES && !/memory.reducer|no.?incremental.marking/.test(given))
    replaceReducer();
  // The limit on growth applies from the first full collection, for which V8 would wait until the heap is large.
  if (!/no.?incremental.marking/.test(given)) setImmediate(beginCollection);
}

/**
 * V8 would collect a small heap every few seconds, and let a large one grow to four times its size.
 * @param releasesPages  near the budget, where V8 would keep the free pages of its heap, which buffers cannot use
 */
function limitGrowth(budgetBytes: number, releasesPages: boolean): void {
  let wasNear: boolean | undefined;
  let lastPercent: number | undefined;
  nowAndAfterCollections(() => {
    const isNear = isCollectionWanted() || processMemory.ownBytes() >= NEAR_BUDGET * budgetBytes;
    const percent = isNear ? GROWING_PERCENT.nearBudget : usualGrowingPercent();
    if (percent !== lastPercent) setFlagsFromString(`--heap-growing-percent=${percent}`);
    lastPercent = percent;
    if (isNear === wasNear) return;
    wasNear = isNear;
    if (releasesPages) setFlagsFromString(isNear ? '--optimize-for-size' : '--no-optimize-for-size');
  });
}

/**
 * V8's memory reducer frees the garbage of a burst, but also drops all hidden classes that have no object at that moment.
 * Those of requests are among them, and all code optimized for them goes too. An ordinary collection keeps them.
 */
function replaceReducer(): void {
  setFlagsFromString('--memory-reducer-gc-count=0');
  let isOwn = false;
  const timer = setTimeout(() => {
    isOwn = true;
    beginCollection();
  }, QUIET_MS).unref();
  new PerformanceObserver((list) => {
    const kinds = list.getEntries().map((entry) => (entry as unknown as { detail: { kind: number } }).detail.kind);
    if (!kinds.includes(constants.NODE_PERFORMANCE_GC_MAJOR)) return;
    if (!isOwn) timer.refresh();
    isOwn = false;
  }).observe({ type: 'gc' });
}

/** V8 would collect without a pause once the buffers that it counts are much larger than its heap may become. */
function countBuffers(budgetBytes: number): void {
  let counts = true;
  countBuffersInHeapLimit();
  const limitBytes = heapLimitBytes();
  if (limitBytes >= budgetBytes) return;
  nowAndAfterCollections(() => {
    const fits = getHeapStatistics().external_memory < limitBytes;
    if (fits !== counts) countBuffersInHeapLimit(fits);
    counts = fits;
  });
}

/** Buffers count towards V8's limit, so the hot cache would otherwise allow more garbage. */
function usualGrowingPercent(): number {
  const share = USUAL_ALLOCATED_BYTES / (USUAL_ALLOCATED_BYTES + reportedHotCacheBytes());
  return Math.max(GROWING_PERCENT.nearBudget, Math.round(share * GROWING_PERCENT.usual));
}

/** V8 doubles it up to 64 MiB under any steady load, and reads `--max-semi-space-size` only before a program runs. */
function limitYoungGeneration(maxBytes: number): void {
  const collectedAtMs: number[] = [];
  let mayGrow = true;
  nowAndAfterCollections(() => {
    const nowMs = performance.now();
    const isBusy = collectedAtMs.push(nowMs) > BUSY_COLLECTIONS && nowMs - collectedAtMs.shift()! < BUSY_MS;
    const young = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space');
    const hasRoom = 2 * (young?.space_size ?? 0) <= (isBusy ? maxBytes : Math.min(maxBytes, CALM_YOUNG_BYTES));
    if (hasRoom === mayGrow) return;
    mayGrow = hasRoom;
    setFlagsFromString(`--semi-space-growth-factor=${mayGrow ? 2 : 1}`);
  });
}

function nowAndAfterCollections(action: () => void): void {
  action();
  new PerformanceObserver(action).observe({ type: 'gc' });
}
