// Loaded into a member before its program (`node --import`): its clocks behave like those of a suspended host whenever
// the process is suspended. The monotonic clock stops meanwhile, and the wall time is changed afterwards.

/** A longer gap than this means that the process was suspended. */
const SUSPENDED_MS = 1000;
const HOUR_MS = 3_600_000;

const monotonic = performance.now.bind(performance);
const wall = Date.now;
let readMs = monotonic();
let stoodMs = 0;
let setMs = 0;

performance.now = () => {
  const nowMs = monotonic();
  if (nowMs - readMs > SUSPENDED_MS) {
    stoodMs += nowMs - readMs;
    setMs = (Math.random() - 0.5) * 48 * HOUR_MS;
  }
  readMs = nowMs;
  return nowMs - stoodMs;
};
Date.now = () => Math.round(wall() + setMs);
