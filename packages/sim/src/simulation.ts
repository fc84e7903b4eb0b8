import { assert, checkOptionNames, SeededRandom } from '@kontiki/std';
import { Machine } from './machine.js';
import { SimNetwork } from './network.js';
import { Timeline } from './timeline.js';
import { type Detail, Trace } from './trace.js';

export interface SimulationOptions {
  /** Determines the whole run. An integer, 0 ≤ seed < 2^32. */
  readonly seed: number;
  /**
   * Calls back in the next event-loop iteration, when all promises that can settle have settled: on Node, `setImmediate`.
   * The simulation waits for it between two events.
   */
  readonly nextIteration: (callback: () => void) => void;
  /** Maximum number of steps in the trace. Default 2,000. */
  readonly traceLimit?: number;
}

/**
 * A deterministic simulation: time that advances from event to event, a network, and machines with disks. Programs in it
 * use only its ports, so the same seed results in exactly the same history.
 */
export class Simulation<Address = string, Message = unknown> {
  readonly seed: number;
  /** For faults and workload. Each process has its own. */
  readonly random: SeededRandom;
  readonly timeline: Timeline = new Timeline();
  readonly network: SimNetwork<Address, Message>;
  readonly trace: Trace;
  readonly machines: Machine[] = [];
  readonly #nextIteration: (callback: () => void) => void;
  readonly #machineRandom: SeededRandom;
  #failure: { readonly error: unknown } | undefined;
  #running = false;

  constructor(options: SimulationOptions) {
    checkOptionNames('new Simulation', options, { seed: true, nextIteration: true, traceLimit: true });
    const { seed, nextIteration, traceLimit } = options;
    assert(Number.isInteger(seed) && seed >= 0 && seed < 0x1_0000_0000, `${seed} is not a valid seed`);
    assert(nextIteration !== undefined, 'the option nextIteration is required');
    this.seed = seed;
    this.random = new SeededRandom(seed);
    this.network = new SimNetwork(this.timeline, this.random.split());
    this.#machineRandom = this.random.split();
    this.trace = new Trace(traceLimit);
    this.#nextIteration = nextIteration;
  }

  /** Milliseconds since the start. */
  get nowMs(): number {
    return this.timeline.nowMs;
  }

  /** Number of events so far. */
  get events(): number {
    return this.timeline.events;
  }

  machine(name: string): Machine {
    const machine = new Machine(name, this.timeline, this.#machineRandom.split());
    this.machines.push(machine);
    return machine;
  }

  /** Adds a step to the trace. */
  record(kind: string, ...details: readonly Detail[]): void {
    this.trace.record(this.timeline.nowMs, kind, ...details);
  }

  /** Makes the run fail, for errors in callbacks that have no caller. The first error counts. */
  fail(error: unknown): void {
    this.#failure ??= { error };
  }

  /** Runs the next event and waits for its promises. @returns false if there was none. Throws the error passed to `fail`. */
  async step(): Promise<boolean> {
    const stepped = this.timeline.step();
    await new Promise<void>((resolve) => this.#nextIteration(resolve));
    this.#throwFailure();
    return stepped;
  }

  /**
   * Runs events until `untilMs`, or until `done` returns true after an event. Rejects with an error that an event threw or
   * that was passed to `fail`.
   */
  run(untilMs: number, done: () => boolean = () => false): Promise<void> {
    assert(!this.#running, 'the simulation is already running');
    this.#running = true;
    return new Promise<void>((resolve, reject) => {
      const next = (): void => {
        try {
          this.#throwFailure();
          const at = this.timeline.nextMs();
          const stop = done();
          if (stop || at === undefined || at > untilMs) {
            if (!stop) this.timeline.skipTo(untilMs);
            this.#running = false;
            resolve();
            return;
          }
          this.timeline.step();
        } catch (error) {
          this.#running = false;
          reject(error);
          return;
        }
        this.#nextIteration(next);
      };
      // Promises from before the call settle first.
      this.#nextIteration(next);
    });
  }

  #throwFailure(): void {
    if (this.#failure !== undefined) throw this.#failure.error;
  }
}
