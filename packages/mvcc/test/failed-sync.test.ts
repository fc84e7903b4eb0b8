/**
 * After a failed fsync the kernel marks the pages as clean: they can be read until a power cut, but no later fsync writes them. What is
 * durable after a restart of the process must survive that.
 */
import { fromLatin1, SeededRandom } from '@kontiki/std';
import { ManualClock, MemoryFileSystem, type PowerCutMode } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { FileBackend } from '../src/adapters/file-backend.js';
import { openMemoryBackend } from '../src/testing/memory-backend.js';
import { contentOf } from './content-of.js';

const open = (disk: MemoryFileSystem, clock: ManualClock): Promise<FileBackend> =>
  openMemoryBackend({ clock, segmentBytes: 1000, commitIntervalMs: 1000 }, disk);

async function write(backend: FileBackend, commits: number): Promise<void> {
  for (let i = 0; i < commits; i++) {
    const { next } = backend.history;
    backend.history.add(next + 1, 0, false, 100).fill(65 + (next % 26));
    backend.put('t', fromLatin1('applied'), fromLatin1(String(next)));
    await backend.commit({ sync: true });
  }
}

it.each<PowerCutMode>(['lost', 'kept', 'bytes', 'sectors'])(
  'what is promised after a failed sync and a restart survives a power cut that leaves unsynced writes %s, whichever sync failed',
  async (tear) => {
    for (let failing = 1, failed = true; failed; failing++) {
      const clock = new ManualClock();
      let disk = new MemoryFileSystem();
      let syncs = 0;
      failed = false;
      disk.before = ({ kind }) => {
        if (kind !== 'datasync' || ++syncs !== failing) return;
        failed = true;
        throw Object.assign(new Error('EIO: datasync'), { code: 'EIO' });
      };
      const work = async (): Promise<void> => {
        const backend = await open(disk, clock);
        try {
          await write(backend, 25);
        } finally {
          await backend.close().catch(() => {});
        }
      };
      await work().catch(() => {});
      disk = disk.restart();
      const backend = await open(disk, clock);
      await write(backend, 3);
      const promised = await contentOf(backend);
      disk = disk.powerCut(new SeededRandom(failing), tear);
      expect([failing, await contentOf(await open(disk, clock))]).toEqual([failing, promised]);
    }
  },
);
