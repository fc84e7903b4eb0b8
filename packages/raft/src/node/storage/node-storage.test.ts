import { SeededRandom } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import { NodeStorage } from './node-storage.js';

it('the first snapshot of a new directory survives a power cut', async () => {
  const random = new SeededRandom(1);
  const options = { clock: new ManualClock(), random, directory: '/data', id: 1n, cluster: '', firstMembers: [1n] };
  const disk = new MemoryFileSystem();
  const storage = await NodeStorage.open({ ...options, fileSystem: disk });
  async function* state() {
    yield Uint8Array.of(7);
  }
  await storage.snapshots.save(1, state());
  const compacted = { index: 1, term: 1, confState: { voters: [1n], learners: [] } };
  await storage.append({ entries: [], compacted, mustSync: true });

  const again = await NodeStorage.open({ ...options, fileSystem: disk.powerCut(random, 'lost') });
  expect([...(await again.snapshots.readSaved(again.recovered.snapshot!.index).next()).value!]).toEqual([7]);
});
