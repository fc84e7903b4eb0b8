import { link, mkdtemp, open, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { type Clock, noopLogger } from '@kontiki/std';
import { nodeFileSystem, systemClock } from '@kontiki/std/node';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { STEP_BYTES, withGradualRemoval } from './gradual-removal.js';

const SIZE = 3 * STEP_BYTES + 5;

/** A large file. `sizes` has its size at the sync of its directory, and at each pause. */
async function world(syncDirectory = nodeFileSystem.syncDirectory) {
  const directory = await mkdtemp(`${tmpdir()}/kontiki-removal-`);
  const path = `${directory}/large`;
  await writeFile(path, Buffer.alloc(SIZE, 1));
  const handle = await open(path, 'r');
  onTestFinished(() => handle.close().then(() => rm(directory, { recursive: true })));
  const sizes: [string, number][] = [];
  const note = async (when: string) => void sizes.push([when, (await handle.stat()).size]);
  // Start and end of three steps.
  const timesMs = [0, 0.1, 10, 30, 200, 60_000];
  const pausesMs: number[] = [];
  const clock: Clock = {
    ...systemClock,
    monotonic: () => timesMs.shift() ?? 60_000,
    after(delayMs, callback) {
      pausesMs.push(delayMs);
      void note('pause').then(callback);
      return { cancel() {} };
    },
  };
  const warn = vi.fn();
  const files = withGradualRemoval(
    { ...nodeFileSystem, syncDirectory: (synced) => note(`sync ${synced}`).then(() => syncDirectory(synced)) },
    clock,
    { ...noopLogger, warn },
  );
  const steps = [[`sync ${directory}`, SIZE], ...[1, 2, 3].map((step) => ['pause', SIZE - step * STEP_BYTES])];
  return { directory, path, files, handle, sizes, steps, pausesMs, warn };
}

describe.skipIf(process.platform === 'win32')('gradual removal', () => {
  it('removes the name at once, and the content in steps after that is durable', async () => {
    const { directory, path, files, sizes, steps } = await world();
    await files.remove(path);
    expect(await readdir(directory)).toEqual([]);
    await vi.waitFor(() => expect(sizes).toEqual(steps), 20_000);
  });

  it('pauses longer on a slow disk, up to a limit', async () => {
    const { path, files, sizes, steps, pausesMs } = await world();
    await files.remove(path);
    await vi.waitFor(() => expect(sizes).toEqual(steps), 20_000);
    expect(pausesMs).toEqual([5, 80, 100]);
  });

  it('frees a file that a rename replaces', async () => {
    const { directory, path, files, sizes, steps } = await world();
    await writeFile(`${directory}/new`, 'new');
    await files.rename(`${directory}/new`, path);
    await vi.waitFor(() => expect(sizes).toEqual(steps), 20_000);
    expect(await readFile(path, 'utf8')).toBe('new');
  });

  it('changes no file that still has a name', async () => {
    const { directory, path, files, sizes } = await world();
    await link(path, `${directory}/hard`);
    await symlink(path, `${directory}/symbolic`);
    await files.remove(`${directory}/hard`);
    await files.remove(`${directory}/symbolic`);
    await files.rename(path, path);
    await expect(files.rename(`${directory}/missing`, path)).rejects.toMatchObject({ code: 'ENOENT' });
    await expect(files.remove(`${directory}/missing`)).rejects.toMatchObject({ code: 'ENOENT' });
    // Files are freed in order.
    await writeFile(`${directory}/last`, Buffer.alloc(STEP_BYTES + 1));
    await files.remove(`${directory}/last`);
    await vi.waitFor(() => expect(sizes).toHaveLength(2), 20_000);
    expect((await stat(path)).size).toBe(SIZE);
  });

  it('keeps the content if the removal may not be durable, and continues with the next file', async () => {
    const sync = vi.fn(nodeFileSystem.syncDirectory).mockRejectedValueOnce(new Error('EIO'));
    const { directory, path, files, handle, sizes, warn } = await world(sync);
    await files.remove(path);
    await writeFile(`${directory}/next`, Buffer.alloc(STEP_BYTES + 1));
    await files.remove(`${directory}/next`);
    await vi.waitFor(() => expect(sizes).toHaveLength(3), 20_000);
    expect((await handle.stat()).size).toBe(SIZE);
    expect(warn.mock.calls).toEqual([['cannot free a removed file in steps', { path, error: 'Error: EIO' }]]);
  });
});
