/** Limits the memory for messages that contain data of the caller. The least recently used one is forgotten. */
const MAX_WARNINGS = 1000;
const shown: Set<string> = new Set();

/** Reports a probable mistake that cannot be rejected, once for each message: as a process warning, or in the console. */
export function warnOnce(code: string, message: string): void {
  const isRepeated = shown.delete(message);
  shown.add(message);
  if (isRepeated) return;
  if (shown.size > MAX_WARNINGS) shown.delete(shown.values().next().value!);
  if (typeof process === 'object' && typeof process.emitWarning === 'function') process.emitWarning(message, { code });
  else console.warn(message);
}
