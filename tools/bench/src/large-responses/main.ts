/**
 * Measures responses of any size: how far a member's own memory grows, how long they take, what another client notices,
 * and whether the bytes are those of etcd. Exits with 1 if the memory grows too far or the bytes differ.
 */
import { fork } from 'node:child_process';
import { createCipheriv } from 'node:crypto';
import { once } from 'node:events';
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
import { type Digest, TRANSPORTS, type Transport } from './transports.js';

const MB = 1e6;
const MAX_GROWTH_BYTES = 64 * MB;
/** etcd needs several times the size of a response. */
const MAX_ETCD_MEGABYTES = 200;
const LARGE_PRIME = 1_000_003;
const KV = rpc.KVDefinition.methods;
const { watch } = rpc.WatchDefinition.methods;

interface Latency {
  readonly p99Ms: number;
  readonly maxMs: number;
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

const options = new Command('npm run bench:large --')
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
  .option('--node <version>', 'the version or path of the Node that runs the member', process.execPath)
  .parse()
  .opts<{ megabytes: number[]; valueBytes: number; runs: number; only?: string; shuffle?: boolean; node: string }>();
const node = nodeBinary(options.node).path;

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

/** Restarts the server first, so that no earlier work has made room in its memory. */
async function measure(server: ServerProcess, name: string, run: () => Promise<Digest[]>): Promise<Measurement> {
  await server.stop();
  await server.startAgain();
  const probe = fork(new URL('probe.ts', import.meta.url), [server.endpoint]);
  const latency = async (): Promise<Latency> => {
    probe.send('');
    return (await once(probe, 'message'))[0];
  };
  const anonymousBytes = (): number =>
    parseStatusBytes(readFileSync(`/proc/${server.pid}/status`, 'latin1'), 'RssAnon');
  let sampler: NodeJS.Timeout | undefined;
  try {
    await setTimeout(2500);
    await latency();
    await setTimeout(1500);
    const calm = await latency();
    const before = anonymousBytes();
    let peak = before;
    sampler = setInterval(() => (peak = Math.max(peak, anonymousBytes())), 5);
    const cpuBefore = usageOf(server.pid!).cpuSeconds;
    const startedMs = performance.now();
    const digests = await run();
    const seconds = (performance.now() - startedMs) / 1000;
    const cpuSeconds = usageOf(server.pid!).cpuSeconds - cpuBefore;
    return { name, digests, seconds, cpuSeconds, growthBytes: peak - before, calm, beside: await latency() };
  } finally {
    clearInterval(sampler);
    if (probe.kill()) await once(probe, 'exit');
  }
}

async function* measureAll(kind: ServerKind, transport: Transport, keys: number): AsyncGenerator<Measurement> {
  const server = await ServerProcess.start({
    kind,
    node,
    flags: ['--quota-backend-bytes=8000000000'],
    readyMs: 300_000,
  });
  const open = (method: AnyMethodDefinition, request: object, count = 1): AsyncGenerator<Digest, void> =>
    transport(
      server.endpoint,
      method,
      method.requestType.encode(method.requestType.fromPartial(request)).finish(),
      count,
    );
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
  try {
    const revision = await load(server, keys);
    yield await measure(server, 'range', async () => [await last(open(KV.range, part(0, 1)))]);
    const success = [
      { request: { $case: 'requestPut', value: { key: Buffer.from('other') } } },
      ...Array.from({ length: 10 }, (_, i) => ({
        request: { $case: 'requestRange', value: part(i / 10, (i + 1) / 10) },
      })),
    ];
    yield await measure(server, 'put and ten ranges', async () => [await last(open(KV.txn, { success }))]);
    yield await measure(server, 'delete and watcher', async () => {
      const events = watcher(0);
      await events.next();
      return Promise.all([last(open(KV.deleteRange, { ...part(0, 1), prevKv: true })), last(events)]);
    });
    yield await measure(server, 'later watcher', async () => [await last(watcher(revision + 2))]);
  } finally {
    await server.dispose();
  }
}

console.log(
  '| data | transport | request | sent | time (CPU) | memory growth | p99 of gets: calm, beside (max) | ratio in each run | as etcd (its growth) |',
);
console.log('| --- | --- | --- | --- | --- | --- | --- | --- | --- |');
for (const megabytes of options.megabytes) {
  const keys = Math.ceil((megabytes * MB) / options.valueBytes);
  for (const [name, transport] of Object.entries(TRANSPORTS)) {
    if ((options.only ?? name) !== name) continue;
    const ofEtcd: Measurement[] = [];
    if (megabytes <= MAX_ETCD_MEGABYTES && findEtcd() !== undefined) {
      for await (const each of measureAll('etcd', transport, keys)) ofEtcd.push(each);
    }
    const ofKontiki: Measurement[] = [];
    for (let run = 0; run < options.runs; run++) {
      for await (const each of measureAll('kontiki', transport, keys)) ofKontiki.push(each);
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
    etcd === undefined ? '' : `${isEqual ? 'yes' : 'NO'} (${inMb(etcd.growthBytes)})`,
  ];
}
