/* Names of earlier releases, for programs written against them. */
import type { Timer } from '@kontiki/std';
import { ManualClock as StdManualClock } from '@kontiki/std/testing';

/** @deprecated Use `ManualClock` of `@kontiki/std/testing`, and its `advanceSync`. */
// biome-ignore lint/suspicious/noUnsafeDeclarationMerging: the interface only repeats inherited members
export class ManualClock extends StdManualClock {
  constructor() {
    super(0);
  }

  override advance(ms: number): Promise<void> {
    this.advanceSync(ms);
    return Promise.resolve();
  }
}

/** The inherited members that earlier releases declared in this class. */
export interface ManualClock {
  now(): number;
  monotonic(): number;
  after(delayMs: number, callback: () => void): Timer;
  every(periodMs: number, callback: () => void): Timer;
  until<T>(promise: Promise<T>, stepMs?: number): Promise<T>;
}
