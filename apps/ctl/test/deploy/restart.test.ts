import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { describeStep } from '../../src/deploy/plan/describe.js';
import { planRestart, type RestartOptions } from '../../src/deploy/plan/restart.js';
import { inputsOf, type World, world } from './world.js';

function restart(w: World, options: Partial<RestartOptions> = {}) {
  const { wanted, found } = inputsOf(w);
  const plan = planRestart(wanted, found, { names: [], reboots: false, ...options });
  const names = plan.steps.flatMap((step) => ('service' in step ? step.service.name : []));
  return { ...plan, names, refusal: plan.refusals.join('\n') };
}

const STOPPED = { state: 'stopped', isReady: false } as const;

describe('the plan of a restart', () => {
  it('takes the leader after the other members, and then the backup', () => {
    expect(restart(world()).steps.map(describeStep)).toEqual([
      'm2 on 10.0.0.2: restart',
      'm3 on 10.0.0.3: restart',
      'm1 on 10.0.0.1: restart',
      'backup on 10.0.0.9: restart',
    ]);
    expect(restart(world(), { names: ['m1', 'm3', 'm1'] }).names).toEqual(['m3', 'm1']);
  });

  it('copies nothing of a folder that has changed', () => {
    const w = world();
    w.folder.m2['config.yml'] += 'heartbeat-interval: 200\n';
    expect(restart(w).steps.map(({ kind }) => kind)).toEqual(Array(4).fill('restart'));
  });

  it('keeps the quorum in every state of the members, and accounts for each named one', async () => {
    const fates = fc.array(fc.constantFrom('ready', 'ready', 'ready', 'failing', 'stopped', 'unreachable'), {
      minLength: 1,
      maxLength: 5,
    });
    const named = fc.subarray(['m1', 'm2', 'm3', 'm4', 'm5']);
    const property = fc.property(fates, named, fc.nat(), fc.boolean(), (all, wish, leader, reboots) => {
      const w = world(all.length);
      w.cluster!.leader = BigInt((leader % all.length) + 1);
      w.each((machine, _, i) => {
        machine.isReady = all[i - 1] === 'ready';
        if (all[i - 1] === 'stopped') machine.state = 'stopped';
        if (all[i - 1] === 'unreachable') w.unreachable.add(`m${i}`);
      });
      const members = w.numbers.map((i) => `m${i}`);
      const names = wish.filter((name) => members.includes(name));
      const plan = restart(w, { names, reboots });
      expect(restart(w, { names, reboots, allowsDowntime: true }).refusal).toBe('');
      if (plan.refusal !== '')
        return void expect([plan.steps, plan.refusal]).toEqual([[], expect.stringContaining('no quorum')]);
      const ready = new Set(members.filter((_, i) => all[i] === 'ready'));
      const order = plan.names.filter((name) => name !== 'backup');
      if (ready.has(`m${w.cluster!.leader}`)) expect(order.slice(0, -1)).not.toContain(`m${w.cluster!.leader}`);
      for (const name of order) {
        expect(['ready', 'failing']).toContain(all[members.indexOf(name)]);
        ready.delete(name);
        expect(ready.size).toBeGreaterThan(all.length / 2);
        ready.add(name);
      }
      const left = plan.left.map((line) => line.split(' ')[0]);
      expect([...order, ...left].sort()).toEqual(names.length === 0 ? members : names);
    });
    await fc.assert(property, { numRuns: 500 });
  });

  it('names the remedy for a quorum', () => {
    expect(restart(world(2)).refusal).toContain('add --allow-downtime');
    const w = world();
    Object.assign(w.machines.m3, STOPPED);
    expect(restart(w).refusal).toContain('First run `cluster deploy --start m3`');
  });

  it('makes the checks of a deployment, also on a machine that is not named', () => {
    const w = world();
    w.machines.m3.files['config.yml'] += 'force-new-cluster: true\n';
    expect(restart(w, { names: ['m2'] }).refusal).toContain('has force-new-cluster');
  });

  it.each([false, true])('refuses a disabled unit among the named ones (reboot: %s)', (reboots) => {
    const w = world();
    w.machines.m3.isEnabled = false;
    expect(restart(w, { reboots }).refusal).toMatch(/^m3 on 10.0.0.3 has a disabled unit/);
    expect(restart(w, { reboots, names: ['m2'] }).names).toEqual(['m2']);
  });

  it("refuses to reboot the operator's own machine", () => {
    const own = { ownMachines: ['10.0.0.9'] };
    expect(restart(world(), { ...own, reboots: true }).refusal).toMatch(/^backup on 10.0.0.9 is on this machine/);
    expect(restart(world(), { ...own, reboots: true, names: ['m1'] }).names).toEqual(['m1']);
    expect(restart(world(), own).names).toHaveLength(4);
  });

  it('reboots a machine with a member and the backup once, under the rules for the member', () => {
    const w = Object.assign(world(), { backupMachine: '10.0.0.2' });
    expect(restart(w, { reboots: true }).names).toEqual(['m2', 'm3', 'm1']);
    expect(restart(w, { reboots: true, names: ['backup'] }).steps).toMatchObject([
      { kind: 'reboot', service: { name: 'm2' }, neighbour: { name: 'backup' } },
    ]);
    w.machines.m3.isReady = false;
    expect(restart(w, { reboots: true, names: ['backup'] }).refusal).toContain('no quorum');
  });

  it('leaves a stopped backup stopped', () => {
    const w = Object.assign(world(), { backupMachine: '10.0.0.2' });
    Object.assign(w.machines.backup, STOPPED);
    expect(restart(w)).toMatchObject({ names: ['m2', 'm3', 'm1'], left: [], warnings: [expect.any(String)] });
    expect(restart(w, { names: ['backup'] }).left).toEqual([expect.stringContaining('--start backup')]);
    expect(restart(w, { reboots: true }).refusal).toContain('the reboot would start it');
    w.machines.backup.isEnabled = false;
    expect(restart(w, { reboots: true }).names).toEqual(['m2', 'm3', 'm1']);
  });
});
