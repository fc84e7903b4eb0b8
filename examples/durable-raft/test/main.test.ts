import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { freePorts } from '@kontiki-tools/harness';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { run } from '../src/main.js';

let folder: string;
let peers: Record<string, string>;
let child: ChildProcess | undefined;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'durable-raft-'));
  peers = Object.fromEntries((await freePorts(3)).map((port, i) => [i + 1, `127.0.0.1:${port}`]));
});

afterEach(() => {
  child?.kill('SIGKILL');
  rmSync(folder, { recursive: true });
});

it('keeps all words, compacts the log, and restores a member from a snapshot', async () => {
  const lines: string[] = [];
  await run(folder, (line) => lines.push(line), peers);
  expect(lines).toEqual([
    'found 0 words',
    'without member 3: 201 words',
    'member 3 restarted: 201 words, 1 snapshot',
    'all members restarted: 201, 201, 201 words',
  ]);
  for (const id of [1, 2, 3]) {
    expect(readdirSync(join(folder, `member-${id}`, 'snapshots')), `snapshots of member ${id}`).toHaveLength(1);
  }
});

/** Starts the example as a separate process and kills it after it has acknowledged this many more words. */
async function killedAfter(more: number): Promise<{ found: number; acknowledged: number }> {
  const main = join(import.meta.dirname, '../src/main.ts');
  const args = ['--import', 'tsx', '--conditions=@kontiki/source', main, folder, JSON.stringify(peers)];
  const started = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  child = started;
  const exited = once(started, 'exit');
  let found = -1;
  let acknowledged = 0;
  for await (const line of createInterface(started.stdout)) {
    const [what, count] = line.split(' ');
    if (what === 'found') acknowledged = found = Number(count);
    else acknowledged = Number(count);
    if (acknowledged - found >= more) started.kill('SIGKILL');
  }
  await exited;
  return { found, acknowledged };
}

it('keeps every acknowledged word when it is killed', async () => {
  let before = { found: 0, acknowledged: 0 };
  for (const more of [1, 70]) {
    const now = await killedAfter(more);
    expect(now.found).toBeGreaterThanOrEqual(before.acknowledged);
    expect(now.found).toBeLessThanOrEqual(before.acknowledged + 1);
    before = now;
  }
  expect(before.found).toBeGreaterThan(0);
});
