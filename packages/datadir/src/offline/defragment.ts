import { type Backend, MvccStore } from '@kontiki/mvcc';
import { readMarks } from '@kontiki/mvcc/internal';
import { systemClock } from '@kontiki/std/node';
import { type CommandOptions, Meter } from '../progress.js';
import { findDataDirectory } from './data-directory.js';
import { nodeHost } from './host.js';
import { rewriteDatabase } from './rewrite-database.js';
import { withStoppedMember } from './stopped-member.js';

export interface DefragmentOptions extends CommandOptions {
  /** The directory of a stopped etcd or Kontiki. */
  readonly dataDirectory: string;
  /** Where the log is, when it is not in the data directory. */
  readonly walDirectory?: string;
  /** Called with the path and the size of the database, before it is changed. */
  readonly onStart?: (database: { readonly path: string; readonly sizeBytes: number }) => void;
}

/** The sizes of the database on the disk. */
export interface DefragmentResult {
  readonly sizeBytesBefore: number;
  readonly sizeBytesAfter: number;
}

/**
 * Gives the space of deleted data back to the disk. A crash leaves the database as it was, or defragmented.
 * @throws OfflineError `OFFLINE_NOT_FOUND`, `OFFLINE_IN_USE`, `OFFLINE_CORRUPT`
 */
export async function defragment(options: DefragmentOptions): Promise<DefragmentResult> {
  const { dataDirectory } = options;
  const onStart = (sizeBytes: number): void =>
    options.onStart?.({ path: `${dataDirectory}/member/snap/db`, sizeBytes });
  if ((await findDataDirectory(dataDirectory)).kind === 'etcd') {
    const sizes = (await rewriteDatabase(nodeHost, options, (_, sizeBytes) => {
      onStart(sizeBytes);
      return true;
    }))!;
    return { sizeBytesBefore: sizes.before, sizeBytesAfter: sizes.after };
  }
  return withStoppedMember('rewrite', options, async ({ backend }) => {
    const sizeBytesBefore = backend.sizeBytes();
    onStart(sizeBytesBefore);
    await finishCompaction(backend);
    const meter = new Meter(options, 'write', backend.sizeInUseBytes());
    await backend.defragment();
    meter.finish();
    return { sizeBytesBefore, sizeBytesAfter: backend.sizeBytes() };
  });
}

/** A member that stops during a compaction leaves some of the compacted versions for its next start. */
async function finishCompaction(backend: Backend): Promise<void> {
  const { scheduled = -1, finished = -1 } = readMarks(backend);
  if (scheduled <= finished) return;
  const store = await MvccStore.open({ backend, clock: systemClock, compactionPauseMs: 0 });
  await store.compacted().finally(() => store.close());
}
