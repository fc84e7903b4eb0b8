import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { describe, expect, it } from 'vitest';
import { machineTime, othersCores, parseBusySeconds, parseProcess, secondsOfTree } from './machine-time.js';

describe('the machine’s time', () => {
  it('excludes idle time and waiting for a disk', () =>
    expect(parseBusySeconds('cpu  100 20 3 9999 8888 400 50 6 0 0\ncpu0 1 1 1 1 1 1 1 1 0 0\n')).toBeCloseTo(5.79));

  it('includes the children that a process has waited for, for any process name', () => {
    const fields = ['S', '42', ...Array.from({ length: 9 }, () => '0'), '100', '20', '3', '400', '0'];
    const { parent, seconds } = parseProcess(`7 (a ) b) ${fields.join(' ')}`);
    expect(parent).toBe(42);
    expect(seconds).toBeCloseTo(5.23);
    expect(() => parseProcess('nonsense')).toThrow(/not a line/);
  });

  it('can leave out the time in the kernel', () => {
    expect(parseBusySeconds('cpu  100 20 3 9999 8888 400 50 6 0 0\n', false)).toBeCloseTo(1.26);
    expect(parseProcess(`7 (a) S 42 ${'0 '.repeat(9)}100 20 3 400 0`, false).seconds).toBeCloseTo(1.03);
  });

  it('includes running children and theirs', () => {
    const processes = new Map([
      [1, { parent: 0, seconds: 1000 }],
      [2, { parent: 1, seconds: 1 }],
      [3, { parent: 2, seconds: 20 }],
      [4, { parent: 3, seconds: 300 }],
      [5, { parent: 1, seconds: 4000 }],
    ]);
    expect(secondsOfTree(2, processes)).toBe(321);
  });

  it('attributes the remaining CPU time to other processes', () => {
    const before = { busySeconds: 100, ownSeconds: 10 };
    expect(othersCores(before, { busySeconds: 110, ownSeconds: 18 }, 4)).toBe(0.5);
    expect(othersCores(before, { busySeconds: 110, ownSeconds: 22 }, 4)).toBe(0);
  });

  it.runIf(process.platform === 'linux')('has the time of a load generator that is still running', async () => {
    const before = machineTime();
    const useCpu = 'while (process.cpuUsage().user < 200_000); console.log(1); setInterval(() => {}, 1000)';
    const generator = spawn(process.execPath, ['-e', useCpu]);
    await once(generator.stdout, 'data');
    expect(machineTime().ownSeconds - before.ownSeconds).toBeGreaterThan(0.15);
    generator.kill();
  });

  it.runIf(process.platform === 'linux')('can be read on this machine', () => {
    const { busySeconds, ownSeconds } = machineTime();
    expect(busySeconds).toBeGreaterThan(ownSeconds);
  });
});
