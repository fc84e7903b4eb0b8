import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { GROUPS } from '../groups.js';

const checkFlags = (prefix: string): readonly Flag[] => [
  {
    name: 'load',
    type: 'string',
    initial: 's',
    choices: ['small', 'medium', 'large', 'xLarge'],
    usage: 'workload: s(mall), m(edium), l(arge) or xl (xLarge)',
  },
  {
    name: 'prefix',
    type: 'string',
    initial: prefix,
    usage: 'prefix of the keys to write; they are deleted at the end',
  },
  { name: 'auto-compact', type: 'bool', usage: 'compact the history afterwards' },
  { name: 'auto-defrag', type: 'bool', usage: 'defragment the endpoints afterwards' },
];

export const checkCommand: Command = {
  use: 'check <subcommand>',
  summary: 'Runs load tests against a cluster',
  group: GROUPS.utilities,
  commands: [
    {
      use: 'perf [options]',
      summary: 'Writes for a minute and rates throughput and latency',
      flags: checkFlags('/etcdctl-check-perf/'),
      load: async () => (await import('./perf.js')).checkPerf,
    },
    {
      use: 'datascale [options]',
      summary: 'Writes many keys and measures the memory usage of the first endpoint',
      flags: checkFlags('/etcdctl-check-datascale/'),
      load: async () => (await import('./datascale.js')).checkDatascale,
    },
  ],
};
