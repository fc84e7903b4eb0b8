import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '@kontiki/std';
import { Cluster, until } from '@kontiki-tools/harness';
import { buildProgram } from '../build-program.js';
import type { Violation } from '../check/index.js';
import { pick } from '../faults/context.js';
import { FAULTS, heal } from '../faults/faults.js';
import { type NemesisReport, type RunOptions, runOnCluster, ViolationError } from '../scenario.js';

const INSTANCES = 5;
const PATIENCE_MS = 120_000;

interface Run {
  readonly timeMs: number;
  readonly fencingToken: number;
}

/**
 * Five processes schedule a job each second, for `minutes`, while members are killed and partitioned. During each fault one
 * of the processes is killed, and another one may be suspended.
 */
export async function runSchedules(options: RunOptions): Promise<NemesisReport> {
  const random = new SeededRandom(options.seed);
  const { members: size, kind, etcd, flags = [] } = options;
  const program = buildProgram(new URL('schedule-main.ts', import.meta.url));
  const cluster = await Cluster.start({ size, kind, etcd, flags, readyMs: PATIENCE_MS });
  const folder = mkdtempSync(join(tmpdir(), 'schedules-'));
  const file = join(folder, 'runs');
  writeFileSync(file, '');
  const failures: Violation[] = [];
  const start = (): ChildProcess => {
    const args = [file, ...cluster.members.map(({ endpoint }) => endpoint)];
    const child = fork(program, args, { execArgv: [], stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    let output = '';
    child.stderr!.on('data', (text) => (output += text));
    return child.on('close', (_, signal) => {
      if (signal !== 'SIGKILL') failures.push({ rule: 'instances go on', text: `one has ended: ${output}` });
    });
  };
  const instances = Array.from({ length: INSTANCES }, start);
  let [faults, runs]: [number, Run[]] = [0, []];
  const scenario = async (): Promise<void> => {
    for (const endMs = performance.now() + options.minutes * 60_000; performance.now() < endMs; faults++) {
      const fault = await pick(random, FAULTS)(cluster, random);
      options.say?.(`${readRuns(file).length} runs: ${fault}`);
      await sleep(random.int(3_000));
      // Near the full second, when claims are on their way.
      await sleep(1_000 - (Date.now() % 1_000) + random.int(20));
      const suspended = random.int(3) === 0 ? pick(random, instances) : undefined;
      suspended?.kill('SIGSTOP');
      const at = random.int(INSTANCES);
      await kill(instances[at]!);
      instances[at] = start();
      heal(cluster);
      await cluster.waitForLeader(PATIENCE_MS);
      if (suspended !== undefined) await sleep(random.int(2_500));
      suspended?.kill('SIGCONT');
    }
    const before = readRuns(file).length;
    await until(() => readRuns(file).length > before, 'a run after the faults', { timeoutMs: PATIENCE_MS });
    await Promise.all(instances.map(kill));
    runs = readRuns(file);
    const violations = [...failures, ...checkRuns(runs)];
    if (violations.length > 0) throw new ViolationError(violations, { runs });
  };
  const outcome = await runOnCluster(cluster, options, scenario, async () => {
    await Promise.all(instances.map(kill));
    rmSync(folder, { recursive: true });
  });
  const due = runs.length === 0 ? 0 : (runs.at(-1)!.timeMs - runs[0]!.timeMs) / 1_000 + 1;
  return {
    ...outcome,
    lines: [`${runs.length} of ${due} occurrences were run, through ${faults} faults and as many killed instances`],
    acknowledged: runs.length,
    unknown: 0,
    revision: runs.at(-1)?.fencingToken ?? 1,
  };
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}

/** In the order of their times. */
function readRuns(file: string): Run[] {
  return [...readFileSync(file, 'utf8').matchAll(/(\d+) (\d+)\n/g)]
    .map(([, timeMs, fencingToken]) => ({ timeMs: Number(timeMs), fencingToken: Number(fencingToken) }))
    .sort((a, b) => a.timeMs - b.timeMs);
}

function checkRuns(runs: readonly Run[]): Violation[] {
  return runs.slice(1).flatMap(({ timeMs, fencingToken }, at) => {
    const previous = runs[at]!;
    const text = `${new Date(timeMs).toISOString()} has the token ${fencingToken}, after ${previous.fencingToken}`;
    if (timeMs === previous.timeMs) return [{ rule: 'claimed once', text }];
    return fencingToken > previous.fencingToken ? [] : [{ rule: 'tokens increase', text }];
  });
}
