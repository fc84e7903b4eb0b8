import { ManualClock } from '@kontiki/std/testing';
import { RangeScheduler } from '../rpc/range-scheduler.js';

/** A scheduler for reads that take no time: each starts immediately. */
export function immediateScheduler(): RangeScheduler {
  return new RangeScheduler({ clock: new ManualClock(), nextIteration() {} });
}
