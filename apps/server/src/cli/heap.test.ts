import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';

const MIB = 2 ** 20;
const LIMIT_BYTES = 8 * MIB;

/** A steady load whose objects live for a while, which makes V8 enlarge the young generation. Prints its largest size. */
const LOAD = `
  import { getHeapSpaceStatistics } from 'node:v8';
  import { configureHeap } from ${JSON.stringify(new URL('heap.ts', import.meta.url).href)};
  configureHeap(${LIMIT_BYTES});
  const alive = new Array(20_000);
  let largest = 0;
  for (let at = 0; at < 3_000_000; ) {
    for (let i = 0; i < 2000; i++) alive[at++ % alive.length] = Array.of(at, i, at, i);
    await new Promise(setImmediate);
    largest = Math.max(largest, getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space').space_size);
  }
  console.log(largest);
`;

async function largestYoungGeneration(flags: readonly string[], NODE_OPTIONS = ''): Promise<number> {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [...flags, '--import=tsx', '--input-type=module', `--eval=${LOAD}`],
    { env: { ...process.env, NODE_OPTIONS } },
  );
  return Number(stdout);
}

describe('the young generation', () => {
  it('grows up to its limit', async () => {
    const largest = await largestYoungGeneration([]);
    expect(largest).toBeGreaterThan(LIMIT_BYTES / 2);
    expect(largest).toBeLessThanOrEqual(LIMIT_BYTES);
  });

  it('is left to V8 if the user has chosen its size', async () => {
    expect(await largestYoungGeneration(['--max-semi-space-size=16'])).toBeGreaterThan(LIMIT_BYTES);
    expect(await largestYoungGeneration([], '--max_semi_space_size=16')).toBeGreaterThan(LIMIT_BYTES);
  });
});
