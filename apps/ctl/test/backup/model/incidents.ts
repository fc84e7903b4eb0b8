/*
 * Steps of a history that take several commands of an operator, each with what must hold afterwards.
 */
import assert from 'node:assert/strict';
import type { Random } from '@kontiki/std';
import { isBackupError } from '../../../src/backup/errors.js';
import { BackupReader } from '../../../src/backup/read/backup-reader.js';
import { type LoggedChange, readLog } from '../../../src/backup/read/change-log.js';
import { formatExactPoint, parsePoint } from '../../../src/backup/read/point.js';
import { contentsOf, emptyState } from './cluster-state.js';
import type { World } from './world.js';

const LATEST = { point: { kind: 'latest' } } as const;

export interface Operator {
  readonly world: World;
  readonly random: Random;
  write(): void;
  /** A run by cron, which must succeed. */
  cron(): Promise<void>;
}

/** The backup goes on between the restores of three members, and sees the cluster that the first ones have formed. */
export async function restoreThreeMembers({ world, random, write, cron }: Operator): Promise<void> {
  const { cluster } = world;
  await cron();
  const { chain, lastRevision: revision } = (await world.verify()).ranges.at(-1)!;
  const command = { point: { kind: 'revision', revision }, chain } as const;
  const first = await world.restore(command, 'one of several').catch((error: Error) => {
    const [, bump] = /give each --bump-revision (\d+)/.exec(error.message) ?? assert.fail(error);
    return world.restore(command, Number(bump));
  });
  if (random.int(2) === 0) cluster.replace(cluster.state, first.bumpRevision);
  cluster.administer('users', 'late', String(random.int(100)));
  if (random.int(2) === 0) write();
  await cron();
  const second = await world.restore(command, 'one of several').catch((error: unknown) => {
    if (!isBackupError(error, 'UNKNOWN_POINT')) throw error;
  });
  assert.equal(second?.bumpRevision ?? first.bumpRevision, first.bumpRevision, 'members have different revisions');
  const third = await world.restore({ point: parsePoint(formatExactPoint(revision, first), 0)! }, first.bumpRevision);
  assert.deepEqual({ ...third, notes: [] }, { ...first, notes: [] }, 'members start from different states');
}

/** As Kubernetes does between two runs by cron. */
export async function compactBetweenRuns({ world, write, cron }: Operator): Promise<void> {
  const { cluster } = world;
  cluster.meanwhile = () => undefined;
  await cron();
  const recorded = cluster.state.revision;
  for (const value of '123') cluster.put('c', value);
  const compacted = cluster.state.revision;
  cluster.compact(compacted);
  for (let i = 0; i < 3; i++) write();
  await cron();
  assert.equal(world.health.breaks?.gapMs, world.health.newest?.timeMs, 'the metrics do not name the gap');
  const { chain } = (await world.verify()).ranges.at(-1)!;
  const logged: LoggedChange[] = [];
  const show = async (changes: readonly LoggedChange[]): Promise<void> => void logged.push(...changes);
  const { breaks } = await readLog(new BackupReader(world.reading), { selectors: [], chain }, show);
  assert.deepEqual(
    breaks.map(({ kind, firstRevision, lastRevision }) => [kind, firstRevision, lastRevision]),
    [['gap', recorded + 1, compacted - 1]],
  );
  assert.deepEqual(
    logged.map(({ revision, event }) => `${revision} ${Buffer.from(event!.kv!.key)}`),
    cluster.state.history.flatMap(({ modRevision, key }) => (modRevision > compacted ? `${modRevision} ${key}` : [])),
    'the log lacks changes that the backup has',
  );
}

/** The only member comes back without its disk, and cron goes on with its run and its prune. */
export async function returnEmpty({ world, random, cron }: Operator): Promise<void> {
  const { cluster } = world;
  cluster.meanwhile = () => undefined;
  cluster.put('c', 'precious');
  await cron();
  const { chain } = (await world.verify()).ranges.at(-1)!;
  const { keys } = contentsOf(cluster.state);
  cluster.replace(emptyState(cluster.state.clusterId));
  await cron();
  assert.equal(
    world.health.breaks?.newHistoryMs,
    world.health.newest?.timeMs,
    'the metrics do not name the new history',
  );
  await assert.rejects(world.restore(LATEST), /--chain/, 'the empty cluster is `latest`');
  await world.prune(random.int(2) === 0 ? { fulls: 1 } : { hours: 1, days: 1 });
  const kept = await world.restore({ ...LATEST, chain }).catch(() => assert.fail('prune has removed the real data'));
  assert.equal(kept.keys, keys);
}
