import { join } from 'node:path';
import { rpc } from '@kontiki/proto';
import { ChangingFile } from '../changing-file.js';
import { framedBytes } from '../grpc-frame.js';
import { type H2loadOptions, type H2loadRun, h2load, h2loadWithoutLog } from '../h2load/h2load.js';
import type { Load, LoadContext, PreparedLoad } from '../load.js';
import type { BenchServer } from '../server.js';
import {
  fillKeySpace,
  KEY_SPACE,
  keysWrittenAfter,
  randomKey,
  randomValue,
  revisionOf,
  settledRevisionOf,
  VALUE_BYTES,
} from './key-space.js';
import type { RequestLoad } from './requests.js';
import { warmUp } from './warm-up.js';

const ANSWERS_PROBED = 50;
/** The minimum number of requests per stream: the first ones all arrive at once, which is not representative. */
const ROUNDS_MIN = 3;
/** With fewer different keys, the body was not changed while it was read. A run of a second writes hundreds. */
const KEYS_WRITTEN_MIN = 20;
/** With more requests in flight, the rate is measured in a pass of its own, without the log of latencies. */
const LOGGED_IN_FLIGHT_MAX = 100;

/**
 * Many clients send the same kind of request, each the next one after the response.
 * @param difference overrides of the usual settings
 */
export function h2loadLoad(requests: RequestLoad, difference: Partial<Omit<Load, 'prepare'>> = {}): Load {
  const { name, title } = requests;
  return { name, title, ...difference, prepare: (stage) => prepare(requests, stage) };
}

async function prepare(load: RequestLoad, { server, shape, scratch }: LoadContext): Promise<PreparedLoad> {
  const { client } = server;
  const { valueBytes = VALUE_BYTES } = load;
  await fillKeySpace(server, valueBytes);
  const connections = Math.min(shape.connections, load.connectionsMax ?? shape.connections);
  const streams = Math.min(shape.streams, load.streamsMax ?? shape.streams);
  const answers = await answersOf(server, load);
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
    const revisionBefore = await settledRevisionOf(client);
    let dataBytes = 0;
    return {
      async run() {
        const run = logged === undefined ? await h2load(pass) : { ...logged, ...(await h2loadWithoutLog(pass)) };
        verifyTotals(run, requests);
        ({ dataBytes } = run.totals);
        const seconds = logged === undefined ? run.log.seconds : requests / run.totals.requestsPerSecond;
        const latenciesMs = run.log.latenciesUs.map((latency) => latency / 1e3);
        return { work: { count: requests, seconds, latenciesMs }, generatorCores: run.generatorCores };
      },
      async check() {
        const problem = load.writes
          ? writesProblem(requests, (await revisionOf(client)) - revisionBefore)
          : readsProblem(requests, dataBytes, answers);
        if (problem !== undefined) throw new Error(`${load.title}: ${problem}`);
        const keys = load.writes ? await keysWrittenAfter(client, revisionBefore) : KEYS_WRITTEN_MIN;
        if (keys < KEYS_WRITTEN_MIN) throw new Error(`${load.title}: all puts were to ${keys} keys`);
        await answersOf(server, load);
      },
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}

/** The possible sizes of a response. */
export interface AnswerBytes {
  readonly min: number;
  readonly max: number;
}

/** Undefined if the number of new revisions equals the number of answered requests. */
export function writesProblem(requests: number, revisions: number): string | undefined {
  if (revisions === requests) return undefined;
  return `${requests} requests were answered, but the store is ${revisions} revisions further`;
}

/** Undefined if the response bodies together have the size of that many correct ones: an error has no body. */
export function readsProblem(requests: number, dataBytes: number, { min, max }: AnswerBytes): string | undefined {
  const [least, most] = [requests * framedBytes(min), requests * framedBytes(max)];
  if (dataBytes >= least && dataBytes <= most) return undefined;
  return `${requests} answers should have ${least === most ? least : `${least} to ${most}`} bytes, but had ${dataBytes}`;
}

/** Undefined if a response has the expected number of keys, each with a complete value. */
export function rangeProblem({ kvs }: rpc.RangeResponse, keys: number, valueBytes: number): string | undefined {
  const whole = kvs.filter(({ value }) => value.length === valueBytes).length;
  if (kvs.length === keys && whole === keys) return undefined;
  return `an answer should have ${keys} keys with values, but had ${kvs.length} keys and ${whole} whole values`;
}

/** Makes the call several times on its own: it must succeed with the expected content. */
async function answersOf(server: BenchServer, load: RequestLoad): Promise<AnswerBytes> {
  const keys = load.varies ? [0, KEY_SPACE - 1, ...Array.from({ length: ANSWERS_PROBED }, randomKey)] : [0];
  const sizes: number[] = [];
  for (const key of keys) {
    const { valueBytes = VALUE_BYTES, path, writes, keysAnswered } = load;
    const answer = await server.answer(path, load.body(key, randomValue(valueBytes)).subarray(framedBytes(0)));
    const problem = writes ? undefined : rangeProblem(rpc.RangeResponse.decode(answer), keysAnswered, valueBytes);
    if (problem !== undefined) throw new Error(`${load.title}: ${problem}`);
    sizes.push(answer.length);
  }
  return { min: Math.min(...sizes), max: Math.max(...sizes) };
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
