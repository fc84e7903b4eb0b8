import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '@kontiki/std';
import { Certificates, Cluster, until } from '@kontiki-tools/harness';
import { writtenValues } from '../check/index.js';
import { pick } from '../faults/context.js';
import { FAULTS, heal } from '../faults/faults.js';
import { enableAuth, ROLES, settle } from '../faults/permission-changes.js';
import { crashesOf, type NemesisReport, type RunOptions, runOnCluster, ViolationError } from '../scenario.js';
import { checkClients } from './check-clients.js';
import { CLIENT_FAULTS } from './client-faults.js';
import { ClientUnderTest } from './client-under-test.js';
import type { ClientsEvidence } from './evidence.js';
import { History } from './history.js';
import { ClientsRecord } from './record.js';
import { StallDetector } from './stall-detector.js';

const USER = { username: 'program', password: 'open sesame' };

/**
 * Long election timeouts, because members that share two cores with other programs are slow, which alone should not
 * cause elections.
 */
const FLAGS = ['--snapshot-count=500', '--bcrypt-cost=4', '--heartbeat-interval=200', '--election-timeout=2000'];

/** The time limit for the recovery of a complete cluster, even if all of it is suspended for minutes meanwhile. */
const PATIENCE_MS = 600_000;

const WARM_UP_WRITES = 100;

/** Faults after which members must be restarted. */
const STARTS: ReadonlySet<string> = new Set(['kill', 'stop', 'restartAll']);

/**
 * Runs programs that use all features of `@kontiki/client` on a cluster with fault injection and short-lived tokens.
 * At quiet points all responses are checked.
 */
export async function runClients(options: RunOptions): Promise<NemesisReport> {
  const random = new SeededRandom(options.seed);
  const secrets = mkdtempSync(join(tmpdir(), 'kontiki-clients-'));
  const links = random.split();
  const cluster = await Cluster.start({
    size: options.members,
    kind: options.kind,
    etcd: options.etcd,
    certificates: await Certificates.create(),
    readyMs: PATIENCE_MS,
    flags: [...FLAGS, ...tokens(random, secrets), ...(options.flags ?? [])],
    chance: () => links.int(0x1_0000_0000) / 0x1_0000_0000,
  });
  const run = new Run(cluster, random, options);
  const scenario = async (): Promise<void> => {
    await run.prepare(options.load?.clients ?? 4);
    await run.injectFaults(options.minutes * 60_000);
  };
  const outcome = await runOnCluster(cluster, options, scenario, () => {
    heal(cluster);
    return run.close();
  });
  rmSync(secrets, { recursive: true, force: true });
  return { ...outcome, lines: run.summary(), ...run.totals };
}

/** Flags for either kind of token, with a lifetime of a few seconds. */
function tokens(random: SeededRandom, directory: string): readonly string[] {
  if (random.int(2) === 0) return ['--auth-token-ttl=2'];
  const key = join(directory, 'token.key');
  writeFileSync(key, randomBytes(32), { mode: 0o600 });
  return [`--auth-token=jwt,sign-method=HS256,priv-key=${key},ttl=3s`];
}

class Run {
  readonly #cluster: Cluster;
  readonly #random: SeededRandom;
  readonly #say: (line: string) => void;
  readonly #stallDetector: StallDetector = new StallDetector();
  readonly #faults: Map<string, number> = new Map();
  #history: History | undefined;
  #programs: readonly ClientUnderTest[] = [];
  #record: ClientsRecord = new ClientsRecord();
  #base: ClientsEvidence['base'] = { revision: 1, entries: new Map() };
  #unique = 0;
  /** The latest revision for which a compaction was requested. */
  #requestedCompaction = 0;
  #compactions = 0;
  #intervals = 0;
  #views = 0;
  #holds = 0;
  #gaps = 0;
  totals = { acknowledged: 0, unknown: 0, revision: 1 };

  constructor(cluster: Cluster, random: SeededRandom, { say = () => {} }: RunOptions) {
    this.#cluster = cluster;
    this.#random = random;
    this.#say = say;
  }

  /** Creates users, enables auth, and starts the programs. */
  async prepare(programs: number): Promise<void> {
    const cluster = this.#cluster;
    await enableAuth(cluster);
    const { auth } = cluster.members[0]!.client;
    const { username: name, password } = USER;
    await settle(() => auth.userAdd({ name, password }));
    await settle(() => auth.userGrantRole({ user: name, role: ROLES[0] }));
    this.#history = new History(cluster);
    // The certificate admits the connection; the user is authenticated by password.
    const tls = await cluster.certificates!.forUser('nobody');
    const unique = (): number => ++this.#unique;
    const requestedCompaction = (): number => this.#requestedCompaction;
    const start = (_: unknown, at: number): Promise<ClientUnderTest> =>
      ClientUnderTest.start({
        name: `p${at + 1}`,
        cluster,
        random: this.#random.split(),
        tls,
        user: USER,
        stallDetector: this.#stallDetector,
        unique,
        requestedCompaction,
      });
    this.#programs = await Promise.all(Array.from({ length: programs }, start));
  }

  /** Injects faults of all kinds, with a quiet point after each interval, until it has been awake for this long. */
  async injectFaults(forMs: number): Promise<void> {
    const random = this.#random;
    do {
      const record = this.#record;
      let isRunning = true;
      const running = (): boolean => isRunning;
      const work = Promise.all([
        ...this.#programs.map((program) => program.run(record, running)),
        this.#compact(running),
      ]);
      // Evaluated when all programs have finished.
      work.catch(() => undefined);
      if (this.#intervals === 0) forMs += await this.#warmUp();
      const endMs = Math.min(forMs, this.#stallDetector.activeMs + 20_000 + random.int(20_000));
      const seen: string[] = [];
      while (this.#stallDetector.activeMs < endMs) {
        for (let i = random.int(4) === 0 ? 2 : 1; i > 0; i--) seen.push(await this.#injectFault());
        await sleep(200 + random.int(random.int(3) === 0 ? 6_000 : 1_500));
        // Sometimes the next fault begins before this one ends.
        if (random.int(4) === 0) continue;
        heal(this.#cluster);
        await this.#cluster.waitForLeader(PATIENCE_MS);
        await sleep(random.int(4_000));
      }
      heal(this.#cluster);
      isRunning = false;
      await work;
      await this.#check();
      const { acknowledged, unknown, revision } = this.totals;
      const minutes = (this.#stallDetector.activeMs / 60_000).toFixed(1);
      this.#say(
        `${minutes} min awake: revision ${revision}, ${acknowledged} acknowledged, ${unknown} unknown: ${seen.join(', ')}`,
      );
    } while (this.#stallDetector.activeMs < forMs);
  }

  summary(): readonly string[] {
    const { acknowledged, unknown } = this.totals;
    const events = this.#programs.flatMap(({ watchers }) => watchers).reduce((sum, watcher) => sum + watcher.events, 0);
    const list = (counts: ReadonlyMap<string, number>): string =>
      [...counts]
        .sort((a, b) => b[1] - a[1])
        .map(([name, count]) => `${count} x ${name}`)
        .join(', ');
    return [
      `${(this.#stallDetector.activeMs / 60_000).toFixed(1)} minutes awake, ${this.#stallDetector.suspensions} times suspended, ${this.#intervals} quiet points`,
      `${acknowledged} acknowledged writes, ${unknown} of unknown outcome, ${events} watch events, ${this.#views} lists and replicas, ` +
        `${this.#holds} locks, permits, terms and leases, ${this.#compactions} compactions, ${this.#gaps} gaps they made`,
      `faults: ${list(this.#faults)}`,
      `errors: ${list(this.#record.errors)}`,
    ];
  }

  async close(): Promise<void> {
    await Promise.all(this.#programs.map((program) => program.close()));
    await this.#history?.close();
    this.#stallDetector.stop();
  }

  /** Faults begin when the programs are at work, however slow the machine is. @returns the time so far */
  async #warmUp(): Promise<number> {
    await until(() => this.#record.count('acked') >= WARM_UP_WRITES, 'the first writes', { timeoutMs: PATIENCE_MS });
    return this.#stallDetector.activeMs;
  }

  async #injectFault(): Promise<string> {
    const [cluster, programs, random] = [this.#cluster, this.#programs, this.#random];
    const faults = [...FAULTS, ...CLIENT_FAULTS];
    let fault = pick(random, faults);
    // Nothing can be observed while members start, so these faults are rarer.
    if (STARTS.has(fault.name) && random.int(2) === 0) fault = pick(random, faults);
    await fault(cluster, random, programs);
    this.#faults.set(fault.name, (this.#faults.get(fault.name) ?? 0) + 1);
    return fault.name;
  }

  /**
   * Compacts up to the current revision, even if programs still need older ones: only the history must have received
   * them.
   */
  async #compact(running: () => boolean): Promise<void> {
    const random = this.#random.split();
    while (running()) {
      await sleep(500 + random.int(3_000));
      const revision = this.#history!.next - 1 - random.int(3);
      if (revision <= this.#requestedCompaction) continue;
      this.#requestedCompaction = revision;
      const { client } = pick(random, this.#cluster.members);
      if ((await client.kv.compact({ revision }, { timeoutMs: 3_000 })).ok) this.#compactions += 1;
    }
  }

  /** All members run, all links work and there are no more writes: now all guarantees are checked. */
  async #check(): Promise<void> {
    const cluster = this.#cluster;
    const history = this.#history!;
    const record = this.#record;
    await cluster.waitHealthy(PATIENCE_MS);
    const revision = await cluster.waitSettled(PATIENCE_MS);
    await this.#stallDetector.until(() => history.next > revision, 30_000);
    const { log, receivedMs } = history.take(revision);
    const end = await history.snapshot(revision);
    const owed = (prefix: string): number =>
      log.findLast(({ changes }) => changes.some(({ key }) => key.startsWith(prefix)))?.revision ?? 0;
    await Promise.all(this.#programs.map((program) => program.settle(revision, owed, record)));
    const watchers = this.#programs.flatMap((program) => program.watchers);
    const evidence: ClientsEvidence = {
      base: this.#base,
      log,
      receivedMs,
      end,
      attempts: record.attempts,
      proclamations: record.proclamations,
      views: [...record.views, ...watchers.flatMap(({ resets }) => resets.splice(0))],
      watches: watchers.flatMap((watcher) => watcher.takeTraces(revision)),
      gaps: watchers.flatMap(({ gaps }) => gaps.splice(0)),
      additions: record.additions,
      holds: record.holds,
      stalls: this.#stallDetector.take(),
    };
    const violations = [
      ...checkClients(evidence),
      ...crashesOf(cluster),
      ...record.faults.map((text) => ({ rule: 'unexpected error', text })),
      ...history.faults.map((text) => ({ rule: 'history', text })),
    ];
    this.totals = {
      acknowledged: this.totals.acknowledged + record.count('acked'),
      unknown: this.totals.unknown + record.count('unknown'),
      revision,
    };
    this.#intervals += 1;
    this.#views += evidence.views.length;
    this.#holds += record.holds.length;
    this.#gaps += evidence.gaps.length;
    if (violations.length > 0) throw new ViolationError(violations, evidence);
    this.#record = new ClientsRecord(record, writtenValues(log));
    this.#base = end;
  }
}
