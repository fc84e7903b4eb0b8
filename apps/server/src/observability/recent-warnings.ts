import { reasonOf, withReason } from '@kontiki/daemon/log';
import type { Clock, LogFields } from '@kontiki/std';
import { reportedFields, reportedText } from './warning-text.js';

const MAX_KINDS = 40;
const MAX_VARIANTS = 8;
/** Longer than a day, because some warnings are repeated daily. */
const MAX_AGE_MS = 25 * 3_600_000;
/** Fields that say what a warning is about. */
const SUBJECTS: readonly string[] = ['remote-peer-id', 'peer-id', 'remote-member-id', 'alarm', 'cert-file', 'account'];

export interface RecentWarning {
  readonly message: string;
  /** The fields of the latest occurrence, with its `WarningReason` attached. */
  readonly fields: Readonly<Record<string, string>>;
  readonly count: number;
  /** Time since the latest occurrence. */
  readonly ageMs: number;
}

interface Entry extends Omit<RecentWarning, 'ageMs'> {
  readonly atMs: number;
  readonly expiresMs: number;
}

/**
 * The distinct warnings of a member. A kind of message has a few variants, by subject and cause. They replace only each
 * other, so a flood of one kind leaves the other kinds in place.
 */
export class RecentWarnings {
  readonly #clock: Pick<Clock, 'monotonic'>;
  /** On both levels, the least recent one is first. */
  readonly #kinds = new Map<string, Map<string, Entry>>();

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  /** @param isAboutConfig  such a warning is logged once, and holds until the process ends */
  record(text: string, given: LogFields = {}, isAboutConfig = false): void {
    const [message, atMs] = [reportedText(text), this.#clock.monotonic()];
    const fields = withReason(reasonOf(given), reportedFields(given, isAboutConfig));
    const kind = withoutNumbers(message.split(/[:"]/, 1)[0]!);
    const cause = withoutNumbers([message, fields['error'], fields['reason']].join());
    const variant = [cause, ...(isAboutConfig ? Object.values(fields) : SUBJECTS.map((name) => fields[name]))].join();
    const variants = this.#kinds.get(kind) ?? new Map<string, Entry>();
    const earlier = variants.get(variant);
    const count = earlier !== undefined && earlier.expiresMs > atMs ? earlier.count + 1 : 1;
    const expiresMs = isAboutConfig ? Number.POSITIVE_INFINITY : atMs + MAX_AGE_MS;
    setLatest(variants, variant, { message, fields, count, atMs, expiresMs }, MAX_VARIANTS);
    setLatest(this.#kinds, kind, variants, MAX_KINDS);
  }

  /** The latest first. */
  list(): readonly RecentWarning[] {
    const nowMs = this.#clock.monotonic();
    return [...this.#kinds.values()]
      .flatMap((variants) => [...variants.values()])
      .filter(({ expiresMs }) => expiresMs > nowMs)
      .sort((a, b) => b.atMs - a.atMs)
      .map(({ message, fields, count, atMs }) => ({ message, fields, count, ageMs: Math.round(nowMs - atMs) }));
  }
}

/** Ports, sizes, durations and ids change from one occurrence to the next. */
function withoutNumbers(text: string): string {
  return text.replace(/\b[\da-f]{8,}\b|\d[\d.]*/g, '#');
}

function setLatest<T>(map: Map<string, T>, key: string, value: T, maxSize: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > maxSize) map.delete(map.keys().next().value!);
}
