/*
 * Inspects, sends and renames the data of a member on its machine.
 */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join, sep } from 'node:path';
import type { BackupCommand } from '../folder/deploy-settings.js';
import { BEFORE_RECOVERY, dataPathsOf, STAGED } from '../plan/data-directories.js';
import {
  type BackupRevisions,
  type DataDirectory,
  type MemberLog,
  type Service,
  UNITS,
  type UnitState,
} from '../plan/model.js';
import { CHUNK_BYTES, type RemoteShell } from './remote-shell.js';
import { type Call, scriptOf } from './script.js';
import functions from './scripts/data.sh?raw';

async function run(shell: RemoteShell, ...calls: readonly Call[]): Promise<string> {
  return (await shell.run(scriptOf(functions, ...calls))).toString();
}

/** @param id  of the restore whose copies are looked for */
export function inspectData(shell: RemoteShell, service: Service, id: string): Promise<readonly DataDirectory[]> {
  const describe = async (configured: string): Promise<DataDirectory> => {
    const [path, free, used, ...rest] = (await run(shell, ['describe_directory', configured, STAGED + id])).split('\n');
    const properties = new Set(rest) as DataDirectory['properties'];
    return { path: path!, freeBytes: Number(free), usedBytes: Number(used), properties };
  };
  return Promise.all(dataPathsOf(service).map(describe));
}

/** @returns undefined if the data is damaged or in use */
export async function storedRevision(shell: RemoteShell, service: Service): Promise<number | undefined> {
  const text = await run(shell, ['stored_revision', service.dataDirectory!, service.walDirectory!]).catch(() => '');
  return Number(/"hashRevision":\s*(\d+)/.exec(text)?.[1]) || undefined;
}

/** What `kontikictl verify` prints. Releases without `cluster recover` lack the term and the members. */
interface Verification {
  readonly id: string;
  readonly clusterId: string;
  readonly size: number;
  readonly appliedIndex: number;
  readonly lastIndex?: number;
  readonly lastTerm?: number;
  readonly voters: readonly string[];
  readonly isMember?: boolean;
  readonly findings: readonly { readonly path: string; readonly severity: string; readonly problem: string }[];
}

/** Checks all files of a member, unless it runs. @throws Error if that fails, which says nothing about the data */
export async function readLog(
  shell: RemoteShell,
  service: Service,
  { state }: Pick<UnitState, 'state'>,
): Promise<MemberLog> {
  const isOld = (await run(shell, ['can_recover'])) === '';
  if (state === 'active' || state === 'starting') return { isOld };
  const text = await run(shell, ['verify_member', service.dataDirectory!, service.walDirectory!]).catch(
    (cause: Error) => {
      // It may have started again meanwhile.
      if (state === 'crashed') return undefined;
      const remedy = `If that cannot be repaired, switch the machine off, and add ${service.name} to --without`;
      throw new Error(`${cause.message}\n${remedy}`, { cause });
    },
  );
  if (text === undefined) return { isOld };
  const { id, clusterId, size, lastIndex, lastTerm, appliedIndex, voters, isMember, ...result } = JSON.parse(
    text,
  ) as Verification;
  // A force overrides this mark, which the force of another member may have caused.
  const findings = result.findings.filter(({ path }) => !path.endsWith('/removed.txt'));
  const isMarkedRemoved = findings.length < result.findings.length;
  const problem =
    (findings.find(({ severity }) => severity === 'damaged') ?? (lastIndex === undefined ? findings[0] : undefined))
      ?.problem ??
    (isMember === false ? 'it has been removed, or has not yet received the data of its cluster' : undefined);
  return {
    isOld,
    problem,
    isMarkedRemoved,
    index: lastIndex,
    ...(lastTerm !== undefined && { id, clusterId, bytes: size, term: lastTerm, appliedIndex, voters }),
  };
}

/** What `kontikictl backup list` prints. */
interface BackupListing {
  readonly restorable: readonly { readonly chain: number; readonly lastRevision: number }[];
  readonly keysOnly?: BackupListing['restorable'];
  readonly isEndUnknown?: boolean;
}

/** Lists the backup on its machine. A deployed backup has a restore point, so one without any is not in its place. */
export async function backupRevisions(
  shell: RemoteShell,
  { variables, readFlags }: BackupCommand,
): Promise<BackupRevisions> {
  const exports = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
  try {
    const text = await run(shell, ['export', ...exports], ['list_backup', ...readFlags]);
    const { restorable, keysOnly = [], isEndUnknown } = JSON.parse(text) as BackupListing;
    const ranges = [...restorable, ...keysOnly];
    const last = ranges.toSorted((a, b) => a.chain - b.chain || a.lastRevision - b.lastRevision).at(-1);
    if (last === undefined) return { problem: 'it has no restore point' };
    const highest = Math.max(...ranges.map((each) => each.lastRevision));
    return isEndUnknown
      ? { problem: 'the file with its last changes is damaged', highest }
      : { latest: last.lastRevision, highest };
  } catch (error) {
    return { problem: (error as Error).message.trim() };
  }
}

/** Copies each directory durably to its name with `suffix`. Then the next start with `force-new-cluster` acts. */
export async function copyData(shell: RemoteShell, paths: readonly string[], suffix: string): Promise<void> {
  const copies = paths.map((path) => ['copy_directory', path, suffix, `${path}${BEFORE_RECOVERY}unfinished`]);
  await run(shell, ...copies, ['forget_force', paths[0]!]);
}

/** Stops the service, so that not even a reboot starts it. */
export async function stopUnit(shell: RemoteShell, { role }: Service): Promise<void> {
  await run(shell, ['stop_unit', UNITS[role]]);
}

/** Copies a local directory beside the directory `path` of the machine, durably, and compares the checksums. */
export async function stageDirectory(
  shell: RemoteShell,
  local: string,
  { path, id, signal }: { readonly path: string; readonly id: string; readonly signal: AbortSignal },
): Promise<void> {
  const unfinished = `${path}${STAGED}${id}.part`;
  await run(shell, ['begin_staging', path + STAGED, unfinished]);
  for (const name of (await readdir(local, { recursive: true })).sort()) {
    const target = `${unfinished}/${name.replaceAll(sep, '/')}`;
    if ((await stat(join(local, name))).isDirectory()) await run(shell, ['stage_directory', target]);
    else await stageFile(shell, join(local, name), target, signal);
  }
  await run(shell, ['finish_staging', unfinished, path + STAGED + id]);
}

async function stageFile(shell: RemoteShell, file: string, target: string, signal: AbortSignal): Promise<void> {
  const [append, hash] = [scriptOf(functions, ['stage_chunk', target]), createHash('sha256')];
  // The file may be empty.
  await shell.run(append);
  for await (const chunk of createReadStream(file, { highWaterMark: CHUNK_BYTES, signal })) {
    hash.update(chunk);
    await shell.run(append, chunk);
  }
  if (!(await run(shell, ['staged_hash', target])).includes(hash.digest('hex'))) {
    throw new Error(`${target} differs from the file that was sent: check that disk`);
  }
}

/** Renames each directory by adding `suffix`, and puts the staged one in its place. */
export async function exchangeData(
  shell: RemoteShell,
  paths: readonly string[],
  id: string,
  suffix: string,
): Promise<void> {
  await run(shell, ...paths.map((path) => ['exchange', path, STAGED + id, suffix]));
}

/** Renames each directory by adding `suffix`. */
export async function setDataAside(shell: RemoteShell, paths: readonly string[], suffix: string): Promise<void> {
  await run(shell, ...paths.map((path) => ['set_aside', path, suffix]));
}
