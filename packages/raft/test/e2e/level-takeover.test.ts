import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const cwd = fileURLToPath(new URL('../..', import.meta.url));

it('the documented counter never repeats a count when its active process is frozen or killed', async () => {
  const ports = await freePorts(3);
  const folder = mkdtempSync(join(tmpdir(), 'level-takeover-'));
  const [, example] = /```js\n([\s\S]*?)```/.exec(readFileSync(join(cwd, 'docs/level.md'), 'utf8'))!;
  // The freeze outlasts the timeout of a write in flight.
  const busy = example!.replace('await sleep(200);', '').replace('exclusive: true', '$&, timeoutMs: 800');
  const code = busy.replace(/710([123])/g, (_, id) => `${ports[id - 1]}`).replaceAll('data/', `${folder}/`);
  const counts: string[] = [];
  let active: ChildProcess | undefined;
  const children = ['1', '2', '3'].map((id) => {
    const args = ['--input-type=module', '--eval', code, 'counter.mjs', id];
    const child = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
    createInterface(child.stdout).on('line', (line) => {
      if (line === 'deposed') return;
      counts.push(line);
      active = child;
    });
    return child;
  });
  const exited = Promise.all(children.map((child) => once(child, 'exit')));
  onTestFinished(async () => {
    for (const child of children) child.kill('SIGKILL');
    await exited;
    rmSync(folder, { recursive: true });
  });
  await expect.poll(() => counts.length, { timeout: 60_000 }).toBeGreaterThan(1);
  // The second takeover needs the vote of the process that was frozen.
  for (const signal of ['SIGSTOP', 'SIGKILL'] as const) {
    const previous = active!;
    previous.kill(signal);
    await expect.poll(() => active!.pid, { timeout: 60_000 }).not.toBe(previous.pid);
    previous.kill('SIGCONT');
  }
  expect(counts).toEqual([...new Set(counts)]);
});
