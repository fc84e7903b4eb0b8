/** Further warnings are not shown: they may name keys of the application's data. */
const MAX_WARNINGS = 1000;
const shown: Set<string> = new Set();

/** Shows a warning once: as one of the process in Node, and else in the console. */
export function warnOnce(code: string, message: string): void {
  if (shown.has(message) || shown.size >= MAX_WARNINGS) return;
  shown.add(message);
  if (typeof process === 'object' && typeof process.emitWarning === 'function') process.emitWarning(message, { code });
  else console.warn(message);
}

/** For tests, whose files share this module. */
export function forgetWarnings(): void {
  shown.clear();
}
