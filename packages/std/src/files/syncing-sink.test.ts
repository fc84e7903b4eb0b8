import { expect, it, vi } from 'vitest';
import { Deferred } from '../concurrency/deferred.js';
import { SYNC_BYTES, SyncingSink } from './syncing-sink.js';

/** A sink whose first fsync is running, and which has written more since it began. */
async function startSyncing() {
  const first = new Deferred<void>();
  const datasync = vi.fn(() => Promise.resolve()).mockReturnValueOnce(first.promise);
  const sink = new SyncingSink({ write: () => undefined, datasync });
  await sink.write(new Uint8Array(SYNC_BYTES), 0);
  await sink.write(new Uint8Array(1), SYNC_BYTES);
  return { sink, first, datasync };
}

it('does not count an fsync for the writes that came after its start', async () => {
  const { sink, first, datasync } = await startSyncing();
  const synced = sink.sync();
  first.resolve();
  await synced;
  expect(datasync).toHaveBeenCalledTimes(2);
});

it('fails if an fsync in the background has failed, although the next one would succeed', async () => {
  const { sink, first } = await startSyncing();
  const synced = sink.sync();
  first.reject(new Error('EIO'));
  await expect(synced).rejects.toThrow('EIO');
  await expect(sink.write(new Uint8Array(1), SYNC_BYTES + 1)).rejects.toThrow('EIO');
});
