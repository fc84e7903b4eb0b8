/** The lock of a directory that is shared by several hosts, which are simulated in one process. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { lockAmongHosts, lockBySocket, lockDirectory } from '../src/adapters/node-directory-lock.js';
import { type DirectoryLock, DirectoryLockedError } from '../src/index.js';

const lockOnThisHost = process.platform === 'win32' ? lockDirectory : lockBySocket;

let directory: string;
const locks: DirectoryLock[] = [];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'kontiki-shared-lock-'));
});
afterEach(async () => {
  for (const lock of locks.splice(0)) await lock.release();
  rmSync(directory, { recursive: true });
});

/** Sockets of another host do not respond: a host can only check its own. */
async function lockOn(host: string, socket?: DirectoryLock, patienceMs = 400): Promise<DirectoryLock> {
  const lock = await lockAmongHosts(directory, socket, host, { beatMs: 20, patienceMs });
  locks.push(lock);
  return lock;
}

it('has one owner among several hosts, and is free when that releases it', async () => {
  const first = await lockOn('a');
  await expect(lockOn('b')).rejects.toBeInstanceOf(DirectoryLockedError);
  await first.release();
  expect(readdirSync(directory)).toEqual([]);
  await lockOn('b', undefined, Number.POSITIVE_INFINITY);
  expect(readdirSync(directory)).toEqual(['LOCK.1.beat']);
});

it('is taken over from an owner that no longer updates its file', async () => {
  writeFileSync(join(directory, 'LOCK.7.beat'), 'a 4711 0123456789ab 5');
  await lockOn('b');
  expect(readFileSync(join(directory, 'LOCK.8.beat'), 'utf8')).toMatch(/^b /);
});

it('is free immediately after an owner on the same host has ended', async () => {
  writeFileSync(join(directory, 'LOCK.7.beat'), 'a 4711 0123456789ab 5');
  await lockOn('a', await lockOnThisHost(directory), Number.POSITIVE_INFINITY);
});

it('informs an owner that has lost the lock', async () => {
  const first = await lockOn('a');
  writeFileSync(join(directory, 'LOCK.2.beat'), 'b 4711 0123456789ab 0');
  expect(await first.lost).toBeInstanceOf(DirectoryLockedError);
});

it('informs an owner whose number a later owner has, and leaves the file of that one', async () => {
  const first = await lockOn('a');
  writeFileSync(join(directory, 'next'), 'b 4711 0123456789ab 0');
  renameSync(join(directory, 'next'), join(directory, 'LOCK.1.beat'));
  expect(await first.lost).toBeInstanceOf(DirectoryLockedError);
  await first.release();
  expect(readdirSync(directory)).toEqual(['LOCK.1.beat']);
});

it('is free immediately after an earlier release has left its file', async () => {
  writeFileSync(join(directory, 'LOCK.7.beat'), 'released');
  await lockOn('b', undefined, Number.POSITIVE_INFINITY);
  expect(readdirSync(directory)).toEqual(['LOCK.8.beat']);
});

it('does not lock a copy of the directory', async () => {
  await lockOn('a');
  const copy = `${directory}-copy`;
  cpSync(directory, copy, { recursive: true });
  try {
    const lock = await lockAmongHosts(copy, await lockOnThisHost(copy), 'a', { patienceMs: Number.POSITIVE_INFINITY });
    await lock.release();
  } finally {
    rmSync(copy, { recursive: true });
  }
});
