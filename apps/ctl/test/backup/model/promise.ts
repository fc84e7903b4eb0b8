/*
 * The promise of backups, as checks of a world against what its cluster has really had.
 */
import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import { readCatalog } from '../../../src/backup/catalog.js';
import { isBackupError } from '../../../src/backup/errors.js';
import { lastCheckOf } from '../../../src/backup/format/index-record.js';
import { listBackup } from '../../../src/backup/listing.js';
import { MAX_SILENCE_MS } from '../../../src/backup/read/find-point.js';
import type { PointOptions } from '../../../src/backup/read/restore-point.js';
import { findStretches, type RevisionRange, rangesOf } from '../../../src/backup/restorable.js';
import type { Verification } from '../../../src/backup/verify.js';
import { type Contents, contentsOf } from './cluster-state.js';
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

export class Promises {
  readonly #world: World;
  readonly #troubles: Troubles;
  /** That were compared with the model. */
  restores = 0;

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
    const highest = Math.max(...catalog.records.map((record) => lastCheckOf(record).revision));
    for (const range of ranges) {
      for (const revision of revisionsOf(range)) {
        const restored = await this.#restore({ point: { kind: 'revision', revision }, chain: range.chain });
        this.#expectOneOf(restored, this.#momentsOf(range, revision), `revision ${revision} of chain ${range.chain}`);
        assert(restored.bumpRevision === 0 || revision + restored.bumpRevision > highest + 1e8, 'revisions come again');
      }
      for (const timeMs of new Set([range.firstTimeMs, range.lastTimeMs])) await this.#checkTime(timeMs, range.chain);
    }
    for (const range of rangesOf(findStretches(catalog)).keysOnly) {
      const wanted = { point: { kind: 'revision', revision: range.firstRevision }, chain: range.chain } as const;
      await assert.rejects(this.#restore(wanted), /--users-from/);
      const restored = await this.#restore({ ...wanted, usersFrom: 'after' });
      const moments = this.#momentsOf(range, range.firstRevision);
      assert(
        moments.some(({ state }) => contentsOf(state).keys === restored.keys),
        'wrong keys',
      );
    }
    for (const timeMs of sampleTimes) await this.#checkTime(timeMs);
    await this.checkLatest();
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
    this.#expectOneOf(restored, moments.slice(this.#troubles.hasClockJumped ? 0 : Math.max(0, reported)), 'latest');
  }

  /** @param chain  that lists this time, which must be restored then */
  async #checkTime(timeMs: number, chain?: number): Promise<void> {
    const { hasClockJumped, hasLagged } = this.#troubles;
    const restoring = this.#restore({ point: { kind: 'time', timeMs }, chain });
    const restored = await (chain === undefined || hasClockJumped ? restoring.catch(ifRefused) : restoring);
    if (restored === undefined) return;
    const isEarlier = hasLagged || restored.notes.some((note) => note.startsWith('Users or roles were changed'));
    const fromMs = timeMs - (isEarlier ? MAX_SILENCE_MS : 0);
    // What a restore takes back between two checks that find the same is not seen.
    const { replacedMs, snapshots } = this.#world.cluster;
    const undoneMs = replacedMs.find((ms) => ms > timeMs) ?? Number.POSITIVE_INFINITY;
    const next = snapshots.find((each) => each.timeMs > timeMs);
    const unseen = next !== undefined && next.timeMs >= undoneMs ? [next] : [];
    const moments = this.#world.cluster.moments.filter((_, i) => hasClockJumped || this.#wasAt(i, fromMs, timeMs));
    this.#expectOneOf(restored, [...unseen, ...moments], new Date(timeMs).toISOString());
  }

  #momentsOf({ firstTimeMs }: RevisionRange, revision: number): readonly Moment[] {
    const { hasClockJumped, hasLagged } = this.#troubles;
    // A restored cluster brings revisions of earlier times. Of two ranges with the same revision the later one counts.
    const isAnyTime = hasClockJumped || hasLagged || this.#world.cluster.replacedMs.length > 0;
    const isInRange = (i: number): boolean => isAnyTime || this.#wasAt(i, firstTimeMs, Number.POSITIVE_INFINITY);
    return this.#world.cluster.moments.filter(({ state }, i) => state.revision === revision && isInRange(i));
  }

  /** Whether the cluster had a state within a period. */
  #wasAt(position: number, fromMs: number, toMs: number = fromMs): boolean {
    const { moments } = this.#world.cluster;
    return moments[position]!.timeMs <= toMs && (moments[position + 1]?.timeMs ?? Number.POSITIVE_INFINITY) >= fromMs;
  }

  #expectOneOf(restored: Restored, moments: readonly Moment[], name: string): void {
    const candidates = moments.flatMap((moment) => [contentsOf(moment.state), ...this.#seenOtherwise(moment)]);
    if (candidates.some((truth) => isSame(restored, truth))) return;
    const nearest = candidates.findLast(({ revision }) => revision === restored.revision) ?? candidates.at(-1);
    assert.fail(`wrong restore of ${name}: ${inspect(restored)}\nthe cluster had ${inspect(nearest)}`);
  }

  /** Nobody can tell that a restore has taken a change of users back, if the next check finds that it was made again. */
  #seenOtherwise({ timeMs, state }: Moment): readonly Contents[] {
    const { replacedMs, snapshots } = this.#world.cluster;
    const sinceMs = replacedMs.findLast((ms) => ms <= timeMs) ?? Number.NEGATIVE_INFINITY;
    const before = snapshots.findLast((each) => each.timeMs <= timeMs);
    const after = snapshots.find((each) => each.timeMs > timeMs);
    if (before === undefined || after === undefined || before.timeMs >= sinceMs) return [];
    const { users } = contentsOf(after.state);
    return contentsOf(before.state).users === users ? [{ ...contentsOf(state), users }] : [];
  }

  async #restore(options: PointOptions): Promise<Restored> {
    return this.#world.restore(options, ++this.restores % 2 === 0);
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

export function revisionsOf({ firstRevision, lastRevision }: RevisionRange): readonly number[] {
  return Array.from({ length: lastRevision - firstRevision + 1 }, (_, i) => firstRevision + i);
}
