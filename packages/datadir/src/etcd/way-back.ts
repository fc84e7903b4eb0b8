import { hexId, type Member } from '@kontiki/cluster';
import type { FileSystem } from '@kontiki/std';
import { freeName } from '../layout/move-files.js';
import { NAMES } from '../layout/names.js';
import type { KeptFiles, MigrationPaths } from './migration-switch.js';

/** Shell commands with which a member that has no others returns to etcd's own files. What was written since is not in them. */
export async function commandsToGoBack(
  fileSystem: FileSystem,
  { snap, wal }: MigrationPaths,
  kept: KeptFiles,
): Promise<string> {
  // One directory after the other: one of them always has data, so no server takes the member for a new one.
  const commands: string[] = [];
  for (const [path, ours, original] of [
    [snap.path, `${NAMES.database}*`, kept.snap],
    [wal.path, '*.wal', kept.wal],
  ] as const) {
    if (original === undefined) continue;
    const [directory, aside] = [quoted(path), quoted(await freeName(fileSystem, `${path}/kontiki`))];
    commands.push(`mkdir ${aside}`, `mv ${directory}/${ours} ${aside}/`);
    commands.push(`mv ${quoted(original)}/* ${directory}/`, `rmdir ${quoted(original)}`);
  }
  return commands.join(' && ');
}

/**
 * Shell commands with which one of several members becomes an etcd again. It must not return to its old files: it would have forgotten votes
 * and entries that the others count on.
 */
export function commandsToReplace({ snap, wal }: MigrationPaths, kept: KeptFiles, self: Member): string {
  const keptLog = kept.wal === undefined ? [] : [quoted(kept.wal)];
  const data = [`${quoted(snap.path)}/*`, `${quoted(wal.path)}/*.wal`, ...keptLog].join(' ');
  return (
    `etcdctl member remove ${hexId(self.id)} && rm -rf ${data} && ` +
    `etcdctl member add ${quoted(self.name)} --peer-urls=${quoted(self.peerUrls.join(','))}`
  );
}

export function quoted(text: string): string {
  return /^[\w./@:,+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
