import { MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { collect, options, record } from '../test/support.js';
import { Wal } from './wal.js';

it('an async check is named, and not taken for a corrupt log', async () => {
  const disk = new MemoryFileSystem();
  await (await Wal.create({ ...options(disk), initial: [record(2, 'a')] })).close();
  // @ts-expect-error
  const { records } = await Wal.open(options(disk, { check: async () => undefined }));
  await expect(collect(records)).rejects.toThrow('check must be synchronous');
});

it('a record that is written by an async function is not acknowledged', async () => {
  const wal = await Wal.create(options(new MemoryFileSystem()));
  const late = { type: 2, byteLength: 1, writeTo: async () => {} };
  // @ts-expect-error
  const error = await wal.append([late], { sync: true, nextPosition: 1 }).catch((error: Error) => error);
  expect(String(error?.cause ?? error)).toContain('writeTo must be synchronous');
});
