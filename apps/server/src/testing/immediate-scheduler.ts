import { RangeScheduler } from '../rpc/range-scheduler.js';
import { ManualClock } from '../../../../packages/std/src/testing/manual-clock.js';

/** A scheduler for reads that take no time: each starts immediately. */
export function immediateScheduler(): RangeScheduler {
  return new RangeScheduler({ clock: new ManualClock(), nextIteration() {} });
}
