import { MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it, vi } from 'vitest';
import { damaged, missing } from '../errors.js';
import { FORMAT_FILE } from '../format/format-file.js';
import { DirectoryStorage } from '../storage/directory-storage.js';
import { BackupReader, type ReaderOptions } from './backup-reader.js';

it('lists a backup again after a missing file, but not after a damaged one', async () => {
  const fileSystem = new MemoryFileSystem();
  await fileSystem.makeDirectory('/backup');
  const storage = new DirectoryStorage(fileSystem, '/backup');
  await storage.create(FORMAT_FILE, [Uint8Array.of(1)]);
  const list = vi.spyOn(storage, 'list');
  const errors = [damaged('a', 'a bit'), damaged('b', 'a bit'), missing('c'), damaged('d', 'a bit')];
  const hasListed: boolean[] = [];
  await new BackupReader({ storage } as unknown as ReaderOptions).despiteDamage(async () => {
    hasListed.push(list.mock.calls.length > 0);
    list.mockClear();
    if (errors.length > 0) throw errors.shift();
  });
  expect(hasListed).toEqual([true, false, false, true, false]);
});
