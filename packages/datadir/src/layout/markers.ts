/*
 * The files that record a state of a data directory, and what a start and each offline command do about them.
 */
import type { FileSystem, Logger } from '@kontiki/std';
import { type DataDirPaths, listIfExists, UnusableFilesError } from './data-dir.js';
import { CORRUPT, readCorruptionMark, readRefusalMark, refusalMarkIn } from './marks.js';
import { isRestoreLeftover, STAGING, UNFINISHED_LOG_MARK, UPGRADE_MARK } from './names.js';
import { intentPath } from './rejoin.js';
import { REBUILD_OR_RESTORE } from './remedies.js';

/** All but the first two are procedures that did not finish. `log restore` is a restore with `--wal-dir`. */
type MarkerKind = 'refused' | 'corrupt' | 'restore' | 'log restore' | 'conversion' | 'upgrade' | 'rebuild';

export interface Marker {
  readonly kind: MarkerKind;
  readonly path: string;
  /** A sentence that begins with the path. */
  readonly problem: string;
  readonly remedy: string;
}

/** `rewrite` is `defrag` and `migrate`. `read` is `hashkv`, and `snapshot status` or `restore` on a member's database. */
export type Command = 'start' | 'repair' | 'export' | 'rewrite' | 'read';

/** `ask`: the start is refused later, unless the other members show that this one is to join them with empty data. */
type Action = 'proceed' | 'warn' | 'ask' | 'refuse';
type Policy = Readonly<Record<Command, Action>> & { readonly verify: 'damaged' | 'repairable' };

/** A command refuses if its result would be served without the marker. Reading stays possible, because it rescues data. */
// biome-ignore format: a table
export const MARKER_POLICY: Readonly<Record<MarkerKind, Policy>> = {
  refused:       { start: 'ask',     verify: 'damaged',    repair: 'refuse',  export: 'refuse', rewrite: 'warn',   read: 'warn' },
  corrupt:       { start: 'proceed', verify: 'damaged',    repair: 'refuse',  export: 'refuse', rewrite: 'warn',   read: 'warn' },
  restore:       { start: 'ask',     verify: 'damaged',    repair: 'refuse',  export: 'refuse', rewrite: 'refuse', read: 'refuse' },
  'log restore': { start: 'refuse',  verify: 'damaged',    repair: 'refuse',  export: 'refuse', rewrite: 'refuse', read: 'refuse' },
  conversion:    { start: 'proceed', verify: 'repairable', repair: 'proceed', export: 'refuse', rewrite: 'refuse', read: 'warn' },
  upgrade:       { start: 'proceed', verify: 'repairable', repair: 'proceed', export: 'refuse', rewrite: 'refuse', read: 'refuse' },
  rebuild:       { start: 'proceed', verify: 'repairable', repair: 'proceed', export: 'refuse', rewrite: 'refuse', read: 'warn' },
};

const COMPARE_FIRST =
  'Keep this directory, because it may have the only current data. Compare the members before you replace any: follow ' +
  '"Members hold different data" in docs/troubleshooting.md. To recover its keys, follow "Read the data of a refused ' +
  'member" in docs/reference/data-directory.md';
const START_ONCE = 'The next start finishes it: start and stop kontikid once';

/** Reads all markers, the most serious first. Changes nothing. */
export async function readMarkers(
  fileSystem: FileSystem,
  { root, snap, wal }: DataDirPaths,
): Promise<readonly Marker[]> {
  const markers: Marker[] = [];
  const add = (kind: MarkerKind, path: string, meaning: string, remedy: string): void =>
    void markers.push({ kind, path, problem: `${path} ${meaning}`, remedy });
  const refusal = await readRefusalMark(fileSystem, snap);
  if (refusal !== undefined)
    add('refused', refusalMarkIn(snap), `keeps the member from starting: ${refusal}`, COMPARE_FIRST);
  const damage = await readCorruptionMark(fileSystem, snap);
  if (damage !== undefined)
    add('corrupt', `${snap}/${CORRUPT}`, `says that the member has found corrupt data: ${damage}`, REBUILD_OR_RESTORE);

  const look = async (kind: MarkerKind, path: string, procedure: string, remedy: string): Promise<void> => {
    if (await fileSystem.exists(path)) add(kind, path, `is left from ${procedure} that did not finish`, remedy);
  };
  await look(
    'log restore',
    `${wal}/${UNFINISHED_LOG_MARK}`,
    'a restore',
    `Empty ${wal} and ${root}, and run the restore again`,
  );
  // Beside the files of a member, these leftovers mean nothing.
  if ((await listIfExists(fileSystem, snap)).length === 0) {
    for (const name of (await listIfExists(fileSystem, root)).filter(isRestoreLeftover))
      await look('restore', `${root}/${name}`, 'a restore', 'Run the restore again');
    await look('conversion', `${root}/member.new`, 'a conversion', START_ONCE);
  }
  await look('conversion', `${snap}/${STAGING.snap}`, 'a conversion', START_ONCE);
  await look('conversion', `${wal}/${STAGING.wal}`, 'a conversion', START_ONCE);
  await look('upgrade', `${snap}/${UPGRADE_MARK}`, 'an upgrade or a rollback', START_ONCE);
  await look('rebuild', intentPath(root), 'a rebuild', START_ONCE);
  return markers;
}

/** Whether the files may be out of their places, so that they cannot be checked. */
export function isUnfinished({ kind }: Marker): boolean {
  return kind !== 'refused' && kind !== 'corrupt';
}

/** Applies {@link MARKER_POLICY}. @throws UnusableFilesError */
export async function checkMarkers(
  fileSystem: FileSystem,
  paths: DataDirPaths,
  command: Command,
  logger: Logger | undefined,
): Promise<void> {
  for (const { kind, problem, remedy } of await readMarkers(fileSystem, paths)) {
    const action = MARKER_POLICY[kind][command];
    if (action === 'refuse') throw new UnusableFilesError(problem, remedy);
    if (action === 'warn') logger?.warn(problem, { remedy });
  }
}
