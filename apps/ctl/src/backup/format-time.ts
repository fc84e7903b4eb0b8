/** RFC 3339 in UTC, with milliseconds: given to `--at`, it names exactly this moment. */
export function formatTime(timeMs: number): string {
  return new Date(timeMs).toISOString();
}
