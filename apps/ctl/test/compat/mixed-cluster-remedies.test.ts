import { readdirSync } from 'node:fs';
import { findEtcd } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { RemedyRig } from '../remedy-rig.js';

it.skipIf(findEtcd() === undefined)('the remedy works if an etcd member ignores the prefix quotas', async () => {
  await using rig = await RemedyRig.create();
  const rule = 'prefix-quotas-not-enforced';
  rig.configure('m3', { kind: 'etcd' });
  rig.plan('m1', 'm2', 'm3');
  await rig.start(['m1', 'm2', 'm3']);
  await rig.ctl('m1', 'quota', 'set', 'a/', '--max-keys=1');
  for (const key of ['a/1', 'a/2']) await rig.ctl('m3', 'put', key, 'kept');

  // Stopping m3 now would cost the quorum, so the stopped member must come first.
  await rig.member('m2').stop();
  const findings = await rig.findings(['member-down', 'mixed-versions', rule]);
  expect([...findings.keys()].find((each) => each === 'member-down' || each === rule)).toBe('member-down');
  await rig.follow(findings.get('member-down')!, { subject: 'm2' });
  await rig.follow(findings.get(rule)!, {
    actions: {
      async convert(_, name) {
        for (const each of ['m1', 'm2', 'm3']) await rig.member(each).ready();
        expect(readdirSync(rig.directory).join(), 'a copy before the conversion').toContain('snapshot-');
        await rig.member(name).stop();
        rig.configure(name, { kind: 'kontiki' });
        await rig.start([name]);
      },
    },
  });

  await expect(rig.ctl('m3', 'put', 'a/3', 'x')).rejects.toThrow('prefix quota exceeded');
  expect(await rig.ctl('m3', 'get', 'a/', '--prefix')).toBe('a/1\nkept\na/2\nkept\n');
  await rig.ctl('m1', 'quota', 'set', 'a/', '--max-keys=10');
  expect([...(await rig.findings([])).keys()].join()).not.toMatch(/not-enforced|mixed-versions/);
});
