import { DirectoryLockedError } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { dataDirPaths, openDataDir } from './data-dir.js';

it('two members never share a log directory, whichever of them it belongs to', async () => {
  const disk = new MemoryFileSystem();
  const first = await openDataDir(disk, '/a', '/wal');
  await expect(openDataDir(disk, '/b', '/wal')).rejects.toBeInstanceOf(DirectoryLockedError);
  const second = await openDataDir(disk, '/b', undefined);
  await expect(openDataDir(disk, '/c', second.wal)).rejects.toBeInstanceOf(DirectoryLockedError);
  // A refused open releases its locks.
  await first.release();
  await (await openDataDir(disk, '/c', '/wal')).release();
  await second.release();
});

it('a directory that the system refuses is named, with the reason', async () => {
  for (const [code, reason] of [
    ['EACCES', /^cannot access data directory \/a: permission denied\. It must belong to the user/],
    ['EROFS', /^cannot access data directory \/a: its file system is read-only.*ReadWritePaths/],
    ['EEXIST', /^cannot access data directory \/a: there is a file with this name, or a link whose target is missing/],
  ] as const) {
    const refusing = Object.assign(new MemoryFileSystem(), {
      lock: () => Promise.reject(Object.assign(new Error(`listen ${code}: /a/LOCK.1.new`), { code })),
    });
    await expect(openDataDir(refusing, '/a', undefined)).rejects.toThrow(reason);
  }
});

it('a log in the member directory is recognized, however its path is written', () => {
  for (const wal of [undefined, '/data/member/wal', '/data/./member//wal/', '/other/../data/member/wal']) {
    expect(dataDirPaths('/data/', wal)).toMatchObject({ wal: '/data//member/wal', isWalSeparate: false });
  }
  for (const wal of ['/log', '/data/wal', '/data/member2/wal', '/data/member/../wal']) {
    expect(dataDirPaths('/data', wal)).toMatchObject({ wal, isWalSeparate: true });
  }
});

it('a new directory with a name that was meant for a shell is refused, an old one is opened', async () => {
  const disk = new MemoryFileSystem();
  for (const [path, reason] of [
    ['"/d"', /its quotes are part of the name: leave them out/],
    ['/d # the data', /its comment is part of the name/],
    ['~/d', /only a shell replaces ~/],
    ['$(hostname).etcd', /only a shell replaces variables/],
    ['/d ', /a space at its begin or end/],
  ] as const) {
    await expect(openDataDir(disk, path, undefined)).rejects.toThrow(reason);
    await expect(openDataDir(disk, '/a', path)).rejects.toThrow(reason);
    await disk.makeDirectory(path);
    await (await openDataDir(disk, path, undefined)).release();
  }
  for (const path of ['my data', "it's", 'C:\\$x', 'a~', 'a#1'])
    await (await openDataDir(disk, path, undefined)).release();
});
