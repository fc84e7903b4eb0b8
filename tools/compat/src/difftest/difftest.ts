import type { ServerKind } from '@kontiki-tools/harness';
import * as fc from 'fast-check';
import type { Difference, Outcomes, Uses } from './compare.js';
import { histories } from './generate.js';
import { authHistories } from './generate-auth.js';
import { refusedOnce } from './known-auth-differences.js';
import { knownDifferences, referenceGivesUp } from './known-differences.js';
import type { History, Operation } from './operation.js';
import { type Pair, PairKeeper, type PairOptions } from './pair.js';
import { areInSameState, type Played, replayHistory } from './replay-history.js';
import { report, signature } from './report.js';
import { revokedWatches } from './revoked-watches.js';

export interface DifftestOptions {
  readonly runs: number;
  readonly seed: number;
  /** fast-check's path of a counterexample. If set, only this history is replayed. */
  readonly path?: string;
  readonly against: ServerKind;
  /** Whether to use authentication, with users, roles and tokens. */
  readonly auth?: boolean;
  readonly etcd?: string;
  /** Maximum number of operations in a history. Default 30. */
  readonly length?: number;
  /** Time after which no new run starts. */
  readonly timeMs?: number;
  /** Maximum time for shrinking a counterexample. Default 120,000. */
  readonly shrinkMs?: number;
  /** Number of differences after which to stop. Default 1. */
  readonly differences?: number;
  readonly extraFlags?: readonly string[];
  /** The operations in the histories. Default: all kinds. */
  readonly admits?: (operation: Operation) => boolean;
  /** See {@link PairOptions.createServerUnderTest}. */
  readonly createServerUnderTest?: NonNullable<PairOptions['createServerUnderTest']>;
  /** See {@link PairOptions.wrap}. */
  readonly wrap?: NonNullable<PairOptions['wrap']>;
  readonly onProgress?: (progress: Progress) => void;
  /** Called as soon as a difference is shrunk. */
  readonly onFound?: (found: Found) => void;
}

export interface Progress {
  readonly runs: number;
  readonly operations: number;
  readonly differences: number;
  readonly shrinking: boolean;
}

export interface Found {
  readonly history: History;
  readonly difference: Difference;
  readonly seed: number;
  readonly path: string;
  /** Human-readable, with the command that reproduces it. */
  readonly text: string;
}

export interface Summary {
  readonly runs: number;
  readonly operations: number;
  readonly found: readonly Found[];
  /** Number of uses of all known differences, by name. */
  readonly uses: ReadonlyMap<string, number>;
  /** Number of results by kind of operation. */
  readonly outcomes: ReadonlyMap<string, number>;
  /** Number of server pairs that were started. */
  readonly pairs: number;
  readonly elapsedMs: number;
}

/** Runs random histories on etcd and on the server under test, and compares all responses. */
export async function runDifftest(options: DifftestOptions): Promise<Summary> {
  const session = new Session(options);
  try {
    return await session.run();
  } finally {
    await session.close();
  }
}

interface Differing {
  readonly history: History;
  readonly difference: Difference;
}

class Session {
  readonly #options: DifftestOptions;
  readonly #keeper: PairKeeper;
  readonly #uses: Uses = new Map(
    [...knownDifferences, referenceGivesUp, refusedOnce, revokedWatches].map(({ name }) => [name, 0]),
  );
  readonly #outcomes: Outcomes = new Map();
  readonly #startedAt = performance.now();
  readonly #found: Found[] = [];
  #runs = 0;
  #operations = 0;
  /** The last history with a difference. */
  #last: Differing | undefined;
  #shrinkingSince: number | undefined;
  /** The error of a server that did not start or restart, which ends the test. */
  #broken = false;

  constructor(options: DifftestOptions) {
    this.#options = options;
    const pair: PairOptions = {
      against: options.against,
      ...(options.etcd === undefined ? {} : { etcd: options.etcd }),
      ...(options.extraFlags === undefined ? {} : { extraFlags: options.extraFlags }),
      ...(options.createServerUnderTest === undefined ? {} : { createServerUnderTest: options.createServerUnderTest }),
      ...(options.wrap === undefined ? {} : { wrap: options.wrap }),
    };
    this.#keeper = new PairKeeper(pair);
  }

  async run(): Promise<Summary> {
    const { runs, timeMs = Number.POSITIVE_INFINITY, differences = 1 } = this.#options;
    let seed = this.#options.seed;
    // A path identifies a single history.
    const goesOn = (): boolean => this.#options.path === undefined || this.#runs === 0;
    while (goesOn() && this.#runs < runs && this.#found.length < differences && this.#elapsed() < timeMs) {
      await this.#batch(seed, runs - this.#runs, timeMs - this.#elapsed());
      seed = (seed + 1) | 0;
    }
    return {
      runs: this.#runs,
      operations: this.#operations,
      found: this.#found,
      uses: this.#uses,
      outcomes: this.#outcomes,
      pairs: this.#keeper.started,
      elapsedMs: this.#elapsed(),
    };
  }

  close(): Promise<void> {
    return this.#keeper.close();
  }

  /** Runs the histories of one seed until one differs, which is then shrunk. */
  async #batch(seed: number, runs: number, timeMs: number): Promise<void> {
    this.#last = undefined;
    this.#shrinkingSince = undefined;
    const { length = 30, path, auth = false, admits = () => true } = this.#options;
    const admitted = (auth ? authHistories(length) : histories(length)).map(({ fresh, operations }) => ({
      fresh,
      operations: operations.filter(admits),
    }));
    const property = fc.property(admitted, (history) => this.#holds(history));
    const result = await new Promise<fc.RunDetails<[History]>>((resolve, reject) => {
      const limit = Number.isFinite(timeMs) ? [fc.interruptAfterTimeLimit(Math.max(1, timeMs))] : [];
      // The details arrive before `assert` rejects for a difference, or for a time limit within the first history.
      fc.assert<[History]>(property, {
        seed,
        numRuns: path === undefined ? runs : 1,
        ...(path === undefined ? {} : { path }),
        plugins: [() => ({ onAllRunsComplete: resolve }), ...limit],
      }).catch(reject);
    });
    if (result.errorInstance instanceof Error && !(result.errorInstance instanceof Differs)) throw result.errorInstance;
    const last = this.#last as Differing | undefined;
    if (!result.failed || last === undefined) return;
    await this.#keeper.discard();
    const alone = await replayHistory(last.history, await this.#keeper.take(true), this.#uses, this.#outcomes);
    await this.#keeper.discard();
    const needsPast = alone.difference === undefined;
    const where = result.counterexamplePath ?? '0';
    const text = report(last.history, last.difference, this.#reproduce(seed, where, needsPast));
    const known = this.#found.some(
      (found) => signature(found.history, found.difference) === signature(last.history, last.difference),
    );
    if (known) return;
    const found = { history: last.history, difference: last.difference, seed, path: where, text };
    this.#found.push(found);
    this.#options.onFound?.(found);
  }

  /** Compares the responses of both servers to a history. Throws {@link Differs}. */
  async #holds(history: History): Promise<void> {
    if (this.#broken) return;
    const { shrinkMs = 120_000 } = this.#options;
    const shrinking = this.#shrinkingSince !== undefined;
    // The time for shrinking is over: treating the rest as equal keeps the best counterexample so far.
    if (shrinking && performance.now() - (this.#shrinkingSince ?? 0) > shrinkMs) return;
    if (!shrinking) this.#runs += 1;
    const { pair, played } = await this.#play(history);
    this.#operations += played.operations;
    this.#tell();
    if (played.ended === true) await this.#keeper.discard();
    if (played.difference === undefined) return;
    // While shrinking, pairs in the same state are reused, which takes a hundredth of the time.
    if (!shrinking || !(await areInSameState(pair))) await this.#keeper.discard();
    this.#last = { history, difference: played.difference };
    this.#shrinkingSince ??= performance.now();
    throw new Differs(played.difference.what);
  }

  async #play(history: History): Promise<{ readonly pair: Pair; readonly played: Played }> {
    try {
      const pair = await this.#keeper.take(history.fresh);
      return { pair, played: await replayHistory(history, pair, this.#uses, this.#outcomes) };
    } catch (error) {
      this.#broken = true;
      throw error;
    }
  }

  #reproduce(seed: number, path: string, needsPast: boolean): string {
    const { against, auth, length, etcd } = this.#options;
    const common = [
      `--against ${against}`,
      ...(auth === true ? ['--auth'] : []),
      ...(length === undefined ? [] : [`--length ${length}`]),
      ...(etcd === undefined ? [] : [`--etcd ${etcd}`]),
    ].join(' ');
    if (!needsPast) return `npm run tool -- difftest ${common} --seed ${seed} --path ${path}`;
    return `npm run tool -- difftest ${common} --seed ${seed} --runs ${this.#runs}   (only on servers that played the runs before)`;
  }

  #elapsed(): number {
    return performance.now() - this.#startedAt;
  }

  #tell(): void {
    this.#options.onProgress?.({
      runs: this.#runs,
      operations: this.#operations,
      differences: this.#found.length + (this.#last === undefined ? 0 : 1),
      shrinking: this.#shrinkingSince !== undefined,
    });
  }
}

/** Thrown by the property if the servers differ. */
class Differs extends Error {
  override readonly name = 'Differs';
}
