import type { Figure } from '../figure.js';
import { ClientProgram, failuresOf } from '../go-client/client-program.js';
import type { Load } from '../load.js';
import { geometricMean } from '../spread.js';

const WORKLOADS = ClientProgram.workloads();

/** The workloads of the sweep, for the published page. */
export const everyday: Load = {
  name: 'everyday',
  title: `${WORKLOADS.length} everyday workloads through etcd's Go client`,
  lacks: () => (ClientProgram.hasCompiler() ? undefined : 'Go'),
  figures: [
    { name: 'meanMs', title: 'geometric mean', unit: 'ms', better: 'less' },
    ...WORKLOADS.map((name): Figure => ({ name, title: name, unit: 'ms', better: 'less' })),
    { name: 'meanWaitMs', title: 'wait of a quiet client, geometric mean', unit: 'ms', better: 'less' },
    { name: 'longestWaitMs', title: 'its longest wait', unit: 'ms', better: 'less' },
    { name: 'memberPeakMegabytes', title: 'peak RSS', unit: 'MB', better: 'less' },
  ],
  async prepare({ server, shape }) {
    const client = new ClientProgram(server.members[0]!.directory);
    // A larger scale would need a larger quota.
    const scale = Math.min(1, shape.gigabytes ?? 1);
    return {
      async run() {
        const run = await client.run(server, { workloads: WORKLOADS, scale });
        const failures = failuresOf(run);
        if (failures.length > 0) throw new Error(failures.join('\n'));
        const waitsMs = run.samples.map(({ longestWaitMs }) => longestWaitMs);
        return {
          figures: {
            meanMs: geometricMean(run.samples.map(({ ms }) => ms)),
            ...Object.fromEntries(run.samples.map(({ workload, ms }) => [workload, ms])),
            meanWaitMs: geometricMean(waitsMs),
            longestWaitMs: Math.max(...waitsMs),
            memberPeakMegabytes: run.peakRssBytes! / 1e6,
          },
        };
      },
    };
  },
};
