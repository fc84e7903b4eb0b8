import { type Detail, Simulation } from '@kontiki/sim';
import { crc32c, fromLatin1, messageOf, SeededRandom } from '@kontiki/std';
import { nextIteration } from './next-iteration.js';
import { type Rule, Violation } from './violation.js';

/** What a packet does at the machine on which it arrives. */
export type Packet = () => void;

/** A line of the timeline. */
export interface Note {
  readonly atMs: number;
  /** One character for each member: see `lanes`. */
  readonly lanes: string;
  readonly who: string;
  readonly text: string;
}

/** Time and network of one run, and the record of what happens. */
export class Run {
  readonly simulation: Simulation<string, Packet>;
  readonly notes: Note[] = [];
  /** The ids of the faults and workloads that this run has. */
  readonly items: string[] = [];
  /** How often each fault, call and rare branch has occurred. */
  readonly counts: Map<string, number> = new Map();
  /** The state of the members, for the timeline. */
  lanes: () => string = () => '';
  /** When the last program has stopped, if time goes on after that. */
  endedMs: number | undefined;
  /** The first one. */
  violation: Violation | undefined;
  onViolation: (violation: Violation) => void = () => {};

  constructor(seed: number) {
    this.simulation = new Simulation({ seed, nextIteration, traceLimit: 0 });
  }

  get nowMs(): number {
    return this.simulation.nowMs;
  }

  /** Each part has its own random numbers, so that it does the same when the schedule is shrunk. */
  randomFor(part: string): SeededRandom {
    return new SeededRandom(crc32c(fromLatin1(`${this.simulation.seed} ${part}`)));
  }

  /** Adds a step to the hash of the trace. */
  record(kind: string, ...details: readonly Detail[]): void {
    this.simulation.record(kind, ...details);
  }

  /** Adds a line to the timeline. */
  note(who: string, text: string): void {
    if (this.violation === undefined) this.notes.push({ atMs: this.nowMs, lanes: this.lanes(), who, text });
  }

  count(label: string): void {
    this.counts.set(label, (this.counts.get(label) ?? 0) + 1);
  }

  /** Ends the run after the current event. */
  fail(rule: Rule, message: string, cause?: unknown): void {
    if (this.violation !== undefined) return;
    this.note('BROKEN', `${rule}: ${message}`);
    this.violation = new Violation(rule, message, { cause });
    this.simulation.fail(this.violation);
    this.onViolation(this.violation);
  }

  /** Fails if `check` throws. */
  guard(rule: Rule, check: () => void): void {
    try {
      check();
    } catch (error) {
      this.fail(rule, messageOf(error));
    }
  }

  after(delayMs: number, run: () => void): void {
    this.simulation.timeline.after(delayMs, run);
  }

  /** Lets time pass. @throws Violation */
  pass(ms: number): Promise<void> {
    return this.simulation.run(this.nowMs + ms);
  }

  /**
   * Lets time pass until nothing is missing.
   * @param missing  says what is still wrong, if anything
   * @throws Violation if something is missing after `limitMs`
   */
  async await(rule: Rule, limitMs: number, missing: () => string | undefined): Promise<void> {
    const endMs = this.nowMs + limitMs;
    for (let text = missing(); text !== undefined; text = missing()) {
      if (this.nowMs >= endMs) this.fail(rule, `after ${limitMs / 1000} s: ${text}`);
      await this.pass(POLL_MS);
    }
  }

  /** Lets time pass until the promise has settled. @throws Violation if it is pending after `limitMs`, or rejects */
  async settle<T>(rule: Rule, limitMs: number, what: string, promise: Promise<T>): Promise<T> {
    let isDone = false;
    promise.then(
      () => (isDone = true),
      (error: unknown) => this.fail(rule, `${what}: ${messageOf(error)}`, error),
    );
    await this.simulation.run(this.nowMs + limitMs, () => isDone);
    if (isDone) return promise;
    this.fail(rule, `after ${limitMs / 1000} s: ${what} has not ended`);
    throw this.violation;
  }
}

const POLL_MS = 100;
