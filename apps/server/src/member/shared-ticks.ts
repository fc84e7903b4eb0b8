import type { Clock, Timer } from '@kontiki/std';

interface Ticks {
  readonly timer: Timer;
  readonly tasks: Set<{ readonly run: () => void }>;
}

/**
 * A clock whose `every` runs all callbacks of one period from one timer, because an idle member spends more on waking up
 * than on its checks. The first call may come sooner than after a period, so this is not for timeouts.
 */
export function withSharedTicks(clock: Clock): Clock {
  const byPeriod = new Map<number, Ticks>();
  const start = (periodMs: number): Ticks => {
    const tasks: Ticks['tasks'] = new Set();
    const timer = clock.every(periodMs, () => {
      // A task may add or cancel others.
      for (const task of [...tasks]) if (tasks.has(task)) task.run();
    });
    byPeriod.set(periodMs, { timer, tasks });
    return { timer, tasks };
  };
  return {
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    after: (delayMs, callback) => clock.after(delayMs, callback),
    every(periodMs, run) {
      const { timer, tasks } = byPeriod.get(periodMs) ?? start(periodMs);
      const task = { run };
      tasks.add(task);
      return {
        cancel() {
          if (!tasks.delete(task) || tasks.size > 0) return;
          timer.cancel();
          byPeriod.delete(periodMs);
        },
      };
    },
  };
}
