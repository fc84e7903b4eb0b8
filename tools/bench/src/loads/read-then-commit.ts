import { rpc } from '@kontiki/proto';
import { UnaryCalls } from '../client/calls.js';
import { type Lane, runLanes } from '../client/lanes.js';
import { fillKeySpace, KEY_SPACE, keyOf, randomValue } from '../key-space.js';
import type { Load, LoadContext, PreparedLoad } from '../load.js';

const PATH = '/etcdserverpb.KV/Txn';
const KEYS_PER_TRANSACTION = 2;
const { EQUAL, LESS } = rpc.Compare_CompareResult;
const { MOD } = rpc.Compare_CompareTarget;

type Send = (request: Parameters<typeof rpc.TxnRequest.fromPartial>[0]) => Promise<rpc.TxnResponse>;

/** The requests of the STM in etcd's Go client. Each member has `--streams` clients, which have their own keys. */
export const readThenCommit: Load = {
  name: 'stm',
  title: `read ${KEYS_PER_TRANSACTION} keys, then commit (STM), 3 members`,
  setup: { members: 3 },
  canTakeTurns: true,
  prepare,
};

async function prepare({ server, shape }: LoadContext): Promise<PreparedLoad> {
  await fillKeySpace(server);
  const connections = await Promise.all(
    server.members.map(({ clientUrl }) => UnaryCalls.open({ url: clientUrl }, PATH)),
  );
  const laneCount = connections.length * shape.streams;
  const keysPerLane = Math.floor(KEY_SPACE / laneCount);
  const value = randomValue();
  let failure: unknown;
  const lanes = Array.from({ length: laneCount }, (_, lane): Lane => {
    const send = senderOf(connections[lane % connections.length]!);
    let used = 0;
    const nextKey = (): Uint8Array => keyOf(lane * keysPerLane + (used++ % keysPerLane));
    return (done) =>
      void transact(send, Array.from({ length: KEYS_PER_TRANSACTION }, nextKey), value)
        .catch((error: unknown) => (failure ??= error))
        .then(done);
  });
  await runLanes(lanes, Number.POSITIVE_INFINITY, shape.warmUpWrites);
  return {
    run: async () => ({ work: await runLanes(lanes, shape.seconds) }),
    async check() {
      if (failure !== undefined) throw failure;
    },
    close() {
      for (const connection of connections) connection.close();
    },
  };
}

/** Reads the keys one by one at the revision of the first read, and changes them if nobody else has. */
async function transact(send: Send, keys: readonly Uint8Array[], value: Uint8Array): Promise<void> {
  const compare = [];
  let revision = 0;
  for (const key of keys) {
    const range = { key, revision, serializable: revision > 0 };
    const { header, responses } = await send({ success: [{ request: { $case: 'requestRange', value: range } }] });
    revision ||= header!.revision;
    const { response } = responses[0]!;
    const found = response?.$case === 'responseRange' ? response.value.kvs[0] : undefined;
    if (found === undefined) throw new Error('a read has not found its key');
    compare.push(
      { key, target: MOD, result: EQUAL, targetUnion: { $case: 'modRevision' as const, value: found.modRevision } },
      { key, target: MOD, result: LESS, targetUnion: { $case: 'modRevision' as const, value: revision + 1 } },
    );
  }
  const { succeeded } = await send({
    compare,
    success: keys.map((key) => ({ request: { $case: 'requestPut', value: { key, value } } })),
    failure: keys.map((key) => ({ request: { $case: 'requestRange', value: { key } } })),
  });
  if (!succeeded) throw new Error('a commit was refused, though nobody else writes its keys');
}

function senderOf(connection: UnaryCalls): Send {
  return (request) =>
    new Promise((resolve, reject) =>
      connection.call(rpc.TxnRequest.encode(rpc.TxnRequest.fromPartial(request)).finish(), (message) => {
        if (message === undefined) reject(new Error(connection.failure ?? 'a transaction has failed'));
        else resolve(rpc.TxnResponse.decode(message));
      }),
    );
}
