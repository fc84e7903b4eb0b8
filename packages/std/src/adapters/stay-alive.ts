const DAY_MS = 24 * 60 * 60_000;

/** Keeps the process from ending while it waits only for what does not, such as timers of `systemClock`. @returns ends this */
export function stayAlive(): () => void {
  const timer = setInterval(() => undefined, DAY_MS);
  return () => clearInterval(timer);
}
