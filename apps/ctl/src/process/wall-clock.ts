/** Milliseconds since 1970. `Host.now` counts from any moment. */
export function wallClockMs(): number {
  return Date.now();
}
