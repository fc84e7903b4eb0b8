import { findKontiki, SmallDisk } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { measure } from '../../src/trouble/measure.js';

it.skipIf(findKontiki() === undefined || !SmallDisk.isPossible('ext4'))(
  'a leader whose file system is frozen answers its probes and hands over, and the others go on writing',
  async () => {
    const found = await measure({ trouble: 'stall', role: 'leader', server: 'kontiki', seconds: 6 });
    expect(found).toMatchObject({ isStopped: false, leads: false, livez: 200, readyz: 503 });
  },
  120_000,
);
