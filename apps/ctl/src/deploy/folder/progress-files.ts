/*
 * restore.json and recover.json, which exist while that command is unfinished.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { decodeText } from '@kontiki/daemon/flags';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { removeFile, replaceFile } from '../../files/durable-files.js';
import type { Progress, RecoveryRecord, RestoreRecord } from '../plan/progress.js';

const FORMAT = 1;

/** By the command. */
interface Records {
  readonly restore: RestoreRecord;
  readonly recover: RecoveryRecord;
}

function commandOf(progress: Progress): keyof Records {
  return 'survivor' in progress ? 'recover' : 'restore';
}

/** @throws Error if the file is damaged */
export async function readProgress<Command extends keyof Records>(
  folder: ClusterFolder,
  command: Command,
): Promise<Records[Command] | undefined> {
  const file = folder.at(`${command}.json`);
  if (!existsSync(file)) return undefined;
  try {
    const { format, ...record } = JSON.parse(decodeText(await readFile(file)));
    if (format === FORMAT) return record;
    throw new Error(`it has the format ${format}`);
  } catch (cause) {
    const remedy =
      'use the latest kontikictl. If the file is damaged, delete it, and check which data the members have';
    throw new Error(`${file} cannot be used (${(cause as Error).message}): ${remedy}`, { cause });
  }
}

export async function writeProgress(folder: ClusterFolder, progress: Progress): Promise<void> {
  const text = JSON.stringify({ format: FORMAT, ...progress }, undefined, 2);
  await replaceFile(folder.at(`${commandOf(progress)}.json`), `${text}\n`);
}

export async function removeProgress(folder: ClusterFolder, progress: Progress): Promise<void> {
  await removeFile(folder.at(`${commandOf(progress)}.json`));
}

/** @param own  a command that may be unfinished. @throws Error if another one is */
export async function checkFinished(folder: ClusterFolder, own?: keyof Records): Promise<void> {
  for (const command of ['restore', 'recover'] as const) {
    const progress = command === own ? undefined : await readProgress(folder, command);
    if (progress !== undefined) throw unfinishedError(folder, progress);
  }
}

export function unfinishedError(folder: ClusterFolder, progress: Progress): Error {
  const subject = 'survivor' in progress ? `recovery from ${progress.survivor}` : `restore of ${progress.title}`;
  return new Error(
    `the ${subject} is unfinished. Finish it with \`${progress.command}\`, or run \`${giveUpCommand(folder, progress)}\``,
  );
}

export function giveUpCommand(folder: ClusterFolder, progress: Progress): string {
  return folder.command(`cluster ${commandOf(progress)} --give-up`);
}
