const UNIT_NANOSECONDS: ReadonlyMap<string, number> = /* @__PURE__ */ new Map([
  ['ns', 1],
  ['us', 1e3],
  ['\u00b5s', 1e3], // micro sign
  ['\u03bcs', 1e3], // Greek letter mu
  ['ms', 1e6],
  ['s', 1e9],
  ['m', 60e9],
  ['h', 3600e9],
]);

/** Go counts nanoseconds in 64 bits. */
const MAX_NANOSECONDS = 2 ** 63;

/** Why a text is no duration. */
type Problem = { readonly kind: 'invalid' | 'missing unit' } | { readonly kind: 'unknown unit'; readonly unit: string };

/**
 * Parses Go's duration syntax: `300ms`, `1h30m`, `1.5s`, `-2m`, a lone `0`.
 *
 * @returns milliseconds, with a fraction below one millisecond; undefined if the text is no duration
 */
export function parseDuration(text: string): number | undefined {
  const nanoseconds = nanosecondsOf(text);
  return typeof nanoseconds === 'number' ? nanoseconds / 1e6 : undefined;
}

/** Go's error for a text that {@link parseDuration} rejects. @param quote  puts a text in quotation marks */
export function durationProblem(text: string, quote: (text: string) => string): string {
  const problem = nanosecondsOf(text);
  if (typeof problem === 'number' || problem.kind === 'invalid') return `time: invalid duration ${quote(text)}`;
  const what = problem.kind === 'unknown unit' ? `unknown unit ${quote(problem.unit)}` : problem.kind;
  return `time: ${what} in duration ${quote(text)}`;
}

function nanosecondsOf(text: string): number | Problem {
  let rest = text.replace(/^[+-]/, '');
  if (rest === '0') return 0;
  let nanoseconds = 0;
  do {
    const [part, amount = '', unit = ''] = /^([\d.]*)([^\d.]*)/.exec(rest)!;
    if (!/^(?:\d+(?:\.\d*)?|\.\d+)$/.test(amount)) return { kind: 'invalid' };
    if (unit === '') return { kind: 'missing unit' };
    const scale = UNIT_NANOSECONDS.get(unit);
    if (scale === undefined) return { kind: 'unknown unit', unit };
    nanoseconds += Number(amount) * scale;
    rest = rest.slice(part.length);
  } while (rest !== '');
  if (nanoseconds > MAX_NANOSECONDS) return { kind: 'invalid' };
  return text.startsWith('-') && nanoseconds !== 0 ? -nanoseconds : nanoseconds;
}

/** A duration as Go writes it: `11.94642ms`, `1m30s`. */
export function formatDuration(milliseconds: number): string {
  const nanoseconds = Math.round(Math.abs(milliseconds) * 1e6);
  const sign = milliseconds < 0 && nanoseconds > 0 ? '-' : '';
  if (nanoseconds === 0) return '0s';
  if (nanoseconds < 1e3) return `${sign}${nanoseconds}ns`;
  if (nanoseconds < 1e6) return `${sign}${decimal(nanoseconds, 3)}\u00b5s`;
  if (nanoseconds < 1e9) return `${sign}${decimal(nanoseconds, 6)}ms`;
  const minutes = Math.floor(nanoseconds / 6e10);
  const seconds = `${decimal(nanoseconds % 6e10, 9)}s`;
  if (minutes === 0) return `${sign}${seconds}`;
  const hours = Math.floor(minutes / 60);
  return `${sign}${hours > 0 ? `${hours}h` : ''}${minutes % 60}m${seconds}`;
}

/** A whole number with its point moved to the left, without zeros at the end. */
function decimal(value: number, places: number): string {
  const digits = String(value).padStart(places + 1, '0');
  return `${digits.slice(0, -places)}.${digits.slice(-places)}`.replace(/\.?0+$/, '');
}
