import { IDENTITY_FILE, s3Flags, TEMP_DIR } from '../../backup/locations/flags.js';
import type { Flag } from '../../command-line/flag.js';

/** For a snapshot that is encrypted, compressed or in object storage. */
export const SNAPSHOT_FLAGS: readonly Flag[] = [IDENTITY_FILE, ...s3Flags, TEMP_DIR];
