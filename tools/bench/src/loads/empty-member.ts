import { setTimeout as sleep } from 'node:timers/promises';
import type { Figures } from '../figure.js';
import type { Load, LoadContext } from '../load.js';
import { startCpuTimer } from '../process-usage.js';
import type { RestartTimes } from '../server.js';
import { spread } from '../spread.js';

const STARTS = 5;

/** What a member without data needs: an edge device, a sidecar, a test. */
export const emptyMember: Load = {
  name: 'empty',
  title: 'a member without data',
  figures: [
    { name: 'startMs', title: 'start until the first answer', unit: 'ms', better: 'less' },
    { name: 'startCpuMs', title: 'CPU time until then', unit: 'ms', better: 'less' },
    { name: 'emptyMegabytes', title: 'RSS', unit: 'MB', better: 'less' },
    { name: 'idleCpuMs', title: 'CPU time per second, idle', unit: 'ms', better: 'less' },
  ],
  prepare: (stage) => Promise.resolve({ run: async () => ({ figures: await run(stage) }) }),
};

async function run({ server, shape }: LoadContext): Promise<Figures> {
  const starts: (RestartTimes & { readonly cpuMs: number })[] = [];
  for (let i = 0; i < STARTS; i++) {
    const times = await server.restart();
    starts.push({ ...times, cpuMs: server.usage().cpuSeconds * 1e3 });
  }
  // The first half is left to the background work of the start: V8 shrinks its heap after about eight seconds.
  const halfSeconds = shape.steadySeconds / 2;
  await sleep(halfSeconds * 1e3);
  const cpuSeconds = startCpuTimer(server.pid);
  await sleep(halfSeconds * 1e3);
  const idleCpuMs = (cpuSeconds() * 1e3) / halfSeconds;
  return {
    startMs: spread(starts.map(({ startMs }) => startMs)).median,
    startCpuMs: spread(starts.map(({ cpuMs }) => cpuMs)).median,
    emptyMegabytes: server.usage().rssBytes / 1e6,
    idleCpuMs,
  };
}
