import { SeededRandom } from '@kontiki/std';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { TestEnvironment } from '../../../test/support/environment.js';
import { recordWarnings } from '../../../test/support/warnings.js';
import { type ScheduleOptions, schedule, type Timetable } from './schedule.js';

let environment: TestEnvironment;
beforeEach(() => {
  environment = new TestEnvironment();
});
afterEach(() => environment.close());

const every = (ms: number): Timetable => ({ nextRun: (after) => new Date((Math.floor(+after / ms) + 1) * ms) });

/** Starts an instance that adds its runs to a list. @returns a function that kills it */
function start(runs: [number, number][], periodMs: number, options?: ScheduleOptions): () => Promise<void> {
  const client = environment.client();
  const running = schedule(client, 'job', every(periodMs), (run) => runs.push([+run.time, run.fencingToken]), options);
  const ended = running.catch((error: unknown) => error);
  return async () => {
    await client.close();
    expect(await ended).toMatchObject({ code: 'CLOSED' });
  };
}

const gapsOf = (runs: [number, number][], at: 0 | 1): number[] => runs.slice(1).map((run, n) => run[at] - runs[n]![at]);

it('five instances run each occurrence once, also if the response to a claim is lost', async () => {
  const runs: [number, number][] = [];
  for (let n = 0; n < 5; n++) start(runs, 1_000);
  await environment.clock.advance(3_500);
  environment.etcd.faults.loseAnswers(1, { method: 'Txn' });
  await environment.clock.advance(7_000);
  expect(gapsOf(runs, 0)).toEqual(Array(9).fill(1_000));
});

it('through kills and lost messages no occurrence runs twice, and tokens increase with the times', async () => {
  const random = new SeededRandom(7);
  const runs: [number, number][] = [];
  const kills = Array.from({ length: 5 }, () => start(runs, 1_000));
  const { faults } = environment.etcd;
  for (let step = 0; step < 200; step++) {
    const at = random.int(5);
    if (at === 0) faults.loseAnswers(random.int(6) + 1);
    if (at === 1) faults.loseRequests(random.int(6) + 1);
    faults.delay(random.int(3) * 200);
    if (random.int(4) === 0) {
      await kills[at]!();
      kills[at] = start(runs, 1_000);
    }
    await environment.clock.advance(random.int(1_200));
  }
  runs.sort(([a], [b]) => a - b);
  expect(runs.length).toBeGreaterThan(60);
  expect(Math.min(...gapsOf(runs, 0), ...gapsOf(runs, 1))).toBeGreaterThan(0);
});

it.each([
  ['1h', 1],
  ['1s', 0],
] as const)('after an outage, with a maxDelay of %s, %i missed occurrence is run', async (maxDelay, count) => {
  const runs: [number, number][] = [];
  const kill = start(runs, 10_000);
  await environment.clock.advance(15_000 - (environment.clock.now() % 10_000));
  await kill();
  await environment.clock.advance(50_000);
  start(runs, 10_000, { maxDelay });
  await environment.clock.advance(100);
  expect(gapsOf(runs, 0)).toEqual(Array(count).fill(50_000));
});

it('a foreign value in the key is left alone', async () => {
  const client = environment.client();
  await client.put('job/last', '1');
  await expect(schedule(client, 'job', every(1_000), () => {})).rejects.toMatchObject({ code: 'INVALID_VALUE' });
});

it('a claim by a clock that is a day ahead is reported, and the schedule goes on when it is deleted', async () => {
  const warnings = recordWarnings();
  const runs: [number, number][] = [];
  const client = environment.client();
  await client.put('job/last', `${new Date(environment.clock.now() + 86_400_000).toISOString()} 1`);
  start(runs, 1_000);
  await environment.clock.advance(5_000);
  expect([runs, warnings]).toEqual([[], [expect.stringContaining('delete job/last')]]);
  await client.delete('job/last');
  await environment.clock.advance(3_000);
  expect(gapsOf(runs, 0)).toEqual([1_000, 1_000]);
});

it('a task sees that its schedule is canceled', async () => {
  const stop = new AbortController();
  const seen: boolean[] = [];
  const task = ({ signal }: { signal: AbortSignal }): void => {
    seen.push(signal.aborted);
    stop.abort();
    seen.push(signal.aborted);
  };
  const running = schedule(environment.client(), 'job', every(1_000), task, { signal: stop.signal });
  await expect(environment.until(running)).rejects.toMatchObject({ code: 'CANCELED' });
  expect(seen).toEqual([false, true]);
});

// In minutes from the start, as croner 10 responds for a job at 02:30.
it.each<[string, (after: number) => number | null, number[]]>([
  ['begins', (after) => (after < 10 ? 40 : null), [40]],
  ['ends', (after) => (after < 25 ? -35 : after < 50 ? 50 : null), [50]],
])('a job runs when daylight saving time %s', async (_, next, expected) => {
  const startMs = environment.clock.now();
  const minutesOf = (time: Date): number => (+time - startMs) / 60_000;
  const nextRun = (after: Date): Date | null => {
    const minutes = next(minutesOf(after));
    return minutes === null ? null : new Date(startMs + minutes * 60_000);
  };
  const runs: number[] = [];
  await environment.until(
    schedule(environment.client(), 'job', { nextRun }, ({ time }) => runs.push(minutesOf(time))),
    7_200_000,
  );
  expect(runs).toEqual(expected);
});
