/**
 * A data directory from which one file was lost, emptied or cut short: the member has everything that was acknowledged, or is refused with the place
 * named, and then nothing was changed.
 */
import { MemoryFileSystem } from '@kontiki/std/testing';
import { start, time } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';
import type { LocalMember } from '../../../src/member/local-member.js';
import { photograph } from './disk-states.js';
import { Promises } from './promises.js';
import { put } from './requests.js';

const copyOf = (disk: MemoryFileSystem): MemoryFileSystem => {
  const copy = new MemoryFileSystem();
  for (const path of disk.paths()) copy.alter(path, () => disk.contents(path));
  return copy;
};

const DAMAGES: Readonly<Record<string, (disk: MemoryFileSystem, path: string) => Promise<void> | void>> = {
  missing: (disk, path) => disk.remove(path),
  empty: (disk, path) => disk.alter(path, () => new Uint8Array(0)),
  half: (disk, path) => disk.alter(path, (bytes) => bytes.slice(0, bytes.length >> 1)),
};

it.each(['stopped', 'killed'])('a member that was %s notices every file that it has lost', async (how) => {
  const disk = new MemoryFileSystem();
  const promises = new Promises();
  const member = await start(disk);
  for (let i = 0; i < 150; i++) {
    const [key, value] = [`k${i % 40}`, `v${i}`];
    const revision = await time.until(put(member, key, `${value} ${'x'.repeat(100)}`), 'a write');
    promises.acknowledged(key, value, revision);
  }
  if (how === 'stopped') await time.until(member.stop(), 'a stop');
  const left = copyOf(disk);
  if (how === 'killed') await time.until(member.stop(), 'a stop');
  expect(left.paths().length).toBeGreaterThan(4);
  let refused = 0;
  for (const path of left.paths()) {
    for (const [what, damage] of Object.entries(DAMAGES)) {
      const damaged = copyOf(left);
      await damage(damaged, path);
      const before = photograph(damaged);
      let again: LocalMember;
      try {
        again = await start(damaged);
      } catch (error) {
        expect(`${what} ${path}: ${error}`).toContain('/data/member');
        expect(photograph(damaged)).toEqual(before);
        refused++;
        continue;
      }
      const { store } = again;
      expect([what, path, promises.checkHistory(store)]).toEqual([what, path, undefined]);
      await time.until(again.stop(), 'a stop');
    }
  }
  expect(refused).toBeGreaterThan(6);
});
