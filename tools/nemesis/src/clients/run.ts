import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '@kontiki/std';
import { Certificates, Cluster } from '@kontiki-tools/harness';
import type { Violation } from '../check/index.js';
import { pick } from '../faults/context.js';
import { FAULTS, heal } from '../faults/faults.js';
import { enableAuth, ROLES, settle } from '../faults/permission-changes.js';
import type { NemesisReport, RunOptions } from '../run-nemesis.js';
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

/** Faults after which members must be restarted. */
const STARTS: ReadonlySet<string> = new Set(['kill', 'stop', 'restartAll']);

/** Ends a run that has violations; they are in the evidence. */
class BrokenPromises extends Error {
  readonly violations: readonly Violation[];
  readonly evidence: ClientsEvidence;

  constructor(violations: readonly Violation[], evidence: ClientsEvidence) {
    super(`${violations.length} violations`);
    this.violations = violations;
    this.evidence = evidence;
  }
}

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
  let failure: unknown;
  try {
    await run.prepare(options.load?.clients ?? 4);
    await run.injectFaults(options.minutes * 60_000);
  } catch (error) {
    failure = error;
  }
  heal(cluster);
  const crashes = run.crashes();
  await run.close();
  const violations = [
    ...(failure instanceof BrokenPromises ? failure.violations : crashes),
    ...(failure === undefined || failure instanceof BrokenPromises
      ? []
      : [{ rule: 'the run failed', text: textOf(failure) }]),
  ];
  const keep = options.keep === true && violations.length > 0;
  await cluster.dispose(keep);
  rmSync(secrets, { recursive: true, force: true });
  return {
    violations,
    lines: run.summary(),
    ...run.totals,
    ...(failure instanceof BrokenPromises ? { evidence: failure.evidence } : {}),
    ...(keep ? { directory: cluster.directory } : {}),
  };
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
  readonly #pulse: StallDetector = new StallDetector();
  readonly #faults: Map<string, number> = new Map();
  #history: History | undefined;
  #programs: readonly ClientUnderTest[] = [];
  #record: ClientsRecord = new ClientsRecord();
  #base: ClientsEvidence['base'] = { revision: 1, entries: new Map() };
  #unique = 0;
  /** The latest revision for which a compaction was requested. */
  #asked = 0;
  #compactions = 0;
  #stretches = 0;
  #views = 0;
  #reliances = 0;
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
    const asked = (): number => this.#asked;
    const start = (_: unknown, at: number): Promise<ClientUnderTest> =>
      ClientUnderTest.start({
        name: `p${at + 1}`,
        cluster,
        random: this.#random.split(),
        tls,
        user: USER,
        pulse: this.#pulse,
        unique,
        asked,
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
      const endMs = Math.min(forMs, this.#pulse.activeMs + 20_000 + random.int(20_000));
      const seen: string[] = [];
      while (this.#pulse.activeMs < endMs) {
        for (let i = random.int(4) === 0 ? 2 : 1; i > 0; i--) seen.push(await this.#oneTrouble());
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
      const minutes = (this.#pulse.activeMs / 60_000).toFixed(1);
      this.#say(
        `${minutes} min awake: revision ${revision}, ${acknowledged} acknowledged, ${unknown} unknown: ${seen.join(', ')}`,
      );
    } while (this.#pulse.activeMs < forMs);
  }

  crashes(): Violation[] {
    return this.#cluster.members.flatMap(({ name, crash, process }) =>
      crash === undefined ? [] : [{ rule: 'crash', text: `${name} ended by itself: ${process.log(2_000)}` }],
    );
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
      `${(this.#pulse.activeMs / 60_000).toFixed(1)} minutes awake, ${this.#pulse.suspensions} times suspended, ${this.#stretches} quiet points`,
      `${acknowledged} acknowledged writes, ${unknown} of unknown outcome, ${events} watch events, ${this.#views} lists and replicas, ` +
        `${this.#reliances} locks, permits, terms and leases, ${this.#compactions} compactions, ${this.#gaps} gaps they made`,
      `faults: ${list(this.#faults)}`,
      `errors: ${list(this.#record.errors)}`,
    ];
  }

  async close(): Promise<void> {
    await Promise.all(this.#programs.map((program) => program.close()));
    await this.#history?.close();
    this.#pulse.stop();
  }

  async #oneTrouble(): Promise<string> {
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
      if (revision <= this.#asked) continue;
      this.#asked = revision;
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
    await this.#pulse.until(() => history.next > revision, 30_000);
    const { log, heardMs } = history.take(revision);
    const end = await history.snapshot(revision);
    const owed = (prefix: string): number =>
      log.findLast(({ changes }) => changes.some(({ key }) => key.startsWith(prefix)))?.revision ?? 0;
    await Promise.all(this.#programs.map((program) => program.settle(revision, owed, record)));
    const watchers = this.#programs.flatMap((program) => program.watchers);
    const evidence: ClientsEvidence = {
      base: this.#base,
      log,
      heardMs,
      end,
      writes: record.writes,
      views: [...record.views, ...watchers.flatMap(({ resets }) => resets.splice(0))],
      watches: watchers.flatMap((watcher) => watcher.takeTraces(revision)),
      gaps: watchers.flatMap(({ gaps }) => gaps.splice(0)),
      additions: record.additions,
      reliances: record.reliances,
      stalls: this.#pulse.take(),
    };
    const violations = [
      ...checkClients(evidence),
      ...this.crashes(),
      ...record.faults.map((text) => ({ rule: 'unexpected error', text })),
      ...history.faults.map((text) => ({ rule: 'history', text })),
    ];
    this.totals = {
      acknowledged: this.totals.acknowledged + record.count('acked'),
      unknown: this.totals.unknown + record.count('unknown'),
      revision,
    };
    this.#stretches += 1;
    this.#views += evidence.views.length;
    this.#reliances += record.reliances.length;
    this.#gaps += evidence.gaps.length;
    if (violations.length > 0) throw new BrokenPromises(violations, evidence);
    const puts = log.flatMap(({ changes }) => changes.flatMap((change) => (change.type === 'put' ? [change] : [])));
    this.#record = new ClientsRecord(record, new Set(puts.map(({ entry }) => entry.value)));
    this.#base = end;
  }
}

function textOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
