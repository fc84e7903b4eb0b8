/*
 * Advice for a member whose files cannot be used. The remedy that loses nothing comes first, and the others name their condition.
 */

const REBUILD =
  'If a majority of the cluster is healthy, run "kontikictl member rebuild" for this member, move its data directory away, ' +
  'and start it with the settings that the command prints';

export const REBUILD_OR_RESTORE: string = `${REBUILD}. Only if no other member has the data, restore a backup into an empty directory`;

/** For a sound database without a usable log. */
export const REBUILD_OR_FORCE: string =
  `${REBUILD}. Only if the majority is lost for good, or this was the only member, found a new cluster on the database alone: ` +
  'move any log away and start with --force-new-cluster';
