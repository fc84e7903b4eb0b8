/**
 * Fills one member in a mock of a container, writes at a steady rate without a compaction, and restarts it after a kill.
 * Exits with 1 if a request fails, a write is lost, or the member exceeds its limit.
 */
import assert from 'node:assert/strict';
import { randomBytes, randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, Container, integerArgument, nodeBinary, ok, ServerProcess, until } from '@kontiki-tools/harness';
import { Command } from 'commander';

const PATIENCE = { timeoutMs: 60_000 };
const LANES = 16;
/** Node's HTTP/2 client ends a connection on which thousands of streams open at once, with any server. */
const STREAMS_AT_ONCE = 500;
const LEASE_SECONDS = 86_400;

type Count = 'mebibytes' | 'keys' | 'valueBytes' | 'leases' | 'watchers' | 'streams' | 'rate' | 'seconds';
type Arguments = Readonly<Record<Count, number> & { node: string }>;

export const smallContainer: Command = new Command('container')
  .description('fills and kills a member in a mock of a container; it must stay within the memory limit')
  .option('--mebibytes <n>', 'the limit of the container', integerArgument(128), 128)
  .option('--keys <n>', 'keys of 40 bytes', integerArgument(1), 20_000)
  .option('--value-bytes <n>', 'the size of each value', integerArgument(0, 1_000_000), 1000)
  .option('--leases <n>', 'so many of the keys have a lease each', integerArgument(0), 0)
  .option('--watchers <n>', 'watchers of one key each', integerArgument(0), 0)
  .option('--streams <n>', 'streams that the watchers share', integerArgument(1), 100)
  .option('--rate <n>', 'writes a second', integerArgument(1), 200)
  .option('--seconds <n>', 'the duration of these writes', integerArgument(1), 300)
  .option('--node <version>', 'the version or path of the Node that runs the member', process.execPath)
  .action(run);

const keyOf = (index: number): Buffer => Buffer.from(`key/${String(index).padStart(36, '0')}`);
const putOf = (index: number, options: Arguments) => ({
  key: keyOf(index),
  value: randomBytes(options.valueBytes),
  lease: index < options.leases ? BigInt(index + 1) : 0n,
});

async function inLanes(count: number, action: (index: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  const lane = async (): Promise<void> => {
    while (next < count) await action(next++);
  };
  await Promise.all(Array.from({ length: LANES }, lane));
}

async function fill(client: Client, options: Arguments): Promise<void> {
  const { keys, leases, valueBytes } = options;
  await inLanes(leases, (i) => ok(client.lease.leaseGrant({ ID: BigInt(i + 1), TTL: LEASE_SECONDS }, PATIENCE)));
  const perTxn = Math.min(100, Math.ceil(100_000 / (valueBytes + 1)));
  await inLanes(Math.ceil(keys / perTxn), (txn) => {
    const success = Array.from({ length: Math.min(perTxn, keys - txn * perTxn) }, (_, i) => ({
      request: { $case: 'requestPut', value: putOf(txn * perTxn + i, options) } as const,
    }));
    return ok(client.kv.txn({ success }, PATIENCE));
  });
}

async function watch(client: Client, options: Arguments): Promise<void> {
  const { watchers, streams, keys } = options;
  let [sent, created, refused] = [0, 0, 0];
  for (let first = 0; first < Math.min(streams, watchers); first++) {
    const stream = client.watch((response) => {
      if (response.created) created++;
      if (response.canceled) refused++;
    });
    for (let i = first; i < watchers; i += streams) {
      stream.send({ requestUnion: { $case: 'createRequest', value: { key: keyOf(i % keys) } } });
      sent++;
    }
    if ((first + 1) % STREAMS_AT_ONCE === 0) await until(() => created === sent, 'the watchers so far', PATIENCE);
  }
  await until(() => created === watchers, 'all watchers', PATIENCE);
  assert.equal(refused, 0, 'watchers were refused');
}

/** Sends each write when it is due, whether earlier ones are answered or not. @returns their latencies, ascending */
async function write(client: Client, options: Arguments): Promise<number[]> {
  const { rate, seconds, keys } = options;
  const latenciesMs: number[] = [];
  let failure: unknown;
  const startedMs = performance.now();
  for (let i = 0; i < rate * seconds && failure === undefined; i++) {
    const dueMs = startedMs + (1000 * i) / rate;
    if (dueMs > performance.now()) await sleep(dueMs - performance.now());
    ok(client.kv.put(putOf(randomInt(keys), options), PATIENCE)).then(
      () => latenciesMs.push(performance.now() - dueMs),
      (error) => (failure ??= error),
    );
  }
  await until(() => failure !== undefined || latenciesMs.length === rate * seconds, 'all responses', PATIENCE);
  if (failure !== undefined) throw failure;
  return latenciesMs.sort((a, b) => a - b);
}

async function stateOf(server: ServerProcess, options: Arguments): Promise<readonly number[]> {
  const client = new Client(server.endpoint);
  try {
    const all = { key: keyOf(0), rangeEnd: keyOf(options.keys), countOnly: true };
    const { count, header } = await ok(client.kv.range(all, PATIENCE));
    return [count, header!.revision, (await ok(client.maintenance.hashKV({}, PATIENCE))).hash];
  } finally {
    client.close();
  }
}

async function run(options: Arguments): Promise<void> {
  assert.ok(Container.isPossible(), 'the mock of a container needs Linux, and `unshare` for user and mount namespaces');
  const container = new Container(options.mebibytes);
  const node = nodeBinary(options.node);
  const flags = ['--quota-backend-bytes=64000000000'];
  const server = await ServerProcess.start({ kind: 'kontiki', node: node.path, container, flags, readyMs: 300_000 });
  const client = new Client(server.endpoint);
  const report = (line: string): void =>
    console.log(`${line}; peak ${container.peakMebibytes} of ${options.mebibytes} MiB`);
  try {
    const metrics = await (await fetch(`${server.clientUrl}/metrics`)).text();
    const budget = Number(/^kontiki_server_memory_budget_bytes (.*)/m.exec(metrics)?.[1]);
    assert.equal(budget, container.limitBytes, 'the budget is not the limit of the container');
    await fill(client, options);
    await watch(client, options);
    report(`Node ${node.version}: ${options.keys} keys, ${options.leases} leases, ${options.watchers} watchers`);
    const latenciesMs = await write(client, options);
    const [p50, p99, max] = [0.5, 0.99, 1].map((share) =>
      latenciesMs[Math.ceil(share * latenciesMs.length) - 1]!.toFixed(1),
    );
    report(`${latenciesMs.length} writes in ${options.seconds} s: p50 ${p50}, p99 ${p99}, max ${max} ms`);
    const state = await stateOf(server, options);
    assert.equal(state[0], options.keys);
    client.close();
    await server.kill();
    await server.startAgain();
    assert.deepEqual(await stateOf(server, options), state);
    assert.ok(!container.hasKilled);
    report('the member has the same data after a kill');
  } catch (error) {
    report(`FAILED: ${container.hasKilled ? 'the member was killed for its memory' : (error as Error).message}`);
    process.exitCode = 1;
  } finally {
    client.close();
    await server.dispose();
  }
}
