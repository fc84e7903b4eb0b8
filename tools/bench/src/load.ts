import type { Figure, Figures } from './figure.js';
import type { BenchServer, Setup } from './server.js';

/**
 * A measured workload. Each run gets a new server with a new directory: `prepare` (not measured) -> `run` -> `check`
 * -> `close`.
 */
export interface Load {
  /** The name for `--only`. */
  readonly name: string;
  readonly title: string;
  /** The servers it needs; default: one member with default settings. */
  readonly setup?: Setup;
  /** Figures in addition to `workFigures`; `run` returns one number for each. */
  readonly figures?: readonly Figure[];
  /** Whether only Kontiki can do it. */
  readonly onlyOnKontiki?: boolean;
  /** Whether `run` may be called several times before `check`. */
  readonly canTakeTurns?: boolean;
  /** The maximum number of runs, if each takes long. */
  readonly runsMax?: number;
  /** A sentence above the table of its own figures. */
  conditions?(shape: LoadSettings): string;
  /** What it needs and this machine does not have; then it is skipped. */
  lacks?(shape: LoadSettings): string | undefined;
  /** Prepares the measurement: data, connections, watchers, a warm-up. */
  prepare(stage: LoadContext): Promise<PreparedLoad>;
}

/** The parameters of a load. */
export interface LoadContext {
  readonly server: BenchServer;
  readonly shape: LoadSettings;
  /** A folder in memory: files in it do not affect the measured disk. */
  readonly scratch: string;
}

/** The concurrency and duration of a load. */
export interface LoadSettings {
  readonly connections: number;
  /** The number of requests in flight on each connection, unless the load limits it. */
  readonly streams: number;
  /** The approximate duration of a run. */
  readonly seconds: number;
  readonly warmUpSeconds: number;
  /** The duration of a run at a fixed rate. */
  readonly steadySeconds: number;
  /** The number of writes before such a run. */
  readonly warmUpWrites: number;
  /** The number of keys in the large store. */
  readonly keys: number;
  /** The number of kills of the leader. */
  readonly kills: number;
  /** The size of a store that is measured in bytes; each load has its default. */
  readonly gigabytes?: number | undefined;
}

export interface PreparedLoad {
  /** The measured part: the server's CPU time and memory are read immediately before and after. */
  run(): Promise<Outcome>;
  /** Like `run`, for a number of operations instead of a duration. */
  runCount?(count: number): Promise<Outcome>;
  /** Checks the results after the measurement. @throws Error if they are wrong */
  check?(): Promise<void>;
  /** Releases what `prepare` created; always called. */
  close?(): void | Promise<void>;
}

export interface Outcome {
  /** The repeated operation; absent if only `figures` are meaningful. */
  readonly work?: Work;
  /** A number for each of the load's own figures. */
  readonly figures?: Figures;
  /**
   * The share of one core that the load generator used, if it is a separate process; near 1 it limited the measurement.
   */
  readonly generatorCores?: number;
}

/** The number of requests, events or other operations that the load's title names. */
export interface Work {
  readonly count: number;
  readonly seconds: number;
  /** Ascending; of each operation or of a sample. */
  readonly latenciesMs?: ArrayLike<number>;
}
