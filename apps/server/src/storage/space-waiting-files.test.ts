import { noopLogger } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SpaceWaitingFiles } from './space-waiting-files.js';

function filesOn(disk: MemoryFileSystem): { files: SpaceWaitingFiles; clock: ManualClock } {
  const clock = new ManualClock();
  return { files: new SpaceWaitingFiles({ fileSystem: disk, clock, logger: noopLogger }), clock };
}

describe('files that wait for space', () => {
  it('have the content of files on a disk that is never full', async () => {
    const write = fc.record({ bytes: fc.uint8Array({ maxLength: 30 }), position: fc.nat(60), missing: fc.nat(60) });
    await fc.assert(
      fc.property(fc.array(write, { maxLength: 12 }), async (writes) => {
        const [disk, unlimited] = [new MemoryFileSystem(), new MemoryFileSystem()];
        const { files, clock } = filesOn(disk);
        const file = await files.fileSystem.open('/file', 'create');
        const model = await unlimited.open('/file', 'create');
        for (const { bytes, position, missing } of writes) {
          disk.capacityBytes = Math.max(0, position + bytes.length - missing);
          const written = file.write([bytes], position);
          await clock.advance(1000);
          disk.capacityBytes = Number.POSITIVE_INFINITY;
          await clock.advance(1000);
          await written;
          await model.write([bytes], position);
          expect(files.isFull).toBe(false);
        }
        expect(disk.contents('/file')).toEqual(unlimited.contents('/file'));
      }),
      { numRuns: 100 },
    );
  });

  it('report the first write that waits, and fail when they are stopped', async () => {
    const disk = new MemoryFileSystem();
    const { files, clock } = filesOn(disk);
    let reports = 0;
    files.onFull(() => reports++);
    const file = await files.fileSystem.open('/file', 'create');
    disk.capacityBytes = 3;
    const outcomes = Promise.allSettled([file.write([Buffer.from('abcd')], 0), file.write([Buffer.from('efgh')], 4)]);
    await clock.advance(5000);
    expect([files.isFull, reports]).toEqual([true, 1]);
    files.stop();
    const full = { status: 'rejected', reason: expect.objectContaining({ code: 'ENOSPC' }) };
    expect(await outcomes).toEqual([full, full]);
    expect(files.isFull).toBe(false);
  });

  it('fail at once for other reasons, and after a failed sync', async () => {
    const disk = new MemoryFileSystem();
    const { files } = filesOn(disk);
    const file = await files.fileSystem.open('/file', 'create');
    disk.before = ({ kind }) => {
      const code = { write: 'EIO', datasync: 'ENOSPC' }[kind as string];
      if (code !== undefined) throw Object.assign(new Error(code), { code });
    };
    await expect(file.write([Buffer.from('a')], 0)).rejects.toMatchObject({ code: 'EIO' });
    await expect(file.datasync()).rejects.toMatchObject({ code: 'ENOSPC' });
  });
});
