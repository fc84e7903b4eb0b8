import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { processMemory } from './process-memory.js';

const COLLECTIONS = 5;

/** As a member that refuses all work: it measures often, and makes no garbage. Prints what it has seen. */
const REFUSING = `
  import { constants, PerformanceObserver } from 'node:perf_hooks';
  import { setTimeout as delay } from 'node:timers/promises';
  import { processMemory } from ${JSON.stringify(new URL('process-memory.ts', import.meta.url).href)};
  globalThis.alive = Array.from({ length: 300_000 }, (_, i) => ({ text: 'x' + i }));
  await delay(0);
  let [collections, lowest] = [0, Infinity];
  new PerformanceObserver((list) => {
    collections += list.getEntries().filter(({ detail }) => detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR).length;
  }).observe({ type: 'gc' });
  for (let i = 0; i < 1000 && collections < ${COLLECTIONS}; i++) {
    if (i % 20 === 0) processMemory.encourageCollection();
    await delay(5);
    lowest = Math.min(lowest, processMemory.allocatedBytes());
  }
  console.log(JSON.stringify({ collections, lowest, last: processMemory.allocatedBytes() }));
`;

it('garbage is collected again and again on request, also while the memory is being measured', async () => {
  // Marking in background threads would make the number of collections depend on the load of the machine.
  const flags = ['--single-threaded-gc', '--import=tsx', '--input-type=module', `--eval=${REFUSING}`];
  const { stdout } = await promisify(execFile)(process.execPath, flags, {
    env: { ...process.env, TSX_DISABLE_CACHE: '1' },
  });
  const { collections, lowest, last } = JSON.parse(stdout);
  expect(collections).toBeGreaterThanOrEqual(COLLECTIONS);
  // The buffers that cause them are never counted, and never subtracted twice.
  expect(Math.abs(last - lowest)).toBeLessThan(60 * 2 ** 20);
});

it('sees memory that was taken since the last measurement', () => {
  const beforeBytes = processMemory.ownBytes();
  // A resizable buffer gets new pages. Others may get those that an earlier test has freed.
  const written = new Uint8Array(new ArrayBuffer(2 ** 28, { maxByteLength: 2 ** 28 })).fill(1);
  expect(processMemory.ownBytes() - beforeBytes).toBeGreaterThan(written.length / 2);
});
