import { ControlPlane, type ControlPlaneOptions } from './control-plane.js';
import { compareHashes, killLeader, rebuildFollower } from './faults.js';
import { Store, type StoreOptions } from './store.js';
import { Traffic } from './traffic.js';
import { churn, deploy, leaveEvent, scale } from './workload.js';
import { Workspace } from './workspace.js';

export interface RunOptions extends StoreOptions, ControlPlaneOptions {
  /** How many are created, changed and deleted. */
  readonly objects: number;
  /** How often the leader is killed. */
  readonly kills: number;
  /** Whether the API server leaves out the first member. */
  readonly avoidsFirstMember?: boolean;
  /** Called with a line for each step that has passed, and for each kill. */
  report(line: string): void;
}

/** What is done with a control plane that runs. */
export type Scenario = (
  plane: ControlPlane,
  store: Store,
  options: RunOptions,
  step: (name: string, action: () => Promise<unknown>) => Promise<void>,
  workspace: Workspace,
) => Promise<void>;

/**
 * Runs a real control plane on three members, through a workload and faults.
 * @throws Error at the first step that fails. It names the directory with all logs, which is kept then
 */
export async function runControlPlane(options: RunOptions, scenario: Scenario = exercise): Promise<void> {
  const workspace = new Workspace();
  const cleanups: (() => unknown)[] = [];
  let current = 'start';
  let hasFailed = false;
  const step = async (name: string, action: () => Promise<unknown>): Promise<void> => {
    current = name;
    const startedMs = performance.now();
    const figures = await action();
    options.report(
      `${name} (${((performance.now() - startedMs) / 1000).toFixed(1)} s)${typeof figures === 'string' ? `: ${figures}` : ''}`,
    );
  };
  try {
    const store = await Store.create(workspace, options);
    cleanups.push(() => store.stop());
    await store.start();
    const endpoints = store.endpoints.slice(options.avoidsFirstMember ? 1 : 0);
    const plane = await ControlPlane.start(workspace, { endpoints, files: store.files, tls: store.tls }, options);
    cleanups.push(() => plane.api.close());
    await scenario(plane, store, options, step, workspace);
  } catch (error) {
    hasFailed = true;
    throw new Error(`${current}: ${(error as Error).message}\nlogs: ${workspace.directory}`, { cause: error });
  } finally {
    for (const cleanup of cleanups.reverse()) await cleanup();
    await workspace.close(hasFailed);
  }
}

async function exercise(
  plane: ControlPlane,
  store: Store,
  { kind, objects, kills, report }: RunOptions,
  step: (name: string, action: () => Promise<unknown>) => Promise<void>,
): Promise<void> {
  const underTraffic = async (namespace: string, faults: (traffic: Traffic) => Promise<void>): Promise<string> => {
    const traffic = await Traffic.start(plane, store, namespace);
    try {
      await faults(traffic);
      return await traffic.verify();
    } finally {
      await traffic.stop();
    }
  };
  await step('a deployment gets its pods', () => deploy(plane));
  const checkCleanup = await leaveEvent(plane, store);
  await step(`${objects} objects are created, changed, listed, watched and deleted`, () => churn(plane, objects));
  await step(`${kills} kills of the leader`, () =>
    underTraffic('kills', async (traffic) => {
      for (let i = 1; i <= kills; i++) {
        report(`kill ${i}: writes go on after ${Math.round(await killLeader(store, traffic))} ms`);
      }
    }),
  );
  // etcd has no such command.
  if (kind === 'kontiki') {
    await step('a follower is rebuilt', () => underTraffic('rebuild', (traffic) => rebuildFollower(store, traffic)));
  }
  await step('an event expires, and the API server compacts', checkCleanup);
  await step('controllers and scheduler go on, and all members have the same data', async () => {
    await scale(plane, 15);
    await plane.ready();
    await compareHashes(store);
  });
}
