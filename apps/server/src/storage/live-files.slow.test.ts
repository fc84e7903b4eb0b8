import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openFileBackend } from '@kontiki/mvcc/files';
import { Deferred } from '@kontiki/std';
import { nodeFileSystem, systemClock } from '@kontiki/std/node';
import { expect, it, onTestFinished } from 'vitest';
import { identifyPath } from './identify-path.js';
import { LiveFiles } from './live-files.js';

function setUp(identify: typeof identifyPath = identifyPath) {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-live-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const live = new LiveFiles(identify);
  const loss = new Deferred<string>();
  live.onLoss(loss.resolve);
  return { directory, live, loss: loss.promise, fileSystem: live.track(nodeFileSystem) };
}

it('ignores a file that the member itself replaces during a check', async () => {
  const { directory, live, fileSystem } = setUp(async (path) => {
    await (await nodeFileSystem.open(`${path}.tmp`, 'create')).close();
    await fileSystem.rename(`${path}.tmp`, path);
    return identifyPath(path);
  });
  const file = await fileSystem.open(`${directory}/1.kvs`, 'create');
  expect(await live.check()).toBe(false);
  await file.close();
});

it('ignores open files of a database that the member removes', async () => {
  const { directory, live, fileSystem } = setUp();
  const file = await fileSystem.open(`${directory}/1.kvs`, 'create');
  await live.check();
  await live.removing([directory], async () => rmSync(directory, { recursive: true }));
  expect(await live.check()).toBe(false);
  await file.close();
});

it('takes an error of the disk for no proof', async () => {
  const { directory, live, fileSystem } = setUp(() => Promise.reject(new Error('ESTALE')));
  const file = await fileSystem.open(`${directory}/1.wal`, 'create');
  expect(await live.check()).toBe(false);
  await file.close();
});

it('keeps a database readable that needs a new file before the periodic check', async () => {
  const { directory, live, loss, fileSystem } = setUp();
  const commitFileSystem = live.holdFailures(fileSystem);
  const backend = await openFileBackend({ fileSystem, commitFileSystem, directory, clock: systemClock });
  await backend.defragment();
  expect(await live.check()).toBe(false);
  rmSync(directory, { recursive: true });
  const rotation = expect(backend.defragment()).rejects.toThrow('a commit failed');
  expect(await loss).toContain('was deleted');
  await new Promise((resolve) => setImmediate(resolve));
  (await backend.readView()).release();
  live.release();
  await rotation;
  await backend.close();
});
