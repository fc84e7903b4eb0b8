import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DirectoryLockedError } from '@kontiki/std';
import { nodeFileSystem, systemClock } from '@kontiki/std/node';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { describe, expect, it, vi } from 'vitest';
import { damageFiles } from '../../test/damage-files.js';
import type { BackendPlace } from '../testing/backend-suite.js';
import { backendSuite } from '../testing/backend-suite.js';
import { openMemoryBackend } from '../testing/memory-backend.js';
import { openFileBackend } from './file-backend.js';

function inMemory(): BackendPlace {
  const disk = new MemoryFileSystem();
  return {
    open: () => openMemoryBackend({ clock: new ManualClock() }, disk),
    damage: (bytes) => damageFiles('/db', bytes, disk),
  };
}

async function onDisk(): Promise<BackendPlace> {
  const directory = await mkdtemp(join(tmpdir(), 'kontiki-backend-'));
  return {
    open: () => openFileBackend({ fileSystem: nodeFileSystem, directory, clock: systemClock }),
    damage: (bytes) => damageFiles(directory, bytes),
    remove: () => rm(directory, { recursive: true }),
  };
}

describe('FileBackend', () => {
  for (const { name, run } of backendSuite(inMemory, { durable: true, integrity: true })) it(`in memory: ${name}`, run);
  for (const { name, run } of backendSuite(onDisk, { durable: true, integrity: true })) it(`on disk: ${name}`, run);

  it('rejects limits that are not numbers', async () => {
    const options = { fileSystem: new MemoryFileSystem(), directory: '/db', clock: new ManualClock() };
    const open = (wrong: object): Promise<unknown> => openFileBackend({ ...options, ...wrong });
    await expect(open({ cacheBytes: Number.NaN })).rejects.toThrow('cacheBytes must be a number of at least 0');
    await expect(open({ segmentBytes: '64MB' })).rejects.toThrow('segmentBytes must be a number of at least 0');
    await (await openFileBackend(options)).close();
  });

  it('locks its directory against other processes until it is closed', async () => {
    const fileSystem = new MemoryFileSystem();
    const options = { fileSystem, directory: '/db', clock: new ManualClock() };
    const backend = await openFileBackend(options);
    vi.spyOn(fileSystem, 'lock').mockRejectedValueOnce(new DirectoryLockedError('/db', 'process 7'));
    await expect(openFileBackend(options)).rejects.toThrow('/db is in use by process 7');
    await expect(fileSystem.lock('/db')).rejects.toThrow('in use');
    await backend.close();
    const lock = await fileSystem.lock('/db');
    // The caller may have locked it, and keeps the lock.
    await (await openFileBackend(options)).close();
    await expect(fileSystem.lock('/db')).rejects.toThrow('in use');
    await lock.release();
  });

  it('rejects a second backend of this process on the directory, however it is locked', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'kontiki-backend-'));
    const options = { fileSystem: nodeFileSystem, directory, clock: systemClock };
    const message = 'in use by another backend of this process: use that one, or close it first';
    for (const lock of [undefined, await nodeFileSystem.lock(directory)]) {
      const backend = await openFileBackend(options);
      await expect(openFileBackend({ ...options, directory: `${directory}/.` })).rejects.toThrow(message);
      await backend.close();
      await (await openFileBackend(options)).close();
      await lock?.release();
    }
    await rm(directory, { recursive: true });
  });

  it('continues if a metric throws', async () => {
    const fail = (): never => {
      throw new Error('no registry');
    };
    const metrics = {
      openScans: { add: fail },
      commitSeconds: { observe: fail },
      commitWriteSeconds: { observe: fail },
    };
    const options = { fileSystem: new MemoryFileSystem(), directory: '/db', clock: new ManualClock() };
    const backend = await openFileBackend({ ...options, ...metrics });
    backend.put('table', Buffer.from('key'), Buffer.from('1'));
    await backend.commit();
    backend.put('table', Buffer.from('key'), Buffer.from('2'));
    await backend.close();
    const again = await openFileBackend(options);
    expect(again.get('table', Buffer.from('key'))).toEqual(Uint8Array.of(0x32));
    await again.close();
  });

  it('names missing options', async () => {
    const open = openFileBackend as (options?: object) => Promise<unknown>;
    await expect(open()).rejects.toThrow(
      'openFileBackend needs an object with the options fileSystem, directory, clock',
    );
    await expect(open({ fileSystem: nodeFileSystem, directory: '/db' })).rejects.toThrow('clock must be a Clock');
  });
});
