/**
 * Wall time with microseconds, which `Date.now()` does not provide: the monotonic clock plus an offset that is corrected
 * when the wall clock is set.
 */
export class WallTime {
  readonly #wallMs: () => number;
  readonly #monotonicMs: () => number;
  #offsetMs: number;
  #second = Number.NaN;
  #prefix = '';

  constructor(wallMs: () => number = Date.now, monotonicMs: () => number = () => performance.now()) {
    this.#wallMs = wallMs;
    this.#monotonicMs = monotonicMs;
    this.#offsetMs = wallMs() - monotonicMs();
  }

  /** `2026-11-24T23:31:01.992517Z` */
  now(): string {
    const wallMs = this.#wallMs();
    let ms = this.#monotonicMs() + this.#offsetMs;
    if (Math.abs(ms - wallMs) > 2) {
      this.#offsetMs += wallMs - ms;
      ms = wallMs;
    }
    const micros = Math.floor(ms * 1000);
    const second = Math.floor(micros / 1e6);
    if (second !== this.#second) {
      this.#second = second;
      this.#prefix = prefixOf(new Date(second * 1000));
    }
    return `${this.#prefix}${String(micros - second * 1e6).padStart(6, '0')}Z`;
  }
}

/** `2026-11-24T23:31:01.` For `toISOString`, V8 would load the time zones: a megabyte. */
function prefixOf(date: Date): string {
  const two = (number: number): string => String(number).padStart(2, '0');
  const day = [date.getUTCFullYear(), date.getUTCMonth() + 1, date.getUTCDate()];
  const time = [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()];
  return `${day.map(two).join('-')}T${time.map(two).join(':')}.`;
}
