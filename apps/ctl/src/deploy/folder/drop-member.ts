/*
 * Takes a member out of the cluster folder.
 */
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { DEPLOY_FILE } from '../../cluster-folder/names.js';
import { parseSettings, unquoted } from '../../cluster-folder/settings-text.js';
import { makeFolder, renameFile, replaceFile } from '../../files/durable-files.js';
import { readEditedFile } from '../../files/edited-file.js';
import { hostOf } from '../../formats/member-address.js';

/** Beside the folder, because a new CA certifies every member that has a subfolder. */
function removedFolderOf({ path }: ClusterFolder): string {
  return `${resolve(path)}.removed`;
}

/** Whether a member of this name has been taken out, perhaps incompletely. */
export async function wasDropped(folder: ClusterFolder, name: string): Promise<boolean> {
  const entries = await readdir(removedFolderOf(folder)).catch(() => []);
  return entries.some((entry) => entry.replace(/-[^-]*$/, '') === name);
}

/**
 * It can be repeated after an interruption.
 *
 * @param id  of this run, without a dash
 * @returns sentences for the operator
 */
export async function dropMember(folder: ClusterFolder, name: string, id: string): Promise<readonly string[]> {
  const member = folder.state.members.find((each) => each.name === name);
  const sentences = member === undefined ? [] : await keepBackupMachine(folder, name, hostOf(member.clientUrl));
  const target = join(removedFolderOf(folder), `${name}-${id}`);
  await makeFolder(removedFolderOf(folder), undefined);
  await replaceFile(join(removedFolderOf(folder), '.gitignore'), '# This folder has private keys.\n*\n');
  if (existsSync(folder.holder(name, 'member').certFile)) {
    await renameFile(folder.at(name), target).catch((cause: Error) => {
      throw new Error(`${cause.message}. Move ${folder.at(name)} away yourself`, { cause });
    });
    sentences.push(
      `Its files are now in ${target}. Its key stays valid until the CA is replaced: see docs/guides/leaked-credential.md`,
    );
  }
  await folder.setMembers(folder.state.members.filter((each) => each !== member));
  return sentences;
}

/** If deploy.yml names the backup's machine by this member, it gets the address instead. */
async function keepBackupMachine(folder: ClusterFolder, name: string, address: string): Promise<string[]> {
  const file = folder.at(DEPLOY_FILE);
  const machineIn = (text: string): string =>
    unquoted(parseSettings(text).get('backup-machine') ?? '').replace(/^.*@/, '');
  const text = existsSync(file) ? await readEditedFile(file) : '';
  if (machineIn(text) !== name || address === name) return [];
  const line = `backup-machine: ${JSON.stringify(address)}`;
  const changed = text.replace(/^backup-machine:.*/gm, () => line);
  if (machineIn(changed) !== address) throw new Error(`${file} names ${name}. Write this there instead: ${line}`);
  await replaceFile(file, changed);
  return [`The backup stays on that machine, so ${file} now has ${line}`];
}
