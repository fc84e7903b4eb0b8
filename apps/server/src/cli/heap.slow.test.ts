import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { sharesOf } from '../memory/shares.js';

const MIB = 2 ** 20;
const BUDGET_BYTES = 384 * MIB;
const LIMIT_BYTES = sharesOf(BUDGET_BYTES).youngGeneration;
const IMPORT = `import { configureHeap } from ${JSON.stringify(new URL('heap.ts', import.meta.url).href)};`;

/** A steady load whose objects live for a while, which makes V8 enlarge the young generation. Prints its largest size. */
const LOAD = `
  import { getHeapSpaceStatistics } from 'node:v8';
  import { Worker } from 'node:worker_threads';
  ${IMPORT}
  // With a clock that stands still, the load counts as heavy on any machine.
  performance.now = () => 0;
  configureHeap(${BUDGET_BYTES});
  const alive = new Array(20_000);
  let largest = 0;
  for (let at = 0; at < 3_000_000; ) {
    for (let i = 0; i < 2000; i++) alive[at++ % alive.length] = Array.of(at, i, at, i);
    if (at === 1_500_000) await new Promise((resolve) => new Worker('', { eval: true, execArgv: [] }).on('exit', resolve));
    await new Promise(setImmediate);
    largest = Math.max(largest, getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space').space_size);
  }
  console.log(largest);
`;

/** Replaces long-lived objects. Prints the largest size of the heap. */
const churn = (budgetBytes: number): string => `
  import { getHeapStatistics } from 'node:v8';
  ${IMPORT}
  configureHeap(${budgetBytes});
  const alive = new Array(80_000);
  let largest = 0;
  for (let at = 0; at < 7 * alive.length; ) {
    for (let i = 0; i < 1000; i++) alive[at++ % alive.length] = new Array(100).fill(at);
    await new Promise(setImmediate);
    // A changed setting can take two full collections to apply.
    if (at > 5 * alive.length) largest = Math.max(largest, getHeapStatistics().used_heap_size);
  }
  console.log(largest);
`;

const largestYoungGeneration = (flags: readonly string[], NODE_OPTIONS = ''): Promise<number> =>
  numberPrintedBy(LOAD, flags, NODE_OPTIONS);

async function numberPrintedBy(program: string, flags: readonly string[], NODE_OPTIONS = ''): Promise<number> {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [...flags, '--import=tsx', '--input-type=module', `--eval=${program}`],
    // tsx lists its cache at each start, and a long list enlarges the heap.
    { env: { ...process.env, NODE_OPTIONS, TSX_DISABLE_CACHE: '1' } },
  );
  return Number(stdout);
}

it('the heap holds less garbage near the budget', async () => {
  // With these flags, collections do not depend on how much time background threads get.
  const flags = ['--max-semi-space-size=2', '--single-threaded-gc'];
  const largestHeap = (budgetBytes: number) => numberPrintedBy(churn(budgetBytes), flags);
  expect(await largestHeap(100_000 * MIB)).toBeGreaterThan(1.3 * (await largestHeap(100 * MIB)));
});

describe('the young generation', () => {
  it('grows up to its limit, which a new worker thread does not remove', async () => {
    const largest = await largestYoungGeneration([]);
    expect(largest).toBeGreaterThan(LIMIT_BYTES / 2);
    expect(largest).toBeLessThanOrEqual(LIMIT_BYTES);
  });

  it('is left to V8 if the user has chosen its size', async () => {
    expect(await largestYoungGeneration(['--max-semi-space-size=16'])).toBeGreaterThan(LIMIT_BYTES);
    expect(await largestYoungGeneration([], '--max_semi_space_size=16')).toBeGreaterThan(LIMIT_BYTES);
  });
});

it('dead buffers cause a collection long before they fill a small container', async () => {
  const program = `
    ${IMPORT}
    configureHeap(${128 * MIB});
    let largest = 0;
    for (let i = 0; i < 300; i++) largest = Math.max(largest, new Uint8Array(1e6) && process.memoryUsage().arrayBuffers);
    console.log(largest);
  `;
  expect(await numberPrintedBy(program, [])).toBeLessThan(100 * MIB);
});

it('a full collection follows the start, and each request for one', async () => {
  const program = `
    import { constants, PerformanceObserver } from 'node:perf_hooks';
    import { setTimeout as delay } from 'node:timers/promises';
    import { processMemory } from ${JSON.stringify(new URL('../member/system/process-memory.ts', import.meta.url).href)};
    ${IMPORT}
    let [collections, followed] = [0, 0];
    new PerformanceObserver((list) => {
      collections += list.getEntries().filter(({ detail }) => detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR).length;
    }).observe({ type: 'gc' });
    for (const action of [() => configureHeap(${4096 * MIB}), ...Array(4).fill(processMemory.encourageCollection)]) {
      const before = collections;
      action();
      for (let i = 0; i < 400 && collections === before; i++) await delay(5);
      if (collections > before) followed++;
      // It raises the limit of the heap by more than the buffer of a request.
      globalThis.alive ??= new ArrayBuffer(2 ** 30);
      await delay(5);
    }
    console.log(followed);
  `;
  expect(await numberPrintedBy(program, ['--single-threaded-gc', '--no-memory-reducer'])).toBe(5);
});

it('optimized code outlives collections that find no object of its class', async () => {
  const program = (setUp: string): string => `
    import { constants } from 'node:perf_hooks';
    import { setTimeout as delay } from 'node:timers/promises';
    import { beginCollection } from ${JSON.stringify(new URL('../member/system/process-memory.ts', import.meta.url).href)};
    ${IMPORT}
    ${setUp};
    globalThis.Call = class { constructor(id) { this.id = id; } };
    const idOf = (call) => call.id;
    const serve = (id) => idOf(new Call(id));
    const status = new Function('f', 'return %ActiveTierIsTurbofan(f)');
    new Function('f', 'serve', '%PrepareFunctionForOptimization(f); serve(1); serve(2); %OptimizeFunctionOnNextCall(f); serve(3)')(idOf, serve);
    let collections = 0;
    new PerformanceObserver((list) => {
      collections += list.getEntries().filter(({ detail }) => detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR).length;
    }).observe({ type: 'gc' });
    for (; collections < 6; await delay(20)) beginCollection();
    console.log(Number(status(idOf)));
  `;
  const isOptimized = (setUp: string) => numberPrintedBy(program(setUp), ['--allow-natives-syntax']);
  expect([await isOptimized(''), await isOptimized(`configureHeap(${4096 * MIB})`)]).toEqual([0, 1]);
});

it('the garbage of a burst is collected once when it is over', async () => {
  const program = `
    import { constants, PerformanceObserver } from 'node:perf_hooks';
    import { setTimeout as delay } from 'node:timers/promises';
    ${IMPORT}
    const { setTimeout } = globalThis;
    globalThis.setTimeout = (callback, ms) => setTimeout(callback, ms / 100);
    configureHeap(${4096 * MIB});
    let collections = 0;
    new PerformanceObserver((list) => {
      collections += list.getEntries().filter(({ detail }) => detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR).length;
    }).observe({ type: 'gc' });
    while (collections < 2) await delay(10);
    globalThis.burst = new ArrayBuffer(${16 * MIB});
    gc();
    globalThis.burst = undefined;
    while (process.memoryUsage().arrayBuffers > ${8 * MIB}) await delay(10);
    await delay(500);
    const before = collections;
    await delay(1500);
    console.log(collections - before);
  `;
  const flags = ['--expose-gc', '--single-threaded-gc'];
  expect(await numberPrintedBy(program, flags)).toBe(0);
});
