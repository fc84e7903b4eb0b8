/**
 * Deterministic simulation for tests of distributed and durable systems: a clock, a network and disks with faults that are
 * reproducible from a seed.
 *
 * @packageDocumentation
 */

export {
  checkLinearizable,
  type LinearizableOptions,
  type LinearizableResult,
  type Model,
} from './check/linearizable.js';
export { type RegisterInput, type RegisterOutput, registerModel } from './check/register.js';
export {
  checkWatch,
  type WatchAnswer,
  type WatchCommit,
  type WatchEvent,
  type WatchSession,
  type WatchTrace,
  type WatchViolation,
} from './check/watch.js';
export { SimClock } from './clock.js';
export { type DiskOperation, SimDisk } from './disk.js';
export { FaultInjector, type FaultKind, type FaultOptions, type FaultTarget } from './fault-injector.js';
export { History, type OpenCall, type Operation } from './history.js';
export { Machine, type SimProcess } from './machine.js';
export { type LinkQuality, type SendOptions, SimNetwork } from './network.js';
export { ProcessLifetime } from './process-lifetime.js';
export type { Range } from './random.js';
export { Simulation, type SimulationOptions } from './simulation.js';
export { Timeline } from './timeline.js';
export { type Detail, Trace } from './trace.js';
