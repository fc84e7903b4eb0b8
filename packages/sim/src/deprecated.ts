/* Names of earlier releases, for programs written against them. */

export type {
  /** @deprecated Use `PowerCutMode`. */
  PowerCutMode as Tear,
} from './disk.js';
export {
  /** @deprecated Use `FaultInjector`. */
  FaultInjector as Faults,
  /** @deprecated Use `FaultTarget`. */
  type FaultTarget as Victim,
} from './fault-injector.js';
export {
  /** @deprecated Use `ProcessLifetime`. */
  ProcessLifetime as Life,
} from './process-lifetime.js';
export {
  /** @deprecated Use `Simulation`. */
  Simulation as World,
  /** @deprecated Use `SimulationOptions`. */
  type SimulationOptions as WorldOptions,
} from './simulation.js';
