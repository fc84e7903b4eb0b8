import { CLUSTER } from '../scenarios/cluster.js';
import { LOST_HISTORY } from '../scenarios/lost-history.js';
import { OLD_MACHINES } from '../scenarios/old-machines.js';
import { RAFT_NODE } from '../scenarios/raft-node.js';
import { RECOVERIES } from '../scenarios/recoveries.js';
import type { Scenario } from '../world/scenario.js';
import { World } from '../world/world.js';
import type { Job, Result, WorldName } from './job.js';

export const SCENARIOS: Readonly<Record<WorldName, Scenario>> = {
  cluster: CLUSTER,
  'raft-node': RAFT_NODE,
  'lost-history': LOST_HISTORY,
  'old-machines': OLD_MACHINES,
  recoveries: RECOVERIES,
};

/** Runs one history. Only one may run in a process at a time: a rejection that nobody handles is laid to it. */
export async function runSeed({ world: name, seed, wantsNotes, ...plan }: Job): Promise<Result> {
  const world = new World(seed);
  const crash = (error: unknown): void => world.fail('no crash', `an error is not handled: ${error}`, error);
  process.on('unhandledRejection', crash).on('uncaughtException', crash);
  await SCENARIOS[name].run(world, plan).catch(crash);
  const { violation, simulation, counts, notes, items } = world;
  const hash = `${simulation.trace.hash}-${simulation.events}`;
  // Nothing of this run may continue when the next one begins.
  for (const { machine } of world.hosts.values()) machine.kill();
  await new Promise(setImmediate);
  process.off('unhandledRejection', crash).off('uncaughtException', crash);
  return {
    seed,
    hash,
    items,
    simulatedMs: world.endedMs ?? world.nowMs,
    events: simulation.events,
    counts: [...counts],
    violation: violation && { rule: violation.rule, message: violation.message, stacks: stacksOf(violation.cause) },
    notes: wantsNotes === true ? notes : [],
  };
}

function stacksOf(error: unknown): readonly string[] {
  return error instanceof Error ? [error.stack ?? String(error), ...stacksOf(error.cause)] : [];
}
