import { rpc } from '@kontiki/proto';
import { framedBytes } from '../grpc-frame.js';
import {
  KEY_SPACE,
  keysWrittenAfter,
  randomKey,
  randomValue,
  revisionOf,
  settledRevisionOf,
  VALUE_BYTES,
} from '../key-space.js';
import type { RequestLoad } from '../requests.js';
import type { BenchServer } from '../server.js';

const ANSWERS_PROBED = 50;
/** With fewer different keys, the requests did not vary. A run of a second writes hundreds. */
const KEYS_WRITTEN_MIN = 20;

/** @param dataBytes of all responses, with gRPC's prefixes. @throws Error if the server has not done what the requests asked for */
export type CheckRun = (requests: number, dataBytes: number) => Promise<void>;

/** Must be called after the warm-up. */
export async function prepareCheck(server: BenchServer, load: RequestLoad): Promise<CheckRun> {
  const { client } = server;
  const answers = await answersOf(server, load);
  const revisionBefore = await settledRevisionOf(client);
  return async (requests, dataBytes) => {
    const problem = load.writes
      ? writesProblem(requests, (await revisionOf(client)) - revisionBefore)
      : readsProblem(requests, dataBytes, answers);
    if (problem !== undefined) throw new Error(`${load.title}: ${problem}`);
    const keys = load.writes ? await keysWrittenAfter(client, revisionBefore) : KEYS_WRITTEN_MIN;
    if (keys < KEYS_WRITTEN_MIN) throw new Error(`${load.title}: all puts were to ${keys} keys`);
    await answersOf(server, load);
  };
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
