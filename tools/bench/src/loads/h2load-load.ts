import { join } from 'node:path';
import { ChangingFile } from '../changing-file.js';
import { type H2loadOptions, type H2loadRun, h2load, h2loadWithoutLog } from '../h2load/h2load.js';
import { fillKeySpace, randomKey, randomValue, VALUE_BYTES } from '../key-space.js';
import type { Load, LoadContext, PreparedLoad } from '../load.js';
import type { RequestLoad } from '../requests.js';
import { prepareCheck } from './response-checks.js';
import { warmUp } from './warm-up.js';

/** The minimum number of requests per stream: the first ones all arrive at once, which is not representative. */
const ROUNDS_MIN = 3;
/** With more requests in flight, the rate is measured in a pass of its own, without the log of latencies. */
const LOGGED_IN_FLIGHT_MAX = 100;

/**
 * Many clients send the same kind of request, each the next one after the response.
 * @param difference overrides of the usual settings
 */
export function h2loadLoad(requests: RequestLoad, difference: Partial<Omit<Load, 'prepare'>> = {}): Load {
  const { name, title } = requests;
  return { name, title, canTakeTurns: true, ...difference, prepare: (stage) => prepare(requests, stage) };
}

async function prepare(load: RequestLoad, { server, shape, scratch }: LoadContext): Promise<PreparedLoad> {
  const { valueBytes = VALUE_BYTES } = load;
  await fillKeySpace(server, valueBytes);
  const connections = Math.min(shape.connections, load.connectionsMax ?? shape.connections);
  const streams = Math.min(shape.streams, load.streamsMax ?? shape.streams);
  const body = new ChangingFile(
    join(scratch, 'body'),
    () => load.body(randomKey(), randomValue(valueBytes)),
    load.varies,
  );
  const common = {
    url: server.url + load.path,
    bodyFile: body.path,
    connections,
    streams,
    logFile: join(scratch, 'log'),
  };
  const close = (): void => body.close();
  try {
    const round = async (difference: Partial<H2loadOptions> = {}): Promise<number> => {
      const { log } = await h2load({ ...common, until: { seconds: shape.warmUpSeconds }, ...difference });
      return log.lateRequestsPerSecond;
    };
    // With few requests the server would be measured right after its start, not in continuous operation.
    if (connections * streams === 1)
      await warmUp(() => round({ connections: shape.connections, streams: shape.streams }));
    const expected = Math.round((await warmUp(round)) * shape.seconds);
    const requests = Math.max(expected, ROUNDS_MIN * connections * streams);
    const pass = { ...common, until: { requests } };
    const logged = connections * streams > LOGGED_IN_FLIGHT_MAX ? await h2load(pass) : undefined;
    const check = await prepareCheck(server, load);
    let [answered, dataBytes] = [0, 0];
    return {
      async run() {
        const run = logged === undefined ? await h2load(pass) : { ...logged, ...(await h2loadWithoutLog(pass)) };
        verifyTotals(run, requests);
        answered += requests;
        dataBytes += run.totals.dataBytes;
        const seconds = logged === undefined ? run.log.seconds : requests / run.totals.requestsPerSecond;
        const latenciesMs = run.log.latenciesUs.map((latency) => latency / 1e3);
        return { work: { count: requests, seconds, latenciesMs }, generatorCores: run.generatorCores };
      },
      check: () => check(answered, dataBytes),
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}

function verifyTotals({ totals, log }: H2loadRun, requests: number): void {
  const { done, succeeded, failed, statuses } = totals;
  const good = done === requests && succeeded === requests && failed === 0 && statuses.others === 0;
  if (good && log.requests === requests && log.failed === 0) return;
  throw new Error(
    `of ${requests} requests ${done} were done, ${succeeded} succeeded, ${failed} failed; ` +
      `HTTP: ${statuses['2xx']} 2xx, ${statuses.others} others; log: ${log.requests} lines, ${log.failed} failures`,
  );
}
