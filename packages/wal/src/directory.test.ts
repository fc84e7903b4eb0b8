import { MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { syncPath } from './directory.js';

function syncWithFailure(failing: string, code: string): Promise<void> {
  const disk = new MemoryFileSystem();
  disk.syncDirectory = async (directory) => {
    if (directory === failing) throw Object.assign(new Error(code), { code });
  };
  return syncPath(disk, '/mount/data/log');
}

it.each(['EACCES', 'EINVAL', 'ENOTSUP'])(
  '%s is an error only for the directory that contains the log',
  async (code) => {
    await syncWithFailure('/', code);
    await expect(syncWithFailure('/mount/data', code)).rejects.toThrow(code);
  },
);

it.each(['EIO', 'EROFS', 'ENOSPC'])('%s is an error for every parent', async (code) => {
  for (const parent of ['/', '/mount', '/mount/data'])
    await expect(syncWithFailure(parent, code)).rejects.toThrow(code);
});
