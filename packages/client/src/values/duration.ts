import { invalid, type Kind } from '../arguments.js';

/**
 * A number with a unit: `'250ms'`, `'15s'`, `'5m'`, `'1h'`, `'7d'`. It is required where etcd and Redis would read a
 * bare number as seconds, and JavaScript as milliseconds.
 */
export type DurationWithUnit = `${number}${'ms' | 's' | 'm' | 'h' | 'd'}`;

/** Milliseconds, or a number with a unit. A negative time limit, as for a deadline that has passed, counts as 0. */
export type Duration = number | DurationWithUnit;

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** Every number as a template prints it, followed by a unit. */
const WITH_UNIT = /^(-?(?:[\d.]+(?:e[+-]?\d+)?|Infinity))(ms|s|m|h|d)$/;

export const DURATION: Kind = {
  description: "a duration: milliseconds, or text such as '15s' or '5m'",
  accepts: (value) => !Number.isNaN(msOf(value)),
};

/** A time between attempts, which unlike a time limit cannot have passed. */
export const DELAY: Kind = { description: `${DURATION.description}, 0 or more`, accepts: (value) => msOf(value) >= 0 };

/** A positive {@link DurationWithUnit}. @param range  describes the values that `isInRange` accepts */
export function withUnit(range: string, isInRange: (ms: number) => boolean = () => true): Kind {
  return {
    description: `${range}, as text with the unit ms, s, m, h or d, such as '15s'`,
    accepts: (value) => typeof value === 'string' && msOf(value) > 0 && isInRange(msOf(value)),
    hint: (value) =>
      typeof value === 'number' ? `Write '${value}s' for seconds, or '${value}ms' for milliseconds` : undefined,
  };
}

/** The longest lease that servers grant. */
export const MAX_TTL_MS = 9e12;
export const TTL: Kind = withUnit('longer than 0 and at most 9e9 seconds', (ms) => ms <= MAX_TTL_MS);

/**
 * @param what  name of the argument, for the error
 * @throws EtcdError `INVALID_ARGUMENT`
 */
export function toMs(duration: Duration, what: string): number {
  const ms = msOf(duration);
  if (Number.isNaN(ms)) throw invalid(what, duration, DURATION);
  return Math.max(0, ms);
}

/** @returns NaN if invalid */
function msOf(duration: unknown): number {
  if (typeof duration === 'number') return duration;
  const [, amount, unit = ''] = (typeof duration === 'string' && WITH_UNIT.exec(duration)) || [];
  const ms = Number(amount) * UNIT_MS[unit]!;
  // Removes the rounding error of the product, which would make '1.1h' no whole number of seconds.
  return Number.isInteger(ms) ? ms : Number(ms.toPrecision(15));
}
