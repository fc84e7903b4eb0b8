import { invalid, type Kind } from '../arguments.js';

/** Milliseconds, or a number with a unit: `'250ms'`, `'15s'`, `'5m'`, `'1h'`, `'7d'`. */
export type Duration = number | `${number}${'ms' | 's' | 'm' | 'h' | 'd'}`;

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };

export const DURATION: Kind = {
  description: "a duration: milliseconds, or text such as '15s' or '5m'",
  accepts: (value) => msOf(value) >= 0 && !isEpochMs(value),
  hint: (value) => (isEpochMs(value) ? TIMESTAMP_HINT : undefined),
};

const TIMESTAMP_HINT = 'This number looks like a timestamp: subtract Date.now(), or give it a unit';
/** As milliseconds, a smaller number is implausible for something that repeats. */
const MIN_INTERVAL_MS = 100;

/** The time between repetitions. */
export const INTERVAL: Kind = {
  description: `a duration: ${MIN_INTERVAL_MS} or more milliseconds, or text such as '15s' or '5m'`,
  accepts: (value) => DURATION.accepts(value) && (typeof value !== 'number' || value >= MIN_INTERVAL_MS),
  hint: (value) =>
    typeof value === 'number' && value > 0 && value < MIN_INTERVAL_MS ? secondsHint(value) : unitHint(value),
};

/** Whether a duration lasts a second or more, and is plausible in its unit. */
export function isLongDuration(value: unknown): boolean {
  return msOf(value) >= 1_000 && unitHint(value) === undefined;
}

/** For a duration of a second or more. @returns the remedy if the number seems to be meant in another unit */
export function unitHint(value: unknown): string | undefined {
  if (typeof value !== 'number' || !Number.isFinite(value) || value <= 0) return undefined;
  if (value >= 1e12) return TIMESTAMP_HINT;
  if (value >= 1.7e9 && value < 2 ** 31 && value % 60_000 !== 0) {
    return `This number looks like a timestamp in seconds: pass the time that is left, or '${value}ms' if you mean milliseconds`;
  }
  if (value < 1_000) return `This number looks like seconds: write '${value}s' if you mean that`;
  return isRoundAsSeconds(value) ? secondsHint(value) : undefined;
}

function secondsHint(value: number): string {
  return `This number looks like seconds: write '${value}s' if you mean that, or '${value}ms' if you mean milliseconds`;
}

/** Numbers such as 3600, 36000 and 2592000 are round as seconds but not as milliseconds. */
function isRoundAsSeconds(n: number): boolean {
  return (n % 600 === 0 && n % 1_000 !== 0) || (n % 3_600 === 0 && n % 5_000 !== 0);
}

/** A result of `Date.now()`. Numbers such as 50 or 100 years stand for "no limit". */
function isEpochMs(value: unknown): boolean {
  return typeof value === 'number' && value >= 1.7e12 && value < 2.5e12;
}

/**
 * @param what  name of the argument, for the error
 * @throws EtcdError `INVALID_ARGUMENT` if the duration is invalid or negative
 */
export function toMs(duration: Duration, what: string): number {
  const ms = msOf(duration);
  if (ms >= 0) return ms;
  throw invalid(what, duration, DURATION);
}

/** @returns NaN if invalid */
function msOf(duration: unknown): number {
  if (typeof duration === 'number') return duration;
  const [, amount, unit = ''] = (typeof duration === 'string' && /^([\d.]+)(ms|s|m|h|d)$/.exec(duration)) || [];
  return Number(amount) * UNIT_MS[unit]!;
}
