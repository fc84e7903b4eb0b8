/*
 * `etcdutl snapshot restore` keeps the revision of its snapshot, so the restored member would use revisions again that
 * clients have seen. A member that is restored alone can make up for that, while it converts its directory.
 */
import type { Backend, Records } from '@kontiki/mvcc';
import { decodeRevision, HISTORY_TABLE, readMarks } from '@kontiki/mvcc/internal';
import type { FileSystem } from '@kontiki/std';

/** In `member`, where etcd does not look. It says that the operator has asked for the revisions of the snapshot. */
const KEEPS_REVISIONS = 'kontiki-keeps-revisions';

/** Durable. @param snap  `member/snap` */
export async function markRevisionsKept(fileSystem: FileSystem, snap: string): Promise<void> {
  await (await fileSystem.open(`${memberOf(snap)}/${KEEPS_REVISIONS}`, 'create')).close();
  await fileSystem.syncDirectory(memberOf(snap));
}

export function areRevisionsKept(fileSystem: FileSystem, snap: string): Promise<boolean> {
  return fileSystem.exists(`${memberOf(snap)}/${KEEPS_REVISIONS}`);
}

function memberOf(snap: string): string {
  return snap.slice(0, snap.lastIndexOf('/'));
}

/** Follows the rows of a restored database, in order. */
export class RestoredRevision {
  #latest = 1;
  #isLastEmpty = false;

  add(table: string, records: Records): void {
    const last = records.at(-1);
    if (table !== HISTORY_TABLE || last === undefined) return;
    this.#latest = decodeRevision(last[0]).main;
    this.#isLastEmpty = last[1].length === 0;
  }

  /**
   * @returns the revision of the loaded database; `undefined` if its restore has raised it. That leaves an empty last
   * version, whose compaction is scheduled, but not finished
   */
  unraised(backend: Backend): number | undefined {
    const { scheduled = 0, finished = 0 } = readMarks(backend);
    const isRaised = this.#isLastEmpty && scheduled === this.#latest && finished < scheduled;
    return isRaised ? undefined : Math.max(this.#latest, scheduled, finished);
  }
}
