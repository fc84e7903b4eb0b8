/*
 * Advice for a member whose files cannot be used. The remedy that loses nothing comes first, and the others name their condition.
 */

const REBUILD =
  'If a majority of the cluster is healthy, run "kontikictl member rebuild" for this member, move its data directory away, ' +
  'and start it with the settings that the command prints';

export const REBUILD_OR_RESTORE: string = `${REBUILD}. Only if no other member has the data, restore a backup into an empty directory`;

/** For a sound log without a usable database. */
export const REPAIR_OR_REBUILD: string =
  'Check that --data-dir and --wal-dir are right and mounted, then run "kontikictl repair" with the same two flags: ' +
  `it changes nothing unless the log still has every write. If it refuses, replace the data. ${REBUILD_OR_RESTORE}`;

/** For a sound database without a usable log. */
export const REBUILD_OR_FORCE: string =
  `${REBUILD}. Only if the majority is lost for good, or this was the only member, found a new cluster on the database alone: ` +
  'move any log away and start with --force-new-cluster';
