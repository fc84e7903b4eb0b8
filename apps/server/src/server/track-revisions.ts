import { hexId } from '@kontiki/cluster';
import { type Clock, messageOf } from '@kontiki/std';
import { RevisionFile } from '../console/revision-file.js';
import { RevisionRecord } from '../console/revision-record.js';
import type { RevisionTime } from '../console/revisions.js';
import type { ServingMember } from './serving-member.js';
import type { StartContext } from './start-context.js';

const INTERVAL_MS = 5000;

export interface TrackedRevisions {
  /** Up to the current revision. */
  readonly times: () => readonly RevisionTime[];
  readonly isInHistory: RevisionRecord['isInHistory'];
}

/** Samples the member's revision, and keeps the record in its file. The member also runs if that file cannot be used. */
export async function trackRevisions(
  { options, logger, onStopped }: StartContext,
  { member, rpc, ready }: ServingMember,
  clock: Clock,
): Promise<TrackedRevisions> {
  const { consensus, driver, store, opened } = member;
  let hasWarned = false;
  const warn = (error: unknown): undefined => {
    if (!hasWarned)
      logger.named('console').warn('the times of revisions may be lost at a restart', { error: messageOf(error) });
    hasWarned = true;
  };
  const file = await RevisionFile.open(opened.snap).catch(warn);
  const owner = `${hexId(consensus.clusterId)}/${hexId(consensus.memberId)}`;
  const saved = await file?.read().catch(warn);
  // After a crash, a forced new cluster may discard entries that were applied.
  const mayBeDiscarded = options.clustering.forceNewCluster && saved?.isFinal !== true;
  const record = new RevisionRecord(mayBeDiscarded ? undefined : saved, { owner, ...opened }, rpc.auditLog?.run);

  let isReady = false;
  let savedPosition = '';
  let writing: Promise<void> | undefined;
  const update = (isFinal = false): void => {
    const { revision } = store;
    record.sample(revision, clock.now() / 1000, isReady && consensus.hasLeader && store.paused === undefined);
    const { term } = consensus.raft();
    const position = `${term} ${revision} ${isFinal}`;
    if (writing !== undefined || position === savedPosition) return;
    savedPosition = position;
    writing = file
      ?.write(record.toSaved({ owner, term, index: driver.applied.value, revision }, isFinal))
      .catch(warn)
      .finally(() => {
        writing = undefined;
      });
  };
  update();
  const timer = clock.every(INTERVAL_MS, () => update());
  ready.then(
    () => {
      isReady = true;
      update();
    },
    // The server reports a start that has failed.
    () => {},
  );
  onStopped(async () => {
    timer.cancel();
    await writing;
    update(true);
    await writing;
    await file?.close().catch(warn);
  });
  return {
    times() {
      update();
      return record.times;
    },
    isInHistory: (run, revision) => record.isInHistory(run, revision),
  };
}
