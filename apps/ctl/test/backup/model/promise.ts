/*
 * The promise of backups, as checks of a world against what its cluster has really had.
 */
import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import { readCatalog } from '../../../src/backup/catalog.js';
import { isBackupError } from '../../../src/backup/errors.js';
import { lastPollOf } from '../../../src/backup/format/index-record.js';
import { listBackup } from '../../../src/backup/listing.js';
import { MAX_SILENCE_MS } from '../../../src/backup/read/find-point.js';
import type { PointOptions } from '../../../src/backup/read/restore-point.js';
import { findRecoveryWindows, type RevisionRange, rangesOf } from '../../../src/backup/restorable.js';
import type { Verification } from '../../../src/backup/verify.js';
import { type ClusterState, type Contents, contentsOf, lineageOf } from './cluster-state.js';
import type { Moment } from './model-cluster.js';
import type { Restored, World } from './world.js';

/** What has happened in a history that limits what a backup can know. */
export interface Troubles {
  /** Names of damaged files. */
  readonly damaged: Set<string>;
  hasClockJumped: boolean;
  /** Changes may have been received later than they were made. */
  hasLagged: boolean;
}

/** A moment at which the backup was up to date. */
interface Run {
  readonly state: ClusterState;
  readonly chain: number;
  readonly timeMs: number;
  readonly processes: readonly number[];
  readonly replacements: number;
}

export class Promises {
  readonly #world: World;
  readonly #troubles: Troubles;
  /** That were compared with the model. */
  restores = 0;
  #lastRun: Run | undefined;

  constructor(world: World, troubles: Troubles) {
    this.#world = world;
    this.#troubles = troubles;
  }

  /** Right after a run, `latest` is the cluster, in everything. */
  async checkUpToDate(moment: Moment): Promise<void> {
    const all = ({ revision, keys, users, leases, hasAlarm }: Contents) => ({
      revision,
      keys,
      users,
      leases,
      hasAlarm,
    });
    const restored = await this.#restore({ point: { kind: 'latest' } });
    assert.deepEqual(all(restored), all(contentsOf(moment.state)));
    const { processes, replacements } = this.#world.cluster;
    const { timeMs } = this.#world.health.newest!;
    const run = { state: moment.state, chain: restored.chain, timeMs, processes, replacements };
    if (this.#lastRun !== undefined) await this.#checkNothingLost(this.#lastRun, run);
    this.#lastRun = run;
  }

  /** The points after it may be removed. */
  forgetLastRun(): void {
    this.#lastRun = undefined;
  }

  /** Restarts, changes of the leader, and writers that end or fail cost only the points that nobody can know. */
  async #checkNothingLost(before: Run, after: Run): Promise<void> {
    const { damaged, hasClockJumped } = this.#troubles;
    const [firstRevision, lastRevision] = [before.state.revision, after.state.revision];
    if (damaged.size > 0 || before.replacements !== after.replacements || after.state.compacted > firstRevision) return;
    assert.equal(after.chain, before.chain, 'a new chain without a reason');
    if (contentsOf(before.state).users !== contentsOf(after.state).users) return;
    const hasSurvivor =
      this.#world.cluster.hasMetrics && after.processes.some((each) => before.processes.includes(each));
    if (hasSurvivor || (after.state.authRevision === 1 && !after.state.isAuthEnabled)) {
      const { ranges } = listBackup(await readCatalog(this.#world.reading));
      const listed = ranges.filter(({ chain }) => chain === after.chain).flatMap(revisionsOf);
      const lost = revisionsOf({ firstRevision, lastRevision }).filter((revision) => !listed.includes(revision));
      assert.deepEqual(lost, [], `the revisions ${lost} are lost without a reason`);
    }
    if (hasSurvivor && firstRevision === lastRevision && !hasClockJumped) {
      await this.#checkTime(Math.floor((before.timeMs + after.timeMs) / 2), after.chain);
    }
  }

  /** @returns undefined if there is no backup yet */
  async verify(): Promise<Verification | undefined> {
    if (this.#world.place.names().length === 0) return undefined;
    const verification = await this.#world.verify();
    const { damage, records } = verification.catalog;
    const { damaged } = this.#troubles;
    if (damaged.size === 0) assert.deepEqual([...damage.values()], []);
    for (const { file } of records)
      assert.equal(damage.has(file.name), damaged.has(file.name), `verify of ${file.name}`);
    return verification;
  }

  /** Every point that is listed is restored, and is right. Every other one is right or refused. */
  async checkAllPoints(sampleTimes: readonly number[]): Promise<void> {
    const verification = await this.verify();
    if (verification === undefined) return;
    const { ranges, catalog } = verification;
    if (this.#troubles.damaged.size === 0)
      assert.deepEqual(listBackup(await readCatalog(this.#world.reading)).ranges, ranges);
    const highest = Math.max(...catalog.records.map((record) => lastPollOf(record).revision));
    for (const range of ranges) {
      // Of two ranges with the same revision the later one counts.
      const { lastTimeMs } = ranges.findLast(({ chain }) => chain === range.chain)!;
      const states = this.#statesOf({ ...range, lastTimeMs });
      for (const revision of revisionsOf(range)) {
        const restored = await this.#restore({ point: { kind: 'revision', revision }, chain: range.chain });
        const candidates = states.filter((state) => state.revision === revision);
        this.#expectOneOf(restored, candidates, `revision ${revision} of chain ${range.chain}`);
        assert(restored.bumpRevision === 0 || revision + restored.bumpRevision > highest + 1e8, 'revisions come again');
      }
      for (const timeMs of new Set([range.firstTimeMs, range.lastTimeMs])) await this.#checkTime(timeMs, range.chain);
    }
    for (const range of rangesOf(findRecoveryWindows(catalog)).keysOnly) {
      const wanted = { point: { kind: 'revision', revision: range.firstRevision }, chain: range.chain } as const;
      await assert.rejects(this.#restore(wanted), /--users-from/);
      const restored = await this.#restore({ ...wanted, usersFrom: 'after' });
      const states = this.#statesOf({ ...range, firstRevision: range.firstRevision - 1 });
      const isRight = (state: ClusterState): boolean =>
        state.revision === range.firstRevision && contentsOf(state).keys === restored.keys;
      assert(states.some(isRight), 'wrong keys');
    }
    for (const timeMs of sampleTimes) await this.#checkTime(timeMs);
    await this.checkLatest();
  }

  /** What a service reports as its newest point can be restored, whatever has happened to the files. */
  async checkHealth(): Promise<void> {
    const { newest } = this.#world.health;
    if (newest === undefined) return;
    const restored = await this.#restore({ point: { kind: 'latest' } }).catch(({ message }: Error) =>
      assert.fail(`false health: ${message}`),
    );
    assert(restored.revision >= newest.revision, 'false health: an older point is the latest');
  }

  /** It is not older than what a writer has reported, or is refused because of damage. */
  async checkLatest(): Promise<void> {
    const { newest } = this.#world.health;
    const restoring = this.#restore({ point: { kind: 'latest' } });
    const restored = await (newest === undefined || this.#troubles.damaged.size > 0
      ? restoring.catch(ifRefused)
      : restoring);
    if (restored === undefined) return;
    const { moments } = this.#world.cluster;
    const reported = moments.findIndex(
      ({ state }, i) => state.revision === newest?.revision && this.#wasAt(i, newest.timeMs),
    );
    const since = moments.slice(this.#troubles.hasClockJumped ? 0 : Math.max(0, reported));
    this.#expectOneOf(
      restored,
      since.map(({ state }) => state),
      'latest',
    );
  }

  /** @param chain  that lists this time, which must be restored then */
  async #checkTime(timeMs: number, chain?: number): Promise<void> {
    const { hasClockJumped, hasLagged } = this.#troubles;
    const restoring = this.#restore({ point: { kind: 'time', timeMs }, chain });
    const restored = await (chain === undefined || hasClockJumped ? restoring.catch(ifRefused) : restoring);
    if (restored === undefined) return;
    const says = (text: string): boolean => restored.notes.some((note) => note.includes(text));
    const isEarlier =
      (hasLagged && says('was received after that time')) ||
      says('Users or roles were changed') ||
      says('was connecting anew');
    const states = this.#statesBetween(timeMs - (isEarlier ? MAX_SILENCE_MS : 0), timeMs);
    this.#expectOneOf(restored, states, new Date(timeMs).toISOString());
  }

  /**
   * What the revisions of a range stand for: the states that the cluster had in its time, and those that have led to them
   * since its first revision. These can be older than the range if a restore has brought them.
   */
  #statesOf({ firstRevision, firstTimeMs, lastTimeMs }: RevisionRange): readonly ClusterState[] {
    const states = this.#statesBetween(firstTimeMs, lastTimeMs);
    return [...new Set([...states, ...states.flatMap(lineageOf).filter(({ revision }) => revision > firstRevision)])];
  }

  #statesBetween(fromMs: number, toMs: number): readonly ClusterState[] {
    const isBetween = (i: number): boolean => this.#troubles.hasClockJumped || this.#wasAt(i, fromMs, toMs);
    return this.#world.cluster.moments.flatMap(({ state }, i) => (isBetween(i) ? state : []));
  }

  /** Whether the cluster had a state within a period. */
  #wasAt(position: number, fromMs: number, toMs: number = fromMs): boolean {
    const { moments } = this.#world.cluster;
    return moments[position]!.timeMs <= toMs && (moments[position + 1]?.timeMs ?? Number.POSITIVE_INFINITY) >= fromMs;
  }

  #expectOneOf(restored: Restored, states: readonly ClusterState[], name: string): void {
    const candidates = states.map(contentsOf);
    if (candidates.some((truth) => isSame(restored, truth))) return;
    const nearest = candidates.findLast(({ revision }) => revision === restored.revision) ?? candidates.at(-1);
    assert.fail(`wrong restore of ${name}: ${inspect(restored)}\nthe cluster had ${inspect(nearest)}`);
  }

  async #restore(options: PointOptions): Promise<Restored> {
    const bump = ++this.restores % 2 === 0 ? 'single' : 0;
    return this.#world.restore(options, bump).catch((error: Error) => {
      // The operator knows that the cluster was restored, and wants the new history.
      const [, chain] = /^the cluster has lost data .* or --chain (\d+)$/.exec(error.message) ?? [];
      if (chain === undefined || this.#world.cluster.replacements === 0) throw error;
      return this.#world.restore({ ...options, chain: Number(chain) }, bump);
    });
  }
}

function isSame(restored: Restored, truth: Contents): boolean {
  const hasLease = (id: bigint): boolean =>
    restored.leases.get(id) === truth.leases.get(id) ||
    (restored.leases.has(id) && restored.uncertainLeases.includes(id));
  const { revision, keys, users } = restored;
  return revision === truth.revision && keys === truth.keys && users === truth.users && truth.attached.every(hasLease);
}

function ifRefused(error: unknown): undefined {
  if (!isBackupError(error, 'UNKNOWN_POINT')) throw error;
  return undefined;
}

export function revisionsOf({
  firstRevision,
  lastRevision,
}: Pick<RevisionRange, 'firstRevision' | 'lastRevision'>): readonly number[] {
  return Array.from({ length: lastRevision - firstRevision + 1 }, (_, i) => firstRevision + i);
}
