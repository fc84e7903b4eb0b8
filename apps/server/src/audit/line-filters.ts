import { hashed } from './keys.js';

/** The fields of a line that a search uses. */
export interface AuditLine {
  readonly time?: string;
  readonly method?: string;
  readonly user?: string | undefined;
  readonly from?: string;
  readonly result?: string;
  readonly outcome?: string;
  readonly revision?: number;
  readonly run?: string;
  readonly part?: number;
  readonly target?: object;
  readonly keys?: readonly string[];
}

/** @returns 0 if the line has no time */
export function timeMsOf({ time = '' }: AuditLine): number {
  return Date.parse(time) || 0;
}

export interface LineFilter {
  /** @returns what the search shows of a line; `undefined` if it does not match */
  select(text: string): AuditLine | undefined;
  /** Whether no older line can match. */
  isDone?(): boolean;
}

/** Further words are searched as one phrase. */
const MAX_WORDS = 16;

/** Selects the calls that match each word of a text, or the whole text, which may be a key with spaces. */
export function textFilter(wanted: string): LineFilter {
  const whole = phraseFilter(wanted);
  if (!/\s/.test(wanted)) return whole;
  const words = wanted.trim().split(/\s+/);
  if (words.length > MAX_WORDS) words.push(words.splice(MAX_WORDS).join(' '));
  const [first, ...others] = words.map(phraseFilter);
  return {
    select: (text) => (others.every((word) => word.select(text)) && first!.select(text)) || whole.select(text),
  };
}

/** Selects what another filter selects, except for successful logins. */
export function withoutLogins(filter: LineFilter): LineFilter {
  return {
    ...filter,
    select(text) {
      const line = filter.select(text);
      return line?.method === 'Auth/Authenticate' && line.result === 'OK' ? undefined : line;
    },
  };
}

/** Selects the calls that contain a text in any case, or that wrote a range with the key of that name. */
function phraseFilter(wanted: string): LineFilter {
  const lower = wanted.toLowerCase();
  const key = Buffer.from(wanted);
  const hash = hashed(key.toString('latin1'));
  // Most lines are ruled out without parsing them. A target is shown as `name=a,b`, which differs from its JSON.
  const words = lower.split(/[=, ]/).map((word) => JSON.stringify(word).slice(1, -1));
  return {
    select(text) {
      const raw = text.toLowerCase();
      if (!words.every((word) => raw.includes(word)) && !raw.includes('"write [') && !raw.includes(hash))
        return undefined;
      const line = JSON.parse(text) as AuditLine;
      const { user, from, method, result, outcome, revision, target = {}, keys = [] } = line;
      if (method === undefined) return undefined;
      const targetText = Object.entries(target)
        .map((entry) => entry.join('='))
        .join(' ');
      const shown = [user, from, method, result, outcome, revision, targetText, ...keys].join('\n').toLowerCase();
      return shown.includes(lower) || shown.includes(hash) || keys.some((each) => covers(each, key)) ? line : undefined;
    },
  };
}

function covers(entry: string, key: Buffer): boolean {
  const bounds = /^write \[(.*)\)$/s.exec(entry)?.[1] ?? '';
  // The bounds may contain the separator themselves.
  return [...bounds.matchAll(/, /g)].some(({ index }) => {
    const end = bounds.slice(index + 2);
    return key.compare(bytesOf(bounds.slice(0, index))) >= 0 && (end === '...' || key.compare(bytesOf(end)) < 0);
  });
}

function bytesOf(bound: string): Buffer {
  return /^0x(?:[\da-f]{2})+$/.test(bound) ? Buffer.from(bound.slice(2), 'hex') : Buffer.from(bound);
}

/**
 * Selects the calls that have made these revisions. Lines without a `run` never match: their revision may be that of
 * another user's write.
 */
export function authorFilter(
  revisions: readonly number[],
  isInHistory: (run: string, revision: number) => boolean,
): LineFilter {
  const [wanted, oldest] = [new Set(revisions), Math.min(...revisions)];
  let isDone = false;
  return {
    isDone: () => isDone,
    select(text) {
      const revision = Number(/"revision":(\d+)/.exec(text)?.[1]);
      if (!text.includes('"run":') || (revision > oldest && !wanted.has(revision))) return undefined;
      const { time = '', user, from = '', run = '', part = 1 } = JSON.parse(text) as AuditLine;
      if (part > 1 || !isInHistory(run, revision)) return undefined;
      isDone ||= revision <= oldest;
      return wanted.has(revision) ? { time, user, from, revision } : undefined;
    },
  };
}
