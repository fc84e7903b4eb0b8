/** These remedies ask for another run of doctor with more endpoints. That run must tell more than the first. */
import type { Diagnosis, Finding } from '@kontiki/diagnosis';
import { findEtcd } from '@kontiki-tools/harness';
import { expect, it, vi } from 'vitest';
import { runInProcess } from '../in-process.js';
import { PATIENCE, RemedyRig } from '../remedy-rig.js';

/** Waits until doctor reports all these rules. @returns a finding for each */
function diagnose(endpoints: readonly string[], ...rules: readonly string[]): Promise<readonly Finding[]> {
  let seconds = 0;
  return vi.waitFor(async () => {
    seconds += 2;
    const flags = [`--endpoints=${endpoints.join()}`, `--command-timeout=${seconds}s`];
    const { stdout } = await runInProcess(['doctor', '-w', 'json', ...flags]);
    const { findings } = JSON.parse(stdout) as Diagnosis;
    return rules.map((rule) => findings.find((each) => each.rule === rule) ?? expect.unreachable(stdout));
  }, PATIENCE);
}

it('the client URL of a refused server shows what it holds', async () => {
  await using rig = await RemedyRig.create();
  const [m1, m2, m3] = [rig.member('m1'), rig.member('m2'), rig.member('m3')];
  const peers = rig.plan('m1', 'm2', 'm3');
  await rig.start(['m1', 'm2']);
  await rig.ctl('m1', 'put', 'config', 'kept');
  await rig.ctl('m1', 'snapshot', 'save', `${rig.directory}/copy.db`);
  await rig.shell(`kontikictl snapshot restore copy.db --data-dir='${m3.dataDirectory}' --name=m3 \\
    --initial-cluster=${peers} --initial-advertise-peer-urls=${m3.peerUrl} --initial-cluster-token=other`);
  m3.launch();

  const endpoints = [m1.clientUrl, m2.clientUrl];
  for (const { remedy } of await diagnose(endpoints, 'peer-refused', 'cluster-id-mismatch'))
    expect(remedy.at(-1)!.text).toMatch(/client URL.* to the endpoints, and run this command again/);
  const [split] = await diagnose([...endpoints, m3.clientUrl], 'separate-clusters');
  expect(split!.evidence.join()).toContain(`${m3.clientUrl}: revision 1000000002; keys 1`);
});

it.skipIf(findEtcd() === undefined)('the peer URL of an etcd without a quorum shows the members', async () => {
  await using rig = await RemedyRig.create('etcd');
  const [m1, m2] = [rig.member('m1'), rig.member('m2')];
  rig.plan('m1', 'm2');
  m1.launch();

  const endpoints = [m1.clientUrl, m2.clientUrl];
  const [silent] = await diagnose(endpoints, 'none-serving');
  expect(silent!.remedy[1]!.text).toContain('Add the present peer URLs');
  const [peer] = await diagnose([...endpoints, m1.peerUrl, m2.peerUrl], 'endpoint-is-peer');
  expect(peer!.evidence.join()).toContain(`m2=${m2.peerUrl}`);
});
