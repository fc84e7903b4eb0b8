/*
 * restore.json, which exists while a restore of the cluster is unfinished.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { decodeText } from '@kontiki/daemon/flags';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { RESTORE_FILE } from '../../cluster-folder/names.js';
import { removeFile, replaceFile } from '../../files/durable-files.js';
import type { RestoreRecord } from '../plan/restore-model.js';

const FORMAT = 1;

/** @throws Error if the file is damaged */
export async function readRestoreRecord(folder: ClusterFolder): Promise<RestoreRecord | undefined> {
  const file = folder.at(RESTORE_FILE);
  if (!existsSync(file)) return undefined;
  try {
    const { format, ...record } = JSON.parse(decodeText(await readFile(file))) as RestoreRecord & {
      readonly format: number;
    };
    if (format === FORMAT) return record;
    throw new Error(`it has the format ${format}`);
  } catch (cause) {
    const remedy =
      'use the latest kontikictl. If the file is damaged, delete it, and check which data the members have';
    throw new Error(`${file} cannot be used (${(cause as Error).message}): ${remedy}`, { cause });
  }
}

export async function writeRestoreRecord(folder: ClusterFolder, record: RestoreRecord): Promise<void> {
  await replaceFile(folder.at(RESTORE_FILE), `${JSON.stringify({ format: FORMAT, ...record }, undefined, 2)}\n`);
}

export async function removeRestoreRecord(folder: ClusterFolder): Promise<void> {
  await removeFile(folder.at(RESTORE_FILE));
}

/** @throws Error if a restore is unfinished */
export async function checkNoRestore(folder: ClusterFolder): Promise<void> {
  const record = await readRestoreRecord(folder);
  if (record !== undefined) throw unfinishedRestore(folder, record);
}

export function unfinishedRestore(folder: ClusterFolder, { title, command }: RestoreRecord): Error {
  const giveUp = folder.command('cluster restore --give-up');
  return new Error(`the restore of ${title} is unfinished. Finish it with \`${command}\`, or run \`${giveUp}\``);
}
