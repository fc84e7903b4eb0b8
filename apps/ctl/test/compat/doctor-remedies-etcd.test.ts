import { findEtcd } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { RemedyRig } from '../remedy-rig.js';

it.skipIf(findEtcd() === undefined)(
  'the remedy works if a full member does not report the size of its history',
  async () => {
    await using rig = await RemedyRig.create('etcd');
    rig.plan('m1');
    await rig.start(['m1'], '--quota-backend-bytes=4000000', '--backend-batch-limit=1');
    await rig.ctl('m1', 'put', 'config', 'kept');
    const overwrite = () => rig.ctl('m1', 'put', 'large', 'x'.repeat(100_000));
    await expect(async () => {
      for (let i = 0; i < 100; i++) await overwrite();
    }).rejects.toThrow('database space exceeded');
    const finding = await rig.finding('no-space');
    expect(finding.evidence.join()).toContain('unknown how much of that is history');
    await rig.follow(finding, { conditions: ['mostly-history'] });
    await overwrite();
    expect(await rig.ctl('m1', 'get', 'config')).toBe('config\nkept\n');
  },
  300_000,
);
