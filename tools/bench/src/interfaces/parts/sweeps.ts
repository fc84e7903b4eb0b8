import { ClientProgram, failuresOf } from '../../go-client/client-program.js';
import { geometricMean } from '../../spread.js';
import { parseSweepArguments } from '../../sweep/command-line.js';
import { mediansOf } from '../../sweep/report.js';
import { runSweep } from '../../sweep/sweep.js';
import type { Part, Times } from '../part.js';

const RUNS = 2;

/** By name: the scale, and the other options of `bench sweep`. */
const SWEEPS: Readonly<Record<string, readonly [number, string]>> = {
  'three-members': [0.5, '--members 3'],
  'grpc-proxy': [0.25, '--via grpc-proxy'],
  gateway: [0.25, '--via gateway'],
  'grpc-js': [0.25, '--grpc-engine grpc-js'],
  'small-member': [0.5, '--memory-budget 256MiB'],
};

export const sweeps: readonly Part[] = Object.entries(SWEEPS).map(([name, [ownScale, options]]) => ({
  name,
  lacks: () => (ClientProgram.hasCompiler() ? undefined : 'Go'),
  async measure({ kontiki, scale, runs = RUNS }) {
    const args = [...options.split(' '), `--scale=${ownScale * scale}`];
    const sweep = await runSweep(parseSweepArguments([...args, `--runs=${runs}`, '--warm-ups=0']), kontiki.node!);
    const [failure] = sweep.runs.flatMap(failuresOf);
    const times = (): Times => {
      const [ours, theirs] = [mediansOf(sweep, 'kontiki', 'ms'), mediansOf(sweep, 'etcd', 'ms')];
      const ratios = sweep.workloads.map((workload, i) => [workload, ours[i]! / theirs[i]!] as const);
      const behind = new Map(ratios.filter(([, ratio]) => ratio > 1));
      return { oursMs: geometricMean(ours), theirsMs: geometricMean(theirs), behind };
    };
    const results = [undefined, failure === undefined ? times() : new Error(failure)];
    const rows = [{ name: `\`${args.join(' ')}\``, versus: 'etcd', results }];
    return { title: 'sweep', inputs: ['workloads behind etcd', 'geometric mean'], rows };
  },
}));
