import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { status } from '@grpc/grpc-js';
import { rpc } from '@kontiki/proto';
import { Client, type Reply, until } from '@kontiki-tools/harness';
import { callSlowly, type SlowCall } from '../client/slow-call.js';
import { answered, keyOf, randomValue } from '../key-space.js';
import type { Load, LoadContext, Outcome } from '../load.js';
import { LARGE_QUOTA, PATIENCE } from './large-keys.js';

const CONNECTIONS = 10;
const WRITERS = 500;
/** With the default of `--keys`: 20,000 keys and 440 MB, more than the budget. */
const KEYS_DIVISOR = 50;
/** About 22 MB. */
const RANGE_KEYS = 1000;
const READERS = 2;
const IDLE_READERS = 16;
/** Then a client that does not read is replaced. */
const IDLE_MS = 10_000;
const SLOW_WATCHERS = 8;
const SLOW_READ_MS = 100;
/** Then a slow watcher is replaced: a compaction may have ended it. */
const WATCH_MS = 30_000;
const COMPACT_MS = 5000;
/** The pause after a refusal, and between two large ranges of a client. */
const PAUSE_MS = 100;
const RANGE = '/etcdserverpb.KV/Range';
const NOISE = randomValue(2 ** 21);

/** The last acknowledged write of each key, by its number. */
type Written = Map<number, { readonly value: Uint8Array; readonly revision: number }>;

/** Clients ask for much more than fits into the member's memory budget. It may refuse calls, but not lose writes. */
export const memoryBudget: Load = {
  name: 'memory-budget',
  title: 'puts of up to 1 MB within 256 MiB',
  setup: { flags: ['--memory-budget=256MiB', LARGE_QUOTA] },
  onlyOnKontiki: true,
  runsMax: 1,
  figures: [{ name: 'refusedCalls', title: 'calls refused with ResourceExhausted', better: 'less' }],
  async prepare(context) {
    const { server } = context;
    const written: Written = new Map();
    return {
      run: () => overload(context, written),
      async check() {
        await readBack(server.client, written);
        await server.restart();
        await readBack(server.client, written);
      },
    };
  },
};

async function overload({ server, shape }: LoadContext, written: Written): Promise<Outcome> {
  const keysEach = Math.ceil(shape.keys / KEYS_DIVISOR / WRITERS);
  const keys = keysEach * WRITERS;
  const clients = Array.from({ length: CONNECTIONS + READERS }, () => new Client(server.endpoint));
  const ending = new AbortController();
  const { signal } = ending;
  setMaxListeners(0, signal);
  let [count, refusedCalls, latest] = [0, 0, 0];

  // Each key has one writer, so its last acknowledged write is its last one.
  const put = async (writer: number): Promise<void> => {
    const key = writer + WRITERS * Math.floor(Math.random() * keysEach);
    const value = mixedValue();
    const reply = await clients[writer % CONNECTIONS]!.kv.put({ key: keyOf(key), value }, PATIENCE);
    if (codeOf(reply) === status.RESOURCE_EXHAUSTED) return pauseAfter(status.RESOURCE_EXHAUSTED);
    const { revision } = answered(reply).header!;
    written.set(key, { value, revision });
    latest = Math.max(latest, revision);
    count++;
  };
  const pauseAfter = async (code: number | undefined): Promise<void> => {
    if (code === status.RESOURCE_EXHAUSTED) refusedCalls++;
    else if (code !== undefined && code !== status.OK) throw new Error(`a call ended with status ${code}`);
    await sleep(PAUSE_MS);
  };
  const range = (): Uint8Array => {
    const first = Math.floor(Math.random() * Math.max(0, keys - RANGE_KEYS));
    return rpc.RangeRequest.encode(
      rpc.RangeRequest.create({ key: keyOf(first), rangeEnd: keyOf(first + RANGE_KEYS) }),
    ).finish();
  };
  const read = async (reader: number): Promise<void> =>
    pauseAfter((await clients[CONNECTIONS + reader]!.raw.unary(RANGE, range(), PATIENCE)).code);
  const slowly = async (call: SlowCall): Promise<void> => pauseAfter(await callSlowly(server.url, call));
  const value = { key: keyOf(0), rangeEnd: keyOf(keys), prevKv: true };
  const message = rpc.WatchRequest.encode(
    rpc.WatchRequest.fromPartial({ requestUnion: { $case: 'createRequest', value } }),
  ).finish();
  const watch = (): Promise<void> =>
    slowly({
      path: '/etcdserverpb.Watch/Watch',
      message,
      isStream: true,
      readEveryMs: SLOW_READ_MS,
      signal,
      maxMs: WATCH_MS,
    });
  let compactable = 0;
  const compact = async (): Promise<void> => {
    const revision = compactable;
    compactable = latest;
    if (revision > 0 && revision < latest)
      await pauseAfter(codeOf(await server.client.kv.compact({ revision }, PATIENCE)));
    await sleep(COMPACT_MS);
  };

  const repeat = (lanes: number, action: (lane: number) => Promise<unknown>): Promise<void>[] =>
    Array.from({ length: lanes }, async (_, lane) => {
      while (!signal.aborted) await action(lane);
    });
  const startedAt = performance.now();
  const timer = setTimeout(() => ending.abort(), 2 * shape.steadySeconds * 1e3);
  const writing = Promise.all(repeat(WRITERS, put)).then(() => (performance.now() - startedAt) / 1e3);
  try {
    const [seconds] = await Promise.all([
      writing,
      ...repeat(READERS, read),
      ...repeat(IDLE_READERS, () => slowly({ path: RANGE, message: range(), isStream: false, signal, maxMs: IDLE_MS })),
      ...repeat(SLOW_WATCHERS, watch),
      ...repeat(1, compact),
    ]);
    return { work: { count, seconds }, figures: { refusedCalls } };
  } finally {
    clearTimeout(timer);
    ending.abort();
    for (const client of clients) client.close();
  }
}

/** One in a hundred has 1 MB, the others 256 B to 64 KiB, as many for each doubling of the size. */
function mixedValue(): Uint8Array {
  const bytes = Math.random() < 0.01 ? 1e6 : Math.round(2 ** (8 + 8 * Math.random()));
  const at = Math.floor(Math.random() * (NOISE.length - bytes));
  return NOISE.subarray(at, at + bytes);
}

function codeOf(reply: Reply<unknown>): number {
  return reply.ok ? status.OK : reply.code;
}

/** @throws Error unless each key has the value and revision of its last acknowledged write */
async function readBack(client: Client, written: Written): Promise<void> {
  for (const [key, { value, revision }] of written) {
    const reply = await until(async () => {
      const reply = await client.kv.range({ key: keyOf(key) });
      return codeOf(reply) !== status.RESOURCE_EXHAUSTED && reply;
    }, 'a read that is not refused');
    const [found] = answered(reply).kvs;
    if (found?.modRevision !== revision || Buffer.compare(found.value, value) !== 0) {
      throw new Error(
        `key ${key} has lost its acknowledged write of revision ${revision}, and has ${found?.modRevision}`,
      );
    }
  }
}
