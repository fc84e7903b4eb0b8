const IMMEDIATES = 64;
const waiting: (() => void)[] = [];
let scheduled = 0;

function runNext(): void {
  scheduled--;
  waiting.shift()?.();
}

/**
 * As `setImmediate`, but many callbacks share an iteration of the event loop, and so its system calls. Node settles
 * promises between any two immediates.
 */
export function nextIteration(callback: () => void): void {
  if (waiting.push(callback) <= scheduled) return;
  for (let i = 0; i < IMMEDIATES; i++, scheduled++) setImmediate(runNext);
}
