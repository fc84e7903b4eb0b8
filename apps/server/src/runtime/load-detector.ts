import type { Clock, Timer } from '@kontiki/std';

const INTERVAL_MS = 100;
/** Share of one CPU that is no load: heartbeats, probes and a request now and then. */
const IDLE_SHARE = 0.05;

export interface LoadDetectorOptions {
  readonly clock: Pick<Clock, 'monotonic' | 'every'>;
  /** The CPU time of the process so far. */
  cpuMs(): number;
  /** CPU time beyond the idle share that is no load yet. Idle time restores it. */
  readonly burstMs: number;
}

/** Calls back once, when the process needs more CPU time than an idle one: a leaky bucket. */
export function detectLoad({ clock, cpuMs, burstMs }: LoadDetectorOptions, onLoad: () => void): Timer {
  let lastMs = clock.monotonic();
  let lastCpuMs = cpuMs();
  let excessMs = 0;
  const timer = clock.every(INTERVAL_MS, () => {
    const nowMs = clock.monotonic();
    const nowCpuMs = cpuMs();
    excessMs = Math.max(0, excessMs + nowCpuMs - lastCpuMs - IDLE_SHARE * (nowMs - lastMs));
    lastMs = nowMs;
    lastCpuMs = nowCpuMs;
    if (excessMs <= burstMs) return;
    timer.cancel();
    onLoad();
  });
  return timer;
}
