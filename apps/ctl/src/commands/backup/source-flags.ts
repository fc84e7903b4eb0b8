import { IDENTITY_FILE, s3Flags, TEMP_DIR } from '../../backup/locations/flags.js';
import type { Flag } from '../../command-line/flag.js';
import { SSH_USER } from '../folder-commands.js';

/** For a command that reads a backup, and by default that of the cluster folder. */
export const SOURCE_FLAGS: readonly Flag[] = [
  {
    name: 'from',
    type: 'string',
    usage: "backup location: a directory, or s3://bucket/prefix (default: the cluster folder's backup)",
  },
  ...s3Flags,
  SSH_USER,
  TEMP_DIR,
];

/** For a command that reads a backup if it needs compacted revisions. */
export const HISTORY_SOURCE_FLAGS: readonly Flag[] = [...SOURCE_FLAGS, IDENTITY_FILE];
