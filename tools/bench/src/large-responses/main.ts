/**
 * Measures responses of any size: how far a member's own memory grows, how long they take, what another client notices,
 * and whether the bytes are those of etcd. Exits with 1 if the memory grows too far or the bytes differ.
 *
 * Its script gives V8 a large initial heap. Otherwise the received buffers cause three full collections a second in
 * this process, each of which takes the cores from the member for 50 ms.
 */
import { createCipheriv } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { type AnyMethodDefinition, rpc } from '@kontiki/proto';
import {
  Client,
  findEtcd,
  integerArgument,
  nodeBinary,
  ok,
  type ServerKind,
  ServerProcess,
} from '@kontiki-tools/harness';
import { Command, Option } from 'commander';
import { parseStatusBytes, usageOf } from '../process-usage.js';
import { spread } from '../spread.js';
import { type Latency, ProbeProcess } from './probe-process.js';
import { type Digest, TRANSPORTS, type Transport } from './transports.js';

const MB = 1e6;
const MAX_GROWTH_BYTES = 64 * MB;
/** etcd needs several times the size of a response. */
const MAX_ETCD_MEGABYTES = 200;
const WARM_UP_MEGABYTES = 100;
const SETTLE_MS = 2000;
const CALM_MS = 3000;
const LARGE_PRIME = 1_000_003;
const KV = rpc.KVDefinition.methods;
const { watch } = rpc.WatchDefinition.methods;

interface Request {
  readonly name: string;
  run(): Promise<Digest[]>;
}

interface Measurement {
  readonly name: string;
  readonly digests: readonly Digest[];
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly growthBytes: number;
  readonly calm: Latency;
  readonly beside: Latency;
}

const options = new Command('npm run tool -- bench:large')
  .option(
    '--megabytes <sizes>',
    'the sizes of the data',
    (text) => text.split(',').map(integerArgument(1, 4000)),
    [100, 1000],
  )
  .option('--value-bytes <bytes>', 'the size of each value', integerArgument(1, 1_000_000), 10_000)
  .option('--runs <count>', 'runs of Kontiki; the table has their medians', integerArgument(1, 99), 1)
  .addOption(new Option('--only <transport>').choices(Object.keys(TRANSPORTS)))
  .option('--shuffle', 'write the keys in another order than they are listed')
  .option('--warm', 'measure a member that has served such requests, not one that has just started; without etcd')
  .option('--node <version>', 'the version or path of the Node that runs the member', process.execPath)
  .parse()
  .opts<{
    megabytes: number[];
    valueBytes: number;
    runs: number;
    only?: string;
    shuffle?: boolean;
    warm?: boolean;
    node: string;
  }>();
const node = nodeBinary(options.node).path;

const keysFor = (megabytes: number): number => Math.ceil((megabytes * MB) / options.valueBytes);
const keyOf = (index: number): Buffer => Buffer.from(`data/${String(index).padStart(9, '0')}`);

/** Writes the same keys at the same revisions to every server. @returns the last revision */
async function load(server: ServerProcess, keys: number): Promise<number> {
  const client = new Client(server.endpoint);
  const noise = createCipheriv('aes-128-ctr', Buffer.alloc(16), Buffer.alloc(16));
  const perTxn = Math.min(128, Math.floor(MB / options.valueBytes));
  const stride = options.shuffle === true ? LARGE_PRIME : 1;
  let revision = 0;
  for (let first = 0; first < keys; first += perTxn) {
    const success = Array.from({ length: Math.min(perTxn, keys - first) }, (_, i) => {
      const value = {
        key: keyOf(((first + i) * stride) % keys),
        value: noise.update(Buffer.alloc(options.valueBytes)),
      };
      return { request: { $case: 'requestPut', value } } as const;
    });
    revision = (await ok(client.kv.txn({ success }, { timeoutMs: 60_000 }))).header!.revision;
  }
  client.close();
  return revision;
}

async function measure(server: ServerProcess, probe: ProbeProcess, { name, run }: Request): Promise<Measurement> {
  const anonymousBytes = (): number =>
    parseStatusBytes(readFileSync(`/proc/${server.pid}/status`, 'latin1'), 'RssAnon');
  await setTimeout(SETTLE_MS);
  await probe.latency();
  await setTimeout(CALM_MS);
  const calm = await probe.latency();
  const before = anonymousBytes();
  let peak = before;
  const sampler = setInterval(() => (peak = Math.max(peak, anonymousBytes())), 5);
  try {
    const cpuBefore = usageOf(server.pid!).cpuSeconds;
    const startedMs = performance.now();
    const digests = await run();
    const seconds = (performance.now() - startedMs) / 1000;
    const cpuSeconds = usageOf(server.pid!).cpuSeconds - cpuBefore;
    return { name, digests, seconds, cpuSeconds, growthBytes: peak - before, calm, beside: await probe.latency() };
  } finally {
    clearInterval(sampler);
  }
}

/** Writes the keys. @returns the requests, which must run in this order and delete the keys again */
async function prepare(server: ServerProcess, transport: Transport, keys: number, hashes: boolean): Promise<Request[]> {
  const open = (method: AnyMethodDefinition, request: object, count = 1): AsyncGenerator<Digest, void> => {
    const message = method.requestType.encode(method.requestType.fromPartial(request)).finish();
    return transport(server.endpoint, method, message, count, hashes);
  };
  const last = async (responses: AsyncGenerator<Digest, void>): Promise<Digest> => {
    let digest!: Digest;
    for await (digest of responses);
    return digest;
  };
  const part = (from: number, to: number) => ({
    key: keyOf(Math.floor(from * keys)),
    rangeEnd: keyOf(Math.floor(to * keys)),
  });
  const watcher = (startRevision: number): AsyncGenerator<Digest, void> =>
    open(watch, { requestUnion: { $case: 'createRequest', value: { ...part(0, 1), prevKv: true, startRevision } } }, 2);
  const success = [
    { request: { $case: 'requestPut', value: { key: Buffer.from('other') } } },
    ...Array.from({ length: 10 }, (_, i) => ({
      request: { $case: 'requestRange', value: part(i / 10, (i + 1) / 10) },
    })),
  ];
  const deleteAndWatch = async (): Promise<Digest[]> => {
    const events = watcher(0);
    await events.next();
    return Promise.all([last(open(KV.deleteRange, { ...part(0, 1), prevKv: true })), last(events)]);
  };
  const revision = await load(server, keys);
  return [
    { name: 'range', run: async () => [await last(open(KV.range, part(0, 1)))] },
    { name: 'put and ten ranges', run: async () => [await last(open(KV.txn, { success }))] },
    { name: 'delete and watcher', run: deleteAndWatch },
    { name: 'later watcher', run: async () => [await last(watcher(revision + 2))] },
  ];
}

async function* measureAll(
  kind: ServerKind,
  transport: Transport,
  keys: number,
  hashes: boolean,
): AsyncGenerator<Measurement> {
  const server = await ServerProcess.start({
    kind,
    node,
    flags: ['--quota-backend-bytes=8000000000'],
    readyMs: 300_000,
  });
  let probe: ProbeProcess | undefined;
  try {
    if (options.warm === true) {
      probe = await ProbeProcess.start(server.endpoint);
      for (const { run } of await prepare(server, transport, keysFor(WARM_UP_MEGABYTES), false)) await run();
    }
    for (const request of await prepare(server, transport, keys, hashes)) {
      if (options.warm !== true) {
        // No earlier work shall have made room in its memory.
        await probe?.stop();
        await server.stop();
        await server.startAgain();
        probe = await ProbeProcess.start(server.endpoint);
      }
      yield await measure(server, probe!, request);
    }
  } finally {
    await probe?.stop();
    await server.dispose();
  }
}

console.log(
  '| data | transport | request | sent | time (CPU) | memory growth | p99 of gets: calm, beside (max) | ratio in each run | as etcd (its growth, p99 beside) |',
);
console.log('| --- | --- | --- | --- | --- | --- | --- | --- | --- |');
for (const megabytes of options.megabytes) {
  const keys = keysFor(megabytes);
  const compares = options.warm !== true && megabytes <= MAX_ETCD_MEGABYTES && findEtcd() !== undefined;
  for (const [name, transport] of Object.entries(TRANSPORTS)) {
    if ((options.only ?? name) !== name) continue;
    const ofEtcd: Measurement[] = [];
    if (compares) {
      for await (const each of measureAll('etcd', transport, keys, true)) ofEtcd.push(each);
    }
    const ofKontiki: Measurement[] = [];
    for (let run = 0; run < options.runs; run++) {
      for await (const each of measureAll('kontiki', transport, keys, compares)) ofKontiki.push(each);
    }
    for (const request of new Set(ofKontiki.map((each) => each.name))) {
      const isOfRow = (each: Measurement): boolean => each.name === request;
      const cells = cellsOf(ofKontiki.filter(isOfRow), ofEtcd.find(isOfRow));
      console.log(`| ${[`${megabytes} MB`, name, request, ...cells].join(' | ')} |`);
    }
  }
}

/** The medians of times, and the highest growth and latency. Sets the exit code. */
function cellsOf(runs: readonly Measurement[], etcd: Measurement | undefined): readonly string[] {
  const medianOf = (figure: (run: Measurement) => number): string => spread(runs.map(figure)).median.toFixed(1);
  const inMb = (bytes: number): string => `${Math.round(bytes / MB)} MB`;
  const isEqual = runs.every(({ digests }) => JSON.stringify(digests) === JSON.stringify(etcd?.digests ?? digests));
  const growthBytes = Math.max(...runs.map((run) => run.growthBytes));
  if (!isEqual || growthBytes > MAX_GROWTH_BYTES) process.exitCode = 1;
  const maxMs = Math.round(Math.max(...runs.map(({ beside }) => beside.maxMs)));
  return [
    inMb(runs[0]!.digests.reduce((sum, { bytes }) => sum + bytes, 0)),
    `${medianOf(({ seconds }) => seconds)} (${medianOf(({ cpuSeconds }) => cpuSeconds)}) s`,
    inMb(growthBytes),
    `${medianOf(({ calm }) => calm.p99Ms)}, ${medianOf(({ beside }) => beside.p99Ms)} (${maxMs}) ms`,
    runs.map(({ calm, beside }) => (beside.p99Ms / calm.p99Ms).toFixed(1)).join(', '),
    etcd === undefined
      ? ''
      : `${isEqual ? 'yes' : 'NO'} (${inMb(etcd.growthBytes)}, ${etcd.beside.p99Ms.toFixed(1)} ms)`,
  ];
}
