import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeBinary } from '@kontiki-tools/harness';
import type { BenchTarget } from '../bench-target.js';
import { ClientProgram, failuresOf, type Run } from '../go-client/client-program.js';
import { describeMachine, EXIT_MISSING, type Machine, missingServers } from '../machine.js';
import { BenchServer, type Setup } from '../server.js';
import { parseSweepArguments, type SweepArguments } from './command-line.js';
import { type Sweep, sweepText } from './report.js';

const DEFAULT_QUOTA_BYTES = 2 ** 31;

/** Runs `bench sweep`, and prints its report. @returns the exit code */
export async function sweep(args: readonly string[]): Promise<number> {
  const options = parseSweepArguments(args);
  const etcd = options.etcd || undefined;
  const lacks = missingServers(options.etcd === false ? ['kontiki'] : ['kontiki', 'etcd'], etcd);
  if (!ClientProgram.hasCompiler()) lacks.push('Go, in the version of tools/setup/etcd/3.7/go.mod');
  for (const lack of lacks) console.error(`bench needs ${lack}`);
  if (lacks.length > 0) return EXIT_MISSING;

  const node = nodeBinary(options.nodeVersion);
  const machine = describeMachine(node.version, etcd);
  const result = await runSweep(options, node.path);
  console.log(headerOf(args, machine));
  console.log(sweepText(result));
  return result.runs.flatMap(failuresOf).length > 0 ? 1 : 0;
}

/** @param node  the path of the Node that runs Kontiki */
export async function runSweep(options: SweepArguments, node: string): Promise<Sweep> {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-sweep-'));
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
  const client = new ClientProgram(directory);
  const workloads = workloadsOf(options);
  const targets = targetsOf(options, node);
  const runs: Run[] = [];
  for (let round = 1; round <= options.runs; round++) {
    for (const contestant of round % 2 === 1 ? targets : [...targets].reverse()) {
      console.error(`${(performance.now() / 60_000).toFixed(1)} min: run ${round}, ${contestant.name}`);
      const server = await BenchServer.start({ contestant, setup: setupOf(options, contestant) });
      const run = await client
        .run(server, { workloads, scale: options.scale, logins: options.logins, warmUps: options.warmUps })
        .finally(() => server.dispose());
      for (const failure of failuresOf(run)) console.error(`failed: ${failure}`);
      runs.push(run);
    }
  }
  return { servers: targets.map(({ name }) => name), workloads, runs };
}

function workloadsOf({ only, via }: SweepArguments): string[] {
  const all = ClientProgram.workloads();
  // etcd's gRPC proxy leaves some renewals unanswered until the workload times out.
  if (only === undefined) return all.filter((name) => via !== 'grpc-proxy' || name !== 'lease-renew');
  const unknown = only.find((name) => !all.includes(name));
  if (unknown !== undefined) throw new Error(`there is no workload "${unknown}": choose from ${all.join(',')}`);
  return all.filter((name) => only.includes(name));
}

function targetsOf(options: SweepArguments, node: string): BenchTarget[] {
  const { etcd, baseline, featureGates, grpcEngine, node: nodeOptions } = options;
  const kontiki: BenchTarget = {
    name: 'kontiki',
    kind: 'kontiki',
    node,
    ...(nodeOptions && { nodeOptions }),
    ...(grpcEngine && { grpcEngine }),
  };
  const targets: BenchTarget[] = [{ ...kontiki, featureGates }];
  if (etcd !== false) targets.push({ name: 'etcd', kind: 'etcd', ...(etcd && { etcd }) });
  if (baseline !== undefined) targets.push({ ...kontiki, name: 'baseline', kontiki: baseline });
  return targets;
}

function setupOf({ members, tls, via, memoryBudget, scale, logins }: SweepArguments, { kind }: BenchTarget): Setup {
  const flags: string[] = [];
  if (scale > 1) flags.push(`--quota-backend-bytes=${Math.ceil(scale * DEFAULT_QUOTA_BYTES)}`);
  if (kind === 'kontiki' && memoryBudget !== undefined) flags.push(`--memory-budget=${memoryBudget}`);
  return { members, tls, hasPeerTls: tls, hasJwts: logins, via, flags };
}

function headerOf(args: readonly string[], { kontiki, node, etcd, cores, cpu, fileSystem }: Machine): string {
  return [
    `\`${['npm run bench -- sweep', ...args].join(' ')}\``,
    `Kontiki ${kontiki} on Node ${node}, etcd ${etcd}; ${cores} cores of ${cpu}; ${fileSystem}.`,
    'Figures are medians of the last pass, with the range of the runs. The wait is the longest of the quiet client.\n',
  ].join('\n');
}
