import { poll } from '@kontiki-tools/harness';

/** Long, because a control plane takes all of a small machine. */
export const PATIENCE_MS = 120_000;

/** What will not mend by waiting. */
export class FinalError extends Error {}

/**
 * Repeats a check until it resolves with something other than `false` or `undefined`.
 * @throws Error with the last error of the check if that does not happen in time; a FinalError at once
 */
export async function until<T>(
  what: string,
  check: () => Promise<T | false | undefined> | T | false,
  timeoutMs: number = PATIENCE_MS,
): Promise<T> {
  let last = '';
  const attempt = async (): Promise<T | false | undefined> => {
    try {
      return await check();
    } catch (error) {
      if (error instanceof FinalError) throw error;
      last = `: ${(error as Error).message}`;
      return false;
    }
  };
  const result = await poll(attempt, { timeoutMs, intervalMs: 200 });
  if (result === undefined) throw new Error(`waited in vain until ${what}${last}`);
  return result;
}
