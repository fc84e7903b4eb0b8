import { setTimeout as sleep } from 'node:timers/promises';
import { type BackgroundClient, startBackgroundClient } from '../client/background-client.js';
import type { Figures } from '../figure.js';
import { fillKeySpace } from '../key-space.js';
import type { Load, LoadContext, PreparedLoad } from '../load.js';
import { BenchServer } from '../server.js';
import { percentile } from '../spread.js';

const NOISY_CLIENTS = 500;
const QUIET_CLIENTS = 10;
/** The average pause of a quiet client between two requests. */
const PAUSE_MS = 100;
const QUIET_WARM_UP_MS = 2_000;
/** So that the quiet clients measure the server and not their own wait for a CPU. */
const QUIET_NICENESS = -15;
/** The quiet clients send 33 requests of each kind per second. A p99 needs hundreds, so phases are longer than the runs of other loads. */
const PHASE_FACTOR = 5;
const KINDS = ['put', 'get', 'renewal'] as const;

/**
 * Latencies of few clients that have little to do: alone, beside many that send as much as they can, and while these send it to
 * another server. The last one shows how much of the difference is the machine, whose CPUs the noisy clients use as well.
 */
export const noisyClients: Load = {
  name: 'noisy-clients',
  title: `${QUIET_CLIENTS} quiet clients beside ${NOISY_CLIENTS} noisy ones`,
  figures: [
    ...KINDS.flatMap((kind) => [
      { name: `${kind}CalmP99Ms`, title: `${kind}, calm server: p99`, unit: 'ms', better: 'less' } as const,
      { name: `${kind}OtherP99Ms`, title: `${kind}, noisy ones elsewhere: p99`, unit: 'ms', better: 'less' } as const,
      { name: `${kind}NoisyP99Ms`, title: `${kind}, beside the noisy ones: p99`, unit: 'ms', better: 'less' } as const,
    ]),
    { name: 'noisyPerSecond', title: 'responses to noisy clients per s', better: 'more' },
  ],
  prepare,
};

async function prepare({ server, shape }: LoadContext): Promise<PreparedLoad> {
  const other = await BenchServer.start({ contestant: server.contestant });
  const { url } = server;
  const clients: BackgroundClient[] = [];
  const close = async (): Promise<void> => {
    for (const client of clients) client.close();
    await other.dispose();
  };
  /** @returns the p99 of each kind of request */
  const measureQuiet = async (seconds: number): Promise<number[]> => {
    const quiet = await startBackgroundClient(
      './quiet.ts',
      [url, QUIET_CLIENTS, PAUSE_MS, QUIET_WARM_UP_MS],
      QUIET_NICENESS,
    );
    clients.push(quiet);
    await sleep(QUIET_WARM_UP_MS + seconds * 1e3);
    const latencies = JSON.parse(await quiet.stop()) as Record<(typeof KINDS)[number], (number | null)[]>;
    return KINDS.map((kind) => {
      const ascending = Float64Array.from(latencies[kind], (each) => each ?? Number.POSITIVE_INFINITY).sort();
      return percentile(ascending, 0.99);
    });
  };
  /** @returns the p99 of each kind of request, and the responses to the noisy clients per second */
  const measureBeside = async (noisyUrl: string): Promise<{ readonly p99Ms: number[]; readonly perSecond: number }> => {
    const startedAt = performance.now();
    const noisy = await startBackgroundClient('./noisy.ts', [noisyUrl, NOISY_CLIENTS]);
    clients.push(noisy);
    await sleep(shape.warmUpSeconds * 1e3);
    const p99Ms = await measureQuiet(PHASE_FACTOR * shape.seconds);
    const responses = Object.values(JSON.parse(await noisy.stop()) as Record<string, number>);
    const count = responses.reduce((sum, each) => sum + each, 0);
    return { p99Ms, perSecond: count / ((performance.now() - startedAt) / 1e3) };
  };
  try {
    for (const each of [server, other]) await fillKeySpace(each);
    await measureQuiet(shape.warmUpSeconds);
  } catch (error) {
    await close();
    throw error;
  }
  return {
    close,
    async run() {
      const calm = await measureQuiet(PHASE_FACTOR * shape.seconds);
      const elsewhere = await measureBeside(other.url);
      const beside = await measureBeside(url);
      const figures: Figures[] = KINDS.map((kind, i) => ({
        [`${kind}CalmP99Ms`]: calm[i]!,
        [`${kind}OtherP99Ms`]: elsewhere.p99Ms[i]!,
        [`${kind}NoisyP99Ms`]: beside.p99Ms[i]!,
      }));
      return { figures: Object.assign({ noisyPerSecond: beside.perSecond }, ...figures) };
    },
  };
}
