import type { Target } from '../client/connection.js';

export interface WatchOptions {
  readonly target: Target;
  readonly watchers: number;
  readonly connections: number;
  /** The number of puts whose events some watchers have not received yet. */
  readonly inFlight: number;
}

/** The result of a run, as the client observed it. */
export interface Ran {
  /** The number of events. */
  readonly count: number;
  readonly seconds: number;
  /** From a put until the last watcher has its event; ascending. */
  readonly latenciesMs: readonly number[];
}
