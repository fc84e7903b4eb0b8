import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { describeStep } from '../../src/deploy/plan/describe.js';
import { planRemoval } from '../../src/deploy/plan/removal.js';
import { inputsOf, type World, world } from './world.js';

function remove(w: World, name: string, ...properties: 'mount-point'[]) {
  const directories = new Map([
    [name, [{ path: '/data', freeBytes: 0, usedBytes: 0, properties: new Set(properties) }]],
  ]);
  const { wanted, found } = inputsOf(w);
  const plan = planRemoval({ name, id: 'ID', wanted, found: { ...found, directories } });
  return {
    steps: plan.steps,
    refusal: plan.refusals[0],
    left: plan.warnings[0],
    kinds: plan.steps.map(({ kind }) => kind),
    lines: plan.steps.map(describeStep),
  };
}

it('removes a member before it stops it, and renames its data and changes the folder last', () => {
  expect(remove(world(), 'm3').lines).toEqual([
    'remove m3 (3) from the cluster',
    'm3 on 10.0.0.3: stop, and disable',
    'm3 on 10.0.0.3: rename /data aside',
    'take m3 out of the folder',
  ]);
});

it('lets a leader hand over to a healthy voter first', () => {
  const w = world(5);
  w.machines.m2.isReady = false;
  w.cluster!.members[2]!.isLearner = true;
  expect(remove(w, 'm1').steps.slice(0, 2)).toMatchObject([
    { kind: 'move-leader', from: 'm1', to: 'm4', id: 4n },
    { kind: 'remove', id: 1n, through: 'm4' },
  ]);
});

it('does without a dead machine, and says what is left there', () => {
  const w = world();
  w.unreachable.add('m3');
  expect(remove(w, 'm3')).toMatchObject({
    kinds: ['remove', 'drop'],
    left: expect.stringContaining('disable kontikid'),
  });
});

it('removes a member exactly if the healthy voters that remain are a majority of the rest', async () => {
  const member = fc.record({ isReady: fc.boolean(), isLearner: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(member, { minLength: 1, maxLength: 7 }), (members) => {
      const w = world(members.length);
      w.each((machine, _, i) => {
        machine.isReady = members[i - 1]!.isReady;
        w.cluster!.members[i - 1]!.isLearner = members[i - 1]!.isLearner;
      });
      const voters = members.slice(1).filter(({ isLearner }) => !isLearner);
      const isSafe = 2 * voters.filter(({ isReady }) => isReady).length > voters.length;
      expect(remove(w, 'm1').kinds.includes('remove')).toBe(isSafe);
    }),
  );
});

it('names the member to remove instead, and never removes the last voter', () => {
  const w = world();
  w.machines.m2.isReady = false;
  expect(remove(w, 'm3').refusal).toContain('First repair or remove m2');
  expect(remove(w, 'm2').refusal).toBeUndefined();
  expect(remove(world(1), 'm1').refusal).toContain('last voter');
  w.cluster = undefined;
  expect(remove(w, 'm2').refusal).toContain('lose-the-quorum.md');
});

it('refuses if the name now belongs to a replacement, or the folder is outdated', () => {
  const moved = world();
  Object.assign(moved.cluster!.members[2]!, { name: 'm3', peerUrls: ['https://10.0.0.33:2380'] });
  expect(remove(moved, 'm3')).toMatchObject({ steps: [], refusal: expect.stringContaining('cluster sync') });

  const renamed = world();
  renamed.cluster!.members[2]!.name = 'm4';
  expect(remove(renamed, 'm3').refusal).toContain('cluster sync');

  const replaced = world();
  replaced.machines.m3.record!.deployment = 'd2';
  expect(remove(replaced, 'm3').refusal).toBeUndefined();
  replaced.machines.m3.files['member.key'] = 'of the replacement';
  expect(remove(replaced, 'm3').refusal).toContain('latest copy of the folder');
});

it.each<[string, (machine: World['machines']['m3']) => unknown]>([
  ['no record', (machine) => Object.assign(machine, { record: undefined })],
  ['the data of another cluster', (machine) => Object.assign(machine, { data: { clusterId: 8n } })],
  ['another member', (machine) => Object.assign(machine, { configFile: 'm7/config.yml' })],
])('leaves a machine alone that has %s', (_, change) => {
  const w = world();
  change(w.machines.m3);
  expect(remove(w, 'm3')).toMatchObject({ kinds: ['remove', 'drop'], left: expect.stringContaining('left alone') });
});

it('does not rename a mount point', () => {
  expect(remove(world(), 'm3', 'mount-point')).toMatchObject({
    kinds: ['remove', 'stop', 'drop'],
    left: expect.stringContaining('/data'),
  });
});

it('finishes the removal of a member that has left the cluster', () => {
  const w = world();
  w.cluster!.members.pop();
  Object.assign(w.machines.m3, { state: 'stopped', isReady: false });
  expect(remove(w, 'm3').kinds).toEqual(['stop', 'set-aside', 'drop']);
  Object.assign(w.machines.m3, { isEnabled: false, data: undefined });
  expect(remove(w, 'm3').kinds).toEqual(['drop']);
});
