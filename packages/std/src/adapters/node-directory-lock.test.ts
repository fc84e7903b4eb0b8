import { type StatsFs, writeFileSync } from 'node:fs';
import fs from 'node:fs/promises';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { lockDirectory } from './node-directory-lock.js';

const FUSE = 0x65735546;
const EXT4 = 0xef53;

/** Makes sockets fail as they do on exFAT through FUSE. */
function failSockets(fileSystemType: number): void {
  vi.spyOn(fs, 'statfs').mockResolvedValue({ type: fileSystemType } as StatsFs);
  syncBuiltinESMExports();
  vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, { path }: { path: string }) {
    writeFileSync(path, '');
    this.emit('error', Object.assign(new Error('listen EIO'), { code: 'EIO', syscall: 'listen' }));
    return this;
  });
}

describe.skipIf(process.platform !== 'linux')('a socket that fails with EIO', () => {
  let directory: string;
  beforeEach(async () => {
    directory = await fs.mkdtemp(join(tmpdir(), 'kontiki-lock-'));
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
    await fs.rm(directory, { recursive: true });
  });

  it('is replaced by a heartbeat file on FUSE, and leaves nothing behind', async () => {
    failSockets(FUSE);
    const lock = await lockDirectory(directory);
    await expect(lockDirectory(directory)).rejects.toMatchObject({ name: 'DirectoryLockedError' });
    await lock.release();
    expect(await fs.readdir(directory)).toEqual([]);
  });

  it('is an error on a file system that has sockets', async () => {
    failSockets(EXT4);
    await expect(lockDirectory(directory)).rejects.toThrow('listen EIO');
  });
});

it.skipIf(process.platform === 'win32')('modules behind symbolic links still resolve after a lock', async () => {
  const directory = await fs.realpath(await fs.mkdtemp(join(tmpdir(), 'kontiki-lock-')));
  onTestFinished(() => fs.rm(directory, { recursive: true }));
  await fs.writeFile(join(directory, 'real.js'), '');
  await fs.symlink('real.js', join(directory, 'link.js'));
  const { resolve } = createRequire(join(directory, 'main.js'));
  const real = resolve('./real.js');
  await (await lockDirectory(directory)).release();
  expect(resolve('./link.js')).toBe(real);
});
