import { rpc } from '@kontiki/proto';
import { KEY_SPACE, keyOf, randomKey, randomValue } from '../key-space.js';
import { UnaryCalls } from './calls.js';
import { Connection, type Receiver } from './connection.js';

/**
 * A process whose clients send their next request as soon as they have a response, each on its own connection: puts,
 * ranges of a thousand keys, transactions, and watches that are cancelled at once. It prints a line when all are
 * connected, and ends with its standard input. Its last line has the number of responses by method, as JSON.
 *
 * node noisy.ts <url> <clients>
 */
const [url, clients] = process.argv.slice(2) as [string, string];
const RANGE_KEYS = 1_000;
const VALUES = 100;
/** The delay before a connection is opened again. */
const RECONNECT_MS = 100;

const values = Array.from({ length: VALUES }, () => randomValue());
/** By the last part of the path. */
const responses: Record<string, number> = {};

function count(path: string): void {
  const method = path.slice(path.lastIndexOf('/') + 1);
  responses[method] = (responses[method] ?? 0) + 1;
}

const put = (): rpc.PutRequest =>
  rpc.PutRequest.create({ key: keyOf(randomKey()), value: values[Math.floor(Math.random() * VALUES)]! });

const REQUESTS = [
  { path: '/etcdserverpb.KV/Put', next: () => rpc.PutRequest.encode(put()).finish() },
  {
    path: '/etcdserverpb.KV/Range',
    next: () => {
      const first = Math.floor(Math.random() * (KEY_SPACE - RANGE_KEYS));
      return rpc.RangeRequest.encode(
        rpc.RangeRequest.create({ key: keyOf(first), rangeEnd: keyOf(first + RANGE_KEYS) }),
      ).finish();
    },
  },
  {
    path: '/etcdserverpb.KV/Txn',
    next: () => {
      const success = Array.from({ length: 10 }, (_, i) => ({
        request: { $case: 'requestPut' as const, value: { ...put(), key: keyOf((randomKey() + i) % KEY_SPACE) } },
      }));
      return rpc.TxnRequest.encode(rpc.TxnRequest.create({ success: distinct(success) })).finish();
    },
  },
];

/** A transaction may put a key only once. */
function distinct<T extends { readonly request: { readonly value: { readonly key: Uint8Array } } }>(puts: T[]): T[] {
  return [...new Map(puts.map((each) => [String(each.request.value.key), each])).values()];
}

async function callInALoop({ path, next }: (typeof REQUESTS)[number]): Promise<void> {
  const calls = await UnaryCalls.open({ url }, path);
  const call = (): void =>
    calls.call(next(), () => {
      count(path);
      if (calls.failure === undefined) call();
      else setTimeout(() => void callInALoop({ path, next }), RECONNECT_MS);
    });
  call();
}

/** A key without events, so that every message answers a request. */
const UNWRITTEN = Buffer.from('unwritten');
const CREATE = rpc.WatchRequest.encode(
  rpc.WatchRequest.create({
    requestUnion: { $case: 'createRequest', value: rpc.WatchCreateRequest.create({ key: UNWRITTEN, watchId: 1n }) },
  }),
).finish();
const CANCEL = rpc.WatchRequest.encode(
  rpc.WatchRequest.create({ requestUnion: { $case: 'cancelRequest', value: { watchId: 1n } } }),
).finish();

/** Creates and cancels a watch on one stream, again and again. */
class Watches implements Receiver {
  #connection!: Connection;
  #stream = 0;
  #exists = false;

  static async open(): Promise<void> {
    const watches = new Watches();
    watches.#connection = await Connection.open({ url }, '/etcdserverpb.Watch/Watch', watches);
    watches.#connection.failed.catch(() => setTimeout(() => void Watches.open(), RECONNECT_MS));
    watches.#stream = watches.#connection.call();
    watches.#connection.send(watches.#stream, CREATE);
  }

  message(): void {
    count('/Watch');
    this.#exists = !this.#exists;
    this.#connection.send(this.#stream, this.#exists ? CANCEL : CREATE);
  }

  ended(): void {
    this.#exists = false;
    this.#stream = this.#connection.call();
    this.#connection.send(this.#stream, CREATE);
  }
}

const kinds = [...REQUESTS.map((request) => () => callInALoop(request)), () => Watches.open()];
await Promise.all(Array.from({ length: Number(clients) }, (_, i) => kinds[i % kinds.length]!()));
console.log('started');

process.stdin.resume();
process.stdin.once('end', () => {
  process.stdout.write(JSON.stringify(responses), () => process.exit());
});
