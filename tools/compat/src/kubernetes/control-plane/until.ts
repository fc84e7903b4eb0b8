import { setTimeout as sleep } from 'node:timers/promises';

/** Long, because a control plane takes all of a small machine. */
export const PATIENCE_MS = 120_000;

/** What will not mend by waiting. */
export class FinalError extends Error {}

/**
 * Repeats a check until it resolves with something other than `false` or `undefined`.
 * @throws Error with the last error of the check if that does not happen in time; a FinalError at once
 */
export async function until<T>(what: string, check: () => Promise<T | false | undefined> | T | false): Promise<T> {
  const deadlineMs = performance.now() + PATIENCE_MS;
  let last = '';
  for (;;) {
    try {
      const result = await check();
      if (result !== false && result !== undefined) return result;
    } catch (error) {
      if (error instanceof FinalError) throw error;
      last = `: ${(error as Error).message}`;
    }
    if (performance.now() > deadlineMs) throw new Error(`waited in vain until ${what}${last}`);
    await sleep(200);
  }
}
