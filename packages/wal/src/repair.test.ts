import { MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { cutTail } from './repair.js';

it('keeps only the latest torn tails', async () => {
  const disk = new MemoryFileSystem();
  await disk.makeDirectory('/log');
  await disk.open('/log/0-notes.broken', 'create');
  const saved: string[] = [];
  for (const sequence of ['0f', '10']) {
    const name = `${sequence.padStart(16, '0')}-${'0'.repeat(16)}.wal`;
    const file = await disk.open(`/log/${name}`, 'create');
    for (let i = 0; i < 15; i++) {
      await file.write([Uint8Array.of(1)], 0);
      saved.push((await cutTail(disk, '/log', name, file, 0, 1, true)).keptAs);
    }
  }
  const kept = disk.paths().filter((path) => path.includes('.wal.broken'));
  expect(kept.length).toBeLessThan(saved.length);
  expect(kept.sort()).toEqual(saved.slice(-kept.length).sort());
  expect(disk.paths()).toContain('/log/0-notes.broken');
});
