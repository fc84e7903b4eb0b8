import { type Downgrade, NO_DOWNGRADE } from '@kontiki/cluster';
import { expect, it } from 'vitest';
import { Downgrades } from './downgrades.js';

function at(clusterVersion: string | undefined, downgrade: Downgrade = NO_DOWNGRADE) {
  const membership: { clusterVersion: string | undefined; downgrade: Downgrade } = { clusterVersion, downgrade };
  const proposed: Downgrade[] = [];
  const member = {
    membership,
    readBarrier: async () => {},
    setDowngrade: async (next: Downgrade) => {
      proposed.push(next);
      membership.downgrade = next;
    },
  };
  return { downgrades: new Downgrades(member), proposed };
}

it('is possible once, to the previous minor version, with or without a patch level', async () => {
  const { downgrades, proposed } = at('3.7.0');
  expect(await downgrades.validate('3.6')).toBe('3.7');
  expect(await downgrades.validate('3.6.14')).toBe('3.7');
  expect(proposed).toEqual([]);
  expect(await downgrades.enable('3.6')).toBe('3.7');
  expect(proposed).toEqual([{ enabled: true, targetVersion: '3.6.0' }]);
  await expect(downgrades.validate('3.6')).rejects.toMatchObject({ condition: 'DowngradeInProcess' });
  await expect(downgrades.enable('3.6')).rejects.toMatchObject({ condition: 'DowngradeInProcess' });
});

it.each(['3.7', '3.5', '3.8', '2.6', '4.6'])('is not possible from 3.7 to %s', async (target) => {
  const { downgrades, proposed } = at('3.7.0');
  await expect(downgrades.enable(target)).rejects.toMatchObject({ condition: 'InvalidDowngradeTargetVersion' });
  expect(proposed).toEqual([]);
});

it.each(['', '3', 'x', '3.6.', 'v3.6'])('rejects "%s" as a version', async (target) => {
  await expect(at('3.7.0').downgrades.validate(target)).rejects.toMatchObject({
    condition: 'WrongDowngradeVersionFormat',
  });
});

it('requires a cluster version', async () => {
  for (const action of ['validate', 'enable'] as const) {
    await expect(at(undefined).downgrades[action]('3.6')).rejects.toMatchObject({
      condition: 'ClusterVersionUnavailable',
    });
  }
});

it('can be cancelled even if none is enabled', async () => {
  const { downgrades, proposed } = at('3.6.0', { enabled: true, targetVersion: '3.6.0' });
  expect(await downgrades.cancel()).toBe('3.6');
  expect(await downgrades.cancel()).toBe('3.6');
  expect(proposed).toEqual([NO_DOWNGRADE]);
});
