import type { Clock, Timer } from '../ports/clock.js';

/** The maximum delay of Node's timers; a longer one would fire immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** System time. Its timers do not keep the process alive, unless `ref` is called. */
export const systemClock: Clock = {
  now: () => Date.now(),
  // The global, which fake timers replace. They do not replace the export of `node:perf_hooks`.
  monotonic: () => performance.now(),
  after(delayMs: number, callback: () => void): Timer {
    let handle: NodeJS.Timeout;
    let isRef = false;
    const arm = (remainingMs: number): void => {
      const stepMs = Math.min(Math.max(remainingMs, 0), MAX_TIMER_MS);
      handle = setTimeout(() => (remainingMs > stepMs ? arm(remainingMs - stepMs) : callback()), stepMs);
      if (!isRef) handle.unref();
    };
    arm(delayMs);
    return {
      cancel: () => clearTimeout(handle),
      ref() {
        isRef = true;
        handle.ref();
      },
    };
  },
  every(periodMs: number, callback: () => void): Timer {
    if (periodMs > MAX_TIMER_MS) {
      let timer: Timer;
      const rearm = (): void => {
        timer = systemClock.after(periodMs, () => {
          rearm();
          callback();
        });
      };
      rearm();
      return { cancel: () => timer.cancel() };
    }
    const handle = setInterval(callback, periodMs);
    handle.unref();
    return { cancel: () => clearInterval(handle) };
  },
};
