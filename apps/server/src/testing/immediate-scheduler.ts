import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { PlanSender } from '../reads/plan-sender.js';
import { RangeScheduler } from '../reads/range-scheduler.js';

/** A scheduler for reads that take no time: each starts immediately. */
export function immediateScheduler(): RangeScheduler {
  return new RangeScheduler({ clock: new ManualClock(), nextIteration() {} });
}

/** A sender of planned responses with such a scheduler. */
export function immediatePlans(): PlanSender {
  return new PlanSender({ scheduler: immediateScheduler(), clock: new ManualClock(), logger: noopLogger });
}
