import type { Timer } from '@kontiki/std';
import { ManualClock as StdManualClock } from '@kontiki/std/testing';

/** The manual clock of `@kontiki/std/testing`, with a wall time that starts at 0. */
// biome-ignore lint/suspicious/noUnsafeDeclarationMerging: the interface only repeats inherited members
export class ManualClock extends StdManualClock {
  constructor() {
    super(0);
  }
}

/** The inherited members that earlier releases declared in this class. */
export interface ManualClock {
  now(): number;
  monotonic(): number;
  after(delayMs: number, callback: () => void): Timer;
  every(periodMs: number, callback: () => void): Timer;
  get pending(): number;
  advance(ms: number): Promise<void>;
  stall(ms: number): Promise<void>;
}
