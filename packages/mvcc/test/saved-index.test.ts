/** A saved index is used only by the history that saved it, and damage is told with the right file. */
import { fromLatin1, type LogFields, type Logger, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { FileBackend } from '../src/adapters/file-backend.js';
import { openMemoryBackend } from '../src/testing/memory-backend.js';
import { copyDisk } from './copy-disk.js';

const clock = new ManualClock();

/** A closed backend whose numbers are the same for every text. */
async function history(text: string, indexes: readonly string[] = [text]): Promise<MemoryFileSystem> {
  const disk = new MemoryFileSystem();
  const backend = await openMemoryBackend({ clock }, disk);
  backend.history.add(2, 0, false, text.length).set(fromLatin1(text));
  for (const index of indexes) await backend.saveIndexCache(2, [fromLatin1(index), fromLatin1('rest')]);
  await backend.close();
  return disk;
}

/** @returns the index, undefined if it is not used, and the lines of the log about it */
async function load(disk: MemoryFileSystem, then?: (backend: FileBackend) => Promise<void>) {
  const lines: string[] = [];
  const log = (level: string) => (message: string, fields?: LogFields) => {
    if (fields?.['file'] === '/db/index') lines.push(`${level} ${message}`);
  };
  const logger: Logger = { debug() {}, info: log('info'), warn: log('warn'), error: log('error') };
  const backend = await openMemoryBackend({ clock, logger }, disk);
  const parts: string[] = [];
  const from = await backend.loadIndexCache((part) => parts.push(toLatin1(part)));
  await then?.(backend);
  await clock.until(backend.close());
  return { index: from === undefined ? undefined : parts[0], lines };
}

it('the index of another history is not used', async () => {
  const [ours, theirs] = [await history('ours'), await history('else')];
  expect(await load(copyDisk(ours))).toEqual({ index: 'ours', lines: [] });
  ours.alter('/db/index', () => theirs.contents('/db/index'));
  expect(await load(ours)).toEqual({ index: undefined, lines: [expect.stringMatching(/^warn .*not saved by this/)] });
});

it('an index is still used after new files were started', async () => {
  const disk = await history('ours');
  await load(disk, (backend) => clock.until(backend.defragment()));
  expect(await load(disk)).toEqual({ index: 'ours', lines: [] });
});

it('one of the two indexes is used if the process is killed while it replaces one, however often', async () => {
  const original = await history('ours');
  for (let end = 1, isKilled = true; isKilled; end++) {
    let disk = copyDisk(original);
    for (const text of ['second', 'third']) {
      const running = disk;
      const backend = await openMemoryBackend({ clock }, running);
      expect(await backend.loadIndexCache(() => {})).toBe(2);
      let operations = 0;
      running.before = () => {
        if (++operations === end) disk = running.restart();
      };
      await backend.saveIndexCache(2, [fromLatin1(text)]).catch(() => {});
      isKilled = disk !== running;
      if (!isKilled) disk = running.restart();
    }
    expect((await load(disk)).index).toMatch(/ours|second|third/);
  }
});

it('a flipped bit anywhere in the index is logged', async () => {
  const original = await history('ours');
  for (let at = 0; at < original.contents('/db/index').length; at++) {
    const disk = copyDisk(original);
    disk.alter('/db/index', (bytes) => bytes.with(at, bytes[at]! ^ 4));
    expect(await load(disk)).toEqual({
      index: undefined,
      lines: ['warn the saved index is damaged; it is built again'],
    });
  }
});

it('a flipped bit anywhere in the last file of a closed backend is told as damage of that file', async () => {
  const original = await history('ours');
  const file = '/db/00000001.kvs';
  for (let at = 0; at < original.contents(file).length; at++) {
    const disk = copyDisk(original);
    disk.alter(file, (bytes) => bytes.with(at, bytes[at]! ^ 4));
    await expect(load(disk)).rejects.toMatchObject({ file, message: expect.stringContaining(`${file} is damaged`) });
  }
});
