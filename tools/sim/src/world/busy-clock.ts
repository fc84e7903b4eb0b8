import type { Clock } from '@kontiki/std';
import type { Process } from './host.js';

/** Between two readings. It ends a time slice of the store. */
const WORK_MS = 2;
/** How far the clock may run ahead of the simulation, in which work takes no time. */
export const MAX_LEAD_MS = 30;

/** The clock of a process. While its host is busy, timers are late, and work that is done in slices has to pause. */
export function busyClock({ clock, host }: Process): Clock {
  let lastMs = 0;
  return {
    now: () => clock.now(),
    monotonic() {
      const nowMs = clock.monotonic();
      lastMs = Math.max(nowMs, Math.min(lastMs + (host.busyMs > 0 ? WORK_MS : 0), nowMs + MAX_LEAD_MS));
      return lastMs;
    },
    after: (delayMs, callback) => clock.after(delayMs + (host.busyMs > 0 ? host.random.int(host.busyMs) : 0), callback),
    every: (periodMs, callback) => clock.every(periodMs, callback),
  };
}
