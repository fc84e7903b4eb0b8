import type { World } from './world.js';

/** What is given instead of being drawn from the seed. */
export interface Plan {
  /** The items of the schedule to keep. Default: all. */
  readonly only?: readonly string[] | undefined;
  /** The number of voters at the start. */
  readonly members?: number | undefined;
  /** Ends the phase in which anything may happen after so many events, if that is earlier. */
  readonly events?: number | undefined;
}

/** What the simulator can run. */
export interface Scenario {
  /** The faults, calls and rare branches that must occur in a large batch, as they are named in `World.counts`. */
  readonly labels: readonly string[];
  /** Runs one history. @throws Violation */
  run(world: World, plan: Plan): Promise<void>;
}
