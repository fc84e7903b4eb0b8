/*
 * A member whose log or database was deleted or replaced leaves raft, because no start would find what it acknowledges.
 * Its process stays: the open files may be the last copy, also in a cluster, and a restart could found an empty one.
 */
import { hexId } from '@kontiki/cluster';
import type { Parts } from '../../member-parts.js';
import type { StartContext } from '../context/start-context.js';
import { leaveRaft, type StartedRaft } from './start-raft.js';

const CHECK_MS = 1000;

/** Makes a loss of the member's files the trouble `files_lost`, which lasts until the member stops. */
export function watchLiveFiles(
  { options, dependencies: { liveFiles }, sharedClock, trouble, onStop, fail }: StartContext,
  { driver, transport, leadership }: StartedRaft,
  { consensus }: Parts<'consensus'>,
): void {
  if (liveFiles === undefined) return;
  liveFiles.onLoss((loss) => {
    const save = `"kontikictl --endpoints ${options.advertise.clientUrls[0]} snapshot save --consistency=s rescued.db"`;
    const remedy = consensus.isOnlyVoter
      ? 'Then stop it, and restore that snapshot into an empty directory'
      : `Then, if a majority is healthy, stop it and run "kontikictl member rebuild ${hexId(consensus.memberId)}" against the other members`;
    trouble.begin(
      'files_lost',
      `${loss}. Do not restart the member yet, because its process may hold the only copy of the data. First run ${save}. ` +
        `${remedy}. See "The files of a running member are lost" in docs/reference/data-directory.md`,
    );
    driver.stop().catch(fail);
    if (!consensus.isOnlyVoter) leaveRaft(driver.status(), transport, leadership);
  });
  let isChecking = false;
  const timer = sharedClock.every(CHECK_MS, async () => {
    if (isChecking) return;
    isChecking = true;
    await liveFiles.check();
    isChecking = false;
  });
  onStop(async () => {
    timer.cancel();
    liveFiles.release();
  });
}
