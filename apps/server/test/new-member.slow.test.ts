import { MemoryFileSystem } from '@kontiki/std/testing';
import { OPTIONS, open, startAndStop } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

it.each(['new', 'existing'] as const)(
  'an unsafe setting stops a new member in the state %s, but none that has data',
  async (initialClusterState) => {
    const disk = new MemoryFileSystem();
    const unsafe = { ...OPTIONS, clustering: { ...OPTIONS.clustering, initialClusterState, newMemberProblem: 'why' } };
    await expect(open(disk, unsafe)).rejects.toThrow('refusing to create a new member: why');
    await startAndStop(disk, OPTIONS);
    await startAndStop(disk, unsafe);
  },
);
