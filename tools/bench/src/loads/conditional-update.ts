import { rpc } from '@kontiki/proto';
import type { Client } from '@kontiki-tools/harness';
import { UnaryCalls } from '../client/calls.js';
import { type Lane, runLanes } from '../client/lanes.js';
import { answered, fillKeySpace, KEY_SPACE, keyOf, randomValue, VALUE_BYTES } from '../key-space.js';
import type { Load, LoadContext, PreparedLoad } from '../load.js';
import { afterNumber, numberAt } from '../streams/fields.js';
import { warmUp } from './warm-up.js';

const PATH = '/etcdserverpb.KV/Txn';
const VALUES = 1_000;
const { EQUAL } = rpc.Compare_CompareResult;
const { MOD } = rpc.Compare_CompareTarget;

/**
 * The write of a Kubernetes API server: put a key if it is still at the last known revision, otherwise read it. Each
 * client has its own keys and learns their revisions from the responses, so every comparison uses a new revision and
 * succeeds.
 */
export const conditionalUpdate: Load = {
  name: 'txn',
  title: `guarded update ${VALUE_BYTES} B (if mod = n)`,
  prepare,
};

async function prepare({ server, shape }: LoadContext): Promise<PreparedLoad> {
  const { connections, streams, warmUpSeconds, seconds } = shape;
  await fillKeySpace(server);
  const revisions = await modRevisions(server.client);
  const values = Array.from({ length: VALUES }, () => randomValue());
  const keys = Array.from({ length: KEY_SPACE }, (_, key) => keyOf(key));
  const open = await Promise.all(Array.from({ length: connections }, () => UnaryCalls.open(server, PATH)));
  const lanesCount = Math.min(KEY_SPACE, connections * streams);
  let refused = 0;
  const laneOf = (first: number): Lane => {
    const connection = open[first % connections]!;
    let key = first;
    return (done) => {
      const value = values[Math.floor(Math.random() * VALUES)]!;
      connection.call(guardedPut(keys[key]!, revisions[key]!, value), (message) => {
        const revision = message === undefined ? undefined : revisionOfSuccess(message);
        if (revision === undefined) refused++;
        else revisions[key] = revision;
        key = key + lanesCount < KEY_SPACE ? key + lanesCount : first;
        done();
      });
    };
  };
  const lanes = Array.from({ length: lanesCount }, (_, i) => laneOf(i));
  await warmUp(async () => {
    const work = await runLanes(lanes, warmUpSeconds);
    return work.count / work.seconds;
  });
  return {
    async run() {
      const before = process.cpuUsage();
      const work = await runLanes(lanes, seconds);
      const { user, system } = process.cpuUsage(before);
      return { work, generatorCores: (user + system) / 1e6 / work.seconds };
    },
    async check() {
      const failure = open.find((connection) => connection.failure !== undefined)?.failure;
      if (failure !== undefined) throw new Error(`a connection was lost: ${failure}`);
      if (refused > 0) throw new Error(`${refused} updates were refused, though nobody else writes these keys`);
      const now = await modRevisions(server.client);
      const wrong = now.filter((revision, key) => revision !== revisions[key]).length;
      if (wrong > 0) throw new Error(`${wrong} keys are not at the revision that was answered last`);
    },
    close() {
      for (const connection of open) connection.close();
    },
  };
}

/** Encodes a TxnRequest. */
export function guardedPut(key: Uint8Array, modRevision: number, value: Uint8Array, lease = 0n): Uint8Array {
  const compare = { ...COMPARE, key, targetUnion: { $case: 'modRevision' as const, value: modRevision } };
  const put = { ...PUT, key, value, lease };
  const range = { ...RANGE, key };
  return rpc.TxnRequest.encode({
    compare: [compare],
    success: [{ request: { $case: 'requestPut', value: put } }],
    failure: [{ request: { $case: 'requestRange', value: range } }],
  }).finish();
}

const COMPARE = rpc.Compare.fromPartial({ result: EQUAL, target: MOD });
const PUT = rpc.PutRequest.create();
const RANGE = rpc.RangeRequest.create();

/**
 * Reads the revision of a TxnResponse whose first field is the header, which only has numbers: the format that all etcd
 * servers write.
 */
const SUCCEEDED = 0x10;
const REVISION = 0x18;

/** @returns undefined if the comparison failed */
export function revisionOfSuccess(message: Uint8Array): number | undefined {
  const headerEnd = 2 + message[1]!;
  if (message[headerEnd] !== SUCCEEDED || message[headerEnd + 1] !== 1) return undefined;
  let at = 2;
  while (at < headerEnd && message[at] !== REVISION) at = afterNumber(message, at + 1);
  return at < headerEnd ? numberAt(message, at + 1) : undefined;
}

/** The revisions of all keys, by their number. */
async function modRevisions(client: Client): Promise<number[]> {
  const all = { key: keyOf(0), rangeEnd: keyOf(KEY_SPACE), keysOnly: true };
  return answered(await client.kv.range(all)).kvs.map(({ modRevision }) => modRevision);
}
