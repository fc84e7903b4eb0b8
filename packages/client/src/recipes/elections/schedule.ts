import { warnOnce } from '@kontiki/std';
import { CALLBACK, check, checkOptions, isObject, type Kind, type KindsOf, SIGNAL } from '../../arguments.js';
import { canceled } from '../../async/cancellation.js';
import { EtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import type { Condition } from '../../txn/condition.js';
import { type DurationWithUnit, toMs, withUnit } from '../../values/duration.js';
import type { KeyValue } from '../../values/key-value.js';
import { checkNamed } from '../base/named.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';

/** The times of a job. `new Cron('0 3 * * *')` of the package croner is one. */
export interface Timetable {
  /** Must return the first time that is later than `after`, or `null`, and the same times in all instances. */
  nextRun(after: Date): Date | null;
}

/** An occurrence that this instance has claimed. */
export interface Occurrence {
  /** When it was due. */
  readonly time: Date;
  /** Increases with each occurrence. A store that rejects smaller tokens than it has seen is safe from late runs. */
  readonly fencingToken: number;
  /** Condition for transactions: no later occurrence was claimed. */
  readonly guard: Condition;
  /** Aborts when the `signal` of the schedule does. */
  readonly signal: AbortSignal;
}

/** Options of {@link schedule}. */
export interface ScheduleOptions {
  /** How long after its time an occurrence may be claimed. Default one minute. */
  readonly maxDelay?: DurationWithUnit | undefined;
  /** Ends the schedule with `CANCELED`, after a running task has ended. */
  readonly signal?: AbortSignal | undefined;
}

const TIMETABLE: Kind = {
  description: "an object with nextRun(after), such as new Cron('0 3 * * *') of the package croner",
  accepts: (value) => isObject(value) && typeof value['nextRun'] === 'function',
};
const OPTIONS: KindsOf<ScheduleOptions> = { maxDelay: withUnit('longer than 0'), signal: SIGNAL };
/** Timers do not follow the wall clock when it is set, so it is read at least this often. */
const MAX_SLEEP_MS = 60_000;
/** A claim that is further in the future shows a wrong clock, but not whose. */
const MAX_SKEW_MS = 60_000;
const MINUTE_MS = 60_000;
/** The most by which a time zone sets its clocks back. */
const MAX_REPEATED_MS = 120 * MINUTE_MS;

/**
 * Runs a task at the times of a timetable, each time in one of the instances that call this function with the name.
 *
 * An occurrence is claimed at most once, by a transaction on the key `<name>/last`. If its instance dies, it is not
 * repeated. Of several missed occurrences only the latest is run, and only within `maxDelay`.
 *
 * @example
 * await schedule(client, 'reports', new Cron('0 3 * * *'), ({ time }) => report(time), { signal });
 * @returns when the timetable has no further time
 * @throws the error of the task; EtcdError `CANCELED`, or `INVALID_VALUE` if the key has a foreign value
 */
export async function schedule(
  client: Namespace,
  name: string,
  timetable: Timetable,
  task: (occurrence: Occurrence) => unknown,
  options: ScheduleOptions = {},
): Promise<void> {
  checkNamed(client, name);
  check('timetable', timetable, TIMETABLE);
  check('task', task, CALLBACK);
  checkOptions(options, OPTIONS);
  const { maxDelay = '1m', signal = new AbortController().signal } = options;
  const maxDelayMs = toMs(maxDelay, 'maxDelay');
  const { calls } = client.connection;
  const { clock, random } = calls.options;
  const key = `${name}/last`;
  const instance = random.bits64().toString(16);
  const read = (): Promise<KeyValue | undefined> =>
    retryUntilAnswered(calls, signal, () => client.get(key, { signal }));

  /** @returns the revision of the claim; `undefined` if it is not ours */
  const claim = (dueMs: number, modRevision: number): Promise<number | undefined> => {
    // With the instance, an attempt can recognize that an earlier one has succeeded.
    const value = `${new Date(dueMs).toISOString()} ${instance}`;
    const ownRevision = (kv: KeyValue | undefined): number | undefined =>
      kv?.value === value ? kv.modRevision : undefined;
    return retryUntilAnswered(calls, signal, async () => {
      if (clock.now() - dueMs > maxDelayMs) return ownRevision(await client.get(key, { signal }));
      // Without the signal: a claim that succeeds is also run.
      const result = await client.update(key, value, { ifModRevision: modRevision, lease: 'none' });
      return result.ok ? result.revision : ownRevision(result.current);
    });
  };

  let hasWarned = false;
  /** The time of the last claim, or the present if that is far ahead: the schedule goes on when the key is deleted. */
  const claimedUntil = (last: KeyValue | undefined): number | undefined => {
    const [timeMs, nowMs] = [timeOf(last), clock.now()];
    const isAhead = timeMs !== undefined && timeMs - nowMs > MAX_SKEW_MS;
    if (isAhead && !hasWarned) {
      const problem = `the schedule ${name} runs nothing here until ${new Date(timeMs).toISOString()}, which is claimed`;
      warnOnce('KONTIKI_CLOCK_SKEW', `${problem}: correct the clock of this or another instance, then delete ${key}`);
    }
    hasWarned = isAhead;
    return isAhead ? nowMs : timeMs;
  };

  const startedMs = clock.now();
  /** Occurrences up to this time are claimed or skipped. A new schedule has missed nothing. */
  let doneMs = claimedUntil(await read()) ?? startedMs;
  for (let nextMs = nextAfter(timetable, doneMs); nextMs !== undefined; nextMs = nextAfter(timetable, doneMs)) {
    while (clock.now() < nextMs) {
      if (signal.aborted) throw canceled(signal);
      await calls.sleep(Math.min(nextMs - clock.now(), MAX_SLEEP_MS), signal);
    }
    const last = await read();
    const nowMs = clock.now();
    doneMs = Math.max(doneMs, claimedUntil(last) ?? doneMs, nowMs - maxDelayMs);
    // croner moves a time that daylight saving time skips, but only if it is asked from before the change.
    const dueMs = latestBetween(timetable, doneMs, nowMs) ?? (doneMs < nextMs && nextMs <= nowMs ? nextMs : undefined);
    if (dueMs === undefined) continue;
    const fencingToken = await claim(dueMs, last?.modRevision ?? 0);
    // Another instance may have claimed an earlier occurrence, so this one is looked at again.
    if (fencingToken === undefined) continue;
    doneMs = dueMs;
    await task({ time: new Date(dueMs), fencingToken, guard: client.when.mod(key).eq(fencingToken), signal });
  }
}

function timeOf(kv: KeyValue | undefined): number | undefined {
  if (kv === undefined) return undefined;
  const timeMs = /^\S+Z [0-9a-f]+$/.test(kv.value) ? new Date(kv.value.split(' ')[0]!).getTime() : Number.NaN;
  if (!Number.isNaN(timeMs)) return timeMs;
  const { key, modRevision } = kv;
  const message = `${key} was not written by a schedule: delete the key, or use another name`;
  throw new EtcdError('INVALID_VALUE', message, { key, modRevision });
}

function nextAfter(timetable: Timetable, afterMs: number): number | undefined {
  // In the hour that repeats when daylight saving time ends, croner returns times of its first pass.
  for (let fromMs = afterMs; fromMs <= afterMs + MAX_REPEATED_MS; fromMs += MINUTE_MS - ((fromMs + 1) % MINUTE_MS)) {
    const next = timetable.nextRun(new Date(fromMs));
    if (next === null) return undefined;
    const nextMs = next?.getTime?.();
    if (nextMs > fromMs) return nextMs;
  }
  throw new EtcdError('INVALID_ARGUMENT', 'timetable.nextRun must return a later Date or null, and no promise');
}

/** The latest time after `afterMs`, up to `untilMs`. Searches backwards, because a long outage has many. */
function latestBetween(timetable: Timetable, afterMs: number, untilMs: number): number | undefined {
  for (let spanMs = 1_000; ; spanMs *= 2) {
    const fromMs = Math.max(afterMs, untilMs - spanMs);
    let latestMs: number | undefined;
    for (let ms = nextAfter(timetable, fromMs); ms !== undefined && ms <= untilMs; ms = nextAfter(timetable, ms)) {
      latestMs = ms;
    }
    if (latestMs !== undefined || fromMs === afterMs) return latestMs;
  }
}
