import { setTimeout as sleep } from 'node:timers/promises';
import type { WatchTrace } from '@kontiki/sim';
import { type Random, SeededRandom } from '@kontiki/std';
import { Client, poll, type ServerKind, ServerProcess, Volume, type VolumeFileSystem } from '@kontiki-tools/harness';
import { check } from '../check/check.js';
import type { Commit, Evidence, HashReading, LeaseReading, Restart, Snapshot, Violation } from '../check/evidence.js';
import { currentRevision, readLog, readSnapshot } from '../check/read-back.js';
import { printChange } from '../check/store.js';
import { LoadRecord } from '../load/record.js';
import { catchUp, Watcher } from '../load/watcher.js';
import { LEASE_SECONDS, type LeaseStatuses, sharedKeys, Writer } from './writer.js';

export interface CrashOptions {
  readonly rounds: number;
  readonly seed: number;
  readonly against: ServerKind;
  readonly etcd?: string | undefined;
  readonly writers?: number;
  /** Whether to compact during the load. Default true. */
  readonly compact?: boolean;
  /** Whether the server syncs its files. Default true. */
  readonly sync?: boolean;
  /** Further flags of the server. */
  readonly flags?: readonly string[];
  /** The server has a volume with this file system, whose power is cut when it is killed. Needs `enterNamespaces`. */
  readonly powerCuts?: VolumeFileSystem | undefined;
  /** Called between a kill and the next start: tests damage the directory there. */
  readonly tamper?: (server: ServerProcess, round: number) => void;
  readonly onRound?: (round: Round) => void;
}

export interface Round {
  readonly number: number;
  readonly acked: number;
  readonly unknown: number;
  readonly reads: number;
  readonly revision: number;
  readonly events: number;
  readonly restartMs: number;
  readonly crashes: number;
  /** Those of the crashes that were power cuts. */
  readonly cuts: number;
}

export interface CrashSummary extends Round {
  readonly violations: readonly Violation[];
  readonly leases: number;
  readonly compactions: number;
  readonly elapsedMs: number;
  /** All evidence, if there was a violation. */
  readonly evidence?: Evidence;
}

const VOLUME_GIBIBYTES = 2;
/** Slow enough that a cut mostly finds a write in flight. */
const VOLUME_SPEED = { latencyMs: 1, bytesPerSecond: 125e6, requestsPerSecond: 3000 };
/** So that the cuts also hit snapshots, and the release of the log. */
const FREQUENT_SNAPSHOTS = '--snapshot-count=200';

/** Kills the server again and again under writes, reads and watches, and checks all responses after each restart. */
export async function crashRun(options: CrashOptions): Promise<CrashSummary> {
  const { sync = true } = options;
  const volume = options.powerCuts && (await Volume.create(options.powerCuts, VOLUME_GIBIBYTES));
  await volume?.setSpeed(VOLUME_SPEED);
  const server = await ServerProcess.start({
    kind: options.against,
    flags: [
      '--log-level=warn',
      ...(volume ? [FREQUENT_SNAPSHOTS] : []),
      ...(sync ? [] : ['--unsafe-no-fsync']),
      ...(options.flags ?? []),
    ],
    etcd: options.etcd,
    prepare: (dataDirectory) => volume?.mount(dataDirectory),
  });
  // Otherwise such a server would not even start again, and the checks of its data would never run.
  if (!sync) await volume?.flush();
  const run = new CrashRun(options, server, volume);
  try {
    return await run.all();
  } finally {
    await run.close();
    await server.kill();
    await volume?.close();
    await server.dispose();
  }
}

class CrashRun {
  readonly #options: CrashOptions;
  readonly #server: ServerProcess;
  readonly #volume: Volume | undefined;
  readonly #random: Random;
  readonly #record = new LoadRecord({ revision: 1, entries: new Map() });
  readonly #leaseStatuses: LeaseStatuses = new Map();
  readonly #hashes: HashReading[] = [];
  readonly #writers: readonly Writer[];
  readonly #watchers: Watcher[] = [];
  /** What the watchers received in the last round. */
  #traces: WatchTrace[] = [];
  readonly #snapshots: Snapshot[] = [];
  readonly #leases: LeaseReading[] = [];
  readonly #restarts: Restart[] = [];
  readonly #violations: Violation[] = [];
  readonly #startedAt = performance.now();
  #log: Commit[] = [];
  #clients: Client[] = [];
  #compacted = 0;
  #compactions = 0;
  #crashes = 0;
  #cuts = 0;
  #restartMs = 0;

  constructor(options: CrashOptions, server: ServerProcess, volume: Volume | undefined) {
    this.#options = options;
    this.#volume = volume;
    this.#server = server;
    const random = new SeededRandom(options.seed);
    this.#random = random;
    this.#writers = Array.from(
      { length: options.writers ?? 6 },
      (_, id) => new Writer(id, random.split(), this.#record, this.#leaseStatuses),
    );
    for (const prefix of ['', '', 's/', 'w0/']) this.#watch(prefix, 1);
    for (const key of [sharedKeys[0]!, 'w1/0']) this.#watch(key, 1, true);
  }

  async all(): Promise<CrashSummary> {
    for (let number = 1; number <= this.#options.rounds && this.#violations.length === 0; number++) {
      await this.#load();
      this.#options.tamper?.(this.#server, number);
      try {
        await this.#restart();
      } catch (error) {
        this.#violations.push({ rule: 'no start', text: (error as Error).message });
        break;
      }
      await this.#readBack();
      // A new watcher each round, from a past revision: it must receive the same events as the earlier ones.
      if (number % 3 === 0) this.#addLateWatcher();
      this.#violations.push(...check(this.#evidence()));
      this.#violations.push(...this.#record.faults.map((text) => ({ rule: 'unexpected error', text })));
      this.#options.onRound?.(this.#round(number));
    }
    const evidence = this.#violations.length > 0 ? { evidence: this.#evidence() } : {};
    return {
      ...this.#round(this.#options.rounds),
      violations: this.#violations,
      leases: this.#leaseStatuses.size,
      compactions: this.#compactions,
      elapsedMs: performance.now() - this.#startedAt,
      ...evidence,
    };
  }

  async close(): Promise<void> {
    this.#disconnect();
    await Promise.all(this.#watchers.map((watcher) => watcher.close()));
  }

  #disconnect(): void {
    for (const client of this.#clients) client.close();
  }

  /** Runs writers and readers until the server is killed. */
  async #load(): Promise<void> {
    const before = this.#record.count('acked');
    this.#clients = Array.from({ length: 3 }, () => new Client(this.#server.endpoint));
    let killed = false;
    const running = (): boolean => !killed;
    const work = [
      ...this.#writers.map((writer, i) => writer.run(this.#clients[i % 3]!, running)),
      this.#read(this.#clients[0]!, running),
      this.#read(this.#clients[1]!, running),
      this.#takeHashes(this.#clients[2]!, running),
      this.#compact(this.#clients[2]!, running),
    ];
    await sleep(50 + this.#random.int(this.#volume === undefined ? 1_000 : 3_000));
    await poll(() => this.#record.count('acked') >= before + 20, { timeoutMs: 20_000, intervalMs: 5 });
    await this.#crash(this.#volume, () => {
      killed = true;
    });
    await Promise.all(work);
    this.#disconnect();
  }

  /** @param volume  loses its power at the same moment */
  async #crash(volume: Volume | undefined, onKilled: () => void = () => {}): Promise<void> {
    const kill = (): Promise<void> => this.#server.kill().then(onKilled);
    await (volume === undefined ? kill() : volume.cutPower(kill));
    this.#crashes += 1;
    if (volume !== undefined) this.#cuts += 1;
  }

  /** Starts the server again; one time in four it is killed once more while it starts. */
  async #restart(): Promise<void> {
    while (this.#random.int(4) === 0) {
      const started = this.#server.startAgain().catch(() => undefined);
      await sleep(this.#random.int(400));
      // After a kill alone, the next start reads what is only in the page cache.
      await this.#crash(this.#volume && this.#random.int(2) === 0 ? this.#volume : undefined);
      await started;
    }
    this.#restartMs = await this.#server.startAgain();
  }

  async #readBack(): Promise<void> {
    const client = new Client(this.#server.endpoint);
    this.#clients = [client];
    const highestSeen = Math.max(this.#record.highestRevision, ...this.#watchers.map(({ next }) => next - 1));
    const revision = await currentRevision(client);
    this.#restarts.push({ revision, highestSeen });
    await this.#extendLog(client, revision);
    this.#violations.push(...(await catchUp(this.#watchers, this.#log)));
    this.#traces = this.#watchers.map((watcher) => watcher.takeTrace(revision));
    const sample = Array.from({ length: 25 }, () => 1 + this.#random.int(Math.max(1, revision)));
    for (const past of new Set([...sample, revision])) {
      const snapshot = past >= this.#compacted ? await readSnapshot(client, past) : undefined;
      if (snapshot !== undefined) this.#snapshots.push(snapshot);
    }
    await this.#readLeases(client);
    for (const past of new Set([...this.#hashes.map((hash) => hash.revision), revision])) {
      if (past >= this.#compacted) await this.#readHash(client, past);
    }
    client.close();
  }

  /** Reads the history again as far back as possible and compares it with what was read before. */
  async #extendLog(client: Client, revision: number): Promise<void> {
    const reported = await readLog(client, Math.max(2, this.#compacted), revision);
    const known = new Map(this.#log.map((commit) => [commit.revision, commit]));
    for (const commit of reported) {
      const before = known.get(commit.revision);
      const [now, then] = [commit, before].map((one) => one?.changes.map(printChange).join(', '));
      if (before !== undefined && now !== then) {
        this.#violations.push({
          rule: 'rewritten',
          text: `revision ${commit.revision} was [${then}], is now [${now}]`,
        });
      }
      if (before === undefined) this.#log.push(commit);
    }
  }

  #watch(prefix: string, from: number, single = false): void {
    const server = { name: this.#server.kind, connect: () => new Client(this.#server.endpoint) };
    this.#watchers.push(new Watcher(server, prefix, from, single));
  }

  /** Makes linearizable reads until one fails. */
  async #read(client: Client, running: () => boolean): Promise<void> {
    while (running()) {
      const single = this.#random.int(3) > 0;
      const prefix = single ? sharedKeys[this.#random.int(sharedKeys.length)]! : 's/';
      if ((await this.#record.read(client, prefix, single)) === undefined) return;
      await sleep(this.#random.int(5));
    }
  }

  #addLateWatcher(): void {
    const first = Math.max(2, this.#compacted);
    const start = first + this.#random.int(Math.max(1, (this.#log.at(-1)?.revision ?? first) - first));
    this.#watch('', start);
  }

  async #takeHashes(client: Client, running: () => boolean): Promise<void> {
    while (running()) {
      await sleep(50 + this.#random.int(200));
      if (!running()) return;
      await this.#readHash(client, this.#record.highestRevision);
    }
  }

  async #readHash(client: Client, revision: number): Promise<void> {
    const reply = await client.maintenance.hashKV({ revision });
    if (!reply.ok) return;
    const { hash, compactRevision } = reply.response;
    this.#hashes.push({ revision, hash, compactRevision });
  }

  /** Compacts, at a random moment of the load, what every watcher has received and the history holds. */
  async #compact(client: Client, running: () => boolean): Promise<void> {
    // Not beyond the revision at which a watcher would resume: a watcher of a rarely changed key is far behind the
    // others.
    const resumed = Math.min(...this.#watchers.map((watcher) => watcher.next));
    const verified = Math.min(this.#log.at(-1)?.revision ?? 0, resumed);
    if (this.#options.compact === false || verified <= this.#compacted || this.#random.int(2) === 0) return;
    const revision = this.#compacted + 1 + this.#random.int(verified - this.#compacted);
    await sleep(this.#random.int(600));
    if (!running()) return;
    // Whatever the response is, the compaction may have happened.
    this.#compacted = revision;
    this.#compactions += 1;
    await client.kv.compact({ revision, physical: this.#random.int(2) === 0 });
  }

  async #readLeases(client: Client): Promise<void> {
    for (const [id, status] of this.#leaseStatuses) {
      const reply = await client.lease.leaseTimeToLive({ ID: id, keys: true });
      if (!reply.ok) throw new Error(`cannot ask for lease ${id}: ${reply.details}`);
      const { TTL, grantedTTL, keys, header } = reply.response;
      this.#leases.push({
        id,
        status,
        ttl: TTL,
        grantedTtl: grantedTTL,
        expectedTtl: LEASE_SECONDS,
        keys: keys.map((key) => Buffer.from(key).toString('latin1')).sort(),
        revision: header?.revision ?? 0,
      });
    }
  }

  #evidence(): Evidence {
    return {
      attempts: this.#record.attempts,
      reads: this.#record.reads,
      log: this.#log,
      snapshots: this.#snapshots,
      watchers: this.#traces,
      hashes: this.#hashes,
      leases: this.#leases,
      restarts: this.#restarts,
    };
  }

  #round(number: number): Round {
    return {
      number,
      acked: this.#record.count('acked'),
      unknown: this.#record.count('unknown'),
      reads: this.#record.reads.length,
      revision: this.#log.at(-1)?.revision ?? 1,
      events: this.#watchers.reduce((count, watcher) => count + watcher.events, 0),
      restartMs: this.#restartMs,
      crashes: this.#crashes,
      cuts: this.#cuts,
    };
  }
}
