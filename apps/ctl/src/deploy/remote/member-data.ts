/*
 * Inspects, sends and renames the data of a member on its machine.
 */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { type DataDirectory, dataPathsOf, STAGED } from '../plan/data-directories.js';
import { type Service, UNITS } from '../plan/model.js';
import { CHUNK_BYTES, type RemoteShell } from './remote-shell.js';
import { type Call, scriptOf } from './script.js';
import functions from './scripts/data.sh?raw';

async function run(shell: RemoteShell, ...calls: readonly Call[]): Promise<string> {
  return (await shell.run(scriptOf(functions, ...calls))).toString();
}

/** @param id  of the restore whose copies are looked for */
export function inspectData(shell: RemoteShell, service: Service, id: string): Promise<readonly DataDirectory[]> {
  const describe = async (configured: string): Promise<DataDirectory> => {
    const [path, free, ...properties] = (await run(shell, ['describe_directory', configured, STAGED + id])).split('\n');
    return { path: path!, freeBytes: Number(free), properties: new Set(properties) as DataDirectory['properties'] };
  };
  return Promise.all(dataPathsOf(service).map(describe));
}

/** @returns undefined if the data is damaged or in use */
export async function storedRevision(shell: RemoteShell, service: Service): Promise<number | undefined> {
  const text = await run(shell, ['stored_revision', service.dataDirectory!, service.walDirectory!]).catch(() => '');
  return Number(/"hashRevision":\s*(\d+)/.exec(text)?.[1]) || undefined;
}

/** Stops the service, so that not even a reboot starts it. */
export async function stopUnit(shell: RemoteShell, { role }: Service): Promise<void> {
  await run(shell, ['stop_unit', UNITS[role]]);
}

/** Stops the service. The machine starts it again when the shell ends, unless {@link keepPaused} is called. */
export async function pauseUnit(shell: RemoteShell, { role }: Service): Promise<void> {
  await run(shell, ['pause_unit', UNITS[role]]);
}

export async function keepPaused(shell: RemoteShell): Promise<void> {
  await run(shell, ['keep_paused']);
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
