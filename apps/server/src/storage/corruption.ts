/**
 * Finds a failed checksum or an impossible content of the database among an error and its causes. Goes by the code,
 * because an error of another thread has lost its class.
 * @returns its message; `undefined` if there is none
 */
export function corruptionIn(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  return 'code' in error && error.code === 'CORRUPT' ? error.message : corruptionIn(error.cause);
}
