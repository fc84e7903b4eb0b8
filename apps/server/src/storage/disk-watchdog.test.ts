import { Deferred, noopLogger } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { Trouble } from '../observability/trouble.js';
import { DiskWatchdog } from './disk-watchdog.js';

/** Starts a sync of a file in that directory, which ends with `resume`. */
async function hangingSync(directory: string, electionMs = 1000) {
  const [disk, clock, trouble] = [new MemoryFileSystem(), new ManualClock(), new Trouble(noopLogger)];
  const watchdog = new DiskWatchdog({ logDirectory: '/wal', electionMs });
  const fileSystem = watchdog.watch(disk);
  watchdog.start(clock, trouble);
  await fileSystem.makeDirectory(directory);
  const file = await fileSystem.open(`${directory}/a`, 'create');
  const resumed = new Deferred<void>();
  disk.before = () => resumed.promise;
  void file.datasync();
  const after = (ms: number): Promise<string | undefined> =>
    clock.advance(ms).then(() => trouble.reasonOf('disk_stall'));
  return { after, resume: () => resumed.resolve() };
}

it('a sync of the log that outlasts an election timeout is a trouble, until the disk has been prompt for a while', async () => {
  const { after, resume } = await hangingSync('/wal', 2000);
  expect(await after(2000)).toBeUndefined();
  expect(await after(100)).toBe('fdatasync of /wal/a has taken more than 2000 ms');
  expect(await after(60_000)).toBeDefined();
  resume();
  expect(await after(5000)).toBeDefined();
  expect(await after(1000)).toBeUndefined();
});

it('a second is no stall even with a short election timeout', async () => {
  expect(await (await hangingSync('/wal', 100)).after(1000)).toBeUndefined();
});

it('other files may take longer', async () => {
  const { after } = await hangingSync('/snap');
  expect(await after(5000)).toBeUndefined();
  expect(await after(100)).toContain('/snap/a');
});
