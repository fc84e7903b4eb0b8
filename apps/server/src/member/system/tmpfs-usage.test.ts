import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { availableMemoryBytes, processMemory } from './process-memory.js';

const MIB = 2 ** 20;
const hasTmpfs = process.platform === 'linux' && existsSync('/dev/shm');

it.runIf(hasTmpfs)('files on tmpfs count once, unless they fit beside the budget', () => {
  const root = mkdtempSync('/dev/shm/kontiki-');
  onTestFinished(() => rmSync(root, { recursive: true }));
  const meters = [0, 8 * MIB].map((slack) =>
    processMemory.chargeMeter([`${root}/data`, `${root}/data/wal`], availableMemoryBytes() - slack),
  );
  mkdirSync(`${root}/data/wal`, { recursive: true });
  writeFileSync(`${root}/data/wal/file`, new Uint8Array(2 * MIB));
  expect(meters.map((meter) => meter().fileBytes)).toEqual([2 * MIB, 0]);
});
