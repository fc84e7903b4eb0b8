import type { Target } from '../client/connection.js';

/** The jobs of the client process. */
export type Order =
  | { readonly kind: 'watch'; readonly options: WatchOptions }
  | { readonly kind: 'fan-out'; readonly options: FanOutOptions };

export interface WatchOptions {
  readonly target: Target;
  readonly watchers: number;
  readonly connections: number;
  /** The number of puts whose events some watchers have not received yet. */
  readonly inFlight: number;
}

export interface FanOutOptions {
  readonly target: Target;
  readonly key: string;
  readonly watchers: number;
  readonly connections: number;
  readonly watchersPerStream: number;
}

/** A kind of load in the client process. */
export interface Job {
  /** Prepares the load: connections and watchers. */
  open(): Promise<void>;
  /**
   * Runs the load for a duration and waits for all responses. @throws Error if one is missing or wrong
   * @param seconds  for `fan-out` the number of puts whose events it receives
   */
  run(seconds: number): Promise<Ran>;
}

/** The result of a run, as the client observed it. */
export interface Ran {
  /** The number of events. */
  readonly count: number;
  readonly seconds: number;
  /** From a put until the last watcher has its event; ascending. */
  readonly latenciesMs: readonly number[];
}
