import type { Clock, Timer } from '@kontiki/std';

/** Longest delay of Node's timers. A longer one would fire immediately. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** System time, with timers that keep the process alive. Else it could exit while it waits for a server. */
export const refClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  after(delayMs, callback) {
    let handle: NodeJS.Timeout;
    const arm = (leftMs: number): void => {
      const stepMs = Math.min(Math.max(leftMs, 0), MAX_TIMER_MS);
      handle = setTimeout(() => (leftMs > stepMs ? arm(leftMs - stepMs) : callback()), stepMs);
    };
    arm(delayMs);
    return { cancel: () => clearTimeout(handle) };
  },
  every(periodMs, callback) {
    let timer: Timer;
    const arm = (): void => {
      timer = refClock.after(periodMs, () => {
        arm();
        callback();
      });
    };
    arm();
    return { cancel: () => timer.cancel() };
  },
};

/** Resolves after all pending promise callbacks. Unlike a timer, a message is not held back by fake timers. */
export function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise<void>((resolve) => {
    Object.assign(port1, { onmessage: () => resolve() });
    port2.postMessage(undefined);
  }).finally(() => port1.close());
}
