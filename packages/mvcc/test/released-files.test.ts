/** Files of a release without manifests: see fixtures/README.md. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { fromLatin1 } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { FileBackend } from '../src/adapters/file-backend.js';
import { openMemoryBackend } from '../src/testing/memory-backend.js';
import { contentOf } from './content-of.js';

interface Released {
  /** The operation before which the process was killed. */
  readonly after: string;
  readonly files: Readonly<Record<string, string>>;
  readonly content: string;
}

const released = JSON.parse(
  gunzipSync(readFileSync(new URL('fixtures/release-0.1.json.gz', import.meta.url))).toString(),
) as readonly Released[];

function diskOf({ files }: Released): MemoryFileSystem {
  const disk = new MemoryFileSystem();
  for (const [path, content] of Object.entries(files)) disk.alter(path, () => fromLatin1(content));
  return disk;
}

const clock = new ManualClock();
const open = (disk: MemoryFileSystem): Promise<FileBackend> => openMemoryBackend({ clock, segmentBytes: 700 }, disk);

it('files of earlier releases open after a kill, and again after new writes', async () => {
  expect(released.length).toBeGreaterThan(50);
  for (const one of released) {
    const disk = diskOf(one);
    const backend = await open(disk);
    expect([one.after, await contentOf(backend)]).toEqual([one.after, one.content]);
    const { next } = backend.history;
    for (let i = 0; i < 20; i++) {
      backend.history.add(1000 + i, 0, false, 60).fill(65);
      await backend.commit();
    }
    await clock.until(backend.defragment());
    await clock.until(backend.close());
    const again = await open(disk);
    const added = Array.from({ length: 20 }, (_, i) => `${next + i}@${1000 + i}=${'A'.repeat(60)}`);
    const [versions, rows] = [/^\d+@/, /^applied=/].map((kind) =>
      one.content.split('\n').filter((line) => kind.test(line)),
    );
    expect([one.after, await contentOf(again)]).toEqual([one.after, [...versions!, ...added, ...rows!].join('\n')]);
    await clock.until(again.close());
  }
});

it('a missing file between others is detected', async () => {
  for (const one of released) {
    const numbers = Object.keys(one.files).filter((path) => /\/\d{8}(-\d{8}\.\d+)?\.kvs$/.test(path));
    // Where the last file is missing, the one before may be what a kill left: who keeps a log can tell.
    for (const path of numbers.slice(0, -1)) {
      const disk = diskOf(one);
      await disk.remove(path);
      // One that was replaced, or replaces others that are still there, does not matter.
      const opened = await open(disk).then(
        (backend) => contentOf(backend),
        (error: { code: string }) => error.code,
      );
      expect([path, opened]).toBeOneOf([
        [path, 'CORRUPT'],
        [path, one.content],
      ]);
    }
  }
});
