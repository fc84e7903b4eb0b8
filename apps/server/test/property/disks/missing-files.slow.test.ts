/**
 * A data directory from which one file was lost, emptied or cut short: the member has everything that was acknowledged, or is refused with the place
 * named, and then nothing was changed.
 */
import { noopLogger, SeededRandom, toLatin1 } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { PeerTransportPort } from '../../../src/member/dependencies.js';
import type { LocalMember } from '../../../src/member/local-member.js';
import { Promises } from './promises.js';
import { put } from './requests.js';
import { openMember, optionsOf } from './simulated-member.js';
import { SimulatedTime } from './time.js';

const OPTIONS = optionsOf(0, 1);
const ALONE: PeerTransportPort = {
  send() {},
  addPeer() {},
  removePeer() {},
  activeSince: () => undefined,
  stop: async () => {},
};
const time = new SimulatedTime();

async function start(disk: MemoryFileSystem): Promise<LocalMember> {
  const random = new SeededRandom(1);
  const surroundings = { disk, clock: time.clock, random, logger: noopLogger, connect: () => ALONE };
  const member = await time.until(openMember(OPTIONS, surroundings), 'a start');
  await time.until(member.consensus.readBarrier(), 'a leader');
  return member;
}

const copyOf = (disk: MemoryFileSystem): MemoryFileSystem => {
  const copy = new MemoryFileSystem();
  for (const path of disk.paths()) copy.alter(path, () => disk.contents(path));
  return copy;
};
const photograph = (disk: MemoryFileSystem): string[] =>
  disk.paths().map((path) => `${path} ${toLatin1(disk.contents(path))}`);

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
