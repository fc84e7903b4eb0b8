import { invalid, type Kind } from '../arguments.js';

/** Milliseconds, or a number with a unit: `'250ms'`, `'15s'`, `'5m'`, `'1h'`, `'7d'`. */
export type Duration = number | `${number}${'ms' | 's' | 'm' | 'h' | 'd'}`;

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };

export const DURATION: Kind = {
  description: "a duration: milliseconds, or text such as '15s' or '5m'",
  accepts: (value) => msOf(value) >= 0,
};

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
