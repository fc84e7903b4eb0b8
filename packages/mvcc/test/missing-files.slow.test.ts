/**
 * A directory whose files were lost, cut short or put together from several moments, as copies of a running member are: it opens with a
 * state that was there at one moment, or it is refused and left as it is.
 */
import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { FileBackend } from '../src/adapters/file-backend.js';
import { openMemoryBackend } from '../src/testing/memory-backend.js';
import { contentOf } from './content-of.js';
import { copyDisk } from './copy-disk.js';

const open = (disk: MemoryFileSystem, clock = new ManualClock()): Promise<FileBackend> =>
  openMemoryBackend({ clock, segmentBytes: 4000, commitIntervalMs: 50 }, disk);

/** Files and what is in them, to see whether a refused start changed anything. */
const photograph = (disk: MemoryFileSystem): Map<string, string> =>
  new Map(disk.paths().map((path) => [path, toLatin1(disk.contents(path))]));

interface Moment {
  readonly disk: MemoryFileSystem;
  readonly content: string;
}

/** The disk of one backend at several moments: versions come and go, files are completed and written anew. */
async function live(seed: number, moments: number, stop: boolean): Promise<readonly Moment[]> {
  const random = new SeededRandom(seed);
  const clock = new ManualClock();
  const disk = new MemoryFileSystem();
  let backend = await open(disk, clock);
  const seen: Moment[] = [{ disk: copyDisk(disk), content: '' }];
  const present: number[] = [];
  let main = 1;
  while (seen.length <= moments) {
    for (let commits = 1 + random.int(12); commits > 0; commits--) {
      for (let versions = random.int(8); versions > 0; versions--) {
        present.push(backend.history.next);
        backend.history.add(++main, 0, false, 20 + random.int(400)).fill(97 + random.int(26));
      }
      backend.put('t', fromLatin1('applied'), fromLatin1(String(main)));
      for (let drops = random.int(8); drops > 0 && present.length > 3; drops--) {
        backend.history.drop(present.splice(random.int(present.length), 1)[0]!);
      }
      await backend.commit({ sync: true });
    }
    if (random.int(3) === 0) await clock.until(backend.defragment());
    const content = await contentOf(backend);
    if (stop && random.int(3) === 0) {
      await clock.until(backend.saveIndexCache(backend.history.next, [fromLatin1(String(main))]));
      await clock.until(backend.close());
      backend = await open(disk, clock);
    }
    seen.push({ disk: copyDisk(disk), content });
  }
  await clock.until(backend.close());
  return seen;
}

/** Opens it. Undefined: refused, and nothing was changed. */
async function tryOpen(disk: MemoryFileSystem): Promise<string | undefined> {
  const before = photograph(disk);
  const clock = new ManualClock();
  let backend: FileBackend;
  try {
    backend = await open(disk, clock);
  } catch (error) {
    expect(error).toMatchObject({ code: 'CORRUPT', message: expect.stringContaining('/db/') });
    expect(photograph(disk)).toEqual(before);
    return undefined;
  }
  const content = await contentOf(backend);
  await clock.until(backend.close());
  return content;
}

const damages: Readonly<Record<string, (disk: MemoryFileSystem, path: string) => void | Promise<void>>> = {
  'is missing': (disk, path) => disk.remove(path),
  'is empty': (disk, path) => disk.alter(path, () => new Uint8Array(0)),
  'has lost its second half': (disk, path) => disk.alter(path, (bytes) => bytes.slice(0, bytes.length >> 1)),
  'has lost its last byte': (disk, path) => disk.alter(path, (bytes) => bytes.slice(0, -1)),
};

describe('a backend that was closed', () => {
  for (const [what, damage] of Object.entries(damages)) {
    it(`is rejected, and not changed, if any of its files ${what}`, async () => {
      const disk = new MemoryFileSystem();
      const backend = await open(disk);
      for (let i = 0; i < 60; i++) {
        backend.history.add(i + 2, 0, false, 200).fill(i);
        await backend.commit({ sync: true });
      }
      await backend.saveIndexCache(backend.history.next, [fromLatin1('index')]);
      await backend.close();
      const files = disk.paths().filter((path) => path.endsWith('.kvs'));
      expect(files.length).toBeGreaterThan(3);
      for (const path of files) {
        const damaged = copyDisk(disk);
        await damage(damaged, path);
        expect([path, await tryOpen(damaged)]).toEqual([path, undefined]);
      }
    });
  }

  it('opens without its cached index, and with unrelated files in the directory', async () => {
    const [, moment] = await live(1, 1, true);
    const { disk, content } = moment!;
    if (disk.paths().includes('/db/index')) await disk.remove('/db/index');
    for (const name of ['notes.txt', '00000003.kvs~', '.nfs0001', 'lost+found'])
      disk.alter(`/db/${name}`, () => new Uint8Array(9));
    expect(await tryOpen(disk)).toBe(content);
    expect(disk.paths()).toContain('/db/00000003.kvs~');
  });
});

it('files from different moments are either a valid state or rejected', async () => {
  const outcomes = { refused: 0, opened: 0 };
  await fc.assert(
    fc.property(
      fc.nat(),
      fc.boolean(),
      fc.array(fc.nat(), { minLength: 40, maxLength: 40 }),
      async (seed, stop, choices) => {
        const moments = await live(seed, 4, stop);
        // As a copy that is made file by file: each as it was at some moment, or not there any more.
        const names = [...new Set(moments.flatMap(({ disk }) => disk.paths()))].sort();
        const copy = new MemoryFileSystem();
        await copy.makeDirectory('/db');
        const [first] = choices;
        for (const [i, path] of names.entries()) {
          const { disk } =
            moments[(choices[i + 1] ?? 0) % 3 === 0 ? choices[i + 1]! % moments.length : first! % moments.length]!;
          if (disk.paths().includes(path)) copy.alter(path, () => disk.contents(path));
        }
        const found = await tryOpen(copy);
        if (found === undefined) outcomes.refused++;
        else {
          outcomes.opened++;
          expect(found).toBeOneOf(moments.map(({ content }) => content));
        }
      },
    ),
    { numRuns: Number(process.env['MVCC_RUNS'] ?? 100) },
  );
  expect(Math.min(outcomes.refused, outcomes.opened)).toBeGreaterThan(10);
});
