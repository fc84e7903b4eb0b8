import type { Figure } from '../figure.js';
import { ClientProgram, failuresOf } from '../go-client/client-program.js';
import type { Load } from '../load.js';
import { geometricMean } from '../spread.js';

const WORKLOADS = ClientProgram.workloads();
const TITLES: Readonly<Record<string, string>> = {
  'put-objects': 'write objects',
  'list-pages-of-500': 'list them in pages of 500',
  'list-pages-of-10000': 'in pages of 10,000',
  'list-at-once': 'in one response',
  'list-by-4-clients': 'by 4 clients at once',
  'keys-only': 'list only their keys',
  'newest-key': 'find the newest object',
  'random-gets': 'get random objects',
  'watch-history': 'watch the whole history',
  'json-list': 'list through JSON',
  'json-puts': 'put through JSON',
  hashkv: 'hash the history',
  'delete-with-prev': 'delete and return all objects',
  'put-1mb': 'put values of 1 MiB',
  'get-1mb': 'get them',
  'put-to-20-watchers': 'send large values to 20 watchers',
  'txns-of-100-puts': 'write small values in transactions',
  'list-small': 'list them',
  'delete-small': 'delete them',
  compact: 'compact the history',
  'puts-of-100-clients': 'put from 100 clients',
  'puts-one-by-one': 'put one by one',
  'lease-register': 'grant leases',
  'lease-renew': 'renew them',
  'lease-revoke': 'revoke them',
  'lock-by-20-clients': 'lock from 20 clients',
  'connect-and-get': 'connect for one get',
  logins: 'log in',
};

/** Of the sweep: 100 MB of objects. */
const SCALE = 0.5;

/** The CPU times of the sweep on the cluster that people run, for the published page. */
export const everyday: Load = {
  name: 'everyday',
  title: 'CPU time of three warm members with TLS and logins',
  conditions: () =>
    `etcd's Go client runs [${WORKLOADS.length} everyday workloads](../../tools/bench/README.md#the-sweep) twice on ` +
    'the same processes, with 100 MB of objects. The figures are those of the second pass, for all members together.',
  setup: { members: 3, tls: true, hasPeerTls: true, hasJwts: true },
  runsMax: 2,
  lacks: () => (ClientProgram.hasCompiler() ? undefined : 'Go'),
  figures: [
    { name: 'meanMs', title: 'geometric mean', unit: 'ms', better: 'less' },
    ...WORKLOADS.map((name): Figure => ({ name, title: TITLES[name] ?? name, unit: 'ms', better: 'less' })),
    { name: 'meanWaitMs', title: 'wait of a quiet client, geometric mean', unit: 'ms', better: 'less' },
    { name: 'longestWaitMs', title: 'its longest wait', unit: 'ms', better: 'less' },
    { name: 'memberPeakMegabytes', title: 'peak RSS of a member', unit: 'MB', better: 'less' },
  ],
  async prepare({ server, shape }) {
    const client = new ClientProgram(server.members[0]!.directory);
    // A larger scale would need a larger quota.
    const scale = SCALE * Math.min(1, shape.gigabytes ?? 1);
    return {
      async run() {
        const run = await client.run(server, { workloads: WORKLOADS, scale, warmUps: 1, logins: true });
        const failures = failuresOf(run);
        if (failures.length > 0) throw new Error(failures.join('\n'));
        const waitsMs = run.samples.map(({ longestWaitMs }) => longestWaitMs);
        return {
          figures: {
            meanMs: geometricMean(run.samples.map(({ cpuMs }) => cpuMs)),
            ...Object.fromEntries(run.samples.map(({ workload, cpuMs }) => [workload, cpuMs])),
            meanWaitMs: geometricMean(waitsMs),
            longestWaitMs: Math.max(...waitsMs),
            memberPeakMegabytes: run.peakRssBytes! / 1e6 / server.members.length,
          },
        };
      },
    };
  },
};
