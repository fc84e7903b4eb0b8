/*
 * A `flock` on a folder, for which Node has no function. The program `flock` takes it on a descriptor that it inherits, and ends.
 * The lock then lasts until this process closes that descriptor, or ends.
 *
 *   LOCK.4711-5d41402abc4b2a76.flock    an empty file: the id of the owner, and of the folder until the host boots again
 *
 * The file tells others that they must test the lock. Only a process that has the socket of the folder may take the lock, or
 * remove the file of another.
 */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs/promises';
import { join } from 'node:path';
import type { DirectoryLock } from '../file-system.js';

const MARK = /^LOCK\.([0-9]+)-([0-9a-f]+)\.flock$/;

/** @returns undefined if the lock cannot be had, as on a system without the program */
export async function lockByFlock(directory: string, host: string): Promise<DirectoryLock | undefined> {
  const mark = join(directory, `LOCK.${process.pid}-${await idOf(directory, host)}.flock`);
  const folder = await fs.open(directory, 'r');
  const isMarked = (): Promise<boolean> =>
    fs.writeFile(mark, '', { mode: 0o600 }).then(
      () => true,
      () => false,
    );
  if ((await flock(folder, '-x')) !== 'locked' || !(await isMarked())) return folder.close().then(() => undefined);
  // An unreferenced handle would be closed by the garbage collector.
  held.add(folder);
  return {
    async release() {
      if (!held.delete(folder)) return;
      // A file without a lock has no effect, and the next owner removes it.
      await fs.rm(mark).catch(() => {});
      await folder.close();
    },
  };
}

const held = new Set<fs.FileHandle>();

/** @returns a description of the process that has the lock; undefined if there is none. Changes nothing. */
export async function findFlockOwner(directory: string, host: () => Promise<string>): Promise<string | undefined> {
  const marks = await marksIn(directory);
  if (marks.length === 0) return undefined;
  const id = await idOf(directory, await host());
  // Others have come with a copy, or are from before a boot.
  const own = marks.find((mark) => mark[2] === id);
  const folder = await fs.open(directory, 'r');
  const outcome = await flock(folder, '-s').finally(() => folder.close());
  if (outcome === 'taken') return `process ${(own ?? marks[0]!)[1]}`;
  if (outcome === 'locked' || own === undefined) return undefined;
  return (
    `process ${own[1]}, unless that was killed, which only the program "flock" can tell. Install that program; or, if the ` +
    `process has ended, remove ${join(directory, own[0])}`
  );
}

/** The caller must own the folder. */
export async function removeFlockMarks(directory: string): Promise<void> {
  for (const [name] of await marksIn(directory)) await fs.rm(join(directory, name), { force: true });
}

async function marksIn(directory: string): Promise<readonly RegExpExecArray[]> {
  return (await fs.readdir(directory)).map((name) => MARK.exec(name)).filter((mark) => mark !== null);
}

async function idOf(directory: string, host: string): Promise<string> {
  const { dev, ino } = await fs.stat(directory, { bigint: true });
  return createHash('sha256').update(`${host} ${dev} ${ino}`).digest('hex').slice(0, 16);
}

/** util-linux and BusyBox both exit with 1, and print nothing, if another process has the lock. */
async function flock(folder: fs.FileHandle, mode: '-s' | '-x'): Promise<'locked' | 'taken' | 'unknown'> {
  const { spawn } = await import('node:child_process');
  return new Promise<'locked' | 'taken' | 'unknown'>((resolve, reject) => {
    const child = spawn('flock', ['-n', mode, '3'], { stdio: ['ignore', 'ignore', 'pipe', folder.fd] });
    let isSilent = true;
    child.once('error', reject);
    child.once('close', (code) => resolve(code === 0 ? 'locked' : code === 1 && isSilent ? 'taken' : 'unknown'));
    child.stderr?.on('data', () => {
      isSilent = false;
    });
  }).catch(() => 'unknown');
}
