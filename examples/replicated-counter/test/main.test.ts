import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { run } from '../src/main.js';

it('replicates the counter, also after a member has stopped', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'replicated-counter-'));
  const peers = Object.fromEntries((await freePorts(3)).map((port, i) => [i + 1, `127.0.0.1:${port}`]));
  const lines: string[] = [];
  try {
    await run(folder, (line) => lines.push(line), peers);
  } finally {
    rmSync(folder, { recursive: true });
  }
  expect(lines).toEqual([
    'one adds 1: 1',
    'two adds 10: 11',
    'three reads 11',
    'without one, two adds 100: 111',
    'three adds 1 a thousand times concurrently: 1111',
    'two reads 1111',
  ]);
});
