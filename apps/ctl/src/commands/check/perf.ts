import type { Run } from '../../command-line/command.js';
import { Writers } from '../../keys/writers.js';
import { Exit, ExitCode } from '../../process/exit.js';
import { interruption } from '../../process/interruption.js';
import { openProgress } from '../../process/progress.js';
import { prepare } from '../with-session.js';
import { cleanupOf, loadOf } from './flag-values.js';

const LOADS = {
  s: { writesPerSecond: 150, clients: 50 },
  m: { writesPerSecond: 1_000, clients: 200 },
  l: { writesPerSecond: 8_000, clients: 500 },
  xl: { writesPerSecond: 15_000, clients: 1_000 },
};
const DURATION_MS = 60_000;
const KEY_BYTES = 256;
const VALUE_BYTES = 1024;
const MIN_SHARE = 0.9;
const MAX_SLOWEST_SECONDS = 0.5;
const MAX_DEVIATION_SECONDS = 0.1;

/** Writes at a steady rate for a minute, and judges how that went. */
export const checkPerf: Run = async (invocation) => {
  const { flags, host } = invocation;
  const { writesPerSecond, clients } = loadOf(flags, LOADS);
  const prepared = await prepare(invocation);
  await using writers = await Writers.open(prepared, clients, flags.text('prefix'), host);
  const { signal, stop } = interruption(host);
  const bar = await openProgress(host, 'check perf');
  const startedMs = host.now();
  const elapsedMs = (): number => host.now() - startedMs;
  let begun = 0;
  await Promise.all(
    writers.sessions.map(async (session) => {
      while (elapsedMs() < DURATION_MS && !signal.aborted) {
        // Writes of all clients together are evenly spaced.
        const dueMs = (begun++ * 1000) / writesPerSecond;
        if (dueMs >= DURATION_MS) return;
        if (dueMs > elapsedMs()) await host.sleep(dueMs - elapsedMs());
        if (signal.aborted) return;
        await writers.write(session, KEY_BYTES, VALUE_BYTES);
        bar.update(elapsedMs(), DURATION_MS);
      }
    }),
  );
  const seconds = elapsedMs() / 1000;
  bar.close();
  await writers.cleanUp(cleanupOf(flags));
  stop();
  if (signal.aborted) throw new Exit(ExitCode.Error, 'context canceled');

  const { latencies } = writers;
  const rate = latencies.length / seconds;
  const slowest = latencies.reduce((a, b) => Math.max(a, b), 0);
  const mean = latencies.reduce((a, b) => a + b, 0) / latencies.length;
  const deviation = Math.sqrt(latencies.reduce((sum, each) => sum + (each - mean) ** 2, 0) / latencies.length);
  const hasErrors = writers.reportErrors();
  const verdicts = [
    rate / writesPerSecond > MIN_SHARE
      ? `PASS: Throughput is ${Math.floor(rate) + 1} writes/s`
      : `FAIL: Throughput too low: ${Math.floor(rate) + 1} writes/s`,
    slowest > MAX_SLOWEST_SECONDS
      ? `Slowest request took too long: ${slowest.toFixed(6)}s`
      : `PASS: Slowest request took ${slowest.toFixed(6)}s`,
    deviation > MAX_DEVIATION_SECONDS
      ? `Stddev too high: ${deviation.toFixed(6)}s`
      : `PASS: Stddev is ${deviation.toFixed(6)}s`,
  ];
  const isGood = !hasErrors && verdicts.every((verdict) => verdict.startsWith('PASS'));
  host.stdout.write(`${[...verdicts, isGood ? 'PASS' : 'FAIL'].join('\n')}\n`);
  if (!isGood) throw new Exit(ExitCode.Error);
};
