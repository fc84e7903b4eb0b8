import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it, vi } from 'vitest';

it('warns once if the option lock is missing', async () => {
  // Another file may have shown the warning already.
  vi.resetModules();
  const { Wal } = await import('../src/index.js');
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const options = { fileSystem: new MemoryFileSystem(), clock: new ManualClock(), directory: '/wal', head: () => [] };
  await (await Wal.create({ ...options, lock: false })).close();
  expect(warn).not.toHaveBeenCalled();
  for (let i = 0; i < 2; i++) await (await Wal.open(options)).wal.close();
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('lock: true'), { code: 'KONTIKI_UNLOCKED_WAL' });
});
