import type { Run } from '../../command-line/command.js';
import { Writers } from '../../keys/writers.js';
import { Exit, ExitCode } from '../../process/exit.js';
import type { Output } from '../../process/host.js';
import { openProgress } from '../../process/progress.js';
import { fetchMetrics } from '../../session/metrics.js';
import type { Settings } from '../../session/settings.js';
import { prepare } from '../with-session.js';
import { cleanupOf, loadOf } from './flag-values.js';

const LOADS = {
  s: { keys: 10_000, clients: 50 },
  m: { keys: 100_000, clients: 200 },
  l: { keys: 1_000_000, clients: 500 },
  xl: { keys: 3_000_000, clients: 1_000 },
};
const KEY_BYTES = 512;
const VALUE_BYTES = 512;
const METRIC = 'process_resident_memory_bytes';
const MIB = 1024 * 1024;

/** Writes many keys and compares the memory of the first endpoint before and after. */
export const checkDatascale: Run = async (invocation) => {
  const { flags, host } = invocation;
  const { keys, clients } = loadOf(flags, LOADS);
  const prepared = await prepare(invocation);
  await using writers = await Writers.open(prepared, clients, flags.text('prefix'), host);
  const before = await memoryOf(prepared.settings, 'before', host.stdout);
  host.stdout.write(
    `Start data scale check for work load [${keys} key-value pairs, ${KEY_BYTES + VALUE_BYTES} bytes per key-value, ${clients} concurrent clients].\n`,
  );
  const bar = await openProgress(host, 'check datascale');
  let begun = 0;
  await Promise.all(
    writers.sessions.map(async (session) => {
      while (begun++ < keys) {
        await writers.write(session, KEY_BYTES, VALUE_BYTES);
        bar.update(writers.latencies.length, keys);
      }
    }),
  );
  bar.close();
  const after = await memoryOf(prepared.settings, 'after', host.stdout);
  await writers.cleanUp(cleanupOf(flags));
  if (writers.reportErrors()) throw new Exit(ExitCode.Error);
  host.stdout.write(`PASS: Approximate system memory used : ${((after - before) / MIB).toFixed(2)} MB.\n`);
};

/** Resident memory of a server, as its metrics say. @throws Exit when they do not */
async function memoryOf({ endpoints, tls }: Settings, when: string, stdout: Output): Promise<number> {
  try {
    const value = (await fetchMetrics(endpoints[0]!, tls)).get(METRIC);
    if (value !== undefined) return value;
    stdout.write(`could not find: ${METRIC}\n`);
  } catch (error) {
    stdout.write(`fetch error: ${(error as Error).message}\n`);
  }
  stdout.write(`FAIL: Could not read ${METRIC} ${when} the put operations.\n`);
  throw new Exit(ExitCode.Error);
}
