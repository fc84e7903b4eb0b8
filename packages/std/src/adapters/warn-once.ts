/** Limits the memory for messages that contain data of the caller. */
const MAX_WARNINGS = 1000;
const shown: Set<string> = new Set();

/** Reports a probable mistake that cannot be rejected, once for each message: as a process warning, or in the console. */
export function warnOnce(code: string, message: string): void {
  if (shown.has(message) || shown.size >= MAX_WARNINGS) return;
  shown.add(message);
  if (typeof process === 'object' && typeof process.emitWarning === 'function') process.emitWarning(message, { code });
  else console.warn(message);
}
