import { setTimeout as sleep } from 'node:timers/promises';
import type { Figures } from '../figure.js';
import type { Load, LoadContext } from '../load.js';
import type { RestartTimes } from '../server.js';
import { spread } from '../spread.js';

const STARTS = 5;
/** After this time an idle server has finished its background work. */
const SETTLE_MS = 2_000;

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

async function run({ server }: LoadContext): Promise<Figures> {
  const starts: (RestartTimes & { readonly cpuMs: number })[] = [];
  for (let i = 0; i < STARTS; i++) {
    const times = await server.restart();
    starts.push({ ...times, cpuMs: server.usage().cpuSeconds * 1e3 });
  }
  await sleep(SETTLE_MS);
  const before = server.usage().cpuSeconds;
  await sleep(SETTLE_MS);
  const { cpuSeconds, rssBytes } = server.usage();
  return {
    startMs: spread(starts.map(({ startMs }) => startMs)).median,
    startCpuMs: spread(starts.map(({ cpuMs }) => cpuMs)).median,
    emptyMegabytes: rssBytes / 1e6,
    idleCpuMs: ((cpuSeconds - before) * 1e6) / SETTLE_MS,
  };
}
