import { OfflineError, SnapshotReader } from '@kontiki/datadir/offline';
import { fromLatin1 } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import type { SavedKey, Selected } from '@kontiki/transfer';
import type { Invocation } from '../command-line/command.js';
import { Exit, ExitCode } from '../process/exit.js';
import { BackupError } from './errors.js';
import { fetchSnapshot } from './locations/snapshot-object.js';
import { savedKeysOf, selectKeys } from './read/prefix-state.js';

/** Reads keys from the snapshot that `--snapshot` names: at `--rev`, or else at its last revision. @throws Exit */
export async function readSnapshotKeys(
  invocation: Invocation,
  target: Selected,
): Promise<{ readonly keys: readonly SavedKey[]; readonly revision: number }> {
  const [path, wanted] = [invocation.flags.text('snapshot'), invocation.flags.number('rev')];
  await using fetched = await fetchSnapshot(invocation, path, []);
  const selector = { key: fromLatin1('key' in target ? target.key : target.folder), isPrefix: 'folder' in target };
  try {
    const file = fetched?.file ?? (await nodeFileSystem.open(path, 'read'));
    try {
      const snapshot = await SnapshotReader.open(file);
      const [oldest, revision] = [Math.max(snapshot.compactedRevision, 1), wanted || snapshot.revision];
      if (revision < oldest || revision > snapshot.revision)
        throw new BackupError(
          'REFUSED',
          `it has the revisions ${oldest} to ${snapshot.revision}: give one of them, or no --rev`,
        );
      return { keys: savedKeysOf(await selectKeys({ versions: snapshot.versionsAt(revision) }, [selector])), revision };
    } finally {
      if (fetched === undefined) await file.close();
    }
  } catch (cause) {
    const isUnreadable = cause instanceof OfflineError || (cause as NodeJS.ErrnoException).syscall !== undefined;
    if (!isUnreadable && !(cause instanceof BackupError)) throw cause;
    const remedy = isUnreadable ? '. Name a file that "snapshot save" has written' : '';
    throw new Exit(ExitCode.Error, `${path}: ${(cause as Error).message}${remedy}\nNothing was written`, { cause });
  }
}
