import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '@kontiki-tools/harness';
import type { BenchTarget } from '../bench-target.js';
import type { Load, LoadSettings } from '../load.js';
import { type Measured, measure } from '../measure.js';
import { cpuSecondsOf, mainThreadSecondsOf } from '../process-usage.js';
import { BenchServer } from '../server.js';
import type { CpuProfile } from './cpu-profile.js';
import { type HotSpots, hotSpots } from './hot-spots.js';
import { SourcePlaces } from './source-places.js';

export interface Profiled {
  readonly measured: Measured;
  readonly spots: HotSpots;
  /**
   * The share of one core over the run: of the main thread, and of all other threads (disk, garbage collection,
   * compilation).
   */
  readonly mainCores: number;
  readonly otherCores: number;
  /** The profile as the server wrote it, for Chrome's developer tools. */
  readonly profile: string;
}

const PATIENCE_MS = 60_000;

/**
 * Runs one load on Kontiki and profiles its main thread during the measured requests.
 * @param follower profile a follower instead of the member that receives the requests
 */
export async function profileLoad(
  load: Load,
  contestant: BenchTarget,
  shape: LoadSettings,
  scratch: string,
  follower: boolean,
): Promise<Profiled> {
  const stem = join(scratch, 'server.cpuprofile');
  const preload = `--import=${new URL('./preload.mjs', import.meta.url).href}`;
  const server = await BenchServer.start({
    contestant: { ...contestant, nodeOptions: [preload, contestant.nodeOptions ?? ''].join(' ').trim() },
    ...(load.setup === undefined ? {} : { setup: load.setup }),
    env: { KONTIKI_BENCH_PROFILE: stem },
  });
  try {
    const pid = follower ? server.followerPid : server.pid;
    const file = `${stem}.${pid}`;
    const threads = (): { main: number; all: number } => ({
      main: mainThreadSecondsOf(pid),
      all: cpuSecondsOf(pid) ?? 0,
    });
    let before = threads();
    let after = before;
    let seconds = 0;
    const measured = await measure(
      load,
      { server, shape, scratch },
      {
        before: async () => {
          process.kill(pid, 'SIGUSR2');
          await until(() => existsSync(`${file}.started`), 'a file of the profiler', { timeoutMs: PATIENCE_MS });
          before = threads();
          seconds = -performance.now() / 1e3;
        },
        after: async () => {
          seconds += performance.now() / 1e3;
          after = threads();
          process.kill(pid, 'SIGUSR2');
          await until(() => existsSync(file), 'a file of the profiler', { timeoutMs: PATIENCE_MS });
        },
      },
    );
    const profile = readFileSync(file, 'utf8');
    const places = new SourcePlaces();
    const main = after.main - before.main;
    return {
      measured,
      spots: hotSpots(JSON.parse(profile) as CpuProfile, (frame) => places.placeOf(frame)),
      mainCores: main / seconds,
      otherCores: (after.all - before.all - main) / seconds,
      profile,
    };
  } finally {
    await server.dispose();
  }
}
