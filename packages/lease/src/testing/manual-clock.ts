import { ManualClock as StdManualClock } from '@kontiki/std/testing';

/** The manual clock of `@kontiki/std/testing`, with a wall time that starts at 0. */
export class ManualClock extends StdManualClock {
  constructor() {
    super(0);
  }
}
