import { until } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { missing, type Printed, runKontikictl, warnIfMissing } from './etcdctl.js';
import { TestCluster } from './test-cluster.js';
import { ended } from './waiting.js';

warnIfMissing(missing);

describe.skipIf(missing)('`kontikictl member rebuild` in a cluster with a member of etcd', () => {
  let c: TestCluster;
  beforeAll(async () => {
    const flags = ['--snapshot-count=5', '--snapshot-catchup-entries=2', '--strict-reconfig-check=false'];
    c = await TestCluster.found({ kinds: ['etcd', 'kontiki', 'kontiki'], flags: () => flags });
    for (let i = 0; i < 10; i++) await c.ctl('m1', 'put', `key${i}`, 'value');
  });
  afterAll(() => c?.dispose());

  const member = (via: readonly string[], ...words: readonly string[]): Promise<Printed> =>
    runKontikictl([`--endpoints=${c.endpoints(...via).join()}`, 'member', ...words]);

  async function expectThreeEqualVoters(): Promise<void> {
    await until(async () => (await c.ctl('m2', 'member', 'list')).stdout.match(/, started, .*false$/gm)?.length === 3);
    await until(async () => {
      const { code, stdout } = await c.ctlWith(['m1', 'm2', 'm3'], ['endpoint', 'hashkv']);
      const lines = stdout.trim().split('\n');
      return code === 0 && new Set(lines.map((line) => line.split(', ')[1])).size === 1;
    });
    await c.learnIds('m2');
  }

  it('changes nothing if only the etcd is asked, or no member has the id', async () => {
    expect(await member(['m1'], 'rebuild', c.id('m3'))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('no endpoint can rebuild members'),
    });
    expect(await member(['m2'], 'rebuild', 'abc')).toMatchObject({
      code: 1,
      stderr: 'Error: no member has the ID abc\n',
    });
    expect((await c.ctl('m1', 'member', 'list')).stdout).toContain(c.id('m3'));
  });

  it('is completed by a follower while the etcd leads, and is shown until the member votes', async () => {
    await c.lead('m1');
    const id = c.id('m3');
    expect(await member(['m1', 'm2'], 'rebuild', id)).toMatchObject({ code: 0, stderr: '' });
    await until(async () => (await member(['m2'], 'rebuilds')).stdout.includes('waiting for its promotion'));
    const [rebuild] = JSON.parse((await member(['m2'], 'rebuilds', '-w', 'json')).stdout);
    expect(rebuild).toMatchObject({ name: 'm3', ID: id, phase: 'PROMOTING' });
    await until(async () => (await c.ctl('m1', 'member', 'promote', rebuild.replacementID)).code === 0);
    await expectThreeEqualVoters();
    expect((await member(['m2'], 'rebuilds')).stdout).toBe('');
    expect(await member(['m2'], 'rebuild', id)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`it has been rebuilt as ${rebuild.replacementID}`),
    });
  });

  it('prints the settings for the etcd, which then takes a snapshot with the records of both rebuilds', async () => {
    await c.lead('m2');
    const { code, stderr } = await member(['m2'], 'rebuild', c.id('m1'));
    expect([code, stderr]).toEqual([0, expect.stringContaining('ETCD_INITIAL_CLUSTER_STATE="existing"')]);
    const printed = /ETCD_INITIAL_CLUSTER="(.*)"/.exec(stderr)?.[1];
    expect(printed?.split(',').sort()).toEqual(c.initialCluster().split(',').sort());
    await ended(c.server('m1'));
    for (let i = 0; i < 10; i++) await c.ctl('m2', 'put', `key${i}`, 'later');
    (await c.wiped('m1', 'existing', ['m1', 'm2', 'm3'])).launch();
    await expectThreeEqualVoters();
  });
});
