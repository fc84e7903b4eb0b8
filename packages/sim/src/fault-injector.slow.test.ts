import { describe, expect, it } from 'vitest';
import { FaultInjector, type FaultKind, type FaultTarget } from './fault-injector.js';
import { Simulation } from './simulation.js';

/** Three machines with a process that only uses timers and writes. */
function troubled(seed: number, kinds?: readonly FaultKind[]) {
  const simulation = new Simulation<string, string>({ seed, nextIteration: setImmediate });
  const counts = { starts: 0, ends: 0, ticks: 0, heard: 0, failedSyncs: 0, full: 0 };
  const victims = ['a', 'b', 'c'].map((address): FaultTarget<string> => {
    const machine = simulation.machine(address);
    const start = (): void => {
      counts.starts++;
      const { clock, life, fileSystem } = machine.boot();
      simulation.network.attach(address, life, () => counts.heard++);
      clock.every(20, async () => {
        counts.ticks++;
        for (const to of ['a', 'b', 'c']) if (to !== address) simulation.network.send(address, to, 'hello');
        const path = `/${counts.ticks}`;
        try {
          const file = await fileSystem.open(path, 'create');
          await file.write([new Uint8Array(100)], 0);
          await file.datasync();
        } catch (error) {
          const { code } = error as { code?: string };
          if (code === 'EIO') counts.failedSyncs++;
          else if (code === 'ENOSPC') counts.full++;
          else simulation.fail(error);
        }
      });
    };
    start();
    return { address, machine, start, ended: () => counts.ends++ };
  });
  const faults = new FaultInjector(simulation, () => victims, {
    everyMs: { min: 50, max: 500 },
    lastsMs: { min: 5, max: 300 },
    ...(kinds !== undefined && { kinds, all: true }),
  });
  return { simulation, victims, faults, counts };
}

const run = async (seed: number, kinds?: readonly FaultKind[]) => {
  const made = troubled(seed, kinds);
  made.faults.start();
  await made.simulation.run(5_000);
  return made;
};

describe('faults', () => {
  it('differ in kinds from seed to seed, and are the same for the same seed', async () => {
    const plans = Array.from({ length: 30 }, (_, seed) => [...troubled(seed).faults.plan.keys()].join());
    expect(new Set(plans).size).toBeGreaterThan(20);
    const hashes = [await run(3), await run(3), await run(4)].map(({ simulation }) => simulation.trace.hash);
    expect(hashes[0]).toBe(hashes[1]);
    expect(hashes[0]).not.toBe(hashes[2]);
  });

  it('end processes and start them again', async () => {
    for (const kind of ['kill', 'powerCut', 'blackout', 'trap'] as const) {
      const { counts, faults, victims } = await run(1, [kind]);
      expect(counts.ends).toBeGreaterThan(3);
      faults.stop();
      expect(counts.starts).toBe(3 + counts.ends);
      expect(victims.every(({ machine }) => machine.process !== undefined)).toBe(true);
    }
  });

  it('break links, disks and clocks', async () => {
    const quiet = (await run(1, [])).counts;
    for (const kind of ['partition', 'isolate', 'oneWay', 'pause'] as const) {
      expect((await run(1, [kind])).counts.heard).toBeLessThan(quiet.heard);
    }
    const { simulation } = await run(1, ['lossy']);
    expect(simulation.network.lost).toBeGreaterThan(0);
    expect((await run(1, ['failSync'])).counts.failedSyncs).toBeGreaterThan(0);
    let full = 0;
    for (let seed = 0; seed < 5; seed++) full += (await run(seed, ['fullDisk'])).counts.full;
    expect(full).toBeGreaterThan(0);
    expect((await run(1, ['clock'])).counts.ticks).not.toBe(quiet.ticks);
    const slow = ['slowNetwork', 'slowDisk'] as const;
    for (const kind of slow) {
      const steps = (await run(1, [kind])).simulation.trace.lines();
      expect(steps.some((line) => line.includes(kind))).toBe(true);
    }
  });

  it('hit the preferred target more often, and can be injected directly', async () => {
    const { simulation, victims, faults } = troubled(1, ['pause']);
    const [, b] = victims;
    const liked = new FaultInjector(simulation, () => victims, {
      kinds: ['pause'],
      all: true,
      preferredTarget: () => b,
    });
    liked.start();
    await simulation.run(200_000);
    const paused = (name: string): number =>
      simulation.trace.lines().filter((line) => /pause +(\w)/.exec(line)?.[1] === name).length;
    expect(paused('b')).toBeGreaterThan(paused('a') + paused('c'));
    faults.inject('kill', b!);
    expect(b!.machine.process).toBeUndefined();
    faults.stop();
    expect(b!.machine.process).toBeDefined();
    faults.inject('kill', b!);
    expect(b!.machine.process).toBeDefined();
  });

  it('stop: for every seed there are no faults afterwards', async () => {
    for (let seed = 0; seed < 10; seed++) {
      const { simulation, faults, victims, counts } = await run(seed);
      faults.stop();
      // Processes that are paused remain so for a while.
      await simulation.run(simulation.nowMs + 1_000);
      const before = { ...counts, lost: simulation.network.lost };
      await simulation.run(simulation.nowMs + 1_000);
      expect(counts).toMatchObject({ ends: before.ends, failedSyncs: before.failedSyncs, full: before.full });
      expect(simulation.network.lost).toBe(before.lost);
      expect(victims.every(({ machine }) => machine.process !== undefined)).toBe(true);
      expect(counts.ticks - before.ticks).toBeGreaterThanOrEqual(100);
    }
  });
});
