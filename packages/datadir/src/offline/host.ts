import { randomUUID } from 'node:crypto';
import { lchown, lstat, readdir, realpath, rm, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve, sep } from 'node:path';
import type { Sha1 } from '@kontiki/cluster';
import { nodeFileSystem, systemClock, systemResolver } from '@kontiki/std/node';
import type { DirectoryHost } from '../etcd/write-directory.js';
import { lockMemberDirectory } from '../layout/member-lock.js';
import { sha1 } from '../snapshot/sha256.js';

/** What commands need of the machine. */
export interface Host extends DirectoryHost {
  /** Another one each time, fit for a file name. */
  uniqueName(): string;
  /** The wall time in milliseconds. */
  now(): number;
  readonly sha1: Sha1;
  lookup(host: string): Promise<{ readonly address: string }>;
  /**
   * Gives the files below a data directory to its owner. The command may run as root and the server as another user, which could not open
   * files of root.
   */
  adoptOwner(dataDirectory: string): Promise<void>;
  /** Absolute and without detours. */
  resolvePath(path: string): string;
}

/** An error is left to the call that uses the path. */
async function realPath(path: string): Promise<string> {
  const parent = dirname(path);
  const real = await realpath(path).catch(async () =>
    parent === path ? path : join(await realPath(parent), basename(path)),
  );
  return real.split(sep).join('/');
}

export const nodeHost: Host = {
  fileSystem: { ...nodeFileSystem, lock: lockMemberDirectory },
  removeAll: (path) => rm(path, { recursive: true, force: true }),
  realPath,
  async leadsElsewhere(path) {
    const found = await lstat(path);
    return found.isSymbolicLink() || found.dev !== (await stat(dirname(path))).dev;
  },
  uniqueName: randomUUID,
  now: systemClock.now,
  sha1,
  lookup: systemResolver.address,
  resolvePath: (path) => resolve(path),
  async adoptOwner(dataDirectory) {
    // Only root may change the owner of files.
    if (process.getuid?.() !== 0) return;
    const { uid, gid } = await stat(dataDirectory);
    for (const name of await readdir(dataDirectory, { recursive: true })) {
      const path = join(dataDirectory, name);
      if ((await lstat(path)).uid !== uid) await lchown(path, uid, gid);
    }
  },
};
