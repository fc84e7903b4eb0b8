/* Names of earlier releases, for programs written against them. */
import { ManualClock as StdManualClock } from '@kontiki/std/testing';

/** @deprecated Use `ManualClock` of `@kontiki/std/testing`, and its `advanceSync`. */
export class ManualClock extends StdManualClock {
  constructor() {
    super(0);
  }

  override advance(ms: number): Promise<void> {
    this.advanceSync(ms);
    return Promise.resolve();
  }
}
