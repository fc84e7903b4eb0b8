import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '@kontiki/std';

export interface Tally {
  succeeded: number;
  failed: number;
  slowestMs: number;
}

const MAX_PRINTED_FAILURES = 10;

/** Runs the activities of the scenario, and counts their results by name. */
export class Timeline {
  readonly durationMs: number;
  readonly tallies: Map<string, Tally> = new Map();
  readonly #startMs = performance.now();
  readonly #activities: Promise<void>[] = [];

  constructor(durationMs: number) {
    this.durationMs = durationMs;
  }

  /** 0 at the start, and 1 at the end. */
  get progress(): number {
    return this.#elapsedMs / this.durationMs;
  }

  say(text: string): void {
    console.log(`${(this.#elapsedMs / 1000).toFixed(0)} s  ${text}`);
  }

  /** Repeats an action until the end. Runs never overlap, and late ones follow each other without a pause. */
  every(intervalMs: number, name: string, action: () => Promise<unknown>): void {
    const repeat = async (): Promise<void> => {
      for (let dueMs = intervalMs; Math.max(dueMs, this.#elapsedMs) < this.durationMs; dueMs += intervalMs) {
        await this.#runAt(dueMs, name, action);
      }
    };
    this.#activities.push(repeat());
  }

  at(progress: number, name: string, action: () => Promise<unknown>): void {
    this.#activities.push(this.#runAt(progress * this.durationMs, name, action));
  }

  async finished(): Promise<void> {
    await Promise.all(this.#activities);
  }

  async #runAt(dueMs: number, name: string, action: () => Promise<unknown>): Promise<void> {
    const tally = this.tallies.get(name) ?? { succeeded: 0, failed: 0, slowestMs: 0 };
    this.tallies.set(name, tally);
    await sleep(Math.max(0, dueMs - this.#elapsedMs));
    const startMs = this.#elapsedMs;
    try {
      await action();
      tally.succeeded++;
    } catch (error) {
      if (++tally.failed <= MAX_PRINTED_FAILURES) this.say(`${name} failed: ${messageOf(error)}`);
    }
    tally.slowestMs = Math.max(tally.slowestMs, this.#elapsedMs - startMs);
  }

  get #elapsedMs(): number {
    return performance.now() - this.#startMs;
  }
}
