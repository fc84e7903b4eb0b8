/*
 * A `flock` on a folder, for which Node has no function. The program `flock` takes it on a descriptor that it inherits, and ends.
 * The lock then lasts until this process closes that descriptor, or ends.
 *
 *   LOCK.4711-5d41402abc4b2a76.flock    an empty file: the id of the owner, and of the folder until the host boots again
 *
 * The file tells processes that use sockets to test the lock. It is locked too, so that a copy of hard links counts as the folder.
 * Only a process that has the socket of the folder may take the lock, or remove the file of another.
 */
import { createHash } from 'node:crypto';
import * as fs from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type DirectoryLock, DirectoryLockedError } from '../ports/file-system.js';

type Outcome = 'locked' | 'taken' | 'unknown';

const MARK = /^LOCK\.([0-9]+)-([0-9a-f]+)\.flock$/;
/** The holder of a lock without a file. */
const UNNAMED = 'another process';
/** A process that only tests the lock has it for a moment. */
const ATTEMPTS = { count: 5, everyMs: 50 };

/** An unreferenced handle would be closed by the garbage collector. */
const held = new Set<readonly fs.FileHandle[]>();

/** @returns undefined if there are no such locks, as on a system without the program. Throws DirectoryLockedError */
export async function lockByFlock(directory: string, host: string): Promise<DirectoryLock | undefined> {
  const path = join(directory, `LOCK.${process.pid}-${await idOf(directory, host)}.flock`);
  const handles = [await fs.open(directory, 'r')];
  held.add(handles);
  const release = async (): Promise<void> => {
    if (!held.delete(handles)) return;
    // A file without a lock has no effect, and the next owner removes it.
    if (handles.length > 1) await fs.rm(path).catch(() => {});
    for (const handle of handles) await handle.close();
  };
  let outcome = await flock(handles[0]!, '-x');
  for (let attempt = 1; outcome === 'taken' && attempt < ATTEMPTS.count; attempt++) {
    outcome = await sleep(ATTEMPTS.everyMs).then(() => flock(handles[0]!, '-x'));
  }
  const mark = outcome === 'locked' ? await fs.open(path, 'wx+', 0o600).catch(() => undefined) : undefined;
  if (mark === undefined) {
    await release();
    if (outcome === 'taken') throw new DirectoryLockedError(directory, UNNAMED);
    return undefined;
  }
  handles.push(mark);
  await flock(mark, '-x');
  return { release };
}

/**
 * Changes nothing.
 * @param needsMark  whether a folder without a file counts as free, which saves the program
 * @returns a description of the process that has the lock; undefined if there is none
 */
export async function findFlockOwner(
  directory: string,
  host: () => Promise<string>,
  needsMark: boolean,
): Promise<string | undefined> {
  const marks = await marksIn(directory);
  if (marks.length === 0 && needsMark) return undefined;
  const outcome = await test(directory);
  for (const [name, processId, id] of marks) {
    const path = join(directory, name);
    const isOwn = id === (await idOf(directory, await host()));
    const isLinked = ((await fs.stat(path).catch(() => undefined))?.nlink ?? 0) > 1;
    // It has come with a copy, or is from before a boot.
    if (!isOwn && !isLinked) continue;
    if (isOwn && outcome === 'taken') return `process ${processId}`;
    if (isLinked && (await test(path)) === 'taken') return `process ${processId}, through hard links`;
    if (outcome !== 'unknown') continue;
    return (
      `process ${processId}, unless that was killed, which only the program "flock" can tell. Install that program; or, if the ` +
      `process has ended, remove ${path}`
    );
  }
  return outcome === 'taken' ? UNNAMED : undefined;
}

async function test(path: string): Promise<Outcome> {
  const handle = await fs.open(path, 'r').catch(() => undefined);
  return handle === undefined ? 'unknown' : flock(handle, '-s').finally(() => handle.close());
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
async function flock(handle: fs.FileHandle, mode: '-s' | '-x'): Promise<Outcome> {
  const { spawn } = await import('node:child_process');
  return new Promise<Outcome>((resolve, reject) => {
    const child = spawn('flock', ['-n', mode, '3'], { stdio: ['ignore', 'ignore', 'pipe', handle.fd] });
    let isSilent = true;
    child.once('error', reject);
    child.once('close', (code) => resolve(code === 0 ? 'locked' : code === 1 && isSilent ? 'taken' : 'unknown'));
    child.stderr?.on('data', () => {
      isSilent = false;
    });
  }).catch(() => 'unknown');
}
